package progress

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

// risk is something in the figures that a board should act on. One with no facts is left out.
type risk struct {
	topic string
	facts []string // a sentence each
	major bool     // it opens the paper

	assured []string // what the board should seek assurance of
	ask     string   // or anything else that it is asked to do
	subject string   // or what it should ask for a report on
}

func (r *risk) add(fact, assurance string) {
	r.facts, r.assured = append(r.facts, fact), append(r.assured, assurance)
}

func (r *risk) text() string { return r.topic + ": " + strings.Join(r.facts, " ") }

// risks returns at most one risk of each kind, with safety and beds first.
func (b *paper) risks() []risk {
	all := []risk{
		b.safetyRisk(), b.callsRisk(), b.bedRisk(), b.supportRisk(), b.silenceRisk(), b.leaversRisk(), b.turnoverRisk(),
		b.stayRisk(), b.answersRisk(), b.assessmentRisk(), b.planRisk(), b.hiddenRisk(),
	}
	return slices.DeleteFunc(all, func(r risk) bool { return len(r.facts) == 0 })
}

func (b *paper) silenceRisk() risk {
	r := risk{topic: "Records", major: true}
	if b.cover.Warning != "" {
		r.add(b.cover.Warning, "every trust shares its records")
	}
	return r
}

func (b *paper) arrivals() int { return len(b.cover.people) }

// safetyRisk says nothing of a few guests who felt unsafe if that share is a star, because it would show what the star hides.
func (b *paper) safetyRisk() risk {
	f, r := b.safety.now, risk{topic: "Guest safety" + b.only(b.safety.org), major: true}
	const followedUp = "every incident has been followed up"
	if f.StillOpen > 0 {
		r.add("At least one incident is still open.", followedUp)
	}
	if f.FeltSafe < f.Guests && !hidesUnsafe(f) {
		r.add("Not every guest felt safe.", "every guest who felt unsafe has been supported")
	}
	if f.Opened > 0 {
		opened := "About " + report.PublishPeople(f.Opened).String() + " incidents were opened in this period."
		if isSmall(f.Opened) {
			opened = "At least one incident was opened in this period."
		}
		r.add(opened, followedUp)
	}
	if f.UnreadIncidents > 0 {
		r.add("At least one incident is not counted, because this paper’s author cannot read it.", followedUp)
	}
	if len(r.facts) > 0 {
		r.ask = meetInPrivate
	}
	if b.exact && f.UnapprovedHosts > 0 {
		r.add(outOf(f.UnapprovedHosts, f.HostsWithGuests, "host")+" had a guest without being approved.", hostsChecked)
	} else if f.WithUnapproved > 0 && !isSmall(f.Stayed) {
		r.add("At least one guest stayed with a host who was not approved.", hostsChecked)
	}
	return r
}

const hostsChecked = "hosts are checked before guests stay"

func hidesUnsafe(f safety.Figures) bool {
	return feltSafe(f) == report.Suppressed() && f.Guests-f.FeltSafe <= spanOf(core.FigureWithheld).high
}

// answersRisk stops silence being read as everyone feeling safe.
func (b *paper) answersRisk() risk {
	if !b.safety.allowed {
		return risk{}
	}
	f := b.safety.now
	const asked, supported = "guests are asked whether they feel safe", "any guest who felt unsafe has been supported"
	r := risk{topic: "Feeling safe" + b.only(b.safety.org)}
	switch {
	case b.periods.hidesAnswers && f.Stayed > 0:
		r.add(answersHidden, supported)
	case f.Unread > 0:
		r.facts = []string{"Some answers are not counted, because this paper’s author cannot read them."}
	case f.Guests == 0 && f.Unanswered > 0:
		r.add("No guest’s answer is recorded.", asked)
	case hidesUnsafe(f):
		r.add("The result is hidden to protect guests. Ask in private whether anyone felt unsafe.", supported)
	case publishCount(f.Unanswered) > publishCount(f.Guests):
		r.add("Most guests have no answer recorded, so they are not in that figure.", asked)
	case f.Unanswered > 0:
		r.add("Some guests have no answer recorded, so they are not in that figure.", asked)
	}
	return r
}

// allNames lists organisations in a sentence. A comma comes before the last if names contain "and" themselves.
func (p *Progress) allNames(orgs []string) string {
	last := len(orgs) - 1
	switch {
	case last < 1:
		return p.nameList(orgs)
	case strings.Contains(p.nameList(orgs), " and "):
		return p.nameList(orgs[:last]) + ", and " + p.Name(orgs[last])
	}
	return p.nameList(orgs[:last]) + " and " + p.Name(orgs[last])
}

// turnoverRisk names the highest turnover of staff trained overseas that has risen, or is above that of UK staff.
func (b *paper) turnoverRisk() risk {
	var orgs, facts []string
	highest, affected := 0, 0
	for _, org := range b.currentOrgs(func(string) bool { return true }) {
		year := b.turnoverYear(org)
		rate, _ := year.Rate(TrainedOverseas, Leavers)
		var against []string
		if before, shown := yearsOf(b.Figures, org)[year.Year-1].Rate(TrainedOverseas, Leavers); shown && rate > before {
			against = append(against, fmt.Sprintf("%d%% the year before", before))
		}
		if uk, shown := year.Rate(TrainedUK, Leavers); shown && rate > uk {
			against = append(against, fmt.Sprintf("%d%% for staff trained in the UK", uk))
		}
		if len(against) == 0 {
			continue
		}
		affected++
		if rate < highest {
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
	if others := affected - len(orgs); others > 0 {
		facts = append(facts, "It also rose, or was above the UK-trained rate, at "+plural.Of(others, "other organisation")+".")
	}
	return risk{topic: "Retention", facts: facts, major: true, subject: "staff turnover"}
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
			if s.Now.Rating == core.RatingRed {
				red = append(red, questionTopics[s.Key])
			}
		}
		if len(red) > 0 {
			each = append(each, b.Name(org)+" rates itself red for "+plural.And(red)+".")
		}
	}
	if len(each) > maxNames {
		each = []string{fmt.Sprintf("%d organisations rate themselves red on at least one of the 5 questions.", len(each))}
	}
	return risk{topic: "Self-assessment", facts: each}
}

func (b *paper) planRisk() risk {
	overdue, ownerless := 0, 0
	for _, x := range b.Pledges {
		if x.Overdue(b.Today) {
			overdue++
		}
		if x.State == core.PledgeOpen && x.OwnerLeft {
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
	return risk{topic: "Action plan", facts: facts, ask: "Agree " + strings.Join(asks, ", and ") + "."}
}
