package main

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A change to a binding can outdate a list, which would otherwise show only before a release.
func TestPlantAll_FindsEachQuotationInTheCheckout(t *testing.T) {
	t.Chdir("../../..")
	for _, language := range []string{"python", "cpp", "java"} {
		faults, err := readList(language)
		require.NoError(t, err)
		require.NotEmpty(t, faults)
		_, err = plantAll(os.DirFS("."), faults)
		assert.NoError(t, err, "update %s", listOf(language))
	}
}

func TestPlant_NestsChoices(t *testing.T) {
	text, err := plant("A.java", "f(a); g(a +\n  b);", []fault{
		{number: 1, At: "(«a»", After: "g(", To: "0"},
		{number: 2, At: "«a + b»", To: "-«»"},
		{number: 3, At: "f(«a»)", To: "1"},
	})
	require.NoError(t, err)
	text = strings.ReplaceAll(text, `.equals(System.getenv("PLANTED"))`, "")
	assert.Equal(t, `f(("3" ? (1) : (a))); g(("2" ? (-(a +`+"\n"+`  b)) : (("1" ? (0) : (a)) +`+"\n"+`  b)));`, text)
}

func TestPlant_RefusesAnUnclearPlace(t *testing.T) {
	for message, faults := range map[string][]fault{
		"one expression between":  {{At: "a + b"}},
		`"«d»" occurs 0 times`:    {{At: "«d»"}},
		`"«+»" occurs 2 times`:    {{At: "«+»"}},
		`"+" occurs 2 times`:      {{At: "«c»", After: "+"}},
		`"«a»" occurs 0 times`:    {{At: "«a»", After: "b"}},
		`"one" and "two" overlap`: {{What: "one", At: "«a + b»"}, {What: "two", At: "«b + c»"}},
	} {
		_, err := plant("a.py", "a + b + c", faults)
		assert.ErrorContains(t, err, message)
	}
}
