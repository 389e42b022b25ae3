package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// ToCheck returns what a lead would accept by marking a booking's [rooms.CheckableFindings] cautions as checked. It is empty if
// there are none, or they have been checked since the guests' details and the listing's household last changed.
func ToCheck(v command.View, r *core.Room, b *core.Booking) (all []command.Objection, _ error) {
	cautions, err := CautionsAbout(v, r, b, rooms.CheckableFindings)
	if err != nil || len(cautions) == 0 {
		return nil, err
	}
	for _, id := range b.Guests() {
		guest, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		// The key is not encrypted, so it says which versions were compared, and not what the guest needs.
		all = append(all, command.Objection{Key: "checked " + core.SubjectOf(guest.Last).String() + " " + core.SubjectOf(r.HouseholdEdit).String()})
	}
	return command.UnacceptedObjections(v, b.ID, b.Facts.GuestOrg, b.Guests(), all)
}

// uncheckedCautions leaves out the cautions that a lead has checked.
func uncheckedCautions(v command.View, r *core.Room, b *core.Booking) ([]string, error) {
	all, err := CautionsAbout(v, r, b, rooms.WhenCautioning)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if left, err := ToCheck(v, r, b); err != nil || len(left) > 0 {
		return all, err
	}
	return CautionsAbout(v, r, b, rooms.WhenCautioning&^rooms.CheckableFindings)
}

func markChecked(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	left, err := ToCheck(v, r, b)
	if err != nil {
		return nil, err
	}
	return command.AcceptObjections(v, b.ID, r.HostPerson(), command.AgreementTrusts(v, b.Facts.GuestOrg, b.Guests()), left)
}

// CautionsAbout words the asked findings for a booking, or for a request that is about to be sent.
func CautionsAbout(v command.View, r *core.Room, b *core.Booking, asked rooms.Findings) ([]string, error) {
	party, err := ReadParty(v, b.Guests())
	if err != nil {
		return nil, err
	}
	p, confirmed := Placement{Room: r, Party: party, Nights: b.Dates}, b.State.In(core.StateConfirmed, core.StateArrived)
	asked &^= (rooms.WarnedOfAtConfirming | rooms.SharedBathroom).If(confirmed)
	if err := p.Read(v, asked); err != nil {
		return nil, err
	}
	return p.cautions(p.Check(asked), confirmed), nil
}

// Cautions returns what a lead must check about a booking, with its guests' needs as they are now.
func Cautions(v command.View, r *core.Room, b *core.Booking) ([]string, error) {
	all, err := uncheckedCautions(v, r, b)
	if err != nil {
		return nil, err
	}
	if awaited, err := AwaitsOwnAnswer(v, r, b); err != nil {
		return nil, err
	} else if awaited {
		all = append(all, "The host has chosen to answer requests themselves, and has not accepted this one yet. "+
			"Ask them to accept it in Settle, so that their address is shared.")
	}
	more, err := v.Index().Safeguards().ConfirmCautions(v, r, b)
	return append(all, more...), err
}
