package intake

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/internal/reimport"
)

// Settings keeps preferences of this machine, which are never shared, as a marketplace.Store on disk does.
type Settings interface {
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
}

// UndoStore is what an undo needs.
type UndoStore interface {
	Doer
	Settings
}

const settingLast = "import.last"

// Last describes this machine's last import. It holds the refs of its entries, but no data from the list.
type Last struct {
	What   string      `json:"what"` // arrival, room, offer, person or entry
	File   string      `json:"file"`
	Rows   int         `json:"rows"`   // stored
	All    int         `json:"all"`    // planned
	Device []byte      `json:"device"` // whose entries they are
	Runs   [][2]uint64 `json:"runs"`   // the first and last entry of each transaction that is not undone
}

// LastImport is this machine's last import; ok is false where there is none, or it was undone.
func LastImport(ctx context.Context, store Settings) (last Last, ok bool, err error) {
	text, err := store.Setting(ctx, settingLast)
	if err != nil || text == "" {
		return last, false, err
	}
	if json.Unmarshal([]byte(text), &last) != nil { // written by a newer version
		return Last{}, false, nil
	}
	return last, len(last.Runs) > 0, nil
}

func (l *Last) save(ctx context.Context, store Settings) error {
	text, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, settingLast, string(text))
}

// remember records a transaction's range of entries, if the store has settings. The first starts a new import.
func (p *Plan) remember(ctx context.Context, store Doer, r marketplace.Receipt, first bool) error {
	settings, ok := store.(Settings)
	if !ok || len(r.Refs) == 0 {
		return nil
	}
	last, _, err := LastImport(ctx, settings)
	if err != nil {
		return err
	}
	from, to := r.Refs[0], r.Refs[len(r.Refs)-1]
	if first && p.rowsBefore == 0 || !bytes.Equal(last.Device, from.Device[:]) {
		last = Last{What: cmp.Or(p.partOf, p.one), File: p.table.Name, Device: from.Device[:]}
	}
	last.Rows, last.All = p.rowsBefore+p.applied.Accepted, p.rowsBefore+len(p.Commands)
	last.Runs = append(last.Runs, [2]uint64{from.Seq, to.Seq})
	return last.save(ctx, settings)
}

// Undone is the result of an undo.
type Undone struct {
	Taken int // records that are as they were before the import
	Stays []Stays
}

// Stays is a record that an undo leaves alone.
type Stays struct {
	Subject marketplace.ID
	Why     string
}

// Undo reverts the last import, newest rows first, and calls progress, if set, after each transaction. Records changed
// since are kept. If ctx ends it stops between transactions, and another Undo continues.
func (l *Last) Undo(ctx context.Context, store UndoStore, progress func(done, all int)) (Undone, error) {
	var u Undone
	var device marketplace.DeviceID
	copy(device[:], l.Device)
	for all := len(l.Runs); len(l.Runs) > 0; {
		if err := ctx.Err(); err != nil {
			return u, err
		}
		n := len(l.Runs) - 1
		var taken int
		var stays []Stays
		back := marketplace.TakeBack{Device: device, From: l.Runs[n][0], To: l.Runs[n][1], Each: func(id marketplace.ID, err error) {
			if err == nil {
				taken++
			} else {
				stays = append(stays, Stays{id, marketplace.Sentence(err)})
			}
		}}
		var undo marketplace.Command = back
		if l.What == directoryEntry {
			undo = directory.TakeBack(back)
		}
		if _, err := store.Do(ctx, reimport.Undo{Command: undo, Last: marketplace.Ref{Device: device, Seq: back.To}}); err != nil {
			return u, err
		}
		u.Taken, u.Stays = u.Taken+taken, append(u.Stays, stays...)
		l.Runs = l.Runs[:n]
		if err := l.save(ctx, store); err != nil {
			return u, err
		}
		if progress != nil {
			progress(all-n, all)
		}
	}
	return u, nil
}
