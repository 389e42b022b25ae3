package notice

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// addGiven adds what the log says that each person has been told.
func (d *Desk) addGiven(all []Agreement) {
	ids := make([]core.ID, len(all))
	for i := range all {
		ids[i] = all[i].ID
	}
	misled := d.store.LateCancellations(ids)
	given, tries := d.givenAndTries(ids)
	upgraded := d.upgraded()

	for i := range all {
		g := &all[i]
		g.Upgraded = upgraded.News
		g.ComparedFrom = upgraded.Calls
		g.PromisedFrom = upgraded.Promises
		g.ExpectedFrom = upgraded.Happened
		g.HeardCancelled = misled[g.ID]
		g.Given, g.Unanswered = given[g.ID], tries[g.ID]
		g.LeftEarly = g.HasUntoldDeparture()
	}
}

// givenAndTries returns the notices that count, and the unanswered calls since the last answered one. Both are by what
// they are about, and oldest first.
func (d *Desk) givenAndTries(about []core.ID) (given map[core.ID][]Given, tries map[core.ID][]Try) {
	given, tries = map[core.ID][]Given{}, map[core.ID][]Try{}
	for _, n := range d.store.NoticeLog(about...) {
		id := n.Key.About
		isFromLeadsMailbox := n.Outcome == core.NoticePhoned && n.Address != core.SubjectOf(core.Ref{})
		switch {
		case n.Key.Kind == TaskGiveNumber: // that call was to the guest
		case n.NeedsAnotherLead() && d.isOwnComputer(n.Key.Person, n.Author):
		case n.IsUnanswered:
			tries[id] = append(tries[id], Try{ID: n.Address, Key: n.Key, At: n.At})
		case n.IsUndone:
			tries[id] = slices.DeleteFunc(tries[id], func(t Try) bool { return t.ID == n.Address })
		case isFromLeadsMailbox:
			n.Outcome, n.ByLead = core.NoticeMailed, true
			given[id] = append(given[id], n.Given)
		case n.Outcome == core.NoticePhoned:
			given[id] = append(given[id], n.Given)
			tries[id] = nil
		case d.Sys.WasNamed(n.Author) || n.IsBounce():
			given[id] = append(given[id], n.Given)
		}
	}
	return given, tries
}

func (d *Desk) isOwnComputer(person core.ID, device core.DeviceID) bool {
	computer := d.Sys.Devices[device]
	return computer != nil && computer.Person == person
}

func (d *Desk) given(about core.ID) []Given {
	all, _ := d.givenAndTries([]core.ID{about})
	return all[about]
}

// hasAnyNotice also counts a call that was not answered.
func (d *Desk) hasAnyNotice(about core.ID) bool { return len(d.store.NoticeLog(about)) > 0 }

func wasMailed(key core.NoticeKey, given []Given) bool {
	return slices.ContainsFunc(given, func(g Given) bool { return g.Key == key && g.Outcome == core.NoticeMailed })
}

// reach treats an erased address as none.
func (d *Desk) reach(person core.ID) Reach {
	member := d.Sys.Persons[person]
	if member == nil {
		return Reach{}
	}
	r := Reach{
		Contact:    d.contactChoices(person),
		UsesSettle: d.Sys.Reachable(person),
		HasLeft:    d.Sys.HasLeft(person, 0),
		Node:       d.Sys.NodeOf(member.Org, d.Today),
	}

	switch address := r.Contact.EmailIn; {
	case address.IsZero():
	case d.store.IsErased(address):
		r.Contact.EmailIn = core.Ref{}
	default:
		r.Refused = slices.ContainsFunc(d.store.RefusersOf(address), d.Sys.WasNamed)
	}
	return r
}

// addDelivery finds how far each piece of news has got towards their computer, and reports whether any is awaited.
func (d *Desk) addDelivery(g *Agreement) (isAwaited bool) {
	if g.Delivery == nil {
		return false
	}
	for _, at := range g.timesOfNews() {
		if at.IsZero() || !d.store.Tracker().Follows(g.Person, at) {
			continue
		}
		g.Delivery[at] = d.Progress(g.Person, at, d.store.WrittenAt(at, g.subjectsAt(at)))
		isAwaited = isAwaited || g.Delivery[at].IsAwaited()
	}
	return isAwaited
}

func (a *Agreement) timesOfNews() []core.Instant {
	times := []core.Instant{a.Since, a.Moved, a.GuestsAt, a.CorrectedAt, a.PayerAt, a.LeadChanged, a.TermsAt}
	if a.Stage == Withdrawn {
		times = append(times, a.AskedAt)
	}
	for _, change := range a.Changes {
		times = append(times, change.Asked)
	}
	for _, change := range a.Closed {
		times = append(times, change.At)
	}
	return times
}

// subjectsAt says where to look for the entries behind one of those times.
func (a *Agreement) subjectsAt(at core.Instant) Subjects {
	subjects := Subjects{Agreement: a.ID}
	if at == a.Moved || at == a.TermsAt {
		subjects.Guest = a.Arrival
	}
	if at == a.PayerAt || at == a.LeadChanged || at == a.TermsAt {
		subjects.Statements = []core.Fact{core.PaymentDefaultSet{}, core.PaymentSet{}, core.MemberLeft{}}
	}
	return subjects
}
