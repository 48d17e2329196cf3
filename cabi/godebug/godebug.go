// Package godebug adapts Go's runtime to the signals of the program that loads the library. Importing it makes
// [settings.Needed] the defaults of GODEBUG.
//
// They are in the source, so that a plain `go build -buildmode=c-shared` has them, too. Go refuses both in //go:debug,
// so this package defines the runtime's variable.
//
// Go has defaults of its own if GOFIPS140 is set, or if it is newer than go.mod. It then tells the linker to overwrite
// the variable. So buildlib gives the linker both lists, and any other build fails; see the type defaults.
package godebug

import (
	_ "unsafe" // for go:linkname

	"github.com/eventbroker/eventbroker/cabi/godebug/settings"
)

// The linker prefers this definition to the runtime's, which has no content.
//
//go:linkname godebugDefault runtime.godebugDefault
var godebugDefault defaults = settings.Needed //nolint:unused // the runtime reads it
