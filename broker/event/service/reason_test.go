package service

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
)

func TestReason_JoinsTheKnownParts(t *testing.T) {
	for want, reason := range map[string]Reason{
		"":                               {},
		"a":                              {Text: "a", Line: 1, Function: "f"},
		"a: b":                           {Text: "a: b", Cause: "b"},
		"a\xff; caused by b\xff":         {Text: "a\xff", Cause: "b\xff"},
		"a; at w.py":                     {Text: "a", File: `C:\app\w.py`},
		"a; caused by b; at w.py:1 in f": {Text: "a", Cause: "b", File: "/app/w.py", Line: 1, Function: "f"},
	} {
		assert.Equal(t, want, reason.Format(512))
	}
}

func TestReason_LongPartsShareTheRoom(t *testing.T) {
	long := strings.Repeat("x", 600)
	for want, reason := range map[string]Reason{
		`^x{512}$`:                                {Text: long},
		`^x{503}\.\.\.; at f$`:                    {Text: long, File: "f"},
		`^x{496}\.\.\.; caused by b$`:             {Text: long + ": b", Cause: "b"},
		`^a; caused by x{496}\.\.\.$`:             {Text: "a", Cause: long},
		`^ax{246}\.\.\.; caused by x{247}\.\.\.$`: {Text: "a" + long, Cause: long},
		`^a; at x{61}\.\.\.:7 in x{61}\.\.\.$`:    {Text: "a", File: long, Line: 7, Function: long},
	} {
		assert.Regexp(t, want, reason.Format(512))
	}
	assert.Len(t, Reason{Text: strings.Repeat("\x80", 600)}.Format(512), 512)
	for n := 1; n < 200; n++ {
		name := strings.Repeat("é", n)
		got := Reason{strings.Repeat("✓", n), strings.Repeat("😀", n), name, n, name}.Format(512)
		assert.True(t, len(got) <= 512 && utf8.ValidString(got), got)
		assert.Regexp(t, `^✓+\.*; caused by 😀+\.*; at é+\.*:\d+ in é+\.*$`, got)
	}
}
