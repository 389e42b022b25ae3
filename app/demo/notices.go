package demo

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
)

// emailOf is empty for some names, so that some people have no email address.
func emailOf(name string) string {
	email, _ := members.CheckEmail(strings.ToLower(strings.ReplaceAll(name, " ", ".")) + "@example.org")
	return email
}

// notices fills the call sheet. The founder's computer plays the node, so that no answer waits for one that does not
// exist. It runs last, and only records the emails and calls.
func (s *stage) notices() {
	s.on(-1, 21, func() error {
		store := s.founder.store
		known, err := store.Contacts(s.ctx)
		if err != nil {
			return err
		}
		commands := []command.Command{members.NameNode{Device: store.Device()}}
		for i, name := range slices.Sorted(maps.Keys(s.persons)) {
			email, phone := emailOf(name), fmt.Sprintf("07700 900%d", 400+i)
			if known[s.persons[name]].PhoneIn.IsZero() {
				commands = append(commands, amend.SetContact{Person: s.persons[name], Email: &email, Phone: &phone})
			}
		}
		if _, err := s.founder.do(s.ctx, commands...); err != nil {
			return err
		}
		emails, err := store.DueEmails(s.ctx, core.InstantOf(s.clock))
		if err != nil {
			return err
		}
		var sent bookings.RecordNotices
		for _, e := range emails {
			sent = append(sent, e.Record(core.NoticeMailed)...)
		}
		phoned, err := s.newsForHosts()
		if err != nil {
			return err
		}
		return errorOnly(s.founder.do(s.ctx, append(sent, phoned...)))
	})
}

// newsForHosts records that the hosts who have only a phone have had their news. Their questions stay open.
func (s *stage) newsForHosts() (told bookings.RecordNotices, _ error) {
	all, err := s.founder.store.Notices(s.ctx, core.ID{})
	if err != nil {
		return nil, err
	}
	for _, n := range notice.CallSheet(all) {
		byPhone := !n.Room.IsZero() && !n.Person.IsZero() && !n.UsesSettle
		if byPhone && !n.NeedsAnswer() {
			told = append(told, n.Told(core.InstantOf(s.clock))...)
		}
	}
	return told, nil
}
