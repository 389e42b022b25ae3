package replica

import "settle.example/settle/sync/oplog"

// Event is an input of the engine. The engine keeps its slices and runs: do not change them.
type Event interface{ event() }

// Opened reports a new link. Peer is the authenticated device at the other end.
type Opened struct {
	Link     LinkID
	Peer     oplog.DeviceID
	Dialled  bool // this end dialled
	Standing Standing
}

// Judged reports that a peer's standing changed, or that an [Admit] was decided. Any standing but Member closes the
// link.
type Judged struct {
	Link     LinkID
	Standing Standing
	Reason   Reason // why an Unknown peer is refused: NotAMember (the default) or ProofUsed
}

// Closed says that the link is gone, whoever closed it.
type Closed struct{ Link LinkID }

// Received says that one whole frame came, as [ReadFrame] returns it.
type Received struct {
	Link  LinkID
	Frame []byte
}

// Written reports that the link's last [Send] is done.
type Written struct{ Link LinkID }

// Grown reports logs that grew without a [Store]: by local commands, another process or a bundle.
type Grown struct{ Held []Held }

// Hinted passes on what gossip says: that the device's log has reached Seq.
type Hinted struct {
	Device oplog.DeviceID
	Seq    uint64
}

// Wanted says that a screen asks for a photo.
type Wanted struct{ Blob BlobID }

// Forked says that a fork was proven here other than by a [Fork] task, as by a bundle.
// Held is what is left of that log.
type Forked struct {
	Cut  Cut
	Held Held
}

// Tick says that the time of a [Wake] has come. One too many does no harm.
type Tick struct{}

// Leaving is the last event before the driver closes all links. The engine tells its peers what it has stored.
type Leaving struct{}

// ReadDone answers [Read].
type ReadDone struct {
	ID   TaskID
	Runs []*oplog.Run
	Err  error

	removals Removals
}

// StoreDone answers [Store].
type StoreDone struct {
	ID     TaskID
	Stored Stored
	Err    error
}

// ForkDone answers [Fork].
type ForkDone struct {
	ID   TaskID
	Cut  Cut
	Held Held
	Err  error
}

// ProofRead answers [ReadProof].
type ProofRead struct {
	ID   TaskID
	A, B *oplog.Run
	Err  error
}

// OwedRead answers [ReadOwed].
type OwedRead struct {
	ID     TaskID
	Places []Place
	Err    error
}

// PartsRead answers [ReadParts].
type PartsRead struct {
	ID     TaskID
	Parts  []Part // those that are here
	Looked int    // how many of the positions were looked at
	Err    error
}

// PartsStored answers [StoreParts].
type PartsStored struct {
	ID  TaskID
	Err error // matches oplog.ErrPrivate where a part does not match its hash
}

// MissingRead answers [ReadMissing].
type MissingRead struct {
	ID    TaskID
	Blobs []BlobID
	Err   error
}

// BlobRead answers [ReadBlob].
type BlobRead struct {
	ID   TaskID
	Blob []byte // nil: not here
	Err  error
}

// BlobStored answers [StoreBlob].
type BlobStored struct {
	ID  TaskID
	Err error
}

func (Opened) event()      {}
func (Judged) event()      {}
func (Closed) event()      {}
func (Received) event()    {}
func (Written) event()     {}
func (Grown) event()       {}
func (Hinted) event()      {}
func (Wanted) event()      {}
func (Forked) event()      {}
func (Leaving) event()     {}
func (Tick) event()        {}
func (ReadDone) event()    {}
func (StoreDone) event()   {}
func (ForkDone) event()    {}
func (ProofRead) event()   {}
func (OwedRead) event()    {}
func (PartsRead) event()   {}
func (PartsStored) event() {}
func (MissingRead) event() {}
func (BlobRead) event()    {}
func (BlobStored) event()  {}
