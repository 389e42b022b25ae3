package assess

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// lowShare is the highest percentage of arrivals with some support that counts as a risk.
const lowShare = 70

// risk is something in the figures that a board should act on.
type risk struct {
	text string
	ask  string // what the board is asked to do, if anything

	orgs, subject string // or who it should ask for a report, by name, and on what
}

// risks returns at most one risk of each kind, with beds and safety first.
func (b *paper) risks() []risk {
	all := []risk{b.bedRisk(), b.safetyRisk(), b.supportRisk(), b.turnoverRisk(), b.assessmentRisk(), b.planRisk()}
	return slices.DeleteFunc(all, func(r risk) bool { return r.text == "" })
}

func (b *paper) arrivals() (n int) {
	for _, org := range b.cover.Orgs {
		n += b.cover.arrivals[org]
	}
	return n
}

// bedRisk names no organisation, and says nothing among so few arrivals that it would point to one of them.
func (b *paper) bedRisk() risk {
	without, unchecked := 0, 0
	for _, org := range b.cover.Orgs {
		beds := cmp.Or(b.cover.Share(org, "bed_booked"), b.cover.Share(org, "bed_confirmed")) // a trust can switch off the first
		without += beds.due - beds.received
		checks := b.cover.Share(org, "right_to_rent")
		unchecked += checks.due - checks.received
	}
	var facts, assured []string
	add := func(people int, fact, assurance string) {
		if people == 0 || isSmall(b.arrivals()) {
			return
		}
		who := "About " + report.PublishPeople(people).String() + " people"
		if isSmall(people) {
			who = "At least one person"
		}
		facts, assured = append(facts, who+" "+fact), slices.Compact(append(assured, assurance))
	}
	const housed = "everyone has somewhere to stay"
	add(without, "arrived with no bed recorded.", housed)
	add(b.cover.unhoused, "ended a stay with no next home recorded.", housed)
	add(unchecked, "had no right to rent check recorded.", "right to rent is checked")
	if b.uncheckedRooms {
		facts, assured = append(facts, "At least one booked room has no safety check dates."), append(assured, "every room is checked")
	}
	if len(facts) == 0 {
		return risk{}
	}
	return risk{text: "Beds: " + strings.Join(facts, " "), ask: "Seek assurance that " + plural.And(assured) + "."}
}

// safetyRisk says nothing about feeling safe if that share is a star, because it would show what the star hides.
func (b *paper) safetyRisk() risk {
	if b.safety == nil {
		return risk{}
	}
	var facts, assured []string
	f := b.safety.now
	if f.FeltSafe < f.Guests && feltSafe(f) != report.Suppressed() {
		facts, assured = []string{"Not every guest felt safe."}, []string{"every guest who felt unsafe has been supported"}
	}
	if f.Opened > 0 {
		opened := "About " + report.PublishPeople(f.Opened).String() + " incidents were opened."
		if isSmall(f.Opened) {
			opened = "At least one incident was opened."
		}
		facts, assured = append(facts, opened), append(assured, "every incident has been followed up")
	}
	if f.Hosts > 0 && f.ApprovedHosts == 0 && (b.periods.now.total.Nights != report.Int(0) || b.caveats.Unrecorded.Nights > 0) {
		facts, assured = append(facts, "No host is recorded as approved."), append(assured, "hosts are checked before guests stay")
	}
	if len(facts) == 0 {
		return risk{}
	}
	return risk{
		text: "Guest safety" + b.safetyScope() + ": " + strings.Join(facts, " "),
		ask:  "Seek assurance that " + plural.And(assured) + ".",
	}
}

// supportRisk names every organisation that has the lowest share that is shown.
func (b *paper) supportRisk() risk {
	lowest := lowShare
	stepOf := map[string]string{} // each one's first step with that share
	for _, step := range CoverSteps {
		for _, org := range b.cover.Orgs {
			percent, _, shown := b.cover.Share(org, step.Key).Percent()
			if !shown || percent > lowest {
				continue
			}
			if percent < lowest {
				clear(stepOf)
			}
			lowest = percent
			stepOf[org] = cmp.Or(stepOf[org], step.Key)
		}
	}
	if len(stepOf) == 0 {
		return risk{}
	}
	all, text := orgsByName(b.Progress, stepOf), "Support: "
	for _, step := range CoverSteps {
		orgs := slices.DeleteFunc(slices.Clone(all), func(org string) bool { return stepOf[org] != step.Key })
		if len(orgs) > 0 {
			// Both "0%" and "under 5%" round to zero, and only the second is true of both.
			best := slices.MaxFunc(orgs, func(x, y string) int {
				return b.cover.Share(x, step.Key).received - b.cover.Share(y, step.Key).received
			})
			share := strings.ToLower(b.cover.Share(best, step.Key).Cell().String())
			text += fmt.Sprintf("“%s” was recorded for %s of people who arrived at %s. ", step.Label, share, b.allNames(orgs))
		}
	}
	return risk{text: text + "Some support may have been given but not recorded.", orgs: b.allNames(all), subject: "support for arrivals"}
}

func (p *Progress) allNames(orgs []string) string {
	var names []string
	for _, org := range orgs {
		names = append(names, p.Name(org))
	}
	return plural.And(names)
}

// turnoverRisk names the highest turnover of staff trained overseas that has risen, or is above that of UK staff.
func (b *paper) turnoverRisk() risk {
	var orgs, facts []string
	highest := 0
	for _, org := range b.currentOrgs(func(string) bool { return true }) {
		year := b.latestYear(org)
		rate, _ := year.Rate(TrainedOverseas, Leavers)
		var against []string
		if before, shown := yearsOf(b.Figures, org)[year.Year-1].Rate(TrainedOverseas, Leavers); shown && rate > before {
			against = append(against, fmt.Sprintf("%d%% the year before", before))
		}
		if uk, shown := year.Rate(TrainedUK, Leavers); shown && rate > uk {
			against = append(against, fmt.Sprintf("%d%% for staff trained in the UK", uk))
		}
		if len(against) == 0 || rate < highest {
			continue
		}
		if rate > highest {
			highest, orgs, facts = rate, nil, nil
		}
		orgs = append(orgs, org)
		facts = append(facts, fmt.Sprintf("Turnover of staff trained overseas at %s was %d%% in the year ending in %d, compared with %s.",
			b.Name(org), rate, year.Year, plural.And(against)))
	}
	if len(orgs) == 0 {
		return risk{}
	}
	if len(orgs) > maxNames {
		facts = []string{fmt.Sprintf("Turnover of staff trained overseas was %d%% at %s.", highest, b.someNames(orgs))}
	}
	return risk{text: "Retention: " + strings.Join(facts, " "), orgs: b.allNames(orgs), subject: "staff turnover"}
}

// questionTopics describes each of the five questions to someone who has not read them.
var questionTopics = map[string]string{
	"data": "knowing why staff leave", "contact": "keeping in touch before arrival", "welcome": "welcoming new staff",
	"belonging": "helping staff feel they belong", "growth": "career development",
}

func (b *paper) assessmentRisk() risk {
	var each []string
	for _, org := range b.currentOrgs(func(string) bool { return true }) {
		var red []string
		for _, s := range b.Assessment(org, Lists[0]) {
			if s.Now.Rating == marketplace.RatingRed {
				red = append(red, questionTopics[s.Key])
			}
		}
		if len(red) > 0 {
			each = append(each, b.Name(org)+" rates itself red for "+plural.And(red)+".")
		}
	}
	switch {
	case len(each) == 0:
		return risk{}
	case len(each) > maxNames:
		return risk{text: fmt.Sprintf("Self-assessment: %d organisations rate themselves red on at least one of the 5 questions.", len(each))}
	}
	return risk{text: "Self-assessment: " + strings.Join(each, " ")}
}

func (b *paper) planRisk() risk {
	overdue, ownerless := 0, 0
	for _, x := range b.Pledges {
		if x.Overdue(b.Today) {
			overdue++
		}
		if x.State == marketplace.PledgeOpen && x.OwnerLeft {
			ownerless++
		}
	}
	var facts, asks []string
	if overdue > 0 {
		facts = append(facts, plural.Count(overdue, "pledge is", "pledges are")+" overdue.")
		asks = append(asks, "a new date for each overdue pledge")
	}
	if ownerless > 0 {
		facts = append(facts, plural.Count(ownerless, "pledge belongs", "pledges belong")+" to someone who has left.")
		asks = append(asks, "a new owner for each pledge whose owner has left")
	}
	if len(facts) == 0 {
		return risk{}
	}
	return risk{text: "Action plan: " + strings.Join(facts, " "), ask: "Agree " + strings.Join(asks, ", and ") + "."}
}
