package duty

import (
	"cmp"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// briefsDue drafts the guests' details for a host whose devices lack them.
func briefsDue(v command.View, r *core.Room) (due []core.Draft, err error) {
	if len(r.Bookings) == 0 {
		return nil, nil
	}
	replacement := v.System().Replacement(r.Facts.Host)
	if replacement.IsZero() && members.ListedByHost(r, v.System()) { // so every request was sealed for the host
		return nil, nil
	}
	for _, b := range r.Bookings {
		if !b.Promised() && b.State != core.StateRequested || b.Dates.To < core.DateOf(v.Now()) || !members.Leads(v, b.Facts.GuestOrg) {
			continue
		}
		device, err := command.OwedDevice(v, &b.Brief, r.Facts.Host, b.NamesIn(), replacement)
		if err != nil {
			return nil, err
		}
		if device.IsZero() {
			continue
		}
		fields, err := v.Opened(b.Began)
		if err == nil && b.Brief.Changes > 0 { // the needs have been updated
			fields, err = v.Opened(b.NamesIn())
		}
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 {
			due = append(due, core.Draft{
				Fact:        &core.PartyBriefed{Of: r.ID, About: b.ID, People: b.Facts.People, For: device},
				Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, b.Facts.GuestOrg), Fields: fields}}},
				DeleteAfter: min(b.Dates.To+command.BookingKept, core.MaxDate),
			})
		}
	}
	return due, nil
}

// offerBriefsDue drafts the guests' details for a volunteer, after they changed or for a device that lacks them.
func offerBriefsDue(v command.View, o *core.Offer) (due []core.Draft, err error) {
	now, replacement := core.InstantOf(v.Now()), v.System().Replacement(o.Facts.Volunteer)
	for _, p := range o.Pairings {
		if state := p.StateAt(now); state != core.PairingAsked && state != core.PairingAccepted || !members.BriefedBy(v, p) {
			continue
		}
		owed, err := command.OwedDevice(v, &p.Brief, o.Facts.Volunteer, p.NamesIn(), replacement)
		if err != nil {
			return nil, err
		}
		a, err := v.Arrival(p.Facts.Arrival)
		unchanged := err == nil && a.Changes <= p.Brief.Changes && owed.IsZero()
		if core.CodeOf(err) == core.NotFound || unchanged && p.Facts.Lead == a.By {
			continue
		}
		if err != nil {
			return nil, err
		}
		shared, err := v.Opened(p.NamesIn())
		if err != nil {
			return nil, err
		}
		if unchanged && shared[core.FieldGivenName]+shared[core.FieldFamilyName] != "" { // a new lead can ask before she can read the name
			continue
		}
		fields, readable, err := members.ForVolunteer(v, a, shared[core.FieldNote])
		if err == nil {
			err = volunteers.AddVolunteerDetails(v, a, o.Facts.Kind, fields, shared)
		}
		if err != nil {
			return nil, err
		}
		replaceable, err := members.MayReplaceDetails(v, p, a, shared)
		if err != nil {
			return nil, err
		}
		if readable && replaceable && (!owed.IsZero() || members.IsNews(v, o, shared, fields)) {
			due = append(due, core.Draft{
				Fact:    &core.PartyBriefed{Of: o.ID, About: p.ID, People: []core.ID{a.ID}, For: cmp.Or(owed, replacement), Changes: a.Changes},
				Private: members.Sealed(o, p.Facts.GuestOrg, fields), DeleteAfter: p.AskedAt.Date() + volunteers.PairingKept,
			})
		}
	}
	return due, nil
}

// Duties returns the entries that this device must write for the offer now, as its keeper or for its guests' leads.
func Duties(v command.View, o *core.Offer) ([]core.Draft, error) {
	if members.Inherits(v, o.Keeper) {
		return volunteers.HandOffer{Offer: o.ID, To: v.Actor().Device}.Decide(v)
	}
	if due := keeperDuties(v, o); len(due) > 0 {
		return due, nil
	}
	if due, err := amend.JoinsDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := offerBriefsDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.ContactNotesDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.NewNumbersDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.MovedNumbersDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	return volunteers.NodeDue(v, o)
}

// keeperDuties returns the entries that are due if this device keeps the offer: OfferBegan, then answers to claims. It
// answers none while the offer has unreadable entries.
func keeperDuties(v command.View, o *core.Offer) []core.Draft {
	if v.Actor().Device != o.Keeper {
		return nil
	}
	if !o.Kept.Begun {
		if !rooms.MayBegin(v, &o.Kept) {
			return nil
		}
		return []core.Draft{{Subject: o.ID, Fact: &core.OfferBegan{Opened: o.Kept.Opened}}}
	}
	if o.NeedsNewer {
		return nil
	}
	for _, p := range o.Pairings {
		if p.Claim.IsZero() {
			continue
		}
		// One at a time, because each may take the last slot.
		freed := volunteers.FreeEnded(o)
		if raised, err := volunteers.Raise(v, o, len(freed)); err == nil && !volunteers.FullFor(v, o, p) {
			return append(append(freed, raised...), core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Accept: true}})
		}
		return []core.Draft{{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Reason: core.ReasonTooBusy}}}
	}
	return nil
}
