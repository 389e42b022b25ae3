package progress

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/volunteers"
)

var (
	testNow = time.Date(2027, time.January, 15, 9, 0, 0, 0, time.UTC)
	today   = core.DateOf(testNow)
)

// guest stays in a room of their own, within the month in which they land.
type guest struct {
	org    string
	lands  core.Date
	nights int
	pickup arrivals.PlannedStep
}

// source is read by a member with no role, so nothing asks it for costs or safety records.
type source struct {
	Source
	guests []guest
	offers []volunteers.OfferRow
	facts  query.ProgressFacts

	firstCap core.Date // earlier nights have no average
}

var met = arrivals.PlannedStep{Status: arrivals.StatusDone}

func (s *source) add(people int, org string, monthsAgo, nights int, pickup arrivals.PlannedStep) {
	pickup.Key = cmp.Or(pickup.Key, "pickup_arranged")
	s.guests = append(s.guests, slices.Repeat([]guest{{org, monthsBefore(today, monthsAgo).From, nights, pickup}}, people)...)
}

func (*source) Me(context.Context) (command.Me, error) { return command.Me{}, nil }

func (*source) Organisations(context.Context) (all []members.OrgRow, _ error) {
	for _, code := range "ABCDEFG" {
		all = append(all, members.OrgRow{Org: core.Org{Code: string(code)}})
	}
	return all, nil
}

func (s *source) ProgressFacts(context.Context) (query.ProgressFacts, error) {
	facts := s.facts
	facts.System = &core.System{}
	return facts, nil
}

func statementOf(f core.Fact) command.Statement {
	return command.Statement{Entry: &core.Entry{Fact: f, Clock: core.Clock(testNow.UnixMilli()) << 16}}
}

func (s *source) answer(org, item string, rating core.Rating) {
	s.facts.Assessments = append(s.facts.Assessments, statementOf(&core.AssessmentGiven{Org: org, Item: item, Rating: rating}))
}

// leavers records how many of 100 staff in each group left.
func (s *source) leavers(org string, year, overseas, uk int) {
	y := NewYear(year)
	y.Org = org
	for group, left := range map[string]int{TrainedOverseas: overseas, TrainedUK: uk} {
		y.putCount(group, Headcount, 100)
		y.putCount(group, Leavers, publishCount(left))
	}
	s.facts.Figures = append(s.facts.Figures, statementOf(&y.FiguresGiven))
}

// pledge adds an open pledge. Like the store, tests list them in order of date.
func (s *source) pledge(org, item, text string, due core.Date) *query.Pledge {
	made := core.PledgeMade{Org: org, Item: item, Due: due}
	s.facts.Pledges = append(s.facts.Pledges, query.Pledge{PledgeMade: made, Text: text, State: core.PledgeOpen, OwnerName: "Ada Price"})
	return &s.facts.Pledges[len(s.facts.Pledges)-1]
}

// sectionOf returns a paper's section, or one with an empty table if the paper leaves it out.
func sectionOf(r report.Report, heading string) report.Section {
	for _, s := range r.Sections {
		if s.Heading == heading {
			return s
		}
	}
	return report.Section{Table: &report.Table{}}
}

func (s *source) Offers(context.Context, volunteers.OfferFilter) ([]volunteers.OfferRow, error) {
	return s.offers, nil
}

func (s *source) landed(from, to core.Date) []guest {
	return slices.DeleteFunc(slices.Clone(s.guests), func(g guest) bool { return g.lands < from || g.lands >= to })
}

func (s *source) Arrived(_ context.Context, f support.Filter) (all support.People, _ error) {
	for _, g := range s.landed(f.Landed.From, f.Landed.To) {
		person := support.Of(&arrivals.Journey{StayEnds: g.lands, Steps: []arrivals.PlannedStep{g.pickup}}, today)
		person.Org, person.Landed = g.org, g.lands
		all = append(all, &person)
	}
	return all, nil
}

func (*source) SilentTrusts(context.Context) (map[string]core.Date, error) { return nil, nil }
func (*source) BedShortages(context.Context) (cohort.Outlook, error) {
	return cohort.Outlook{}, nil
}
func (*source) BookedUnchecked(context.Context, core.Range) (bool, error) { return false, nil }

func (*source) Caveats(context.Context, nights.Filter) (report.Caveats, error) {
	return report.Caveats{}, nil
}

func (s *source) HelpPairings(context.Context, bool) (all []nights.HelpPairing, _ error) {
	for i, g := range s.guests {
		if id := (core.ID{byte(i), byte(i >> 8)}); g.pickup.Status == arrivals.StatusDone {
			all = append(all, nights.HelpPairing{Kind: core.OfferPickup, Guest: id, Volunteer: id, State: core.PairingDone, FinishedOn: g.lands})
		}
	}
	return all, nil
}

func (s *source) Nights(_ context.Context, f nights.Filter) (rows []nights.Row, _ error) {
	for _, g := range s.landed(f.From, f.To) {
		if f.By == 0 || f.By == nights.BySupply {
			g.org = ""
		}
		if f.By == nights.ByMonth {
			rows = append(rows, nights.Row{Month: g.lands, Nights: g.nights})
			continue
		}
		i := slices.IndexFunc(rows, func(r nights.Row) bool { return r.GuestOrg == g.org })
		if i < 0 {
			i, rows = len(rows), append(rows, nights.Row{GuestOrg: g.org, Supply: "home"})
		}
		r := &rows[i]
		r.Hosts++
		r.Rent += core.Pence(1000 * g.nights)
		if g.lands < s.firstCap {
			r.NoAverage += g.nights
		}
		r.People, r.Rooms, r.Nights, r.Saving = r.People+1, r.Rooms+1, r.Nights+g.nights, r.Saving+core.Pence(500*g.nights)
	}
	return rows, nil
}

func (s *source) FixBlocks(_ context.Context, enough int) ([]core.Date, error) {
	var stays []nights.Stay
	for i, g := range s.guests {
		theNights := core.Range{From: g.lands, To: g.lands + core.Date(g.nights)}
		stays = append(stays, nights.Stay{Paid: theNights, Persons: []core.ID{{byte(i), byte(i >> 8)}}})
	}
	return nights.BlockEnds(nil, stays, enough, today), nil
}

func (s *source) read(t *testing.T) *Progress {
	t.Helper()
	p, err := Read(t.Context(), s, testNow)
	expect.NoError(t, err)
	return p
}

// paper ends with last month. With no months, it has the shortest period that shows figures.
func (s *source) paper(t *testing.T, months int) report.Report {
	t.Helper()
	r, err := s.read(t).BoardPaper(t.Context(), PaperPeriod{Months: months, Before: today})
	expect.NoError(t, err)
	return r
}

// supported adds last month's arrivals, of whom some had a pickup.
func (s *source) supported(org string, received, due int) {
	s.add(received, org, 1, 10, met)
	s.add(due-received, org, 1, 10, missed)
}

// opening returns what the board is asked to note.
func opening(r report.Report) string { return strings.Join(r.Sections[0].Paragraphs, "\n") }
