package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// watchTemporaryFiles fails the test if the command leaves a temporary file. It returns a path for a new broker.
func watchTemporaryFiles(t *testing.T) (target string) {
	target = filepath.Join(t.TempDir(), "restored.db")
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	t.Setenv("TMP", folder)
	t.Cleanup(func() {
		left, _ := os.ReadDir(folder)
		assert.Empty(t, left)
	})
	return target
}

func restoreFrom(t *testing.T, input, target string) result {
	return runWith(t.Context(), &app{in: strings.NewReader(input)}, "restore", "-", target)
}

func TestBackup_PassesThroughPipes(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "a pen", "a yacht")
	target := watchTemporaryFiles(t)
	for _, name := range []string{"-", "/dev/stdout"} {
		saved := run(t, "backup", f.home, name)
		require.Zero(t, saved.code, saved.err)
		assert.Contains(t, saved.err, "to standard output.\n  event broker:   1 topic, 1 group, 2 records")
		target += "2"
		assert.Contains(t, restoreFrom(t, saved.out, target).out, "Restored standard input to")
		assert.Equal(t, ok(t, "peek", f.home, "orders", "--json"), ok(t, "peek", target, "orders", "--json"))
	}
	assert.Contains(t, run(t, "backup", f.home, "-", "--json").err, `"records":2`)
}

func TestBackup_IsNotAppendedToAnother(t *testing.T) {
	f := newFixture(t, 1, "billing")
	out, err := os.Create(watchTemporaryFiles(t))
	require.NoError(t, err)
	assert.Zero(t, runWith(t.Context(), &app{out: out}, "backup", f.home, "-").code)
	r := runWith(t.Context(), &app{out: out}, "backup", f.home, "-")
	assert.Equal(t, exitUsage, r.code)
	assert.Contains(t, r.err, "not with >>")
	require.NoError(t, out.Close())
}

func TestBackup_IsNotMixedWithItsReport(t *testing.T) {
	f := newFixture(t, 1)
	out, err := os.Create(watchTemporaryFiles(t))
	require.NoError(t, err)
	assert.Equal(t, exitUsage, (&app{out: out, err: out}).execute(t.Context(), []string{"backup", f.home, "-"}))
	require.NoError(t, out.Close())
}

func TestBackup_RefusesANameThatPromisesCompression(t *testing.T) {
	f := newFixture(t, 1)
	for suffix, command := range map[string]string{".gz": "gzip", ".ZST": "zstd", ".tar.xz": "xz"} {
		r := run(t, "backup", f.home, f.home+suffix)
		assert.Equal(t, exitUsage, r.code, suffix)
		assert.Contains(t, r.err, " - | "+command+" > "+shellWord(f.home+suffix))
		assert.NoFileExists(t, f.home+suffix)
	}
	assert.Empty(t, run(t, "backup", f.home, f.home+".backup").err)
}

func TestRestore_OfACutInputChangesNothing(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "a pen", "a yacht")
	target := watchTemporaryFiles(t)
	whole := ok(t, "backup", f.home, "-")
	needed := strings.LastIndex(whole, "billing")
	const ofCluster = "eventbroker backup\n\x04"
	for _, input := range []string{"", whole[:1], whole[:100], whole[:5000], whole[:needed], ofCluster} {
		r := restoreFrom(t, input, target)
		assert.NotZero(t, r.code, len(input))
		assert.Contains(t, r.err, "standard input")
		assert.NoFileExists(t, target)
	}
}

// MV-04
func TestRestore_RefusesAnEndlessInputByItsBeginning(t *testing.T) {
	target := watchTemporaryFiles(t)
	for text, message := range map[string]string{
		"\x00":             "standard input is not the file of an event broker",
		"y\n":              "standard input is not the file of an event broker",
		"eventbroker subs": "but of pub-sub",
		"\x1f\x8b":         "standard input is compressed with gzip",
	} {
		read := 0
		r := runWith(t.Context(), &app{in: readerFunc(func(p []byte) (int, error) {
			if read > 1<<16 {
				return 0, errors.New("it has read too much")
			}
			n := copy(p, text)
			read += n
			return n, nil
		})}, "restore", "-", target)
		assert.NotZero(t, r.code)
		assert.Contains(t, r.err, message)
		assert.NoFileExists(t, target)
	}
}

func TestRestore_TakesAnInputWhoseFirstHeaderIsDamaged(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.send("", "a pen")
	r := restoreFrom(t, "damage"+ok(t, "backup", f.home, "-")[len("damage"):], watchTemporaryFiles(t))
	assert.Contains(t, r.out, "1 record", r.err)
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

func TestPipes_ThatBreakOrBlockAreNoSuccess(t *testing.T) {
	f := newFixture(t, 1, "billing")
	target := watchTemporaryFiles(t)
	from, to, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, from.Close())
	r := runWith(t.Context(), &app{out: to}, "backup", f.home, "-")
	assert.Equal(t, result{code: exitClosedPipe}, r)
	require.NoError(t, to.Close())

	for _, args := range [][]string{{"backup", f.home, "-"}, {"restore", "-", target}} {
		ctx, interrupt := context.WithCancel(t.Context())
		block := func([]byte) (int, error) {
			interrupt()
			<-t.Context().Done()
			return 0, io.ErrClosedPipe
		}
		r = runWith(ctx, &app{in: readerFunc(block), out: writerFunc(block)}, args...)
		assert.Equal(t, exitInterrupted, r.code, r.err)
		assert.NotContains(t, r.err, "Saved")
	}
	assert.NoFileExists(t, target)
}

func TestPipes_AreRefusedWhereTheyCannotWork(t *testing.T) {
	f := newFixture(t, 1, "billing")
	target := watchTemporaryFiles(t)
	for _, args := range [][]string{
		{"copy", f.home, "-"}, {"copy", f.home, "/dev/stdout"}, {"copy", "/dev/stdin", target}, {"backup", "-", target},
		{"backup", f.home, "/dev/stdin"}, {"restore", f.home, "-"},
	} {
		r := run(t, args...)
		assert.Equal(t, exitUsage, r.code, args)
		assert.Contains(t, r.err, "only these take a pipe", args)
	}
	assert.Contains(t, runWith(t.Context(), &app{interactive: true}, "restore", "-", target).err, "is a terminal")

	packed := filepath.Join(filepath.Dir(target), "packed")
	for first, command := range map[string]string{
		"\x1f\x8b\x08\x00": "gzip -dc", "\x28\xb5\x2f\xfd": "zstd -dc", "\xfd\x37\x7a\x58\x5a\x00": "xz -dc",
		"BZh91AY": "bzip2 -dc", "PK\x03\x04": "unzip -p",
	} {
		require.NoError(t, os.WriteFile(packed, []byte(first), 0o600))
		r := run(t, "restore", packed, target)
		assert.Equal(t, exitUsage, r.code)
		assert.Contains(t, r.err, command+" "+shellWord(packed)+" | eventbroker restore - "+shellWord(target))
		assert.Contains(t, restoreFrom(t, first, target).err, "standard input is compressed")
		assert.Contains(t, run(t, "check", packed).err, "is compressed with")
	}
	assert.NoFileExists(t, target)
}
