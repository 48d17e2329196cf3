package file

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/windows"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

const (
	errNoSpace    = windows.ERROR_DISK_FULL
	errUnreadable = windows.ERROR_CRC
)

func symlink(t *testing.T, target, name string) {
	if windows.NewLazySystemDLL("ntdll.dll").NewProc("wine_get_version").Find() == nil {
		t.Skip("Wine creates no symbolic links")
	}
	err := os.Symlink(target, name)
	if errors.Is(err, windows.ERROR_PRIVILEGE_NOT_HELD) {
		t.Skip("this user may not create symbolic links")
	}
	require.NoError(t, err)
}

// hold opens a file as another program would, and returns how to close it.
func hold(t *testing.T, path string, share uint32) (release func()) {
	name := windows.StringToUTF16Ptr(path)
	handle := must(windows.CreateFile(name, windows.GENERIC_READ, share, nil, windows.OPEN_EXISTING, 0, 0))
	release = sync.OnceFunc(func() { _ = windows.CloseHandle(handle) })
	t.Cleanup(release)
	return release
}

func TestWindows_AllSpellingsOpenOneBroker(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "Zoë's 注文 🙂")
	require.NoError(t, os.Mkdir(folder, 0o700))
	t.Chdir(folder)
	path := filepath.Join(folder, "Orders of today.db")
	drive := filepath.VolumeName(path)
	tuned := small(&fakeDisk{})
	must(openTuned(t, path, Options{}, tuned).Create("t", 1))
	short := make([]uint16, windows.MAX_PATH)
	must(windows.GetShortPathName(windows.StringToUTF16Ptr(path), &short[0], windows.MAX_PATH))
	for offset, spelling := range []string{
		strings.ToUpper(path),
		filepath.ToSlash(path),
		windows.UTF16ToString(short),
		path + ". ",
		path[len(drive):],
		`\\?\` + path,
		`\\.\` + path,
		drive + "orders of today.db",
		`missing\..\orders of today.db`,
	} {
		b := openTuned(t, spelling, Options{NoCreate: true}, tuned)
		assert.EqualValues(t, offset, must(b.Publish("t", 0, "x")), spelling)
		assert.ErrorIs(t, b.Backup(spelling), broker.ErrInUse, spelling)
	}
	assert.Len(t, snapshot(folder), 2, "the file and one lock file")
}

func TestWindows_LongPaths(t *testing.T) {
	name := strings.Repeat("n", 150)
	folder := filepath.Join(t.TempDir(), name, name)
	require.NoError(t, os.MkdirAll(folder, 0o700))
	path := filepath.Join(folder, name)
	b := openTuned(t, path, Options{}, newTuning())
	require.NoError(t, b.Backup(path+".backup"))
	must(b.Create("t", 1))
	require.NoError(t, b.Backup(path+".backup"))
	assert.Equal(t, []string{"t"}, must(openQuietly(t, restored(t, path+".backup")).Topics()))
	available, total := diskSpace(folder)
	assert.Positive(t, available)
	assert.GreaterOrEqual(t, total, available)
}

func TestWindows_RefusesNamesThatAreNoFiles(t *testing.T) {
	b := openTuned(t, tempPath(t), Options{}, small(&fakeDisk{}))
	t.Chdir(t.TempDir())
	for path, says := range map[string]string{
		"NUL":                    "is the name of a device",
		"con":                    "is the name of a device",
		`.\nul`:                  "is the name of a device",
		"orders 12:30.db":        "has a colon",
		"orders?.db":             "cannot be opened",
		"a|b":                    "cannot be opened",
		strings.Repeat("n", 300): "",
		`orders\`:                "is a folder",
	} {
		_, err := Open(path, Options{})
		for _, err := range []error{err, b.Backup(path)} {
			assert.ErrorIs(t, err, broker.ErrInvalidArgument, path)
			assert.ErrorContains(t, err, says, path)
		}
	}
	assert.Empty(t, must(os.ReadDir(".")))
}

func TestWindows_RefusesAShare(t *testing.T) {
	folder := os.Getenv("EVENTBROKER_TEST_SHARE")
	if folder == "" {
		t.Skip("EVENTBROKER_TEST_SHARE names no folder on a share or a mapped drive")
	}
	path := filepath.Join(folder, "eventbroker-test.db")
	_, err := Open(path, Options{})
	require.ErrorContains(t, err, "is on a network file system")
	require.NoFileExists(t, path)

	require.NoError(t, openTuned(t, tempPath(t), Options{}, newTuning()).Backup(path), "a backup may be there")
	t.Cleanup(func() { _ = os.Remove(path) })
	t.Run("link", func(t *testing.T) {
		link := tempPath(t)
		symlink(t, path, link)
		_, err := Open(link, Options{})
		assert.ErrorContains(t, err, "is on a network file system")
	})
}

func TestWindows_AnotherProgramHoldsAFile(t *testing.T) {
	const readAndWrite = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE
	reopen := func(path string) error {
		b, err := Open(path, Options{})
		if err != nil {
			return err
		}
		return b.Close()
	}
	backUp := func(path string) error {
		b := must(Open(path, Options{}))
		return errors.Join(b.Backup(path+".backup"), b.Close())
	}
	for name, test := range map[string]struct {
		suffix string
		share  uint32
		do     func(path string) error
	}{
		"the file":                  {"", windows.FILE_SHARE_READ, reopen},
		"the lock file":             {"-lock", 0, reopen},
		"a backup":                  {".backup", 0, backUp},
		"a backup against a rename": {".backup", readAndWrite, backUp},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			path := tempPath(t)
			require.NoError(t, backUp(path))
			release := hold(t, path+test.suffix, test.share)
			require.ErrorIs(t, test.do(path), broker.ErrInUse)
			time.AfterFunc(200*time.Millisecond, release) // like a virus scanner
			require.NoError(t, test.do(path))
			assert.Len(t, snapshot(filepath.Dir(path)), 3, "nothing is left behind")
		})
	}
}

// Windows truncates no file that a program has mapped.
func TestWindows_TheFileShrinksAfterAScannerHasLeft(t *testing.T) {
	path := tempPath(t)
	disk := &fakeDisk{refuse: func(op diskOp) error {
		if op.kind == "truncate" {
			return windows.ERROR_USER_MAPPED_FILE
		}
		return nil
	}}
	tuned := small(disk)
	tuned.delay = time.Hour
	b, c := connect(t, path, Options{}, tuned)
	must(b.Create("t", 1))
	must(b.Publish("t", 0, strings.Repeat("x", 1<<20)))
	must(b.DeleteTopic("t"))
	require.NoError(t, c.shrink(t.Context(), 0))
	require.Greater(t, must(os.Stat(path)).Size(), int64(1<<20))
	disk.locked(func() { disk.refuse = nil })
	require.NoError(t, c.shrink(t.Context(), 0))
	assert.Less(t, must(os.Stat(path)).Size(), int64(1<<19))
}

// Processes of two versions must use the same bytes and events.
func TestWindows_NamesOfLocksAndEvents(t *testing.T) {
	_, c := connect(t, tempPath(t), Options{}, newTuning())
	assert.Equal(t, windows.Overlapped{Offset: 1<<32 - 1, OffsetHigh: 1<<29 - 1}, *byteOf(wholeFileLock))
	assert.Equal(t, windows.Overlapped{Offset: 1, OffsetHigh: 1 << 29}, *byteOf(backupLock))
	name := newNativeSystem(c.file).(*windowsSystem).eventName(&c.shared.syncs, 10)
	assert.Regexp(t, `^Global\\eventbroker-[0-9a-f]+-[0-9a-f]+-b8-a$`, windows.UTF16PtrToString(name))
}

// Otherwise a child would keep the locks of a dead parent.
func TestWindows_ChildrenInheritNoHandle(t *testing.T) {
	_, c := connect(t, tempPath(t), Options{}, newTuning())
	getFlags := windows.NewLazySystemDLL("kernel32.dll").NewProc("GetHandleInformation")
	for _, file := range []*os.File{c.file, c.lockFile, c.device.(wal.TwoHandleFile).Second} {
		var flags uint32
		ok, _, err := getFlags.Call(file.Fd(), uintptr(unsafe.Pointer(&flags)))
		require.NotZero(t, ok, err)
		assert.Zero(t, flags&windows.HANDLE_FLAG_INHERIT)
	}
}
