package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// A system says how the library is named and linked there.
type system struct {
	library     string
	link        string   // to the library, for -leventbroker; "" if there is none
	companions  []string // other files that are installed
	strips      bool     // the linker takes -s
	getCompiler string   // advice if there is no C compiler

	// prepare writes the linker's files into the folder work, and returns its flags. They export only the names eb_*.
	prepare func(sources, work string, goFlags []string) (string, error)
}

const (
	soname = "libeventbroker.so.2"
	dll    = "eventbroker-2.dll"
)

func findSystem(name, processor string) (system, error) {
	switch {
	case name == "linux":
		return system{
			library: soname, link: "libeventbroker.so", strips: true, prepare: prepareLinux,
			getCompiler: "install it with: apt-get install gcc libc6-dev",
		}, nil
	case name == "darwin":
		return system{
			library: soname, link: "libeventbroker.dylib", prepare: prepareDarwin,
			getCompiler: "install it with: xcode-select --install",
		}, nil
	case name == "windows" && processor == "amd64":
		return system{
			library: dll, companions: []string{"eventbroker.lib", "eventbroker.def"}, strips: true,
			prepare: prepareWindows, getCompiler: "install MinGW-w64, because Go cannot use Microsoft's compiler",
		}, nil
	}
	const supported = "the library is for Linux, macOS, and Windows on x86-64"
	return system{}, fmt.Errorf("%s; this is %s on %s", supported, name, processor)
}

// quote makes one flag of the text. Go knows no escapes, so an apostrophe is possible only without quotation marks.
func quote(text string) string {
	if strings.Contains(text, " ") {
		return "'" + text + "'"
	}
	return text
}

// checkPath refuses a temporary folder that the linker's flags cannot carry.
func checkPath(path string) error {
	if strings.ContainsAny(path, `,"`) || (strings.Contains(path, " ") && strings.Contains(path, "'")) {
		return fmt.Errorf("the path %s has a comma or a quotation mark; set TMPDIR, or on Windows TMP", path)
	}
	return nil
}

func prepareLinux(sources, work string, _ []string) (string, error) {
	script, err := os.ReadFile(filepath.Join(sources, "eventbroker.map"))
	if err != nil {
		return "", err
	}
	names := filepath.Join(work, "names")
	flags := quote("-Wl,--version-script="+names) + " -Wl,-soname," + soname + " -Wl,--no-undefined"
	return flags, os.WriteFile(names, script, 0o666)
}

func prepareDarwin(_, work string, _ []string) (string, error) {
	names := filepath.Join(work, "names")
	flags := quote("-Wl,-exported_symbols_list,"+names) + " -Wl,-install_name,@rpath/" + soname
	return flags, os.WriteFile(names, []byte("_eb_*\n"), 0o666)
}

func prepareWindows(sources, work string, goFlags []string) (string, error) {
	symbols, err := os.ReadFile(filepath.Join(sources, "symbols.txt"))
	if err != nil {
		return "", err
	}
	definition := "LIBRARY " + dll + "\nEXPORTS\n"
	for _, symbol := range strings.Fields(string(symbols)) {
		if name, _, isFunction := strings.Cut(symbol, "@"); isFunction {
			definition += name + "\n"
		}
	}
	if strings.Contains(strings.Join(goFlags, " "), "ebtest") {
		definition += "eb_test_overlap\neb_test_panic\neb_test_panic_new\n" // in testhook.go
	}
	names := filepath.Join(work, "eventbroker.def")
	// Go adds its own list of exports unless it sees --export-all-symbols. The linker must not see that flag, and Zig
	// has none that undoes it. So it follows -I, where the compiler takes it for a folder of headers.
	// Zig makes no DLL if -static is the last of its two flags.
	flags := "-I -Wl,--export-all-symbols " + quote(names) + " -static -shared " +
		quote("-Wl,--out-implib,"+filepath.Join(work, "eventbroker.lib"))
	return flags, os.WriteFile(names, []byte(definition), 0o666)
}
