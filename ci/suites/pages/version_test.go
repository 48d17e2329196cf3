package pages_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const cppVersionHeader = "bindings/cpp/include/eventbroker/system/unix.hpp"

// cabi/eventbroker.h defines the version, and CMake reads it there. Other files repeat
// it.
func TestVersion(t *testing.T) {
	version := regexp.MustCompile(`(?m)^#define EB_VERSION "([^"]+)"$`).FindStringSubmatch(read(t, "cabi/eventbroker.h"))
	require.Len(t, version, 2)
	for name, line := range map[string]string{
		"bindings/python/src/eventbroker/__init__.py": `__version__ = "` + version[1] + `"`,
		"broker/internal/version/version.go":          `const Number = "` + version[1] + `"`,
		"conformance/cmd/conform/main.go":             `const version = "` + version[1] + `"`,
		"bindings/java/pom.xml":                       "    <version>" + version[1] + "</version>",
		"bindings/watermill/go.mod":                   "\tgithub.com/eventbroker/eventbroker v" + version[1],
		"CHANGELOG.md":                                "## [" + version[1] + "]",
	} {
		assert.True(t, regexp.MustCompile("(?m)^"+regexp.QuoteMeta(line)).MatchString(read(t, name)), "%s lacks %s", name, line)
	}
	symbols := regexp.MustCompile(`v\d+_\d+_\d+\b`).FindAllString(read(t, cppVersionHeader), -1)
	assert.NotEmpty(t, symbols, cppVersionHeader)
	for _, symbol := range symbols {
		assert.Equal(t, "v"+strings.ReplaceAll(version[1], ".", "_"), symbol, cppVersionHeader)
	}
	installed := regexp.MustCompile(`(?:eventbroker-|eventbroker:|eventbroker</artifactId>\s*<version>|/v|TAG v)(\d+\.\d+\.\d+)`)
	for _, page := range []string{
		"broker/docs/install.md", "bindings/java/README.md",
		"bindings/java/examples/shop/pom.xml", "bindings/java/examples/kotlin/pom.xml",
		"bindings/java/examples/gradle/build.gradle",
	} {
		found := installed.FindAllStringSubmatch(read(t, page), -1)
		assert.NotEmpty(t, found, page)
		for _, f := range found {
			assert.Equal(t, version[1], f[1], page)
		}
	}
}
