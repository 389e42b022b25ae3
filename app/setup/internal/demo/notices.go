package demo

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// emailOf is empty for some names, so that some people have no email address.
func emailOf(name string) string {
	email, _ := marketplace.CheckEmail(strings.ToLower(strings.ReplaceAll(name, " ", ".")) + "@example.org")
	return email
}

// notices fills the call sheet. The founder's computer plays the node, so that no answer waits for one that does not
// exist. It runs last, and only records the emails.
func (s *stage) notices() {
	s.on(-1, 21, func() error {
		store := s.founder.store
		known, err := store.Contacts(s.ctx)
		if err != nil {
			return err
		}
		commands := []marketplace.Command{marketplace.NameNode{Device: store.Device()}}
		for i, name := range slices.Sorted(maps.Keys(s.persons)) {
			email, phone := emailOf(name), fmt.Sprintf("07700 900%d", 400+i)
			if known[s.persons[name]].PhoneIn.IsZero() {
				commands = append(commands, marketplace.SetContact{Person: s.persons[name], Email: &email, Phone: &phone})
			}
		}
		if _, err := s.founder.do(s.ctx, commands...); err != nil {
			return err
		}
		emails, err := store.DueEmails(s.ctx, marketplace.InstantOf(s.clock))
		if err != nil {
			return err
		}
		var sent marketplace.RecordNotices
		for _, e := range emails {
			sent = append(sent, e.Record(marketplace.NoticeMailed)...)
		}
		return errorOnly(s.founder.do(s.ctx, sent))
	})
}
