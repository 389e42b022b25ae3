package assess

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/feature/shortage"
	"settle.example/settle/internal/feature/support"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/helpcount"
	"settle.example/settle/marketplace/report"
)

var (
	testNow = time.Date(2027, time.January, 15, 9, 0, 0, 0, time.UTC)
	today   = marketplace.DateOf(testNow)
)

// guest stays in a room of their own, within the month in which they land.
type guest struct {
	org    string
	lands  marketplace.Date
	nights int
	pickup marketplace.PlannedStep
}

// source is read by a member with no role, so nothing asks it for costs or safety records.
type source struct {
	Source
	guests []guest
	offers []marketplace.OfferRow
	facts  marketplace.ProgressFacts

	firstCap marketplace.Date // earlier nights have no average
}

var met = marketplace.PlannedStep{Status: marketplace.StatusDone}

func (s *source) add(people int, org string, monthsAgo, nights int, pickup marketplace.PlannedStep) {
	pickup.Key = cmp.Or(pickup.Key, "pickup_arranged")
	s.guests = append(s.guests, slices.Repeat([]guest{{org, monthsBefore(today, monthsAgo).From, nights, pickup}}, people)...)
}

func (*source) Me(context.Context) (marketplace.Me, error) { return marketplace.Me{}, nil }

func (*source) Organisations(context.Context) (all []marketplace.OrgRow, _ error) {
	for _, code := range "ABCDEFG" {
		all = append(all, marketplace.OrgRow{Org: marketplace.Org{Code: string(code)}})
	}
	return all, nil
}

func (s *source) ProgressFacts(context.Context) (marketplace.ProgressFacts, error) {
	facts := s.facts
	facts.System = &marketplace.System{}
	return facts, nil
}

func statementOf(f marketplace.Fact) marketplace.Statement {
	return marketplace.Statement{Entry: &marketplace.Entry{Fact: f, Clock: marketplace.Clock(testNow.UnixMilli()) << 16}}
}

func (s *source) answer(org, item string, rating marketplace.Rating) {
	s.facts.Assessments = append(s.facts.Assessments, statementOf(&marketplace.AssessmentGiven{Org: org, Item: item, Rating: rating}))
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
func (s *source) pledge(org, item, text string, due marketplace.Date) *marketplace.Pledge {
	made := marketplace.PledgeMade{Org: org, Item: item, Due: due}
	s.facts.Pledges = append(s.facts.Pledges, marketplace.Pledge{PledgeMade: made, Text: text, State: marketplace.PledgeOpen, OwnerName: "Ada Price"})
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

func (s *source) Offers(context.Context, marketplace.OfferFilter) ([]marketplace.OfferRow, error) {
	return s.offers, nil
}

func (s *source) landed(from, to marketplace.Date) []guest {
	return slices.DeleteFunc(slices.Clone(s.guests), func(g guest) bool { return g.lands < from || g.lands >= to })
}

func (s *source) Arrived(_ context.Context, f support.Filter) (all support.People, _ error) {
	for _, g := range s.landed(f.Landed.From, f.Landed.To) {
		person := support.Of(&marketplace.Journey{StayEnds: g.lands, Steps: []marketplace.PlannedStep{g.pickup}}, today)
		person.Org, person.Landed = g.org, g.lands
		all = append(all, &person)
	}
	return all, nil
}

func (*source) SilentTrusts(context.Context) (map[string]marketplace.Date, error) { return nil, nil }
func (*source) BedShortages(context.Context) (shortage.Outlook, error) {
	return shortage.Outlook{}, nil
}
func (*source) BookedUnchecked(context.Context, marketplace.Range) (bool, error) { return false, nil }

func (*source) Caveats(context.Context, marketplace.NightsFilter) (report.Caveats, error) {
	return report.Caveats{}, nil
}

func (s *source) HelpPairings(context.Context, bool) (all []helpcount.Pairing, _ error) {
	for i, g := range s.guests {
		if id := (marketplace.ID{byte(i), byte(i >> 8)}); g.pickup.Status == marketplace.StatusDone {
			all = append(all, helpcount.Pairing{Kind: marketplace.OfferPickup, Guest: id, Volunteer: id, State: marketplace.PairingDone, FinishedOn: g.lands})
		}
	}
	return all, nil
}

func (s *source) Nights(_ context.Context, f marketplace.NightsFilter) (rows []marketplace.NightsRow, _ error) {
	for _, g := range s.landed(f.From, f.To) {
		if f.By == 0 || f.By == marketplace.BySupply {
			g.org = ""
		}
		if f.By == marketplace.ByMonth {
			rows = append(rows, marketplace.NightsRow{Month: g.lands, Nights: g.nights})
			continue
		}
		i := slices.IndexFunc(rows, func(r marketplace.NightsRow) bool { return r.GuestOrg == g.org })
		if i < 0 {
			i, rows = len(rows), append(rows, marketplace.NightsRow{GuestOrg: g.org, Supply: "home"})
		}
		r := &rows[i]
		r.Hosts++
		r.Rent += marketplace.Pence(1000 * g.nights)
		if g.lands < s.firstCap {
			r.NoAverage += g.nights
		}
		r.People, r.Rooms, r.Nights, r.Saving = r.People+1, r.Rooms+1, r.Nights+g.nights, r.Saving+marketplace.Pence(500*g.nights)
	}
	return rows, nil
}

func (s *source) FixBlocks(_ context.Context, enough int) ([]marketplace.Date, error) {
	var stays []marketplace.Stay
	for i, g := range s.guests {
		nights := marketplace.Range{From: g.lands, To: g.lands + marketplace.Date(g.nights)}
		stays = append(stays, marketplace.Stay{Paid: nights, Persons: []marketplace.ID{{byte(i), byte(i >> 8)}}})
	}
	return marketplace.BlockEnds(nil, stays, enough, today), nil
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
