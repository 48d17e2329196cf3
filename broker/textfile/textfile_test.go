package textfile_test

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
	"testing/iotest"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func read(t *testing.T, content string, limit int) (string, error) {
	file, err := fstest.MapFS{"a": {Data: []byte(content)}}.Open("a")
	require.NoError(t, err)
	text, err := textfile.Read(file, limit)
	return string(text), err
}

// numbered returns the lines with their numbers, and the error that ends them.
func numbered(lines *textfile.Lines) (all []string, err error) {
	for err == nil {
		var line []byte
		if line, err = lines.Next(); line != nil {
			all = append(all, fmt.Sprintf("%d:%s", lines.Number(), line))
		}
	}
	return all, err
}

func TestCopies(t *testing.T) {
	long := strings.Repeat("😀é", 12_000) // longer than the buffers
	text := "a é\n\n \t\n\u0a0d\n" + long + "\nlast"
	for how, content := range textfiletest.Copies(text) {
		whole, err := read(t, content, 1<<20)
		require.NoError(t, err, how)
		assert.Equal(t, text, whole, how)

		sources := []io.Reader{strings.NewReader(content), iotest.OneByteReader(strings.NewReader(content))}
		for _, source := range sources {
			lines, err := numbered(textfile.NewLines(source, len(long)))
			assert.Equal(t, io.EOF, err, how)
			assert.Equal(t, []string{"1:a é", "4:\u0a0d", "5:" + long, "6:last"}, lines, how)
		}
	}
}

// In UTF-16, the bytes of the comments resemble UTF-8: they have letters, blanks or an LF.
func TestShortTexts(t *testing.T) {
	for _, text := range []string{"", "a", "\n", "ab", "#……あい上", "#ਪਾਠ", "#慢挠中", "#慢挠 上", "第一行\n具有三年以上"} {
		for how, content := range textfiletest.Copies(text) {
			whole, err := read(t, content, 100)
			require.NoError(t, err, how)
			assert.Equal(t, text, whole, how)
		}
	}
}

func TestDamagedText(t *testing.T) {
	for why, content := range map[string]string{
		"cut off":                "\xff\xfea\x00b",
		"half a pair at the end": "\xff\xfea\x00\x3d\xd8",
		"half a pair":            "\xfe\xff\xd8\x3d\x00a",
		"after the first read":   "\xff\xfe" + strings.Repeat("a\x00\n\x00", 5000) + "\x3d\xd8a\x00",
	} {
		_, err := read(t, content, 1<<20)
		assert.ErrorIs(t, err, textfile.ErrEncoding, why)
		_, err = numbered(textfile.NewLines(iotest.OneByteReader(strings.NewReader(content)), 100))
		assert.ErrorIs(t, err, textfile.ErrEncoding, why)
	}
	for _, mark := range []string{"", "\uFEFF"} {
		whole, err := read(t, mark+"\uFFFD\xe9", 100)
		require.NoError(t, err)
		assert.Equal(t, "\uFFFD\xe9", whole, "UTF-8 passes unchanged")
	}
	assert.EqualError(t, textfile.CheckUTF8([]byte("é\ncaf\xe9\n")), "line 2 is not UTF-8: save it as UTF-8")
}

func TestRead_RefusesZeroBytes(t *testing.T) {
	for how, content := range textfiletest.Unreadable("a é\n") {
		_, err := read(t, content, 100)
		assert.ErrorIs(t, err, textfile.ErrZeroBytes, how)
	}
	for _, appended := range []string{"b\x00\n\x00", "\xff\xfeb\x00"} {
		_, err := read(t, "a\r"+appended, 100)
		assert.ErrorContains(t, err, "line 2 has zero bytes, so it is binary, UTF-32, or UTF-16 without")
	}
}

func TestLines_MixedEndsAndConcatenatedFiles(t *testing.T) {
	lines, _ := numbered(textfile.NewLines(strings.NewReader("a\rb\nc\r\n\uFEFFd\n\re"), 10))
	assert.Equal(t, []string{"1:a", "2:b", "3:c", "4:d", "6:e"}, lines)
}

// A readerFunc is an [io.Reader].
type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// An adapter writes its next line only after the next request.
func TestLines_ReadNoFurtherThanTheLine(t *testing.T) {
	for how, content := range textfiletest.Copies("1\n") {
		blocks := readerFunc(func([]byte) (int, error) { t.Error(how); return 0, io.EOF })
		line, err := textfile.NewLines(io.MultiReader(strings.NewReader(content), blocks), 10).Next()
		require.NoError(t, err, how)
		assert.Equal(t, "1", string(line), how)
	}
}

func TestLimits(t *testing.T) {
	_, err := read(t, "abcd", 4)
	require.NoError(t, err)
	_, err = read(t, "\xff\xfea\x00b\x00c\x00d\x00", 4)
	require.NoError(t, err, "the limit counts UTF-8")
	_, err = read(t, "abcde", 4)
	require.EqualError(t, err, "the file is larger than 4 bytes")

	lines, err := numbered(textfile.NewLines(strings.NewReader("abcd\r\nabcde\n"), 4))
	assert.Equal(t, []string{"1:abcd", "2:abcde"}, lines)
	assert.ErrorIs(t, err, textfile.ErrLongLine)
}

func TestLines_GoOnAfterALongLine(t *testing.T) {
	for length := 5; length < 40; length++ {
		for how, content := range textfiletest.Copies("\n\uFEFFabcd\n" + strings.Repeat("x", length) + "\n\nlast") {
			lines := textfile.NewLines(strings.NewReader(content), 4)
			var got []string
			for err := error(nil); !errors.Is(err, io.EOF); {
				var line []byte
				if line, err = lines.NextOrBlank(); errors.Is(err, textfile.ErrLongLine) {
					line = []byte("long")
				}
				got = append(got, fmt.Sprintf("%d:%s", lines.Number(), line))
			}
			require.Equal(t, []string{"1:", "2:abcd", "3:long", "4:", "5:last"}, got, "%d bytes in %s", length, how)
		}
	}
}

// A refusal needs little more memory than the limit, and none if the size of the file shows it.
func TestLimits_Memory(t *testing.T) {
	const limit = 16 << 20
	sparse := filepath.Join(t.TempDir(), "sparse")
	require.NoError(t, errors.Join(os.WriteFile(sparse, nil, 0o600), os.Truncate(sparse, 2*limit+3)))
	open := func(name string) fs.File {
		file, err := os.Open(name)
		require.NoError(t, err)
		t.Cleanup(func() { _ = file.Close() })
		return file
	}
	endless := zeros{open(os.DevNull)}
	whole := func(file fs.File) ([]byte, error) { return textfile.Read(file, limit) }
	line := func(file fs.File) ([]byte, error) { return textfile.NewLines(file, limit).Next() }
	for _, test := range []struct {
		file fs.File
		read func(fs.File) ([]byte, error)
		most uint64
	}{{open(sparse), whole, limit / 16}, {endless, whole, limit * 5 / 4}, {endless, line, limit * 9 / 4}} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := test.read(test.file)
		runtime.ReadMemStats(&after)
		assert.Error(t, err)
		assert.Less(t, after.TotalAlloc-before.TotalAlloc, test.most)
	}
}

// zeros is a device without an end.
type zeros struct{ fs.File }

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}
