package db

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"
)

// Durability says whether a commit waits for the disk. After a power cut the file holds a prefix of whole transactions
// either way.
type Durability int

// Lazy is for data that peers can send again. A background fsync of the WAL follows it.
const (
	Durable Durability = iota
	Lazy
)

// Writer is the one connection that writes. One goroutine uses it at a time; Sync and Full are safe for all.
type Writer struct {
	*Conn
	Full       bool       // the disk was full at opening, so the file is read-only
	Durability Durability // see SetDurability

	// Tests replace these three.
	SyncWAL     func() error
	Synchronous [2]string // PRAGMA synchronous for each durability
	BulkAt      time.Time // of the last large transaction

	dsn          string
	closeWAL     func() error
	bulk         bool        // see adaptWAL
	checkpointed <-chan bool // result of the checkpoint that ends bulk mode; nil before it starts
	erased       bool        // the WAL may hold erased bytes

	background    sync.WaitGroup
	closed        chan struct{}
	checkpointing sync.Mutex  // held during explicit checkpoints
	retrying      atomic.Bool // purgeLater runs

	mu      sync.Mutex // guards the next two
	due     bool       // a lazy commit awaits its fsync
	running bool       // the fsync goroutine runs

	syncing sync.Mutex // held during an fsync; guards failed
	failed  error
}

func newWriter(c *Conn, dsn string) *Writer {
	nothing := func() error { return nil }
	return &Writer{Conn: c, dsn: dsn, SyncWAL: nothing, closeWAL: nothing, Synchronous: [2]string{Durable: "FULL", Lazy: "NORMAL"}, closed: make(chan struct{})}
}

// SetDurability prepares the next transaction. A durable one waits for the fsync of earlier lazy commits, so that
// nothing saved depends on data that is not on disk.
func (w *Writer) SetDurability(d Durability) error {
	if w.Durability != d {
		if err := w.Script("PRAGMA synchronous = " + w.Synchronous[d]); err != nil {
			return err
		}
		w.Durability = d
	}
	if d == Lazy || w.Sync() == nil {
		return nil
	}
	// The kernel marks pages clean after a failed fsync, and SQLite reads a WAL only up to a hole. A truncating
	// checkpoint writes the pages again and restarts the WAL.
	w.syncing.Lock()
	defer w.syncing.Unlock()
	err := w.truncate(w.Conn)
	if err != nil { // each descriptor reports the failure once, and SQLite's may not have yet
		err = w.truncate(w.Conn)
	}
	if err == nil {
		w.failed = nil
	}
	return err
}

// SkipFlushes stops commits from waiting for the disk, so a power cut can damage the file.
func (w *Writer) SkipFlushes() error {
	w.Wait()
	w.SyncWAL, w.Synchronous = func() error { return nil }, [2]string{Durable: "OFF", Lazy: "OFF"}
	return w.Script("PRAGMA synchronous = OFF")
}

// Commit ends the transaction. bulk marks it as large. After an erasure it truncates the WAL; if a long read blocks
// that, the commit stands and the truncation is retried.
func (w *Writer) Commit(bulk, erased bool) error {
	if err := w.adaptWAL(bulk); err != nil {
		return err
	}
	if err := w.Script("COMMIT"); err != nil {
		return err
	}
	if w.erased = w.erased || erased; w.erased && !w.bulk {
		if w.erased = w.purge(w.Conn) != nil; w.erased {
			w.purgeLater()
		}
	}
	if w.Durability == Lazy {
		w.syncSoon()
	}
	return nil
}

// syncSoon starts a background fsync.
func (w *Writer) syncSoon() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.due = true
	if !w.running {
		w.running = true
		w.background.Go(func() {
			for w.keepRunning() {
				_ = w.Sync() // the error stays in w.failed
			}
		})
	}
}

func (w *Writer) keepRunning() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running = w.due
	return w.due
}

// Sync waits until all earlier commits are on disk. A failure lasts until a durable transaction repairs it.
func (w *Writer) Sync() error {
	w.syncing.Lock()
	defer w.syncing.Unlock()
	w.mu.Lock()
	due := w.due
	w.due = false
	w.mu.Unlock()
	if due {
		w.failed = errors.Join(w.failed, w.SyncWAL())
	}
	return w.failed
}

// Wait waits for background fsyncs and checkpoints.
func (w *Writer) Wait() { w.background.Wait() }

// Close waits for background work and closes the connection.
func (w *Writer) Close() error {
	if w.erased {
		_ = w.purge(w.Conn) // on failure the last process to close removes the WAL
	}
	close(w.closed)
	w.Wait()
	return errors.Join(w.closeWAL(), w.Conn.Close())
}
