package pages_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
			s := startShell(t, path+tutorialPath(t))
			defer func() {
				log, _ := os.ReadFile(filepath.Join(s.folder, "worker.log"))
				t.Logf("worker.log:\n%s", log)
				assert.Contains(t, string(log), "the bank does not answer")
			}()
			for _, b := range blocks(t, tutorialPage) {
				switch b.language {
				case "python", "diff":
					saveBlock(t, s.folder, b)
				case "console":
					s.follow(replacer.Replace(b.text))
				}
			}
			s.follow("$ eventbroker find $BROKER orders order-7\nbilling: handled")
			s.follow(replacer.Replace("$ kill $! && wait $!"))
			// Nothing is billed or mailed twice, or out of order.
			effects := regexp.MustCompile(`(?m)^(billed|mailed) .*`)
			assert.Equal(t, effects.FindAllString(read(t, tutorialPage), -1), effects.FindAllString(s.output(), -1))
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

// saveBlock writes or changes the file that the first line of the block names.
func saveBlock(t *testing.T, folder string, b block) {
	name, text, _ := strings.Cut(strings.TrimPrefix(b.text, "# "), "\n")
	path := filepath.Join(folder, name)
	if b.language == "diff" {
		old, err := os.ReadFile(path)
		require.NoError(t, err)
		text = patch(t, string(old), text)
	}
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

// patch applies a diff whose parts are divided by lines with an ellipsis.
func patch(t *testing.T, text, diff string) string {
	for part := range strings.SplitSeq(diff, "…\n") {
		before, after := "", ""
		for line := range strings.Lines(part) {
			if line[0] != '+' {
				before += line[1:]
			}
			if line[0] != '-' {
				after += line[1:]
			}
		}
		require.Equal(t, 1, strings.Count(text, before), "the file must have this once:\n%s", before)
		text = strings.Replace(text, before, after, 1)
	}
	return text
}
