package pages_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const tutorialPage = "broker/docs/tutorial.md"

// shops has, for each language, pairs of a text of the tutorial and its form for that shop.
var shops = map[string][]string{
	"python": nil,
	"go":     compiledShop("the bank does not answer", "no price for yacht"),
	"cpp":    compiledShop("std::runtime_error: the bank does not answer", "std::runtime_error: no price for yacht"),
	"java": append(compiledShop(
		"java.io.IOException: the bank does not answer; at Worker.java:… in charge",
		"java.util.NoSuchElementException: no price for yacht; at Worker.java:… in priceOf"),
		// A JVM always catches SIGTERM, so only the log tells that run has taken the signal.
		"$ kill ", `$ ((++runs)); until (($(grep -c 'serving: topic=orders' worker.log) == runs)); do `+
			`sleep 0.02; done; kill `),
}

// compiledShop returns the pairs for a program named shop that gives these reasons. Its own build runs its tests.
func compiledShop(outage, badOrder string) []string {
	return []string{
		"python shop.py", "shop",
		"python worker.py", "shop work",
		"$ pytest -q\n2 passed in …\n", "",
		"ConnectionError: the bank does not answer; at worker.py:… in charge", outage,
		"KeyError: 'yacht'; at worker.py:… in bill", badOrder,
	}
}

// Follows the tutorial from its first block to its last, in one folder and one shell. It needs pytest in build/venv.
// With EVENTBROKER_SHOP=LANGUAGE:FOLDER, it runs the shop in that folder, instead of those in Python and Go.
func TestTutorial(t *testing.T) {
	t.Parallel()
	languages, path := []string{"python", "go"}, ""
	if language, folder, isSet := strings.Cut(os.Getenv("EVENTBROKER_SHOP"), ":"); isSet {
		require.Contains(t, shops, language)
		require.FileExists(t, filepath.Join(folder, "shop"))
		languages, path = []string{language}, folder+":"
	}
	for _, language := range languages {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			url := natstest.New(t, 1, natstest.Options{}).URL() // on a free port, in place of the page's server
			replacer := strings.NewReplacer(append(shops[language], pageURL, url, "$ nats-server ", "$ true ")...)
			bash := command(t, "bash")
			bash.Env = append(bash.Env, "PATH="+path+tutorialPath(t))
			s := shell.Start(t, bash.Cmd)
			defer func() {
				log, _ := os.ReadFile(filepath.Join(s.Folder, "worker.log"))
				t.Logf("worker.log:\n%s", log)
				assert.Contains(t, string(log), "the bank does not answer")
			}()
			for _, b := range blocks(t, tutorialPage) {
				switch b.language {
				case "python", "diff":
					shell.Save(t, s.Folder, b.text, b.language == "diff")
				case "console":
					require.NoError(t, s.Follow(replacer.Replace(b.text)))
				}
			}
			require.NoError(t, s.Follow("$ eventbroker find $BROKER orders order-7\nbilling: handled"))
			require.NoError(t, s.Follow(replacer.Replace("$ kill $! && wait $!")))
			// Nothing is billed or mailed twice, or out of order.
			effects := regexp.MustCompile(`(?m)^(billed|mailed) .*`)
			assert.Equal(t, effects.FindAllString(read(t, tutorialPage), -1), effects.FindAllString(s.Output(), -1))
		})
	}
}

var tutorialPrograms once

// tutorialPath builds the programs that the tutorial starts, and returns a PATH with them.
func tutorialPath(t *testing.T) string {
	libraryFolder(t)
	folder := filepath.Join(scratch, "tutorial") + "/"
	build := command(t, "go", "build", "-ldflags=-s", "-o", folder, "./broker/cmd/eventbroker", "./broker/docs/shop")
	tutorialPrograms.Do(func() { tutorialPrograms.err = build.quietly() }) // a built kit lacks them
	require.NoError(t, tutorialPrograms.err)
	return folder + ":" + filepath.Join(root(t), "build/venv/bin") + ":" + os.Getenv("PATH")
}
