package amend

import (
	"reflect"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Answers drafts this device's LogHeld statements for dated removals and role changes, wherever it held more of a log
// than already counts. next is the ref of its next entry.
func Answers(s *core.System, next core.Ref, m core.Memory) []core.Draft {
	var drafts []core.Draft
	owned := map[core.ID][]core.DeviceID{} // by those whose roles have changed
	for id, d := range s.Devices {
		if p := s.Persons[d.Person]; p != nil && len(p.Terms) > 1 {
			owned[p.ID] = append(owned[p.ID], id)
		}
	}
	for i := range s.RemovalsInner {
		r := &s.RemovalsInner[i]
		if r.Dated.IsZero() {
			continue
		}
		of := slices.DeleteFunc(slices.Clone(owned[r.Person]), func(id core.DeviceID) bool { return id == r.Dated.Device })
		if s.Devices[r.Device] != nil && r.Device != next.Device {
			of = append(of, r.Device)
		}
		slices.SortFunc(of, core.CompareDevices)
		for _, id := range of {
			counts := max(r.LastGood, r.Until[id], r.Held[id])
			if id == next.Device {
				// It always says when it heard. Otherwise a witness with a slow clock would stretch the old
				// organisation over work done for the new one, and so make that work void.
				counts = 0
			}
			if seq := s.VouchedSeq(r, id, next, m); seq > counts {
				drafts = append(drafts, core.Draft{Fact: &core.LogHeld{Answers: r.Dated, Device: id, Seq: seq}})
			}
		}
	}
	return drafts
}

// WriteAgain reissues, in the actor's name, the saved entries that a fork removed from a device's log. The device's
// owner and those who act for their organisation may do it. The command only checks the permission; the store writes
// the entries.
type WriteAgain struct {
	Device core.DeviceID
}

// Decide implements [command.Command].
func (c WriteAgain) Decide(v command.View) ([]core.Draft, error) {
	if !v.System().AnswersFor(v.Actor(), c.Device) {
		return nil, core.Errorf(core.Invalid, "You can only restore changes made on your own computer, or by someone in an "+
			"organisation you are responsible for. Choose a computer named in today’s tasks.")
	}
	return nil, nil
}

// TakeKept lets a registrar take over the calendars and offers that a removed device kept.
type TakeKept struct {
	Device        core.DeviceID
	Rooms, Offers []core.ID
}

// Decide implements [command.Command].
func (c TakeKept) Decide(v command.View) ([]core.Draft, error) {
	var all command.Batch
	for _, id := range c.Rooms {
		all.Commands = append(all.Commands, rooms.TakeKeeper{Room: id})
	}
	for _, id := range c.Offers {
		all.Commands = append(all.Commands, volunteers.TakeOffer{Offer: id})
	}
	return all.Decide(v)
}

// Rewrite recursively replaces the ids and refs in a fact. A reissued entry creates a subject with a new id, which the
// later entries must use.
func Rewrite(f core.Fact, ids map[core.ID]core.ID, refs map[core.Ref]core.Ref) {
	rewrite(reflect.ValueOf(f), ids, refs)
}

func rewrite(v reflect.Value, ids map[core.ID]core.ID, refs map[core.Ref]core.Ref) {
	switch at := v.Interface().(type) {
	case core.ID:
		if other, ok := ids[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	case core.Ref:
		if other, ok := refs[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		rewrite(v.Elem(), ids, refs)
	case reflect.Struct:
		for _, field := range v.Fields() {
			rewrite(field, ids, refs)
		}
	case reflect.Slice:
		for i := range v.Len() {
			rewrite(v.Index(i), ids, refs)
		}
	}
}
