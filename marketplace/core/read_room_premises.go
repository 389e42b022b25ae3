package core

import "slices"

// TakesLodgers returns false where a guest may be a tenant, or stays on an organisation's own agreement.
func (r *Room) TakesLodgers() bool {
	p := r.Declared().Premises
	return r.Facts.Supply == SupplyHome && p != Annexe && p != SecondHome
}

// ProbablyTenancy reports whether [rooms.TenureNotes] treats a guest as an assured tenant.
func (r *Room) ProbablyTenancy() bool {
	p := r.Declared().Premises
	return !r.TakesLodgers() && p != StudentHall && p != LetOnLicence
}

// Label returns the premises in words.
func (p Premises) Label() string { return PremisesWords[p.known()].label }

// RentARoom reports whether rent from a person's room counts under Rent a Room. A home counts until its host says that
// it is not the main one.
func (p Premises) RentARoom() bool { return p == MainHome || p == PremisesUnknown }

// PremisesOn returns what the room was part of on a day.
func (r *Room) PremisesOn(on Date) Premises {
	for _, d := range slices.Backward(r.Declarations) {
		if d.Since <= on {
			return d.Premises
		}
	}
	return PremisesUnknown
}

// Undeclared lists what the host has yet to declare.
func (r *Room) Undeclared() []string {
	var missing []string
	if r.Declared().Premises == PremisesUnknown {
		missing = append(missing, "The type of home")
	}
	if r.Facts.Supply == SupplyHome && !r.Declared().Consents {
		missing = append(missing, "Confirmation that any lender, freeholder or landlord has given permission, and that the "+
			"insurer has been told")
	}
	return missing
}

// NeedsElectricalReport reports whether the law asks for an electrician's report: see the rule electrical_report.
func (f *RoomFacts) NeedsElectricalReport(p Premises) bool {
	return p != StudentHall && (f.Supply != SupplyHome || f.Shared != SharedYes || p == ConvertedFlat)
}
