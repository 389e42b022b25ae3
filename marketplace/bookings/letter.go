package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// WriteLetter sends a message about a booking or pairing to its other side. The letter has no plain content. For a
// booking, a [core.MessageSent] follows it.
type WriteLetter struct {
	About core.ID // a booking or a pairing
	Text  string
}

// Decide implements [command.Command].
func (c WriteLetter) Decide(v command.View) ([]core.Draft, error) {
	text, err := command.Needed("message", c.Text, members.MaxLetter)
	if err != nil {
		return nil, err
	}
	to, err := readersOf(v, c.About)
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

// readersOf returns the two sides of a booking or a pairing, of which the actor is one.
func readersOf(v command.View, about core.ID) ([]core.Audience, error) {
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

// MailToHost returns the message that asks the host to answer this request. While a cohort's host has their turn, it asks
// for an answer by the end of that turn.
func (d *BookingDetail) MailToHost(from command.Me, ref *assets.Reference, now core.Instant) members.MailRequest {
	m := members.MailRequest{
		To: d.HostEmail, Host: d.HostName, Room: d.RoomTitle, People: d.People, Dates: d.Dates, Week: d.Week,
		Deadline: cmp.Or(d.AnswerBy(now), d.Fold.Facts.Deadline), Lead: from.Name, LeadOrg: from.OrgName,
		HostOnly: d.Turn.HostOnly,
	}
	m.OthersRecord = !slices.Contains(d.Actions, core.ActAccept) && !from.Speaks(d.HostOrg)
	if g, ok := ref.StaffGroup(d.Group); ok && members.GroupInMail(g.Code) {
		m.Group = members.WithArticle(g.Label)
	}
	return m
}
