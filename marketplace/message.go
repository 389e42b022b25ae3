package marketplace

import "slices"

// UnreadMessage is a message about a booking that its reader has not read.
type UnreadMessage struct {
	ID, Booking, Arrival, Author ID
	Letter                       Ref
	At                           Instant
	To                           Side

	Host   ID     // of the room, if they have joined Settle
	Org    string // whose leads it is for; empty if it is for the host
	Lead   ID     // the one of them who is responsible for the guest, if anybody is
	ReadBy []ID   // leads who have read it only for themselves
}

// IsFor reports whether a person still has to read the message. orgs is from their [Affairs].
func (m *UnreadMessage) IsFor(person ID, orgs []string) bool {
	switch {
	case person.IsZero() || person == m.Author || slices.Contains(m.ReadBy, person):
		return false
	case m.Org == "":
		return person == m.Host
	}
	return person != m.Host && (person == m.Lead || slices.Contains(orgs, m.Org)) // a host can also be a lead
}

// ReadMessages records that the user has seen a booking's messages. It leaves out any that this computer cannot open.
// A lead who only looks at a colleague's booking does not take the message away from that colleague.
type ReadMessages struct{ Booking ID }

// Decide implements [Command].
func (c ReadMessages) Decide(v View) (drafts []Draft, _ error) {
	unread, err := v.Index().UnreadMessages(c.Booking)
	if err != nil || len(unread) == 0 {
		return nil, err
	}
	me := v.Actor()
	orgs := AffairsOf(v).Orgs
	for _, m := range unread {
		if !m.IsFor(me.Person, orgs) {
			continue
		}
		fields, err := v.Opened(m.Letter)
		if err != nil {
			return nil, err
		}
		if fields[FieldLetterText] != "" {
			forTeam := m.Org != "" && (m.Lead.IsZero() || m.Lead == me.Person) && me.Roles.Has(RoleLead|RoleCoordinator)
			drafts = append(drafts, Draft{Fact: &MessageRead{Message: m.ID, Reader: me.Person, ForTeam: forTeam}})
		}
	}
	return drafts, nil
}

// readersOf returns the sides that are told of a person's message. A coordinator from another trust does not speak for
// the guest's lead, so that lead is told too. The leads who manage both sides need no telling.
func (r *Room) readersOf(sys *System, b *Booking, writer Actor, on Date) (sides []Side) {
	from := r.SideOf(sys, b, writer, on)
	oneTeam := r.Facts.Host.IsZero() && sys.statesFor(r.Facts.HostOrg, b.Facts.GuestOrg, on)
	outsider := writer.Person != b.Facts.Lead && !sys.statesFor(writer.Org, b.Facts.GuestOrg, on) && writer.Roles.Has(RoleCoordinator)
	if from != SideHost && !oneTeam {
		sides = append(sides, SideHost)
	}
	if outsider || from == SideHost && !oneTeam {
		sides = append(sides, SideGuest)
	}
	return sides
}

// announce drafts what follows a command's first entry, a letter: it tells the other side, and counts as reading their
// messages. Pairings have no page for messages, so theirs are not announced.
func announce(v View, booking ID) (drafts []Draft, _ error) {
	r, b, err := bookingOf(v, booking)
	if err != nil {
		return nil, unlessMissing(err)
	}
	unread, err := v.Index().UnreadMessages(booking)
	if err != nil {
		return nil, err
	}
	sys, me, today := v.System(), v.Actor(), DateOf(v.Now())
	readers := r.readersOf(sys, b, me, today)
	for _, to := range readers {
		drafts = append(drafts, Draft{Fact: &MessageSent{Booking: booking, To: to, Letter: v.Next(0)}})
	}
	for _, m := range unread {
		if m.To == r.SideOf(sys, b, me, today) && !slices.Contains(readers, m.To) && (m.Org != "" || m.Host == me.Person) {
			forTeam := m.Org != "" && me.Roles.Has(RoleLead|RoleCoordinator)
			drafts = append(drafts, Draft{Fact: &MessageRead{Message: m.ID, Reader: me.Person, ForTeam: forTeam}})
		}
	}
	return drafts, nil
}
