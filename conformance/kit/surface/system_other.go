//go:build !windows && !darwin

package surface

// The names that differ by system.
const (
	Build           = "build"               // the folder of the checkout with bin, lib and lib-ebtest
	BuildCommand    = "ci/conform"          // fills that folder
	LibraryFile     = "libeventbroker.so.2" // in lib and lib-ebtest
	LibraryPath     = "LD_LIBRARY_PATH"     // the variable by which a linked program finds the library
	JavaAdapterFile = "adapter-java"        // in bin; a script
	programSuffix   = ""
	Python          = "python3"
)

var javaAdapter = []string{program(JavaAdapterFile)}
