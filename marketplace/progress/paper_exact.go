package progress

import (
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

// An internal paper is exact about what the scheme did. Whatever an answer, an incident or a stop can change is published
// as in the ordinary paper. So are the workforce, and the leavers of any trust that the author does not lead.

const internalNote = "This paper has exact figures for what the scheme did, so a host could recognise their own guest. " +
	"Figures for guests’ answers, incidents, beds and the workforce are hidden or rounded, as in the ordinary paper. " + onlyLeadsNote

const exactCoverNote = "Figures for support are based on what is recorded in Settle. They " + whoCounts +
	" Confirmed beds are rounded to the nearest 10%, and a star (*) means that fewer than 8 people needed one."

const approvedLabel = "Hosts approved for the whole stay"

// readExactly keeps the months that the ordinary paper chose. Other months would say more about answers and incidents.
func (b *paper) readExactly(ctx context.Context) (err error) {
	if !b.me.Roles.Has(core.RoleCoordinator) {
		return core.Errorf(core.NotAllowed, "Only a coordinator can create an internal board paper. "+
			"Ask a coordinator, or create the ordinary paper.")
	}
	exact := *b.Progress
	exact.exact, exact.coarse = true, false
	b.Progress = &exact
	for _, p := range []*period{&b.periods.now, &b.periods.previous} {
		if *p, err = b.readPeriod(ctx, p.Range, false); err != nil {
			return err
		}
		if p.hotels, err = b.src.HotelNights(ctx, nights.Filter{From: p.From, To: p.To}); err != nil {
			return err
		}
	}
	return b.readStaff(ctx)
}

func peopleCell(n int, exact bool) report.Cell {
	if exact {
		return report.Int(int64(n))
	}
	return report.PublishPeople(n)
}

// unlessExact returns words that are only true of the ordinary paper.
func (p *Progress) unlessExact(words string) string {
	if p.exact {
		return ""
	}
	return words
}

// approvals is for an internal paper. Unlike today's approved hosts, it ignores stops.
func approvals(f safety.Figures) Share {
	return Share{due: f.HostsWithGuests, received: f.HostsWithGuests - f.UnapprovedHosts, exact: true}
}

func (b *paper) callsRisk() risk {
	const phoned = "every guest is phoned soon after arriving"
	r, calls, late := risk{topic: "First calls", major: true}, b.periods.now.calls, b.periods.now.lateCalls
	if missed := calls.due - calls.received - late; b.exact && missed > 0 {
		r.add("No first call is recorded for "+outOf(missed, calls.due, "guest")+".", phoned)
	}
	if b.exact && late > 0 {
		r.add("The first call was over a week late for "+outOf(late, calls.due, "guest")+".", phoned)
	}
	return r
}

func outOf(some, all int, noun string) string {
	return plural.Number(some) + " of " + plural.Of(all, noun)
}

// MostlyHidden reports whether the ordinary paper would hide most of the figures that an internal one gives.
func (p *Progress) MostlyHidden(ctx context.Context, wanted PaperPeriod) (bool, error) {
	b := &paper{Progress: p}
	wanted.Internal = false
	if err := b.read(ctx, wanted); err != nil {
		return false, err
	}
	now := b.periods.now
	cells := []report.Cell{now.total.Nights, now.total.Rent, b.guests(), b.hosts(now), b.phoned(now)}
	for _, org := range b.cover.Orgs {
		for _, step := range CoverSteps {
			cells = append(cells, b.cover.Share(org, step.Key).Cell())
		}
	}
	cells = slices.DeleteFunc(cells, func(c report.Cell) bool { return c == notDue || c == notTracked || c == beforeSettle })
	all := len(cells)
	shown := len(slices.DeleteFunc(cells, func(c report.Cell) bool { return c == report.Suppressed() }))
	return 2*shown < all, nil
}
