//go:build godebug_joined

package godebug

// With this tag, buildlib lets the linker overwrite the variable with Go's defaults and ours.
type defaults = string
