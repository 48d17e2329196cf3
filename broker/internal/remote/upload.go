package remote

import "github.com/eventbroker/eventbroker/broker/internal/codec"

// An Uploadable is a snapshot that a cluster can take as blocks.
type Uploadable interface {
	// Places returns the number of places at which groups have a backlog; see [Paged.Readers].
	Places() int
	// Upload passes each block to put, which must not keep the data. It returns the rest of the state, which refers to
	// the blocks by their order. The snapshot must come from a state machine that has passed Fit, and is used up.
	Upload(level codec.Level, blockSize int64, put func(data []byte) error) ([]byte, error)
}

// A BlockImporter is a [Paged] that takes the results of [Uploadable.Upload].
type BlockImporter interface {
	// FormOf validates the content of a block. It does not use the state.
	FormOf(level codec.Level, content []byte) BlockForm
	// ImportBlocks is Import and Fit of [Copyable], but it reads no block. So it trusts the counts of the state.
	ImportBlocks(level codec.Level, state []byte, blocks []UploadedBlock) error
}

// An UploadedBlock is a block that a cluster has got from a client. Snapshots store it.
type UploadedBlock struct {
	Block Block
	Form  BlockForm
}

// A BlockForm says for what the content of a block is valid.
type BlockForm struct {
	Items int32
	Kinds int32 // the set of the types that its items can have

	// The partitions that the topic must have at least, if the items are dead letters, and if they are ids.
	LetterPartitions, IDPartitions int32
}
