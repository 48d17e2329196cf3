//go:build !windows

package disk_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// refusesToTake is whether the system protects the name of an open file from other programs.
const refusesToTake = false

func skipUnguarded(*testing.T, string) {}

func allowHoles(*testing.T, string) {}

func symlink(t *testing.T, target, link string) { require.NoError(t, os.Symlink(target, link)) }

// wrongPaths returns the paths that Open refuses on this system. It is given a regular file.
func wrongPaths(t *testing.T, file string) []wrongPath {
	pipe := file + "-pipe"
	loop := file + "-loop"
	require.NoError(t, exec.Command("mkfifo", pipe).Run())
	symlink(t, loop, loop)
	return []wrongPath{
		{pipe, "is not a regular file"},
		{os.DevNull, "is not a regular file"},
		{filepath.Join(file, "file"), "cannot be opened: not a directory"},
		{loop, "cannot be opened: too many levels of symbolic links"},
		{file + strings.Repeat("x", 256), "cannot be opened: file name too long"},
		{"/proc/journal", "is in a folder that does not exist"}, // no file can be created there
	}
}

// The error names the file, not the link.
func TestOpen_InUseBehindLink(t *testing.T) {
	path := newPath(t)
	link := newPath(t)
	j := open(t, path, disk.Options{})
	symlink(t, path, link)
	_, err := disk.Open(link, disk.Options{})
	require.EqualError(t, err, "in use: "+path)
	require.NoError(t, j.Close())
}

// The kernel follows a link before it goes to the parent folder.
func TestOpen_ParentOfALink(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "real", "deep"), 0o700))
	require.NoError(t, os.Symlink(filepath.Join("real", "deep"), filepath.Join(folder, "link")))
	t.Chdir(filepath.Join(folder, "link"))
	for _, path := range []string{"../one", folder + "/link/../two"} {
		j := open(t, path, disk.Options{})
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
		require.NoError(t, disk.Backup(newScript(1), path+"-copy"))
		require.NoError(t, j.Close())
	}
	require.Len(t, must(os.ReadDir(filepath.Join(folder, "real"))), 5)
}

func init() {
	roles["opener"] = func(args []string) {
		check(os.Chdir(args[0]))
		if os.Geteuid() == 0 { // root may open everything
			check(syscall.Setuid(65534))
		}
		_, err := disk.Open(args[1], disk.Options{})
		fmt.Print(err)
	}
}

func TestOpen_Permission(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, open(t, filepath.Join(folder, "journal"), disk.Options{}).Close())
	require.NoError(t, os.Chmod(filepath.Join(folder, "journal"), 0o400))
	require.NoError(t, os.Chmod(folder, 0o555))
	defer func() { require.NoError(t, os.Chmod(folder, 0o700)) }()
	for _, name := range []string{"journal", "new"} {
		output, err := roleCommand(t, "opener", folder, name).Output()
		require.NoError(t, err)
		assert.Equal(t, `invalid argument: path: "`+name+`" cannot be opened: permission denied`, string(output))
	}
}
