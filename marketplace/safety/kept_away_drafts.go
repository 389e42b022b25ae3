package safety

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// DraftLimit is what the rule means for one draft. The zero value changes nothing.
type DraftLimit struct {
	Without []core.DeviceID // these computers must not be able to open it
	Stops   []core.ID       // the stops that require that

	ForThem bool // it is addressed to someone who is kept away
	ByThem  bool // its author is kept from the guest, and it is not about their own agreement
}

// Limits returns the limit of each draft that the view's actor is about to write.
//
// A draft is about a guest if it holds her ID, or that of one of her bookings or pairings. So a new kind of entry is
// covered without being listed here.
func (r *KeptAwayRule) Limits(v command.View, index command.TieIndex, drafts []core.Draft) ([]DraftLimit, error) {
	limits, about := make([]DraftLimit, len(drafts)), map[core.ID][]command.Tie{}
	guests := slices.Collect(maps.Keys(r.Orders))
	ties, err := index.Ties(guests)
	if err != nil {
		return nil, err
	}
	for _, t := range ties {
		about[t.Agreement] = append(about[t.Agreement], t)
	}
	for _, guest := range guests {
		about[guest] = []command.Tie{{Guest: guest}}
	}
	delete(about, core.ID{})
	for _, d := range drafts {
		if f, ok := d.Fact.(*core.ArrivalJoined); ok && len(about[f.Other]) > 0 { // a merge copies her details
			about[f.Arrival] = slices.Concat(about[f.Arrival], about[f.Other])
		}
	}
	for i, d := range drafts {
		mentioned, err := tiesMentioned(d, index, about)
		if err != nil {
			return nil, err
		}
		if len(mentioned) > 0 { // it may begin a booking that a later draft accepts
			about[core.SubjectOf(v.Next(i))] = mentioned
		}
		orders, err := hostsKeptFrom(d, index)
		if err != nil {
			return nil, err
		}
		for _, t := range mentioned {
			for _, o := range r.Orders[t.Guest] {
				if o.Keeps(v.Actor()) {
					limits[i].ByThem = limits[i].ByThem || !slices.ContainsFunc(mentioned, o.Owns)
				} else if !o.Owns(t) {
					orders = append(orders, o)
				}
			}
		}
		for _, o := range orders {
			limits[i].add(v, d, o)
		}
	}
	return limits, nil
}

func (l *DraftLimit) add(v command.View, d core.Draft, o KeptAwayOrder) {
	l.Without = append(l.Without, computersOf(v.System(), func(a core.Actor) bool {
		return o.Keeps(a) && a.Device != v.Actor().Device
	})...)
	if !o.Stop.IsZero() && !slices.Contains(l.Stops, o.Stop) {
		l.Stops = append(l.Stops, o.Stop)
	}
	if plan, ok := d.Fact.(*core.PlanCopied); ok {
		l.ForThem = l.ForThem || slices.Contains(o.People, plan.Reader)
	}
	_, forLeads := d.Fact.(*core.LeadsNoted)
	if seals := d.Private.Seal; !forLeads && len(seals) > 0 && len(seals[0].To) > 0 {
		l.ForThem = l.ForThem || slices.Contains(o.People, seals[0].To[0].Person)
	}
}

// tiesMentioned returns the ties whose IDs are in a draft's subject, fact or sealed fields.
func tiesMentioned(d core.Draft, index command.TieIndex, about map[core.ID][]command.Tie) (found []command.Tie, _ error) {
	if note, ok := d.Fact.(*core.LeadsNoted); len(about) == 0 || ok && note.Topic == core.NoteStop {
		return nil, nil // a lead who missed a stop might place a guest with that person
	}
	body, err := index.Encode(d.Fact)
	for body = append(body, d.Subject[:]...); len(body) >= len(core.ID{}); body = body[1:] {
		found = append(found, about[core.ID(body)]...)
	}
	for _, seal := range d.Private.Seal {
		for _, value := range seal.Fields {
			for line := range strings.SplitSeq(value, "\n") {
				if id, err := core.ParseID(line); err == nil {
					found = append(found, about[id]...)
				}
			}
		}
	}
	return found, err
}

// hostsKeptFrom returns an order against a guest's past and present hosts, if the draft is something that she confides.
func hostsKeptFrom(d core.Draft, index command.TieIndex) ([]KeptAwayOrder, error) {
	if len(d.Private.Seal) == 0 || !arrivals.IsKeptFromHosts(d.Private.Seal[0].Fields) {
		return nil, nil
	}
	ties, err := index.Ties([]core.ID{core.RecordOf(d.Subject, d.Fact)})
	var hosts KeptAwayOrder
	for _, t := range ties {
		if (t.Hosted || t.MovedIn) && !t.Person.IsZero() {
			hosts.People = append(hosts.People, t.Person)
		}
	}
	return []KeptAwayOrder{hosts}, err
}

// Skips reports whether a duty must wait until the stop has ended.
func (l *DraftLimit) Skips(duty core.Draft) bool {
	switch duty.Fact.(type) {
	case *core.KeeperAccepted, *core.LeadsNoted: // no other computer may be able to write these
		return false
	case *core.PlanCopied:
		return l.ForThem || l.ByThem
	}
	return len(duty.Private.Seal) > 0 && (l.ForThem || l.ByThem)
}

// Refusal returns an error if a person's command must not write the draft. It gives no reason.
func (l *DraftLimit) Refusal(d core.Draft) error {
	switch d.Fact.(type) {
	case *core.LeadsNoted, *core.StepTicked, *core.AnswersGiven, *core.DetailsSaved:
		return nil // they change no plan
	case *core.PartyBriefed:
		if l.ForThem {
			return core.Errorf(core.Refused, "%s", command.NotAvailable)
		}
	}
	if l.ByThem {
		return core.Errorf(core.Changed, "%s", KeptAwayRefusal)
	}
	return nil
}

// KeptAwayRefusal refuses someone who is kept from a guest, without saying why.
const KeptAwayRefusal = "You cannot do this at the moment. Nothing was changed. If it cannot wait, ask another lead or a coordinator to do it."
