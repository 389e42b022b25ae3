package intake

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
)

const settingLast = "import.last"

// Last describes one of this machine's imports. It holds the refs of its entries, but no data from the list.
type Last struct {
	What   string      `json:"what"` // arrival, room, offer, person, stay, tracker or entry
	File   string      `json:"file"`
	Rows   int         `json:"rows"`   // stored
	All    int         `json:"all"`    // planned
	Device []byte      `json:"device"` // whose entries they are
	Runs   [][2]uint64 `json:"runs"`   // the first and last entry of each transaction that is not undone

	Number    int         `json:"number,omitempty"`    // counts up on this machine
	Unchanged shortIDs    `json:"unchanged,omitempty"` // the records that it lists and did not change
	Retry     [][2]uint64 `json:"retry,omitempty"`     // the transactions of which an undo has kept records
	Kept      shortIDs    `json:"kept,omitempty"`      // those records

	At time.Time `json:"at,omitzero"` // only known for a tracker

	Paid       [][2]uint64 `json:"paid,omitempty"` // the transactions in which a tracker marked months as paid
	PaidTrusts []string    `json:"paid_trusts,omitempty"`
	Defaults   []string    `json:"defaults,omitempty"` // the trusts whose usual payer it set
}

func (l *Last) device() (id core.DeviceID) {
	copy(id[:], l.Device)
	return id
}

// LastImport is this machine's last import; ok is false where there is none, or it was undone. See also [Imports].
func LastImport(ctx context.Context, store Settings) (last Last, ok bool, err error) {
	last, err = readImport(ctx, store, settingLast)
	return last, len(last.Runs) > 0, err
}

func readImport(ctx context.Context, store Settings, key string) (l Last, _ error) {
	text, err := store.Setting(ctx, key)
	if json.Unmarshal([]byte(text), &l) != nil { // there is none, or a newer version wrote it
		return Last{}, err
	}
	return l, err
}

func (l *Last) saveAs(ctx context.Context, store Settings, key string) error {
	text, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, key, string(text))
}

func (l *Last) save(ctx context.Context, store Settings) error {
	last, _, err := LastImport(ctx, store)
	switch {
	case err != nil:
		return err
	case last.Number == l.Number:
		return l.saveAs(ctx, store, settingLast)
	}
	return l.saveAs(ctx, store, earlierSetting(l.Number))
}

// remember records a transaction's range of entries. The first starts a new import.
func (p *Plan) remember(ctx context.Context, store Store, r command.Receipt) error {
	if len(r.Refs) == 0 {
		return nil
	}
	last, _, err := LastImport(ctx, store)
	if err != nil {
		return err
	}
	from, to := r.Refs[0], r.Refs[len(r.Refs)-1]
	if !p.remembered && p.rowsBefore == 0 || !bytes.Equal(last.Device, from.Device[:]) {
		if len(last.Runs)+len(last.Retry) > 0 {
			if err := last.saveAs(ctx, store, earlierSetting(last.Number)); err != nil {
				return err
			}
		}
		last = Last{Number: last.Number + 1, What: cmp.Or(p.partOf, p.one), File: p.table.Name, Device: from.Device[:]}
	}
	if !p.remembered {
		both := slices.Concat(last.Unchanged, p.unchanged)
		last.Unchanged, p.remembered = both[:min(len(both), shortID*maxShortIDs)], true
	}
	last.Rows, last.All = p.rowsBefore+p.applied.Accepted, p.rowsBefore+len(p.Commands)
	last.Runs = append(last.Runs, [2]uint64{from.Seq, to.Seq})
	return last.saveAs(ctx, store, settingLast)
}

// Undone is the result of an undo.
type Undone struct {
	Taken int // records that are as they were before the import
	Stays []KeptRecord
}

// KeptRecord is a record that an undo leaves alone.
type KeptRecord struct {
	Subject core.ID
	Why     string
	Name    string // of the person or room, if the user can see it
}

// Undo reverts the import, newest rows first, and calls progress, if set, after each transaction. It keeps records that
// have changed since or are in use, and another Undo tries those again. If ctx ends it stops between transactions, and
// another Undo continues.
func (l *Last) Undo(ctx context.Context, store Store, progress func(done, all int)) (u Undone, _ error) {
	others, err := Imports(ctx, store)
	if err != nil {
		return u, err
	}
	runs, again := slices.Clone(l.Runs), len(l.Runs) == 0
	if again {
		runs = slices.Clone(l.Retry)
	}
	for n, run := range slices.Backward(runs) {
		if err := ctx.Err(); err != nil {
			return u, err
		}
		taken, kept, err := l.undoRun(ctx, store, run, others)
		if err != nil {
			return u, err
		}
		u.Taken, u.Stays = u.Taken+len(taken), append(u.Stays, kept...)
		if again {
			for _, id := range taken {
				l.Kept = bytes.Replace(l.Kept, id[:shortID], make([]byte, shortID), 1)
			}
			if len(kept) == 0 {
				l.Retry = slices.Concat(l.Retry[:n], l.Retry[n+1:])
			}
		} else if l.Runs = l.Runs[:n]; len(kept) > 0 && l.What != directoryEntry {
			l.Retry = append([][2]uint64{run}, l.Retry...)
			for _, record := range kept {
				l.Kept = l.Kept.with(record.Subject)
			}
		}
		if err := l.save(ctx, store); err != nil {
			return u, err
		}
		if progress != nil {
			progress(len(runs)-n, len(runs))
		}
	}
	return u, l.undoRent(context.WithoutCancel(ctx), store)
}

func (l *Last) undoRun(ctx context.Context, store Store, run [2]uint64, others []Last) (taken []core.ID, kept []KeptRecord, _ error) {
	back := imports.TakeBack{Device: l.device(), From: run[0], To: run[1], PaidHere: l.paidHere}
	back.Each = func(id core.ID, err error) {
		if err == nil {
			taken = append(taken, id)
		} else {
			kept = append(kept, KeptRecord{Subject: id, Why: core.Sentence(err)})
		}
	}
	back.Skip = func(id core.ID) bool {
		if len(l.Runs) == 0 && !l.Kept.mayHave(id) { // it has already been undone
			return true
		}
		file := l.laterListWith(others, id)
		if file != "" {
			kept = append(kept, KeptRecord{Subject: id, Why: "Settle has kept this record because it is also in a later import (" + filepath.Base(file) + ")."})
		}
		return file != ""
	}
	var undo command.Command = back
	if l.What == directoryEntry {
		undo = directory.TakeBack(back)
	}
	_, err := store.Do(ctx, reimport.Undo{Command: undo, Last: core.Ref{Device: back.Device, Seq: back.To}})
	if len(kept) > 0 {
		nameKept(ctx, store, kept)
	}
	return taken, kept, err
}

// nameKept names the first records, which are those that are shown. One that cannot be read stays without a name.
func nameKept(ctx context.Context, store Store, kept []KeptRecord) {
	const shown = 50
	names := map[core.ID]string{}
	members, _ := store.Members(ctx)
	for i := range members {
		names[members[i].Person.ID] = members[i].Name
	}
	for i := range kept[:min(len(kept), shown)] {
		k := &kept[i]
		if a, err := store.ArrivalDetail(ctx, k.Subject); err == nil {
			k.Name = a.Name
		} else if r, err := store.RoomDetail(ctx, k.Subject); err == nil {
			k.Name = r.Title
		} else if b, err := store.BookingDetail(ctx, k.Subject); err == nil {
			k.Name = b.AllGuests() + ", " + b.RoomTitle
		} else {
			k.Name = names[k.Subject]
		}
	}
}
