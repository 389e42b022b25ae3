package markettest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// Each secret is a unique text, so its owner is known wherever it appears.

func (n *newcomer) phone() string    { return fmt.Sprintf("+234 800 000 %04d", n.n) }
func (n *newcomer) worry() string    { return fmt.Sprintf("A loan of %04d naira", n.n) }
func (c *colleague) phone() string   { return fmt.Sprintf("07700 900%03d", c.n) }
func (c *colleague) address() string { return fmt.Sprintf("No. %d Mill Lane", c.n) }

// checkSecrets has everybody try to open every entry that is new to them, and all again once their roles have changed.
func (y *year) checkSecrets() {
	y.noteRequests()
	for _, c := range y.staff {
		actor, ok := y.System().ActorOf(c.d.ID)
		if !ok || c.d.alone != nil {
			continue
		}
		if actor != c.readAs {
			c.readAs, c.read = actor, 0
		}
		if c.read == len(y.written) {
			continue
		}
		var texts []string
		c.d.look(func(v command.View) {
			for _, w := range y.written[c.read:] {
				opened := y.readable(v, w)
				y.checkHidden(c, w, opened)
				if !y.isNoteOfFormerTrust(v, w) {
					texts = append(texts, opened...)
				}
			}
		})
		c.read = len(y.written)
		y.judgeReader(c, actor, strings.Join(texts, "\n"))
	}
}

// isNoteOfFormerTrust reports whether a safety note is for the leads of a trust that the reader has left. Notes are sealed to
// people, so the reader keeps the key, and what must hold is that they are no longer shown the incident.
func (y *year) isNoteOfFormerTrust(v command.View, w Written) bool {
	note, ok := w.Entry.Fact.(*core.LeadsNoted)
	me := v.Actor()
	if !ok || note.Org == "" || me.Speaks(note.Org) {
		return false
	}
	led := func(t core.Term) bool { return core.Actor{Org: t.Org, Roles: t.Roles}.Speaks(note.Org) }
	if p := v.System().Persons[me.Person]; p == nil || !slices.ContainsFunc(p.Terms, led) {
		return false
	}
	if x, err := safety.IncidentByID(v, cmp.Or(note.Thread, w.Entry.Subject)); err == nil && !x.ReporterOnly {
		y.breaks("secret", "a lead who has left %s is shown one of its incidents", note.Org)
	}
	return true
}

// readable returns all texts of an entry that can be read at a view: with real keys, or in memory by whom the seals are for.
func (y *year) readable(v command.View, w Written) []string {
	plain, err := v.Text(w.Entry.Ref)
	sealed := map[core.Field]string{}
	if memory, ok := v.(view); ok {
		// As the store does, a person's key opens a confidence only while they act for its trust.
		org, _, _ := strings.Cut(w.Private.Text[core.FieldConfidants], " ")
		for _, s := range w.Private.Seal {
			if memory.isSealedFor(v.Actor(), s) && (org == "" || v.Actor().Speaks(org)) {
				maps.Copy(sealed, s.Fields)
			}
		}
	} else if err == nil {
		sealed, err = v.Opened(w.Entry.Ref)
	}
	if err != nil {
		y.breaks("world", "an entry cannot be read: %v", err)
	}
	return slices.AppendSeq(slices.Collect(maps.Values(plain)), maps.Values(sealed))
}

func (y *year) judgeReader(c *colleague, actor core.Actor, text string) {
	for _, n := range y.newcomers {
		if actor.Speaks(n.org) || actor.Speaks(n.firstOrg) {
			continue
		}
		// The leads stand in for a colleague who was asked while they had no computer.
		asked := func(h *colleague) bool { return h == c || h.lost && actor.Speaks(h.org) }
		drives := slices.ContainsFunc(n.drivers, asked)
		if strings.Contains(text, n.name) && !drives && !slices.ContainsFunc(n.hosts, asked) {
			y.breaks("secret", "%s can read the name of %s", c.name, n.name)
		}
		if strings.Contains(text, n.worry()) {
			y.breaks("secret", "%s can read what worries %s", c.name, n.name)
		}
		if strings.Contains(text, n.phone()) && !drives && !slices.ContainsFunc(n.confirmed, asked) {
			y.breaks("secret", "%s can read the telephone number of %s", c.name, n.name)
		}
	}
	for _, h := range y.staff {
		inCare := func(n *newcomer) bool { return actor.Speaks(n.org) || actor.Speaks(n.firstOrg) }
		if h == c || slices.ContainsFunc(h.guests, inCare) {
			continue
		}
		if strings.Contains(text, h.address()) {
			y.breaks("secret", "%s can read the address of %s", c.name, h.name)
		}
		if strings.Contains(text, h.phone()) && !y.mayPhone(c, actor, h) {
			y.breaks("secret", "%s can read the phone number of %s", c.name, h.name)
		}
	}
}

// mayPhone reports whether c gets the number of h as one of their leads, as a lead of their passenger, or because h is
// a lead and c has been asked about one of their trust's arrivals.
func (y *year) mayPhone(c *colleague, actor core.Actor, h *colleague) bool {
	terms := y.System().Persons[h.d.Person].Terms
	related := func(n *newcomer) bool {
		speaksFor := func(a core.Actor) bool { return a.Speaks(n.org) || a.Speaks(n.firstOrg) }
		led := func(t core.Term) bool { return speaksFor(core.Actor{Org: t.Org, Roles: t.Roles}) }
		asked := slices.Contains(n.hosts, c) || slices.Contains(n.drivers, c)
		return speaksFor(actor) && slices.Contains(n.drivers, h) || (asked || speaksFor(actor)) && slices.ContainsFunc(terms, led)
	}
	ownLead := slices.ContainsFunc(terms, func(t core.Term) bool { return actor.Speaks(t.Org) })
	return ownLead || slices.ContainsFunc(y.newcomers, related)
}

// noteRequests records in the diary who has been asked, by a lead or in turn.
func (y *year) noteRequests() {
	for _, w := range y.written[y.scanned:] {
		for _, n := range y.newcomers {
			switch f := w.Entry.Fact.(type) {
			case *core.BookingRequested:
				if slices.Contains(f.Facts.People, n.id) {
					n.hosts = append(n.hosts, y.hosts[w.Entry.Subject])
				}
			case *core.BookingConfirmed:
				if host := y.hosts[w.Entry.Subject]; slices.Contains(n.hosts, host) {
					n.confirmed = append(n.confirmed, host)
				}
			case *core.PairingAskedFor:
				if f.Arrival == n.id {
					n.drivers = append(n.drivers, y.offers[w.Entry.Subject])
				}
			}
		}
	}
	y.scanned = len(y.written)
}

// noteParties records in the diary who becomes a party through a command.
func (y *year) noteParties(c *colleague, cmd command.Command) {
	r := c.d.replica()
	switch cmd := cmd.(type) {
	case bookings.NoteStay:
		n := y.newcomerOf(cmd.Arrivals[0])
		n.hosts, n.confirmed = append(n.hosts, y.hosts[cmd.Room]), append(n.confirmed, y.hosts[cmd.Room])
	case bookings.AcceptBooking:
		room := r.rooms[r.bookings[cmd.Booking]]
		b, _ := room.BookingByID(cmd.Booking)
		y.hosts[room.ID].guests = append(y.hosts[room.ID].guests, y.newcomerOf(b.Facts.People[0]))
	}
}

func (y *year) newcomerOf(id core.ID) *newcomer {
	return y.newcomers[slices.IndexFunc(y.newcomers, func(n *newcomer) bool { return n.id == id })]
}
