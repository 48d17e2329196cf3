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
// By default, a publish and each other change that you ask for also wait for the disk, and so survive a loss of power.
// Calls that wait at the same time share a sync. No handler gets a message before the disk has it. The outcomes of
// handlers do not wait, and reach the disk within about a second. [Options] can make everything wait, or nothing. With
// any options, a loss of power leaves a state that the broker had.
//
// If the disk is full, a call that adds to the state fails with [broker.ErrDiskFull] and changes nothing: first a
// publish, later also a dead letter, a new topic or a new subscription. The other calls go on, because the file holds
// the room to compact itself. A state of up to about 40 % of the room runs for ever. There are two exceptions. A
// converted file or a backup gets that room only if the disk has it; until then, the other calls use what is left. And
// Btrfs, ZFS and APFS need free space even to overwrite a file.
//
// If a sync fails, or a write for another reason than room, it is unknown what is on the disk. That call and all later
// ones fail with [broker.ErrStorage], also Close, and the file may or may not have that call. The same happens if
// another program removes, renames, replaces or overwrites the open file. [Backup] still writes what the broker has in
// memory.
//
// # Damage
//
// The header says how far the disk certainly has the changes; it follows them by about a second. [Open] refuses a file
// with a wrong byte before that point with [broker.ErrDamaged], and does not change it. A later fault may come from a
// loss of power, so Open cuts the file off there, and logs a warning.
//
// # Versions
//
// [Open] reads the files of all earlier versions, and converts an older format. If the process dies, the power fails or
// the disk is full meanwhile, the file is complete in the old or the new format. The conversion needs about as much
// free space as the messages and dead letters take. Open refuses a newer format with [broker.ErrInvalidArgument] and
// does not change the file.
//
// # Copies
//
// Use [Backup]. Copies that other programs make of an open file are often damaged. If the
// file is lost, copy a backup to its path and open it.
//
// A backup is written under another name, PATH.making-NUMBER, and renamed when it is complete. If the process is killed
// meanwhile, the unfinished file remains and can be deleted.
//
// # The file
//
// The file is a log to which each call appends one frame; format.go describes it. When more than half of the log, and
// more than 1 MiB, is garbage, a compaction in the background begins it anew with a snapshot of the state. To hold
// the room for that, the file has at least 2.25 times the size of the state. It has up to about five times that size
// plus a few MiB, under a heavy load seven times, and shrinks when the state does. Calls wait for a compaction only if
// they outrun it or the disk is full, even with [Options.NoSync]; Open and Close finish one that is due.
//
// While the file is open, it is locked. It always stays the same file, with its owner, permissions and links.
//
// Keep the file on a local disk. Network file systems are untested.
//
// # On Windows
//
// Other programs cannot remove, rename or replace the open file. If they have it open and do not share it, Open and
// Backup fail with [broker.ErrInUse]. Open refuses a file on a network share.
//
// # Tests
//
// The tests compare the journal with a model, kill processes, imitate losses of power, make single writes and syncs
// fail, fill the disk, and damage the file. EVENTBROKER_ROUNDS=200 sets how often each random test runs.
package disk
