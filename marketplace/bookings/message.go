package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// ReadMessages records that the user has seen a booking's messages. It leaves out any that this computer cannot open.
// A lead who only looks at a colleague's booking does not take the message away from that colleague.
type ReadMessages struct{ Booking core.ID }

// Decide implements [command.Command].
func (c ReadMessages) Decide(v command.View) (drafts []core.Draft, _ error) {
	unread, err := v.Index().UnreadMessages(c.Booking)
	if err != nil || len(unread) == 0 {
		return nil, err
	}
	me := v.Actor()
	orgs := members.AffairsOf(v).Orgs
	for _, m := range unread {
		if !m.IsFor(me.Person, orgs) {
			continue
		}
		fields, err := v.Opened(m.Letter)
		if err != nil {
			return nil, err
		}
		if fields[core.FieldLetterText] != "" {
			forTeam := m.Org != "" && (m.Lead.IsZero() || m.Lead == me.Person) && me.Roles.Has(core.RoleLead|core.RoleCoordinator)
			drafts = append(drafts, core.Draft{Fact: &core.MessageRead{Message: m.ID, Reader: me.Person, ForTeam: forTeam}})
		}
	}
	return drafts, nil
}

// sidesToTell returns the sides that are told of a person's message. A coordinator from another trust does not speak for
// the guest's lead, so that lead is told too. The leads who manage both sides need no telling.
func sidesToTell(r *core.Room, sys *core.System, b *core.Booking, writer core.Actor, on core.Date) (sides []core.Side) {
	from := r.SideOf(sys, b, writer, on)
	oneTeam := r.Facts.Host.IsZero() && sys.StatesFor(r.Facts.HostOrg, b.Facts.GuestOrg, on)
	outsider := writer.Person != b.Facts.Lead && !sys.StatesFor(writer.Org, b.Facts.GuestOrg, on) && writer.Roles.Has(core.RoleCoordinator)
	if from != core.SideHost && !oneTeam {
		sides = append(sides, core.SideHost)
	}
	if outsider || from == core.SideHost && !oneTeam {
		sides = append(sides, core.SideGuest)
	}
	return sides
}

// announce drafts what follows a command's first entry, a letter: it tells the other side, and counts as reading their
// messages.
func announce(v command.View, booking core.ID) (drafts []core.Draft, _ error) {
	r, b, err := BookingOf(v, booking)
	if core.CodeOf(err) == core.NotFound {
		return addressToVolunteer(v, booking)
	} else if err != nil {
		return nil, err
	}
	unread, err := v.Index().UnreadMessages(booking)
	if err != nil {
		return nil, err
	}
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	readers := sidesToTell(r, sys, b, me, today)
	for _, to := range readers {
		drafts = append(drafts, core.Draft{Fact: &core.MessageSent{Booking: booking, To: to, Letter: v.Next(0)}})
	}
	for _, m := range unread {
		if m.To == r.SideOf(sys, b, me, today) && !slices.Contains(readers, m.To) && (m.Org != "" || m.Host == me.Person) {
			forTeam := m.Org != "" && me.Roles.Has(core.RoleLead|core.RoleCoordinator)
			drafts = append(drafts, core.Draft{Fact: &core.MessageRead{Message: m.ID, Reader: me.Person, ForTeam: forTeam}})
		}
	}
	return drafts, nil
}

// addressToVolunteer says whose computer needs a letter. It tells nobody, because pairings have no page for messages.
func addressToVolunteer(v command.View, pairing core.ID) ([]core.Draft, error) {
	o, err := v.OfferOfPairing(pairing)
	if err != nil || o.Facts.Volunteer == v.Actor().Person {
		return nil, command.UnlessMissing(err)
	}
	return []core.Draft{{Fact: &core.MessageSent{Booking: pairing, To: core.SideHost, Letter: v.Next(0)}}}, nil
}

// WriteLetter sends a message about a booking or pairing to its other side. The letter has no plain content, so a
// [core.MessageSent] follows it.
type WriteLetter struct {
	About core.ID // a booking or a pairing
	Text  string
}

// Decide implements [command.Command].
func (c WriteLetter) Decide(v command.View) ([]core.Draft, error) {
	text, err := command.TidyRequired("message", c.Text, members.MaxLetter)
	if err != nil {
		return nil, err
	}
	to, err := letterReaders(v, c.About)
	if err != nil {
		return nil, err
	}
	announced, err := announce(v, c.About)
	if err != nil {
		return nil, err
	}
	return append([]core.Draft{{
		Fact: &core.LetterWritten{},
		Private: core.Private{Seal: []core.Seal{{Class: core.ClassB, To: to, Fields: map[core.Field]string{
			core.FieldLetterKind: members.LetterMessage, core.FieldLetterAbout: c.About.String(), core.FieldLetterText: text,
		}}}},
		DeleteAfter: members.LetterKeptUntil(core.DateOf(v.Now())),
	}}, announced...), nil
}

// letterReaders returns the two sides of a booking or a pairing, of which the actor is one.
func letterReaders(v command.View, about core.ID) ([]core.Audience, error) {
	r, b, err := OnSide(v, about, core.SideNone)
	if err == nil {
		return rooms.BothSides(r, b.Facts.GuestOrg), nil
	}
	if core.CodeOf(err) != core.NotFound {
		return nil, err
	}
	o, p, err := volunteers.PartyTo(v, about)
	if err != nil {
		return nil, err
	}
	return []core.Audience{
		{Ring: core.RingPerson, Person: o.Facts.Volunteer}, {Ring: core.RingLeads, Org: p.Facts.GuestOrg}, {Ring: core.RingRecovery, Org: p.Facts.GuestOrg},
	}, nil
}
