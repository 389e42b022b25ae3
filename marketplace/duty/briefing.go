package duty

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// owedDevice returns the device for which a host or volunteer is still owed their guest's details, or zero. That is the
// replacement of a lost one, or their first if the details were sealed before they joined or claimed their room.
func owedDevice(v command.View, b *core.Briefing, person core.ID, namesIn core.Ref, replacement core.DeviceID) (core.DeviceID, error) {
	if b.OwedTo(replacement) {
		return replacement, nil
	}
	if b.HasReachedDevice() || !v.System().Reachable(person) {
		return core.DeviceID{}, nil
	}
	if leftOut, err := v.Index().LeavesOut(namesIn, person); err != nil || !leftOut {
		return core.DeviceID{}, err
	}
	return anyDeviceOf(v.System(), person), nil
}

func anyDeviceOf(s *core.System, person core.ID) (first core.DeviceID) {
	for id, d := range s.Devices {
		if d.Person == person && !d.Revoked && (first.IsZero() || slices.Compare(id[:], first[:]) < 0) {
			first = id
		}
	}
	return first
}

// hostBriefsDue drafts the guests' details for a host whose devices lack them.
func hostBriefsDue(v command.View, r *core.Room) (due []core.Draft, err error) {
	if len(r.Bookings) == 0 {
		return nil, nil
	}
	replacement := v.System().Replacement(r.Facts.Host)
	if replacement.IsZero() && rooms.ListedByHost(r, v.System()) { // so every request was sealed for the host
		return nil, nil
	}
	for _, b := range r.Bookings {
		if !b.Promised() && b.State != core.StateRequested || b.Dates.To < core.DateOf(v.Now()) || !members.IsResponsibleFor(v, b.Facts.GuestOrg) {
			continue
		}
		device, err := owedDevice(v, &b.Brief, r.Facts.Host, b.NamesIn(), replacement)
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
				DeleteAfter: min(b.Dates.To+core.BookingKept, core.MaxDate),
			})
		}
	}
	return due, nil
}

// volunteerBriefsDue drafts the guests' details for a volunteer, after they changed or for a device that lacks them.
func volunteerBriefsDue(v command.View, o *core.Offer) (due []core.Draft, err error) {
	now, replacement := core.InstantOf(v.Now()), v.System().Replacement(o.Facts.Volunteer)
	for _, p := range o.Pairings {
		if state := p.StateAt(now); state != core.PairingAsked && state != core.PairingAccepted || !volunteers.SendsBrief(v, p) {
			continue
		}
		owed, err := owedDevice(v, &p.Brief, o.Facts.Volunteer, p.NamesIn(), replacement)
		if err != nil {
			return nil, err
		}
		a, err := v.Arrival(p.Facts.Arrival)
		unchanged := err == nil && p.IsBriefedOn(a) && owed.IsZero()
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
		fields, readable, err := volunteers.BriefFields(v, a, shared[core.FieldNote])
		if err == nil {
			err = volunteers.AddVolunteerDetails(v, a, o.Facts.Kind, fields, shared)
		}
		if err != nil {
			return nil, err
		}
		replaceable, err := volunteers.MayReplaceBrief(v, p, a, shared)
		if err != nil {
			return nil, err
		}
		canSend := readable && replaceable
		isNeeded := !owed.IsZero() || volunteers.IsBriefOutOfDate(v, o, shared, fields)
		if !canSend || !isNeeded {
			continue
		}
		isOldHost, err := guests.HasNewsEnded(v, a.ID, guests.TieOfHelp(o, p))
		if err != nil {
			return nil, err
		}
		if !isOldHost {
			due = append(due, core.Draft{
				Fact:    &core.PartyBriefed{Of: o.ID, About: p.ID, People: []core.ID{a.ID}, For: cmp.Or(owed, replacement), Changes: a.Changes},
				Private: volunteers.SealForPairing(o, p.Facts.GuestOrg, fields), DeleteAfter: p.AskedAt.Date() + volunteers.PairingKept,
			})
		}
	}
	return due, nil
}
