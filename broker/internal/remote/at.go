package remote

import "io"

// ProductionMaxBytes is the option MaxBytes of a broker that At creates in memory or on a cluster. It makes the broker
// full before its process runs out of memory.
const ProductionMaxBytes = 256 << 20

// A BackupWriter writes the backups of a broker from At that is not in a file. Package event cannot, because package
// file imports it.
type BackupWriter interface {
	// CheckPath refuses a path that is probably mistyped, or the address of another home.
	CheckPath(path string) error
	// WriteSnapshot writes the state that take returns.
	WriteSnapshot(path string, take func() (Settings, Streamed, error)) error
	// WriteDownload writes the event broker of a cluster.
	WriteDownload(path string, from Downloader) error
}

// A Downloader is the [Client] of a cluster.
type Downloader interface {
	// Download writes an archive with the brokers at one instant, after the client's earlier calls. It calls begin for
	// an empty destination, and again if the replica is lost.
	Download(begin func() (io.Writer, error)) error
}

// NewFileMessage is what At logs if it has created a file.
const NewFileMessage = "created a new file"
