package released_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const javaModule = "io.github.eventbroker"

var javaCompiler sync.Mutex // guards the classes of the releases

// javaClasses returns the class path of the tree's binding.
func javaClasses(t *testing.T, tr tree) string {
	if tr == todaysTree(t) {
		return tr.path("build/adapter-java")
	}
	javaCompiler.Lock()
	defer javaCompiler.Unlock()
	if !tr.has("classes/" + javaModule) {
		tr.run(t, "javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "--release=22", "-d", "classes", "--module", javaModule,
			"--module-source-path", javaModule+"=bindings/java/src/main/java")
	}
	return tr.path("classes/" + javaModule)
}

func TestInterface_Java(t *testing.T) {
	t.Parallel()
	compareAPIs(t, "bindings/java", listJava)
}

var (
	// javaClass matches a public class in the output of javap: modifiers, kind, name, the rest of the line, members.
	javaClass = regexp.MustCompile(`(?m)^public ([a-z ]*)(class|interface) ([\w$]+)(.*) \{\n((?:  .*\n)*)\}`)
	// javaMember matches the name of a method, a constructor or a field.
	javaMember = regexp.MustCompile(`([\w$]+)(?:\(| =|;)`)
	// javaDetail matches what makes no difference to callers.
	javaDetail = regexp.MustCompile(`\bio\.github\.eventbroker\.|\bjava\.lang\.|\bsynchronized `)
)

func listJava(t *testing.T, tr tree) api {
	folder := filepath.Join(javaClasses(t, tr), "io/github/eventbroker")
	files, err := filepath.Glob(filepath.Join(folder, "*.class"))
	require.NoError(t, err)
	text := tr.run(t, "javap", append([]string{"-J-XX:TieredStopAtLevel=1", "-private", "-constants"}, files...)...)
	a := api{}
	for _, class := range javaClass.FindAllStringSubmatch(javaDetail.ReplaceAllString(text, ""), -1) {
		modifiers, kind, name, rest, members := class[1], class[2], class[3], class[4], class[5]
		a.add(name, kind)
		if !strings.Contains(modifiers, "final") {
			a.add(name, "is not final")
		}
		for _, parent := range submatches(`(?:extends |implements |,)\s*([\w.$]+(?:<.*?>+)?)`, rest) {
			a.add(name, "derives from "+parent)
		}
		// Programs unpack records and implement interfaces, so an addition breaks them.
		if strings.Contains(rest, "extends Record") {
			a.add(name, fmt.Sprint("has exactly the components ", submatches(`private final .* (\w+);`, members)))
		}
		abstract := submatches(`abstract (.*);`, members)
		slices.Sort(abstract)
		if !isSealedClass(t, filepath.Join(folder, name+".class")) { // no program can implement a sealed type
			a.add(name, fmt.Sprint("has exactly the abstract methods ", abstract))
		}
		for _, member := range submatches(`(?m)^  ((?:public|protected) .*)$`, members) {
			a.add(name+"."+javaMember.FindStringSubmatch(member)[1], member)
		}
	}
	return a
}

// isSealedClass reads the class file, because javap does not print that modifier.
func isSealedClass(t *testing.T, path string) bool {
	class, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.Contains(string(class), "PermittedSubclasses")
}
