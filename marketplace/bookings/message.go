package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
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

// roomReadersOf returns the sides that are told of a person's message. A coordinator from another trust does not speak for
// the guest's lead, so that lead is told too. The leads who manage both sides need no telling.
func roomReadersOf(r *core.Room, sys *core.System, b *core.Booking, writer core.Actor, on core.Date) (sides []core.Side) {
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
// messages. Pairings have no page for messages, so theirs are not announced.
func announce(v command.View, booking core.ID) (drafts []core.Draft, _ error) {
	r, b, err := BookingOf(v, booking)
	if err != nil {
		return nil, command.UnlessMissing(err)
	}
	unread, err := v.Index().UnreadMessages(booking)
	if err != nil {
		return nil, err
	}
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	readers := roomReadersOf(r, sys, b, me, today)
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
