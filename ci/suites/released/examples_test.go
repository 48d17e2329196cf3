package released_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	fakeKafka     = "bindings/python/examples/fake_kafka.py"
	gradleExample = "bindings/java/examples/gradle/src/main/java/shop/Main.java"
	dramatiqPage  = "broker/docs/dramatiq.md"
	watermillPage = watermillFolder + "/README.md"
	adapterPage   = "conformance/ADAPTERS.md"
	assignPage    = "broker/docs/assign.md"
)

// exampleRunners maps the name of each program of [examples] to its runner.
var exampleRunners = map[string]runFunc{
	fakeKafka:     runPython,
	gradleExample: runJava,
	dramatiqPage:  runPython,
	watermillPage: func(t *testing.T, p program, _ bool) (string, error) { return runGoIn(t, watermillModule(t), p) },
	adapterPage: func(t *testing.T, p program, _ bool) (string, error) {
		return p.run(t, todaysTree(t).build(t, conformFolder), "doctor", fmt.Sprintf("--adapter=mine='%s' '%s'", venvPython(t), p.write(t, "main.py")))
	},
	assignPage: func(t *testing.T, p program, _ bool) (string, error) {
		const folder = "broker/assign/cmd/rangeassign"
		return p.run(t, "bash", "-c", strings.Replace(p.files["terminal"], "go run ./"+folder, `"$0"`, 1), todaysTree(t).build(t, folder))
	},
}

func TestPrograms_Examples(t *testing.T) {
	testPrograms(t, examples, alone(func(t *testing.T, p program, strict bool) (string, error) {
		return exampleRunners[p.name](t, p, strict)
	}))
}

// runDoctest prints each example whose output differs. It exits with an error only if an example raises an exception.
const runDoctest = `import doctest, pathlib, sys
import fake_kafka

class Runner(doctest.DocTestRunner):
    def report_unexpected_exception(self, out, test, example, exc_info):
        raise exc_info[1]

text = pathlib.Path(__file__).with_name("released.txt").read_text().split('"""')[1]
result = Runner().run(doctest.DocTestParser().get_doctest(text, vars(fake_kafka), "fake_kafka", None, 0))
print("ran" if result.attempted else "has no examples")
`

// runActors runs the page's program, and then a worker for its messages.
const runActors = `import pathlib, runpy
import dramatiq

runpy.run_path(str(pathlib.Path(__file__).with_name("tasks.py")), run_name="__main__")
broker = dramatiq.get_broker()
worker = dramatiq.Worker(broker, worker_timeout=50)
worker.start()
broker.join("default", timeout=120_000)
worker.stop()
broker.close()
`

// examples finds the programs that are files of their own, or need more than a binding.
func examples(t *testing.T, m manual) []program {
	assignment, assigned, found := strings.Cut(strings.TrimPrefix(m.firstBlock(t, assignPage, "console").text, "$ "), "\nEND\n")
	require.True(t, found, assignPage)
	return []program{
		{
			name: fakeKafka, check: prints("ran"),
			files: map[string]string{"main.py": runDoctest, "fake_kafka.py": m.read(t, fakeKafka), "released.txt": m.release.read(t, fakeKafka)},
		},
		{name: gradleExample, check: prints("billed book"), files: map[string]string{"shop/Main.java": m.read(t, gradleExample)}},
		{
			name: dramatiqPage, check: prints("billed ann for a book\nbilled ann for a pen"),
			files: map[string]string{"main.py": runActors, "tasks.py": m.firstBlock(t, dramatiqPage, "python").text},
		},
		{
			name: watermillPage, stop: "billed a book", check: prints("billed a book"),
			files: map[string]string{"main.go": m.firstBlock(t, watermillPage, "go").text},
		},
		{
			name: adapterPage, check: greetsAdapter,
			files: map[string]string{
				"main.py":     m.firstBlock(t, adapterPage, "python").text,
				"mybroker.py": m.release.read(t, filepath.Join(conformFolder, "testdata/mybroker.py")),
			},
		},
		{name: assignPage, check: prints(assigned), files: map[string]string{"terminal": assignment + "\nEND\n"}},
	}
}

// greetsAdapter checks the output of conform doctor, whose exit code says whether the adapter is right.
func greetsAdapter(_ *testing.T, printed string) error {
	if !strings.Contains(printed, "hello from mine") {
		return fmt.Errorf("doctor has not read the hello:\n%s", printed)
	}
	return nil
}
