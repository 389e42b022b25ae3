package marketplace

import "settle.example/settle/internal/fit"

// ToCheck returns what a lead would accept by marking a booking's [fit.Checkable] cautions as checked. It is empty if
// there are none, or they have been checked since the guests' details and the listing's household last changed.
func (r *Room) ToCheck(v View, b *Booking) (all []Objection, _ error) {
	cautions, err := r.CautionsAbout(v, b, fit.Checkable)
	if err != nil || len(cautions) == 0 {
		return nil, err
	}
	for _, id := range b.Guests() {
		guest, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		// Every computer can read the key, so it says which versions were compared, and not what the guest needs.
		all = append(all, Objection{key: "checked " + SubjectOf(guest.Last).String() + " " + SubjectOf(r.householdEdit).String()})
	}
	return unaccepted(v, b.ID, b.Facts.GuestOrg, b.Guests(), all)
}

// uncheckedCautions leaves out the cautions that a lead has checked.
func (r *Room) uncheckedCautions(v View, b *Booking) ([]string, error) {
	all, err := r.CautionsAbout(v, b, fit.Cautioning)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if left, err := r.ToCheck(v, b); err != nil || len(left) > 0 {
		return all, err
	}
	return r.CautionsAbout(v, b, fit.Cautioning&^fit.Checkable)
}

func (r *Room) markChecked(v View, b *Booking) ([]Draft, error) {
	left, err := r.ToCheck(v, b)
	if err != nil {
		return nil, err
	}
	return acceptance(v, b.ID, r.HostPerson(), trustsOf(v, b.Facts.GuestOrg, b.Guests()), left)
}
