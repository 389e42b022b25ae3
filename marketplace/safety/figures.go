package safety

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Period selects the records for [FiguresOf].
type Period struct {
	Org  string // empty is the whole system
	Days marketplace.Range
}

// Figures are exact counts of what the actor can read. Hide small numbers before they leave the computer.
type Figures struct {
	Hosts, ApprovedHosts int // today
	Opened, Closed       int // incidents
	Guests, FeltSafe     int // guests who answered, and those of them who never said that they felt unsafe
	Unread               int // sets of answers from before this computer's owner could read them
}

// FiguresOf counts approvals, incidents and guests' answers. Only a coordinator or a lead of the trust may ask.
func FiguresOf(v marketplace.View, p Period) (Figures, error) {
	return withDesk(v, func(d *desk) (f Figures, _ error) {
		if !d.isCoordinator() && (p.Org == "" || !d.actsFor(d.me, p.Org)) {
			return f, marketplace.Errorf(marketplace.NotAllowed, "Only a coordinator, or a lead at the trust, can see these figures.")
		}
		counts := func(org string) bool { return p.Org == "" || d.sys.OrgOn(org, d.today) == d.sys.OrgOn(p.Org, d.today) }
		within := func(at marketplace.Instant) bool { return p.Days.From <= at.Date() && at.Date() < p.Days.To }
		add := func(count *int, applies bool) {
			if applies {
				*count++
			}
		}
		for _, a := range d.approvals(func(person *marketplace.Person) bool { return counts(person.Org) }) {
			add(&f.Hosts, a.Host)
			add(&f.ApprovedHosts, a.Host && a.State == Approved)
		}
		for _, x := range d.incidents() {
			if counts(x.thread.org) && !x.reporterOnly && x.mistake != originRefiled {
				add(&f.Opened, within(x.opened()))
				add(&f.Closed, x.closed != nil && within(x.closed.clock.Instant()))
			}
		}
		unsafe := map[marketplace.ID]bool{}
		for _, t := range d.threads(marketplace.NoteAnswers, marketplace.ID{}) {
			for _, e := range slices.DeleteFunc(t.events, func(e *event) bool { return !counts(t.org) || !within(e.entries[0].Clock.Instant()) }) {
				if !d.openEvent(e) {
					add(&f.Unread, !e.lists(d.me.Device) && e.until >= d.today)
				} else if a := answersIn(t.id, e); e.fields[fieldAct] == actAnswers && a.From == marketplace.SideGuest && isStaff(d.authorOf(e.entries[0])) {
					unsafe[a.Guest] = unsafe[a.Guest] || a.Safe == marketplace.WishNo
				}
			}
		}
		for _, said := range unsafe {
			f.Guests++
			add(&f.FeltSafe, !said)
		}
		return f, nil
	})
}
