package surface

// The names that differ by system.
const (
	Build           = `build\windows`        // the folder of the checkout with bin, lib and lib-ebtest
	BuildCommand    = "ci/conform --windows" // fills that folder
	LibraryFile     = "eventbroker-2.dll"    // in lib and lib-ebtest; a copy in bin would be used instead of both
	LibraryPath     = "PATH"                 // the variable by which a linked program finds the library
	JavaAdapterFile = "adapter-java.args"    // in bin; has the flags, the class path and the main class
	programSuffix   = ".exe"
	Python          = "python"
)

var javaAdapter = []string{"java", "@" + Build + `\bin\` + JavaAdapterFile}
