// Package excerpt has the 2 messages by which a computer gets chosen entries without their logs. It sends a [List] of
// what it holds, and a computer that has the logs answers with an [Excerpt]. Both are signed, because they also travel
// in files. The package does not know how the entries are chosen.
package excerpt

import (
	"settle.example/settle/sync/oplog"
)

// Sum is the start of an entry's identity.SumOfEntry.
type Sum [8]byte

// List is all that a computer holds.
type List struct {
	System oplog.Hash
	From   oplog.DeviceID
	Made   int64 // in Unix nanoseconds, by its own clock; it orders one computer's lists

	Whole  []oplog.Held     // the logs that it holds from their start
	Owed   []oplog.Place    // entries in those whose private parts it lacks
	Loose  []Log            // the entries that it holds singly, without their bodies
	Former []oplog.DeviceID // keys that its folder had before its data file was lost
	Photos []uint64         // the starts of their ids, ascending
}

// Excerpt answers a [List].
type Excerpt struct {
	System oplog.Hash
	From   oplog.DeviceID
	For    oplog.Place // the reader's device with seq 0, or the invitation that the reader used

	Whole    []oplog.Held // as in the list
	Complete bool         // the writer holds everything on the list, so the reader can drop what it does not need
	Logs     []Log        // what the reader should hold, and any other entries on the list if the excerpt is complete

	Erased []oplog.Place // private parts that the reader must erase
	Wants  []oplog.Place // private parts that the writer lacks, in the reader's whole logs

	NotHers []oplog.DeviceID // the former keys that were another member's
}

// Log is some entries of one device, in order.
type Log struct {
	Device oplog.DeviceID
	Items  []Item
}

// Item is one entry. It has a body only if the reader lacks it or its private part.
type Item struct {
	_       struct{} `cbor:",toarray"`
	Seq     uint64
	Sum     Sum
	State   oplog.PrivateState // on the writer's computer
	Drop    bool
	Body    []byte
	Private []byte
}

// Items returns every entry of some logs, with its place.
func Items(logs []Log) func(yield func(oplog.Place, *Item) bool) {
	return func(yield func(oplog.Place, *Item) bool) {
		for _, log := range logs {
			for i := range log.Items {
				if !yield(oplog.Place{Device: log.Device, Seq: log.Items[i].Seq}, &log.Items[i]) {
					return
				}
			}
		}
	}
}

// Add appends an entry to logs that are being built in order.
func Add(logs []Log, device oplog.DeviceID, item Item) []Log {
	if len(logs) == 0 || logs[len(logs)-1].Device != device {
		logs = append(logs, Log{Device: device})
	}
	last := &logs[len(logs)-1]
	last.Items = append(last.Items, item)
	return logs
}
