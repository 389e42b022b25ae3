package safety

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Who is kept from a guest:
//
//   - Someone who is stopped cannot host or help anyone. Nor can someone who is not approved, where the trust requires
//     approval (clearance.go).
//   - A stop covers the person, their merged records, and the rooms of any other host at their address (stop_cover.go).
//     It does not stop such a host from volunteering.
//   - It protects each guest who is booked into one of those rooms, or is tied to the person by a match or as their lead
//     or pastoral contact. It also protects anyone who shares that guest's booking. See [desk.listGuests].
//   - The person and those hosts go on seeing the guest as she was at the stop. They hear about their own agreement and
//     that it has ended, but see nothing else that is new. See [KeptAwayOrder.Hides].
//   - Nothing new about her is sealed to them, and they cannot change her other plans (kept_away_drafts.go).
//   - Every host, stopped or not, is kept from what her guest says in confidence. See [hostsKeptFrom].
//
// A stop lists the guests whom it protects, as a duty. A computer that cannot read stops, but has to apply one, is sent
// an order: a note in the stop's thread that holds only IDs and does not show who can open it.

// guestsInANote keeps a note within what the store accepts.
const guestsInANote = 100

// KeptAway returns who must be kept from which guests, as far as this computer knows.
func (Guards) KeptAway(v command.View) (*KeptAwayRule, error) {
	return withDesk(v, func(d *desk) (*KeptAwayRule, error) {
		type key struct{}
		return cached(d, key{}, func() *KeptAwayRule {
			rule := d.ordersReceived()
			for _, s := range d.stops().all {
				for guest := range s.guests {
					rule.Orders[guest] = append(rule.Orders[guest], d.orderOf(s, guest))
				}
			}
			return rule
		}), nil
	})
}

// OrdersReceived is the part of KeptAway that can apply to the actor. It is quicker, because it opens no stops.
func (Guards) OrdersReceived(v command.View) (*KeptAwayRule, error) {
	return withDesk(v, func(d *desk) (*KeptAwayRule, error) {
		type key struct{}
		return cached(d, key{}, d.ordersReceived), nil
	})
}

func (d *desk) orderOf(s *stop, guest core.ID) KeptAwayOrder {
	return KeptAwayOrder{Stop: s.id, People: s.hidden, Computers: d.addedBy(s.hidden), Seen: s.guests[guest], Since: s.since}
}

func (d *desk) ordersReceived() *KeptAwayRule {
	rule := &KeptAwayRule{Orders: map[core.ID][]KeptAwayOrder{}, Ended: map[core.ID]bool{}}
	for _, t := range d.threads(core.NoteStop, core.ID{}) {
		rule.Ended[t.id] = d.ended(t, nil)
		latest := map[core.ID]KeptAwayOrder{}
		for _, x := range t.events {
			if len(factOf(x.entries[0]).Readers) == 0 && d.openEvent(x) && x.fields[fieldAct] == actOrder {
				latest[x.fields.id(fieldGuests)] = KeptAwayOrder{
					Stop: t.id, People: x.ids(fieldHidden), Computers: x.devices(fieldComputers), Seen: ParseSeen(x.fields[fieldSeen]),
					Since: cmp.Or(core.Instant(x.number(fieldSince)), t.events[0].entries[0].Clock.Instant()),
				}
			}
		}
		for guest, o := range latest {
			readsStop := isStaff(d.me) && !slices.Contains(o.People, d.me.Person) && t.events[0].lists(d.me.Device)
			if !readsStop && !d.ended(t, o.People) {
				rule.Orders[guest] = append(rule.Orders[guest], o)
			}
		}
	}
	return rule
}

// KnownRoomWarning is empty unless a booking was requested by someone who is kept from its guest.
func KnownRoomWarning(v command.View, booking core.ID) (string, error) {
	return withDesk(v, func(d *desk) (string, error) {
		r, err := d.RoomOfBooking(booking)
		if !d.found(err) {
			return "", nil
		}
		b, _ := r.BookingByID(booking)
		return d.knownRoomWarning(r, b), nil
	})
}

func (d *desk) knownRoomWarning(r *core.Room, b *core.Booking) string {
	for _, s := range d.stops().all {
		protects := slices.ContainsFunc(b.Guests(), func(guest core.ID) bool { return s.guests[guest] != nil })
		if protects && slices.Contains(s.hidden, b.Facts.Lead) && !slices.Contains(s.hidden, r.HostPerson()) {
			return d.personName(b.Facts.Lead) + " must be kept away from this guest, but requested the room and so knows about it. " +
				"If the guest must not be traced, choose another room."
		}
	}
	return ""
}

// KeptFromGuests returns the people whom a stop keeps from any guest. It is empty if the stops cannot be read, which
// [AttentionOf] reports.
func (Guards) KeptFromGuests(v command.View) []core.ID {
	people, _ := withDesk(v, func(d *desk) (all []core.ID, _ error) {
		for _, s := range d.stops().all {
			if len(s.guests) > 0 {
				all = append(all, s.hidden...)
			}
		}
		return all, nil
	})
	return people
}

// currentGuests returns a stop's guests at some trusts whose journeys have not ended. A coordinator gets all.
func (d *desk) currentGuests(s *stop, orgs []string) []*core.Arrival {
	return d.currentAmong(maps.Keys(s.guests), orgs)
}

func (d *desk) currentAmong(listed iter.Seq[core.ID], orgs []string) (all []*core.Arrival) {
	for _, guest := range slices.SortedFunc(listed, compareIDs) {
		a, err := d.Arrival(guest)
		if !d.found(err) {
			continue
		}
		isCurrent := !a.Closed && d.today <= a.Facts.At.Date()+guests.JourneyLasts
		isMine := d.isCoordinator() || slices.Contains(orgs, a.Facts.Org)
		if isCurrent && isMine {
			all = append(all, a)
		}
	}
	return all
}

// vacancies returns the guests whose lead or pastoral contact is kept from them.
func (d *desk) vacancies(orgs []string) (all []arrivals.NameTeam) {
	for _, s := range d.stops().all {
		for _, a := range d.currentGuests(s, orgs) {
			all = with(all, rolesHeld(a, s.hidden)...)
		}
	}
	return all
}

// rolesHeld returns which of a guest's lead and pastoral contact are among some people.
func rolesHeld(a *core.Arrival, people []core.ID) (all []arrivals.NameTeam) {
	for role, holder := range [...]core.ID{core.TeamLead: a.Lead(), core.TeamPastoral: a.Pastoral()} {
		if slices.Contains(people, holder) {
			all = append(all, arrivals.NameTeam{Arrival: a.ID, Role: core.TeamRole(role)})
		}
	}
	return all
}

// readGuests adds an event's guests to a stop. The first mention of a guest says what had been seen of her.
func (s *stop) readGuests(f fields) {
	for _, guest := range f.ids(fieldGuests) {
		if s.guests[guest] == nil {
			s.guests[guest] = ParseSeen(f[fieldSeen])
		}
	}
	for word := range strings.FieldsSeq(f[fieldSent]) { // an order is lost if its computer's log is rewritten
		receipt, entry, _ := strings.Cut(word, "@")
		if id, err := core.ParseID(entry); err == nil && slices.ContainsFunc(s.events, func(x *event) bool { return x.id == id }) {
			s.sent = append(s.sent, receipt)
		}
	}
}

// KeptAwayDuties lists each stop's guests and sends its orders. changed holds the guests whose plans have changed.
func (Guards) KeptAwayDuties(
	v command.View, index command.TieIndex, changes *Changes, changed map[core.ID]bool,
) ([]core.Draft, error) {
	everyone := changes.Members || slices.ContainsFunc(changes.Lists, func(k command.SafetyKey) bool {
		return k.List == ListStops || k.List == ListMerges || k.List == ListIncidents
	})
	if !isStaff(v.Actor()) || !everyone && len(changed) == 0 {
		return nil, nil
	}
	return decide(v, func(d *desk) (err error) {
		wanted := func(guest core.ID) bool { return everyone || changed[guest] }
		d.warnNewTrusts(wanted)
		if len(d.stops().all) == 0 {
			return nil
		}
		guests := slices.Collect(maps.Keys(changed))
		if everyone {
			if guests, err = index.TiedGuests(d.stops().filter); err != nil {
				return err
			}
		}
		ties, err := index.Ties(guests)
		for _, s := range d.stops().all {
			d.followJoins(s, wanted)
			d.listGuests(index, s, ties)
			d.sendOrders(index, s, wanted)
		}
		return err
	})
}

// followJoins protects all the records of a guest whose records have been merged, since each keeps its own bookings.
func (d *desk) followJoins(s *stop, wanted func(guest core.ID) bool) {
	for _, guest := range slices.SortedFunc(maps.Keys(s.guests), compareIDs) {
		if !wanted(guest) {
			continue
		}
		records, err := guests.RecordsOf(d, guest)
		if !d.found(err) {
			continue
		}
		joined := ids(records[0].JoinedTo) // if only half of a merge has taken effect
		for _, a := range records {
			joined = append(joined, a.ID)
		}
		for _, id := range joined {
			if !id.IsZero() && s.guests[id] == nil {
				d.addToStop(s, fields{fieldGuests: idLines(id), fieldSeen: s.guests[guest].String()})
			}
		}
	}
}

func (d *desk) listGuests(index command.TieIndex, s *stop, ties []command.Tie) {
	var guests []core.ID
	for _, t := range ties {
		if t.Room.Host = t.Person; s.covers(t.Room) && s.guests[t.Guest] == nil {
			guests = with(guests, t.Guest)
		}
		if s.guests[t.Guest] != nil && t.Open && !t.Room.ID.IsZero() {
			guests = with(guests, d.unlistedSharers(s, t.Agreement)...)
		}
	}
	for some := range slices.Chunk(guests, guestsInANote) {
		seen := Seen{}
		for _, guest := range some {
			changes, err := index.Changes(guest)
			d.found(err)
			for _, c := range changes {
				seen.Add(c.Ref)
			}
		}
		d.addToStop(s, fields{fieldGuests: idLines(some...), fieldSeen: seen.String()})
	}
}

// unlistedSharers returns who shares a protected guest's booking. Their plans would show where she is, and hiding only
// the booking would make them seem to have no bed.
func (d *desk) unlistedSharers(s *stop, booking core.ID) []core.ID {
	r, err := d.RoomOfBooking(booking)
	if !d.found(err) {
		return nil
	}
	b, _ := r.BookingByID(booking)
	return slices.DeleteFunc(slices.Clone(b.Guests()), func(id core.ID) bool { return id.IsZero() || s.guests[id] != nil })
}

// addToStop repeats the cover, so that the previous version passes the event on to new leads too.
func (d *desk) addToStop(s *stop, content fields) {
	recorded := s.cover
	recorded.person = s.recorded
	maps.Copy(content, recorded.fields())
	d.add(s.thread, 0, s.hidden, content)
}

// ResumeWarning says what guests lose when placements with a person or room resume. It may be empty.
func ResumeWarning(v command.View, subject core.ID) (string, error) {
	return withDesk(v, func(d *desk) (string, error) {
		var guests []core.ID
		for _, s := range d.stops().about(subject) {
			for _, a := range d.currentGuests(s, nil) {
				guests = with(guests, a.ID)
			}
		}
		if len(guests) == 0 {
			return "", nil
		}
		return "Resuming ends the protection of " + plural.Of(len(guests), "guest") + ". Speak to their leads first.", nil
	})
}

func (d *desk) ties(guests []core.ID) []command.Tie {
	ties, err := d.index.Ties(guests)
	d.found(err)
	return ties
}
