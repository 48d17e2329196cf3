package surface

import (
	"os"
	"path/filepath"
	"strings"
)

// FolderVariable has the path of a folder that an adapter may create for its files. The kit removes the folder after
// the adapter has ended, because an adapter that is killed cannot do that.
const FolderVariable = "CONFORM_FOLDER"

// Environment makes the project's surfaces use the library in a folder of [Build], and the server and
// the Python package of the checkout, not ones that are installed or that the environment names.
func Environment(root, folder string) []string {
	return append(os.Environ(), Variables(root, folder, os.Getenv(LibraryPath), os.Getenv("PYTHONPATH"))...)
}

// Variables returns the variables that Environment sets. The two paths may be "".
func Variables(root, folder, libraryPath, pythonPath string) []string {
	library := filepath.Join(root, Build, folder)
	return []string{
		"EVENTBROKER_LIBRARY=" + filepath.Join(library, LibraryFile),
		"NATS_SERVER=" + filepath.Join(root, program("nats-server")),
		LibraryPath + "=" + inFront(library, libraryPath),
		"PYTHONPATH=" + inFront(filepath.Join(root, "bindings", "python", "src"), pythonPath),
	}
}

// inFront puts a folder in front of a list of folders. An empty list is left out, because
// it would mean the working directory.
func inFront(folder, list string) string {
	if list == "" {
		return folder
	}
	return folder + string(filepath.ListSeparator) + list
}

// program returns the path of a program of the kit, from the root of the checkout.
func program(name string) string { return filepath.Join(Build, "bin", name+programSuffix) }

// Files returns the paths in the checkout that the command of the surface names.
func (s Surface) Files() (paths []string) {
	for _, word := range s.Command {
		if strings.ContainsRune(word, filepath.Separator) {
			paths = append(paths, strings.TrimPrefix(word, "@")) // Java reads arguments from @FILE
		}
	}
	return paths
}
