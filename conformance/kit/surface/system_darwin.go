package surface

// The names that differ by system. macOS removes LibraryPath from the environment of its own programs, such as sh
// and env. So no command of a surface may start a linked adapter through them.
const (
	Build           = "build"               // the folder of the checkout with bin, lib and lib-ebtest
	BuildCommand    = "ci/conform"          // fills that folder
	LibraryFile     = "libeventbroker.so.2" // in lib and lib-ebtest
	LibraryPath     = "DYLD_LIBRARY_PATH"   // the variable by which a linked program finds the library
	JavaAdapterFile = "adapter-java"        // in bin; a script
	programSuffix   = ""
	Python          = "python3"
)

// javaAdapter works through a shell, because Java needs only EVENTBROKER_LIBRARY.
var javaAdapter = []string{program(JavaAdapterFile)}
