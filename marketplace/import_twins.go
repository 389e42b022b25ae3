package marketplace

import "slices"

// Twins is two records with one import key: one list was imported on two computers that were apart. First has the lower id.
type Twins struct {
	Kind         AggregateKind
	First, Other ID
}

// Duties is what the computer that made the other record logs by itself to make the two one. Records that differ in name
// stay two: two lists may number alike. What a rule refuses is left to people.
func (t Twins) Duties(v View) (due []Draft, err error) {
	switch t.Kind {
	case AggregateArrival:
		due, err = t.arrivals(v)
	case AggregateRoom:
		due, err = t.rooms(v)
	default:
		due, err = t.offers(v)
	}
	if isRule(err) {
		return nil, nil
	}
	return due, err
}

func (t Twins) arrivals(v View) ([]Draft, error) {
	first, err := twinOf(v, t.First)
	if err != nil {
		return nil, err
	}
	other, err := twinOf(v, t.Other)
	if a, b := first.personal, other.personal; err != nil || first.Closed || other.Closed || a.Given != b.Given || a.Family != b.Family ||
		a.Given+a.Family == "" && first.Facts.At != other.Facts.At {
		return nil, err
	}
	return SamePerson{Arrival: t.First, Other: t.Other}.Decide(v)
}

// rooms retires the other room. While it has guests it is paused instead, and their nights are blocked in the first.
func (t Twins) rooms(v View) ([]Draft, error) {
	first, err := v.Room(t.First)
	if err != nil {
		return nil, err
	}
	other, err := roomToChange(v, t.Other)
	if err != nil || !other.Facts.Host.IsZero() || other.State == RoomSuspended || first.State == RoomRetired || first.Facts.Outcode != other.Facts.Outcode {
		return nil, err
	}
	if same, err := sameTitle(v, first.Text, other.Text); !same {
		return nil, err
	}
	to, now := RoomRetired, InstantOf(v.Now())
	var nights []Range
	for _, b := range other.Bookings {
		if b.StateAt(now).Open() {
			to, nights = RoomPaused, append(nights, b.Held)
		}
	}
	var due []Draft
	if other.State != to && other.State != RoomRetired {
		due = append(due, Draft{Subject: other.ID, Fact: &RoomMoved{To: to, Reason: ReasonReplaced}})
	}
	if !first.MayChange(v.System(), v.Actor(), now.Date()) {
		return due, nil
	}
	for _, a := range first.Asks {
		nights = subtractRanges(joinRanges(nights), a.Ranges)
	}
	return append(due, ImportRoom{Unavailable: nights}.blocks(v, first)...), nil
}

func sameTitle(v View, a, b Ref) (bool, error) {
	one, err := v.Text(a)
	if err != nil {
		return false, err
	}
	two, err := v.Text(b)
	return err == nil && one[FieldTitle] == two[FieldTitle], err
}

func (t Twins) offers(v View) ([]Draft, error) {
	first, err := v.Offer(t.First)
	if err != nil {
		return nil, err
	}
	other, err := v.Offer(t.Other)
	if err != nil || slices.Contains([]OfferState{first.State, other.State}, OfferClosed) ||
		first.Facts.Kind != other.Facts.Kind || first.Facts.Volunteer != other.Facts.Volunteer {
		return nil, err
	}
	return MoveOffer{Offer: other.ID, To: OfferClosed}.Decide(v) // what was agreed goes on
}
