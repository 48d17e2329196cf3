//go:build !godebug_joined

package godebug

// The linker refuses to overwrite a variable of a named type. Its error shows that name, so the name says what to do.
type defaults = GOFIPS140_or_a_newer_Go_needs_go_tool_buildlib //nolint:unused // the runtime reads the variable

type GOFIPS140_or_a_newer_Go_needs_go_tool_buildlib string //nolint:revive,staticcheck // it is a message
