package demo

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/volunteers"
)

// largerCohorts give every trust at least 8 guests in each half of the year, so that reports show figures, not stars.
func largerCohorts() []cohort {
	nurses := func(day int, org, site, people string) cohort {
		return cohort{day, 9, "LHR", org, site, "nurse", abroad, 28, 12000, 0, strings.Split(people, "; "), 30}
	}
	return []cohort{
		nurses(-330, "RTK", "RTK01", "Tessy Antony ml; Bukola Ajayi yo; Arnel Aquino fil; Chipo Gumbo sn; Yaw Darko ak"),
		nurses(-292, "RXX", "RXX22", "Farai Mutasa sn; Akosua Ofori ak; Emeka Nwosu ig; Sarita Rai ne; Jomon Kurian ml; Luz Mercado fil"),
		nurses(-262, "RTP", "RTP04", "Neethu Babu ml; Funke Ojo yo; Dante Flores fil; Tadala Mwale ny; Kiran Gill pa"),
		nurses(-128, "RXX", "RXX22", "Nyasha Hove sn; Kwame Appiah ak; Uche Anozie ig; Pema Lama ne; Soumya Raj ml; Imelda Roxas fil"),
		nurses(-104, "RTK", "RTK01", "Lincy Chacko ml; Tayo Akande yo; Noel Pascual fil; Rudo Zhou sn; Esi Quaye ak"),
		nurses(-72, "RTP", "RTP04", "Remya Das ml; Sade Coker yo; Gemma Lacson fil; Chisomo Nyirenda ny; Simran Kaur pa"),
	}
}

// demoTrust is how well a trust supports its arrivals. Like everything in the demo, it is invented.
type demoTrust struct {
	org          string
	ticked       int    // of 10 steps
	before, now  string // a letter for each item of the self-assessment
	staff        int
	leaveOf100   [3]int // staff trained overseas, in each year
	mainReason   string
	pledgeItem   string
	pledgeDueDay int
}

var demoTrusts = []demoTrust{
	{"RA2", 9, "raaar", "aggar" + "gaggaggga" + "ggag", 5200, [3]int{15, 12, 9}, "relocation", "data", -5},
	{"RTP", 8, "raara", "aagaa" + "gaaaaggra" + "gaaa", 5600, [3]int{16, 15, 13}, "career", "contact", 30},
	{"RTK", 10, "agaaa", "ggaag" + "ggagggaag" + "gggr", 4400, [3]int{12, 12, 11}, "pay", "welcome", 45},
	{"RXX", 6, "raara", "rrara" + "aarraarra" + "arar", 3000, [3]int{17, 19, 21}, "pay", "belonging", 60},
}

// demoEvidence is the evidence for red, amber and green.
var demoEvidence = map[string][3]string{
	"data":      {"We do not hold exit interviews.", "Only nurses are offered an exit interview.", "We review exit interviews every quarter."},
	"contact":   {"Most people only hear from the agency before they arrive.", "Welcome calls are often late when we are busy.", "We book a welcome call when we make the job offer."},
	"welcome":   {"People have to make their own way here from the airport.", "There is often nobody to meet people who land at the weekend.", "New staff give very good feedback about their first week."},
	"belonging": {"We do not have our own buddy scheme.", "Night staff cannot get to network meetings.", "Every ward has a trained buddy."},
	"growth":    {"Overseas experience does not count when staff apply for band 6 posts.", "Only some managers offer career conversations.", "All the places on our band 6 programme have been filled."},
}

// progress schedules what the Progress page and the board paper show.
func (s *stage) progress() {
	founder := func(day int, command func() command.Command) { // not in a batch, which cannot read statements
		s.on(day, 22, func() error {
			_, err := s.founder.store.Do(s.ctx, command())
			return err
		})
	}
	for _, t := range demoTrusts {
		founder(-190, func() command.Command { return demoAnswers(t.org, t.before) })
		founder(-1, func() command.Command { return demoAnswers(t.org, t.now) })
		founder(-1, func() command.Command { return s.workforceOf(t) })
		founder(-1, func() command.Command { return s.earlierSupport(t) })
		founder(-25, func() command.Command {
			_, item, err := progress.FindItem(t.pledgeItem)
			if err != nil {
				return failed{err}
			}
			return progress.MakePledge{Org: t.org, Item: item.Key, Text: item.Pledge, Owner: s.persons[leadOf(t.org)], Due: s.date(t.pledgeDueDay)}
		})
	}
	var kept core.ID
	s.founderActs(-190, 22, func() command.Command {
		return progress.MakePledge{Org: founderOrg, Item: "contact", Text: "I will book a welcome call whenever we make a job offer.", Due: s.date(-90)}
	}, func(id core.ID) { kept = id })
	founder(-100, func() command.Command { return progress.ChangePledge{Pledge: kept, State: core.PledgeDone} })
	for _, c := range largerCohorts() {
		if c.day > firstDay/2 { // pastHelp covers the first half of the year
			s.earlierHelp(c, core.OfferPickup, "A minibus from Heathrow", c.people)
			s.earlierHelp(c, core.OfferBuddy, "A buddy for your first weeks", c.people[:5])
			s.earlierHelp(c, core.OfferMentor, "A mentor for new nurses", c.people[2:5])
			s.earlierHelp(c, core.OfferSIM, "Help setting up your phone", c.people[2:5])
		}
	}
}

func demoAnswers(org, letters string) command.Command {
	save := progress.SaveAnswers{Org: org}
	items := slices.Concat(progress.Lists[0].Items, progress.Lists[1].Items, progress.Lists[2].Items)
	for i, letter := range letters {
		key, level := items[i].Key, strings.IndexRune("rag", letter)
		save.Answers = append(save.Answers, progress.Answer{Item: key, Rating: core.Rating(level + 1), Evidence: demoEvidence[key][level]})
	}
	return save
}

func (s *stage) workforceOf(t demoTrust) command.Command {
	save := progress.SaveFigures{Org: t.org}
	for i, leave := range t.leaveOf100 {
		y := progress.NewYear(s.date(-100).Time().Year() - 2 + i)
		put := func(group string, headcount, leavers, promoted int, reason string) {
			counts := map[string]int{progress.Headcount: headcount, progress.Leavers: leavers, progress.Promoted: promoted}
			y.Groups[group] = core.GroupFigures{Counts: counts, Reason: reason}
		}
		overseas := t.staff * (18 + 2*i) / 100
		uk := t.staff - overseas
		leftOverseas, leftUK := overseas*leave/100, uk*(12-i/2)/100
		roseOverseas, roseUK := overseas*(26-leave)/300, uk*8/100
		left, rose := leftOverseas+leftUK, roseOverseas+roseUK
		put(progress.TrainedOverseas, overseas, leftOverseas, roseOverseas, t.mainReason)
		put(progress.TrainedUK, uk, leftUK, roseUK, "balance")
		put(progress.AllStaff, t.staff, left, rose, "balance")
		for _, g := range []struct {
			key, reason       string
			staff, left, rose int // per cent of all
		}{
			{"nursing", "relocation", 32, 30, 38},
			{"medical", "career", 14, 10, 12},
			{"ahp", "career", 14, 15, 18},
			{"support", "pay", 18, 26, 14},
			{"other", "balance", 22, 19, 18},
		} {
			put(g.key, t.staff*g.staff/100, left*g.left/100, rose*g.rose/100, g.reason)
		}
		for question, tenths := range map[string]int{
			"harassment": 120 + 7*leave, "discrimination": 60 + 6*leave, "progression": 660 - 9*leave, "speak_up": 720 - 8*leave,
		} {
			y.Survey[progress.SurveyKey(progress.AllStaff, question)] = tenths
		}
		y.Source = "Example staff survey"
		save.Years = append(save.Years, y)
	}
	return save
}

// earlierSupport ticks the steps of people who landed more than 60 days ago. It comes last, so no other store copies it.
func (s *stage) earlierSupport(t demoTrust) command.Command {
	var all command.Batch
	n := 0
	for _, c := range demoCohorts() {
		if c.org != t.org || c.day >= -60 {
			continue
		}
		for _, person := range c.people {
			name := nameIn(person)
			j, err := s.founder.store.Journey(s.ctx, s.arrivals[name])
			if err != nil {
				return failed{err}
			}
			n++
			if j.Stopped {
				continue
			}
			all.Commands = append(all.Commands, s.earlierTicks(t, &j, n, slices.Contains(s.hadBuddy, name))...)
			if name != "Rahim Safi" { // whose lead has a task to find out
				home := core.NextHome{State: core.HomeFound, From: s.date(c.day + c.nights), Guarantor: core.GuarantorNotNeeded}
				if p := s.booked[name]; p != nil {
					home.From = s.date(p.leaves())
				}
				all.Commands = append(all.Commands, arrivals.PlanNextHome{Arrival: s.arrivals[name], Home: home})
			}
		}
	}
	return all
}

// earlierTicks ticks the trust's usual share of steps for its nth guest.
func (s *stage) earlierTicks(t demoTrust, j *arrivals.Journey, n int, hadBuddy bool) (ticks []command.Command) {
	for _, step := range j.Steps {
		i := slices.IndexFunc(progress.CoverSteps, func(c progress.Choice) bool { return c.Key == step.Key })
		given, state := i >= 0 && (3*n+i)%10 < t.ticked+i%3/2, core.StepDone
		if step.Key == "buddy_named" { // only one trust left people without a buddy who wanted one
			given = hadBuddy || t.pledgeItem != "belonging"
		}
		if strings.HasPrefix(step.Key, "buddy_") && !hadBuddy {
			state = core.StepNotNeeded
		}
		recent := step.Due >= s.date(-30) && step.Due <= s.today // would be a task on Home
		expected := recent || step.Key == catchup.First          // so would the first call, however late
		if (given || expected) && !step.Answered() {
			ticks = append(ticks, j.Tick(step.Key, state, min(step.Due, j.Today)))
		}
	}
	return ticks
}

// earlierHelp has one volunteer help several people of a cohort, and then close the offer.
func (s *stage) earlierHelp(c cohort, kind core.OfferKind, title string, people []string) {
	volunteer := map[string]string{"RTK": "Colin Ashby", "RTP": "Nora Quinlan", "RXX": "Dev Malhotra"}[c.org]
	var offer core.ID
	s.on(c.day-7, 8, func() error { return s.volunteer(volunteer, c.org) })
	s.founderActs(c.day-7, 9, func() command.Command {
		facts := core.OfferFacts{Kind: kind, Volunteer: s.persons[volunteer], Org: c.org, Capacity: len(people)}
		return volunteers.MakeOffer{Facts: facts, Title: title}
	}, func(id core.ID) { offer = id })
	for _, person := range people {
		if kind == core.OfferBuddy {
			s.hadBuddy = append(s.hadBuddy, nameIn(person))
		}
		var pairing core.ID
		s.founderActs(c.day-7, 10, func() command.Command {
			ask := volunteers.AskVolunteer{Offer: offer, Arrival: s.arrivals[nameIn(person)]}
			if kind == core.OfferSIM {
				ask.At = core.InstantOf(s.time(c.day+1, 14))
			}
			return ask
		}, func(id core.ID) { pairing = id })
		s.founderActs(c.day-7, 11, func() command.Command { return volunteers.AnswerPairing{Pairing: pairing, Accept: true} }, nil)
		if !kind.OneOff() {
			s.founderActs(c.day, 18, func() command.Command { return volunteers.LogContact{Pairing: pairing} }, nil)
		}
		s.founderActs(c.day+c.nights, 8, func() command.Command {
			return volunteers.FinishPairing{Pairing: pairing, To: kind.Endings()[0]}
		}, nil)
	}
	s.founderActs(c.day+c.nights, 9, func() command.Command { return volunteers.MoveOffer{Offer: offer, To: core.OfferClosed} }, nil)
}
