// Package disk stores the state of a pub-sub broker in a file, so that the
// broker continues after a restart where it was. Pass the [Journal] that [Open]
// returns as the option Journal of the broker.
//
// # What survives
//
// When a call of the broker returns, the operating system has its changes. They survive if
// the process dies at any moment, even by SIGKILL. If it dies during a call, the file has all
// changes of this call or none.
//
// With [Options.Sync], each call also waits for the disk, and the same holds for a loss of
// power. Without it, a loss of power may cost the last calls or the whole file.
//
// If the disk is full, a call fails with [broker.ErrDiskFull] and changes nothing; later
// calls may succeed. After each failed write, bbolt reads the whole file to find its free pages,
// so pause before you try again. If it finds damage there, it may end the process.
//
// If a sync fails, it is unknown what is on the disk. All later calls then fail with
// [broker.ErrStorage], also Close. The same happens if another program removes, renames,
// replaces or changes the open file. [Backup] still writes what the broker has in memory.
//
// [Open] never opens a file in a state that the broker did not have. If a part of the
// last call is missing or damaged, it undoes that call and logs a warning. Otherwise it refuses
// a damaged file with [broker.ErrDamaged] and does not change it.
//
// # Versions
//
// [Open] reads the files of all earlier versions, and converts an older layout. If the process
// dies, the power fails or the disk is full meanwhile, the file is complete in the old or the
// new layout, even without [Options.Sync]. The conversion needs about as much free space as
// the dead letters take. Open refuses a newer layout with [broker.ErrInvalidArgument] and does
// not change the file.
//
// # Copies
//
// Use [Backup]. Copies that other programs make of an open file are usually damaged. If the
// file is lost, copy a backup to its path and open it.
//
// # The file
//
// The file is a bbolt database, a B+ tree; record.go describes its buckets.
// Space of removed messages is reused, but the file never shrinks; a backup has no unused
// space, except on Windows, where bbolt enlarges every file to up to twice its size.
// While the file is open, it is locked. A new file is written under another
// name, PATH.making-NUMBER, and renamed when it is complete. If the process is killed
// meanwhile, the unfinished file remains and can be deleted.
//
// Keep the file on a local disk. On an SMB share, the lock makes Linux refuse the journal's own
// writes. Other network file systems are untested.
//
// # On Windows
//
// The file is the same as on other systems, but it grows in steps: it doubles up to 1 GB, and then grows by 1 GB.
// The disk counts as full if the next step does not fit. Open enlarges a file from another system to such a step.
//
// Other programs cannot remove, rename or replace the open file. If they have it open and do not share it, Open and
// Backup fail with [broker.ErrInUse]. Open refuses a file on a network share.
//
// Open fills a new file in one write. A loss of power at that moment may leave a damaged file, which has no messages
// yet and can be deleted.
//
// # Why bbolt
//
// For the same task and with the same safety, Pebble, a log-structured tree,
// needs a fifth of bbolt's processor time per message; with sync, bbolt
// takes up to 1.5 times as long. Pebble does not fit, because
//
//   - without sync, a call returns before the operating system has its changes,
//     so they are lost if the process is killed;
//   - on a full disk it panics or ends the process, which a library must not
//     do;
//   - it adds 31 modules and 16 MB to a program (bbolt: 2 modules, 0.5 MB), and
//     needs a folder of files and background goroutines.
//
// # Tests
//
// The tests compare the journal with a model, kill processes, simulate a loss of
// power after every system call, make single writes and syncs fail, fill the
// disk, and damage the file. EVENTBROKER_ROUNDS=200 sets how often each random
// test runs.
package disk
