package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// MisfitOf returns one gap for all that has come to count against a booking, and the guests who have it, if any.
func MisfitOf(v command.View, r *core.Room, b *core.Booking) (command.Gap, []core.ID, error) {
	objections, err := Objections(v, r, b)
	if len(objections) > 0 {
		return guests.MisfitGap(objections[0].Cause, b.ID, b.Dates, core.StartOf(b.Dates.To)), b.Guests(), err
	}
	if err != nil {
		return command.Gap{}, nil, err
	}
	short, err := guests.ShortfallOf(v, r, b)
	if err != nil || short.Gap(b).Kind == 0 || b.State == core.StateRequested && !short.TooSmall { // confirming warns of needs
		return command.Gap{}, nil, err
	}
	guests, err := short.Affected(v, b)
	return short.Gap(b), guests, err
}

// KeepRoom records that a booking can go ahead despite an [command.Objection] or a [guests.Shortfall]. After a shortfall, the host sees
// the guests' needs as they are now.
type KeepRoom struct {
	Booking core.ID
	// Extended is set to accept only that these dates run past the guest's move to another home. They may still be
	// waiting for the host or the calendar.
	Extended core.Range
	Checked  bool // is set to accept only what [ToCheck] returns
}

// Decide implements [command.Command].
func (c KeepRoom) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := BookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if !b.StateAt(core.InstantOf(v.Now())).In(sharedStates...) {
		return nil, refuseInState(v, b, r)
	}
	if c.Extended.Valid() {
		return keepExtraNights(v, r, b, c.Extended)
	}
	if c.Checked {
		return markChecked(v, r, b)
	}
	objections, err := Objections(v, r, b)
	if err != nil {
		return nil, err
	}
	accepted, err := command.AcceptObjections(v, b.ID, r.HostPerson(), command.AgreementTrusts(v, b.Facts.GuestOrg, b.Guests()), objections)
	if err != nil {
		return nil, err
	}
	if err := guests.RefuseKeepingRoom(v, r, b); err != nil {
		return nil, err
	}
	briefing, err := briefOnNeeds(v, r, b)
	return append(accepted, briefing...), err
}

func keepExtraNights(v command.View, r *core.Room, b *core.Booking, dates core.Range) ([]core.Draft, error) {
	longer := *b
	longer.Dates = dates
	objections := leavingEarly(v, &longer)
	if len(objections) == 0 {
		return nil, nil
	}
	return command.AcceptObjections(v, b.ID, r.HostPerson(), command.AgreementTrusts(v, b.Facts.GuestOrg, b.Guests()), objections)
}

func briefOnNeeds(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	if short, err := guests.ShortfallOf(v, r, b); err != nil || short.Gap(b).Kind == 0 {
		return nil, err
	}
	if _, _, err := OnSide(v, b.ID, core.SideGuest); err != nil {
		return nil, err
	}
	for _, guest := range b.Guests() {
		if isOldHost, err := guests.HasNewsEnded(v, guest, guests.TieOfStay(r)); isOldHost || err != nil {
			return nil, err
		}
	}
	sent, err := v.Opened(b.NamesIn())
	if err != nil {
		return nil, err
	}
	needs, err := guests.PartyNeedsNow(v, b)
	fields := map[core.Field]string{core.FieldNeeds: guests.NeedsText(needs)}
	for field, text := range sent {
		fields[field] = cmp.Or(fields[field], text)
	}
	return []core.Draft{{
		Fact:        &core.PartyBriefed{Of: r.ID, About: b.ID, People: b.Facts.People, Changes: b.Brief.Changes + 1},
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(b.Dates.To+core.BookingKept, core.MaxDate),
	}}, err
}
