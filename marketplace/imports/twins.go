package imports

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Twins is two records with one import key, from concurrent imports of one list. First has the lower id.
type Twins struct {
	Kind         core.AggregateKind
	First, Other core.ID
}

// Duties returns the entries with which the creator of Other merges the two. Records with different names stay
// separate, because two lists may use the same references. If a rule refuses the merge, it is left to users.
func (t Twins) Duties(v command.View) (due []core.Draft, err error) {
	switch t.Kind {
	case core.AggregateArrival:
		due, err = t.arrivals(v)
	case core.AggregateRoom:
		due, err = t.rooms(v)
	default:
		due, err = t.offers(v)
	}
	if command.IsRefusal(err) {
		return nil, nil
	}
	return due, err
}

func (t Twins) arrivals(v command.View) ([]core.Draft, error) {
	first, err := amend.TwinOf(v, t.First)
	if err != nil {
		return nil, err
	}
	other, err := amend.TwinOf(v, t.Other)
	if a, b := first.Personal, other.Personal; err != nil || first.Closed != other.Closed || a.Given != b.Given || a.Family != b.Family ||
		(first.Closed || a.Given+a.Family == "") && first.Facts.At != other.Facts.At {
		return nil, err
	}
	return amend.SamePerson{Arrival: t.First, Other: t.Other}.Decide(v)
}

// rooms retires the other room. While it has guests it is paused instead, and their nights are blocked in the first.
func (t Twins) rooms(v command.View) ([]core.Draft, error) {
	first, err := v.Room(t.First)
	if err != nil {
		return nil, err
	}
	other, err := rooms.RoomToChange(v, t.Other)
	if err != nil || !other.Facts.Host.IsZero() || other.State == core.RoomSuspended || first.State == core.RoomRetired || first.Facts.Outcode != other.Facts.Outcode {
		return nil, err
	}
	if same, err := sameTitle(v, first.Text, other.Text); !same {
		return nil, err
	}
	if same, err := mayHaveOneHost(v, first, other); !same {
		return nil, err
	}
	to, now := core.RoomRetired, core.InstantOf(v.Now())
	var nights []core.Range
	for _, b := range other.Bookings {
		if b.StateAt(now).Open() {
			to, nights = core.RoomPaused, append(nights, b.Held)
		}
	}
	var due []core.Draft
	if other.State != to && other.State != core.RoomRetired {
		due = append(due, core.Draft{Subject: other.ID, Fact: &core.RoomMoved{To: to, Reason: core.ReasonReplaced}})
	}
	if !first.MayChange(v.System(), v.Actor(), now.Date()) {
		return due, nil
	}
	for _, a := range first.Asks {
		nights = core.SubtractRanges(core.JoinRanges(nights), a.Ranges)
	}
	return append(due, ImportRoom{Unavailable: nights}.blocks(v, first)...), nil
}

func (t Twins) offers(v command.View) ([]core.Draft, error) {
	first, err := v.Offer(t.First)
	if err != nil {
		return nil, err
	}
	other, err := v.Offer(t.Other)
	if err != nil || slices.Contains([]core.OfferState{first.State, other.State}, core.OfferClosed) ||
		first.Facts.Kind != other.Facts.Kind || first.Facts.Volunteer != other.Facts.Volunteer {
		return nil, err
	}
	return volunteers.MoveOffer{Offer: other.ID, To: core.OfferClosed}.Decide(v) // accepted pairings continue
}

// mayHaveOneHost tells neighbours apart, whose emailed offers get the same key and title. It compares names, because
// each computer may have added the host as a member.
func mayHaveOneHost(v command.View, rooms ...*core.Room) (bool, error) {
	var names []string
	for _, r := range rooms {
		fields, err := r.Opened(v.Opened)
		if host := v.System().Persons[r.HostPerson()]; host != nil {
			fields, err = v.Text(host.Name)
		}
		if err != nil {
			return false, err
		}
		if name := fields[core.FieldName]; name != "" {
			names = append(names, name)
		}
	}
	return len(slices.CompactFunc(names, strings.EqualFold)) <= 1, nil
}

func sameTitle(v command.View, a, b core.Ref) (bool, error) {
	one, err := v.Text(a)
	if err != nil {
		return false, err
	}
	two, err := v.Text(b)
	return err == nil && one[core.FieldTitle] == two[core.FieldTitle], err
}
