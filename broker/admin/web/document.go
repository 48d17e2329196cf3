package web

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"fmt"
	"strings"
)

//go:embed page/*.js page/page.css page/page.html
var files embed.FS

var (
	style = read("page.css")
	// The scripts share one scope. Only the last one starts anything.
	script = read("elements.js", "clicks.js", "format.js", "client.js", "chart.js", "records.js", "reasons.js",
		"overview.js", "group.js", "repair.js", "pause.js", "find.js", "page.js")

	// document has the style and the script inside, so that it works at any path. It has no data.
	document = []byte(strings.NewReplacer("/*style*/", style, "/*script*/", script).Replace(read("page.html")))

	securityHeaders = map[string]string{
		"Content-Security-Policy": fmt.Sprintf(
			"default-src 'none'; script-src %s; style-src %s; connect-src 'self'; img-src data:; "+
				"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
			hash(script), hash(style)),
		"Cache-Control":                "no-store",
		"Cross-Origin-Opener-Policy":   "same-origin",
		"Cross-Origin-Resource-Policy": "same-origin",
		"Referrer-Policy":              "no-referrer",
		"X-Content-Type-Options":       "nosniff",
	}
)

// read joins files of the page. It drops carriage returns, as a browser does before it checks a hash.
func read(names ...string) string {
	var text strings.Builder
	for _, name := range names {
		content, err := files.ReadFile("page/" + name)
		if err != nil {
			panic(err)
		}
		text.Write(content)
	}
	return strings.ReplaceAll(text.String(), "\r", "")
}

// hash returns the source expression that allows this text in a content security policy.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
