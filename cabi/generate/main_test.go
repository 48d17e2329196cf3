package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	files, err := generate("..")
	require.NoError(t, err)
	for name, want := range files {
		got, err := os.ReadFile(filepath.Join("..", name))
		require.NoError(t, err)
		assert.Equal(t, want, string(got), "%s: run `go generate ./cabi`", name)
	}
}

func TestUnknownDeclarationsAreRefused(t *testing.T) {
	for declaration, problem := range map[string]string{
		"struct s eb_(*f)(int);":        "1 of 2 declarations",
		"int32_t eb_short(void);":       "eb_short: the result has the type int32_t",
		"int64_t eb_real(double real);": "eb_real: real has the type double",
	} {
		_, err := parseFunctions("int64_t eb_known(void);\n" + declaration + "\n")
		assert.ErrorContains(t, err, problem)
	}
}

// oneExport returns the generated Go code for a declaration of the header.
func oneExport(t *testing.T, declaration string) (string, error) {
	t.Helper()
	functions, err := parseFunctions("int64_t " + declaration + ";\n")
	require.NoError(t, err)
	return exports(functions, nil, nil)
}

func TestExportsBorrowOnlyNames(t *testing.T) {
	code, err := oneExport(t, `eb_event_reject_id(uint64_t broker, const char *topic, int64_t topic_len,
		const char *group, int64_t group_len, const char *id, int64_t id_len)`)
	require.NoError(t, err)
	assert.Contains(t, code, "RejectID(topic, group, copyString(id))")
}

func TestOperationsThatAreNotPlainAreRefused(t *testing.T) {
	const topic = "(uint64_t broker, const char *topic, int64_t topic_len)"
	for declaration, problem := range map[string]string{
		"eb_event_unheard_of" + topic:                           "handwritten shim_go_event_unheard_of: no Go method",
		"eb_event_pause" + topic:                                "Pause takes 2 arguments, not 1",
		"eb_event_history" + topic:                              "there is no buffer",
		"eb_event_backup" + topic:                               "does not return a result and an error",
		"eb_event_delete_topic(uint64_t broker, int64_t topic)": "topic has the type int64_t in C, but string in Go",
	} {
		_, err := oneExport(t, declaration)
		assert.ErrorContains(t, err, problem)
	}
}

func TestPythonResultType(t *testing.T) {
	text := function{result: "const char *", name: "eb_text"}
	assert.Contains(t, pythonSignatures([]function{text}), `text = function("eb_text", restype=string)`)
}

func TestJavaConstantsHaveATypeThatFits(t *testing.T) {
	class := javaClass("#define EB_SMALL 2147483647\n#define EB_LARGE 2147483648\n", nil)
	assert.Contains(t, class, "static final int SMALL = 2147483647;")
	assert.Contains(t, class, "static final long LARGE = 2147483648L;")
}

func TestPythonConstants(t *testing.T) {
	module, err := pythonConstants(`
#define EB_VERSION "1.0"
#define EB_FILE (UINT64_C(1) << 3)
enum eb_event_order { EB_EVENT_BY_PARTITION = 1, EB_EVENT_BY_KEY = 2 };`)
	require.NoError(t, err)
	assert.Equal(t, pythonConstantsHead+`FILE = 8

# enum eb_event_order
EVENT_BY_PARTITION = 1
EVENT_BY_KEY = 2
ORDER_NAMES: Final = ("", "partition", "key")

# seconds, from broker/event/service
SIGNAL_REPEAT: float = 1
SIGNAL_LINGER: float = 0.3
`, module)
}

func TestUnknownConstantsAreRefused(t *testing.T) {
	for code, problem := range map[string]string{
		"#define EB_SUM (1 + 2)":                       `EB_SUM has the value "(1 + 2)"`,
		"enum eb_counted { EB_FIRST };":                `eb_counted: EB_FIRST has the value ""`,
		"enum eb_event_order { EB_EVENT_BY_KEY = 2 };": "EB_EVENT_BY_KEY is 2, but ORDER_NAMES needs it to be 1",
	} {
		_, err := pythonConstants(code)
		assert.ErrorContains(t, err, problem)
	}
}

func TestPythonLayoutIncludesNestedStructs(t *testing.T) {
	module, err := pythonStructs(`
struct eb_inner { int32_t a; int32_t b; };
struct eb_outer { eb_inner inner; uint64_t c; };`)
	require.NoError(t, err)
	assert.Contains(t, module, "# a, b, c\nOUTER_LAYOUT = Struct(\"<iiQ\")\n")
}

func TestPythonStructWithAPointerIsAClass(t *testing.T) {
	module, err := pythonStructs("struct eb_string { const char *text; int64_t len; };")
	require.NoError(t, err)
	assert.Contains(t, module, "class String(Structure):")
	assert.Contains(t, module, `("text", c_char_p),`)
}

func TestUnknownStructsAreRefused(t *testing.T) {
	for members, problem := range map[string]string{
		"int64_t a, b;":           `cannot read the member "int64_t a, b"`,
		"double a;":               "a is not an integer",
		"int64_t a[EB_COUNT];":    "a is not an integer",
		"int64_t size; double a;": "a has the type double",
		"int32_t a; int64_t b;":   "there is padding before b",
		"int64_t a; int32_t b;":   "12 bytes is not a multiple of 8",
	} {
		_, err := pythonStructs("struct eb_wrong { " + members + " };")
		assert.ErrorContains(t, err, problem)
	}
}

func TestGrammarReplacesOnlyItsComment(t *testing.T) {
	results, err := parseStatus(t, "Lags []int // the lags")
	require.NoError(t, err)
	header, err := withGrammar("before\n"+grammarHead+" * outdated\n */\nafter /* x */\n", results)
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^before\n.*\n \*   list of number lags +the lags\n \*/\nafter /\* x \*/\n$`, header)
	assert.NotContains(t, header, "outdated")

	_, err = withGrammar("/* another comment */\n", results)
	assert.ErrorContains(t, err, "has no comment that begins with")
}
