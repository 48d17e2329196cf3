package disk_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/windows"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// refusesToTake is whether the system protects the name of an open file from other programs.
const refusesToTake = true

var underWine = windows.NewLazySystemDLL("ntdll.dll").NewProc("wine_get_version").Find() == nil

func skipUnderWine(t *testing.T, reason string) {
	if underWine {
		t.Skip("Wine " + reason)
	}
}

// skipUnguarded skips the ways of waysToTake that succeed only under Wine.
func skipUnguarded(t *testing.T, way string) {
	if way == "its folder is renamed" {
		skipUnderWine(t, "renames a folder with open files")
	}
}

func allowHoles(t *testing.T, path string) {
	file := must(os.OpenFile(path, os.O_RDWR, 0))
	var size uint32
	err := windows.DeviceIoControl(windows.Handle(file.Fd()), windows.FSCTL_SET_SPARSE, nil, 0, nil, 0, &size, nil)
	require.NoError(t, errors.Join(err, file.Close()))
}

func symlink(t *testing.T, target, link string) {
	skipUnderWine(t, "creates no symbolic links")
	err := os.Symlink(target, link)
	if errors.Is(err, windows.ERROR_PRIVILEGE_NOT_HELD) {
		t.Skip("this user may not create symbolic links")
	}
	require.NoError(t, err)
}

// wrongPaths returns the paths that Open refuses on this system. It is given a regular file.
func wrongPaths(_ *testing.T, file string) []wrongPath {
	return []wrongPath{
		{filepath.Join(file, "file"), "is in a folder that does not exist"},
		{os.DevNull, "is the name of a device"},
		{file + ":stream", "has a colon, which names a hidden stream of another file"},
		{`\\127.0.0.1\share\file`, "is on a network share; use a local disk"}, // by its name, without a connection
		{file + "?", "cannot be opened: " + windows.ERROR_INVALID_NAME.Error()},
		{file + strings.Repeat("x", 256), ""}, // the error depends on the file system
	}
}

// All spellings of a path mean the same file.
func TestOpen_Spellings(t *testing.T) {
	path := newPath(t)
	checkNew(t, filepath.ToSlash(path), path)
	j := open(t, `\\?\`+path, disk.Options{})
	t.Chdir(filepath.Dir(path))
	for _, name := range []string{path, strings.ToUpper(path), path + ".", path[2:], path[:2] + filepath.Base(path)} {
		_, err := disk.Open(name, disk.Options{})
		require.ErrorIs(t, err, broker.ErrInUse, name)
	}
	require.NoError(t, j.Close())
}

func TestOpen_BehindJunction(t *testing.T) {
	skipUnderWine(t, "creates no junctions")
	folder := t.TempDir()
	junction := newPath(t)
	require.NoError(t, exec.Command("cmd", "/c", "mklink", "/j", junction, folder).Run())
	checkNew(t, filepath.Join(junction, "journal"), filepath.Join(folder, "journal"))
}

// Another program has the file open, and shares nothing, or only reading and writing.
func TestOpen_SharingViolation(t *testing.T) {
	path := newPath(t)
	require.NoError(t, open(t, path, disk.Options{}).Close())
	before := must(os.ReadFile(path))
	other := must(windows.CreateFile(windows.StringToUTF16Ptr(path), windows.GENERIC_READ, 0, nil,
		windows.OPEN_EXISTING, 0, 0))
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrInUse)
	require.ErrorIs(t, disk.Backup(newScript(1), path), broker.ErrInUse)
	require.NoError(t, windows.CloseHandle(other))

	reader := must(os.Open(path))
	require.ErrorIs(t, disk.Backup(newScript(1), path), broker.ErrInUse)
	require.NoError(t, reader.Close())
	require.Equal(t, before, must(os.ReadFile(path)))
	require.Equal(t, []string{path}, must(filepath.Glob(path+"*")))
}

// TestDiskFull fills the volume of the folder that EVENTBROKER_TEST_SMALL_DISK names. It should have about 8 MB.
func TestDiskFull(t *testing.T) {
	small := os.Getenv("EVENTBROKER_TEST_SMALL_DISK")
	if small == "" {
		t.Skip("Windows cannot limit the size of a process's files; set EVENTBROKER_TEST_SMALL_DISK")
	}
	for _, sync := range []bool{false, true} {
		folder := must(os.MkdirTemp(small, "")) //nolint:usetesting // on the small disk
		filler := filepath.Join(folder, "filler")
		fill := func() {
			file := must(os.Create(filler))
			for size := 1 << 20; size >= 512; {
				if _, err := file.Write(make([]byte, size)); err != nil {
					size /= 2
				}
			}
			check(file.Close())
		}
		r := space{fill: fill, free: func() { check(os.RemoveAll(filler)) }}
		fillUp(r, folder, disk.Options{NoSync: !sync})
		checkGrowth(t, r, filepath.Join(folder, "growing"), disk.Options{NoSync: !sync})
		require.NoError(t, os.RemoveAll(folder))
	}
}

// checkGrowth checks that a journal can be used and closed after its file could not grow.
func checkGrowth(t *testing.T, r space, path string, options disk.Options) {
	payload := strings.Repeat("-", 200_000)
	j := open(t, path, options)
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	for offset := range int64(2) {
		require.NoError(t, j.Append("t", offset, payload[:1+offset], 0))
		r.fill()
		for range 2 {
			require.ErrorIs(t, j.Append("t", offset+1, payload, 0), broker.ErrDiskFull)
		}
		r.free()
		_, err := disk.Open(path, options)
		require.ErrorIs(t, err, broker.ErrInUse)
	}
	j, kept := reopen(t, j, path)
	require.Equal(t, []string{"-", "--"}, kept[0].Payloads)
	require.NoError(t, j.Append("t", 2, payload, 0))
	require.NoError(t, j.Close())
}
