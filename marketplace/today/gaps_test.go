package today_test

import (
	"testing"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/today"
)

// listGap gives the page a gap in Ada's plans.
func (h *home) listGap(kind m.GapKind, cause m.GapCause) *taskrows.Gap {
	span := m.Span{From: morning, Until: at(60, 9)}
	g := m.Gap{Kind: kind, Cause: cause, About: someID, Nights: fortnight, Holds: span, Shows: span}
	h.Gaps = append(h.Gaps, taskrows.Gap{Gap: g, Org: "RXX", Landing: taskrows.Landing{Arrival: h.ada, At: h.arrival.At}})
	return &h.Gaps[len(h.Gaps)-1]
}

func gap(kind m.GapKind, cause m.GapCause) func(*home) {
	return func(h *home) { h.listGap(kind, cause) }
}

func TestAGapSaysWhatWentWrong(t *testing.T) {
	checkHome(t, asIs, homeCases{
		{"the host cancelled", gap(m.GapBed, m.CauseCancelled), "Ada needs another bed … “Attic” has cancelled … [Find a room]"},
		{"the room is suspended", gap(m.GapBed, m.CauseSuspended), "which is suspended"},
		{"the host left", gap(m.GapBed, m.CauseGone), "no longer a member"},
		{"the booking lapsed", gap(m.GapBed, m.CauseLapsed), "not confirmed in time"},
		{"she stayed on", gap(m.GapBed, m.CauseStaying), "but the booking has ended"},
		{"she left early", func(h *home) {
			h.listGap(m.GapBed, m.CauseLeft)
			h.row.LeftOn = friday
		}, "early, on 15 January"},
		{"she did not come", gap(m.GapBed, m.CauseNotCome), "did not arrive on 19 February"},
		{"the host declined", gap(m.GapBed, m.CauseDeclined), "has declined"},
		{"a conflict has its own task", gap(m.GapBed, m.CauseConflict), nothing},
		{"but not at her new trust", func(h *home) { h.listGap(m.GapBed, m.CauseConflict).AgreedBy = "RTP" }, "has no bed"},
		{"the dates are astray", gap(m.GapAstray, m.CauseMoved), "Check the dates."},
		{"2 rooms", gap(m.GapDouble, m.CauseNone), "has 2 rooms booked … You cannot do this yourself"},
		{"a bed elsewhere", gap(m.GapDouble, m.CauseArranged), "has a bed outside Settle"},
		{"2 drivers", gap(m.GapTwoDrivers, m.CauseNone), "A second driver"},
		{"a taxi and a driver", gap(m.GapTwoDrivers, m.CauseArranged), "has other transport"},
		{"an unapproved host comes before a spare driver", func(h *home) {
			h.listGap(m.GapTwoDrivers, m.CauseNone)
			h.listGap(m.GapMisfit, m.CauseUnapproved)
		}, "(check_plan)"},
		{"nights counted twice", gap(m.GapCountedTwice, m.CauseNone), "staying in 2 rooms"},
		{"not coming, with a room", gap(m.GapClosed, m.CauseNone), "“Attic” is still held"},
		{"not coming, with a volunteer", func(h *home) {
			h.listGap(m.GapClosed, m.CauseNone).About = m.ID{}
		}, "a volunteer is still expecting"},
		{"a duplicate", func(h *home) {
			h.listGap(m.GapClosed, m.CauseNone)
			h.arrival.JoinedTo = otherID
		}, "main record for Bea … never not coming"},
		{"no pickup", gap(m.GapPickup, m.CauseNone), "has no pickup … Heathrow"},
		{"the driver cancelled", gap(m.GapPickup, m.CauseCancelled), "can no longer come"},
		{"the flight moved", gap(m.GapPickup, m.CauseMoved), "out-of-date arrival details"},
		{"the room no longer fits", gap(m.GapMisfit, m.CauseNone), "may no longer suit them"},
	})
}

func TestAMissingBedSaysWhatElseMatters(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(m.GapBed, m.CauseNone).All = true }, homeCases{
		{"the length of the stay", func(h *home) { h.arrival.Nights = 14 }, "Find a room for 14 nights"},
		{"she lands tomorrow", func(h *home) { h.arrival.At = at(1, 15) }, "Ada arrives tomorrow"},
		{"a host has been asked", func(h *home) {
			h.arrival.BedState, h.arrival.Booking = m.StateRequested, someID
		}, "has not answered yet"},
		{"she could be traced", func(h *home) { h.arrival.Traceable = true }, m.TraceWarning},
		{"more nights", gap(m.GapBed, m.CauseNone), "also need a bed"},
		{"no pickup", gap(m.GapPickup, m.CauseNone), "also need a pickup … never [Ask a volunteer]"},
		{"a lost pickup", gap(m.GapPickup, m.CauseCancelled), "also need a pickup … [Ask a volunteer]"},
		{"a misfit", gap(m.GapMisfit, m.CauseNone), "has no bed … may no longer suit"},
		{"2 drivers", gap(m.GapTwoDrivers, m.CauseNone), "has no bed … never need a pickup"},
		{"a few nights come after a lost pickup", func(h *home) {
			h.Gaps[0].All = false
			h.listGap(m.GapPickup, m.CauseGone)
		}, "can no longer come … also need a bed"},
		{"a coordinator, 7 days before", func(h *home) { h.reader, h.Gaps[0].Nights.From = h.maya, friday+7 }, nothing},
		{"a coordinator, 6 days before", func(h *home) { h.reader, h.Gaps[0].Nights.From = h.maya, friday+6 }, "has no bed"},
		{"a few nights from tomorrow are urgent", func(h *home) {
			h.Gaps[0].All, h.Gaps[0].Nights.From, h.query.Urgent = false, friday+1, true
		}, "no bed from 16 January"},
	})
}

func TestABedForTheWrongDates(t *testing.T) {
	checkHome(t, gap(m.GapBed, m.CauseMoved), homeCases{
		{"the room is not free", asIs, "not available for the new dates"},
		{"already proposed", func(h *home) { h.row.HasChange = true }, "New dates have been proposed"},
		{"a shared room", func(h *home) { h.row.People = 2 }, "would affect the other guests"},
		{"the room is free", func(h *home) {
			h.Gaps[0].About = h.ruth.Booked(h.sam, h.sam.Room(), h.ada, h.w.Stay(37, 28))
		}, "Propose the new dates"},
	})
}

func TestAGapNeverCancelsASharersBed(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(m.GapClosed, m.CauseNone).About = h.share() }, homeCases{
		{"not coming", asIs, "Remove them from the booking. The booking will continue for Bea. … never [Cancel booking]"},
		{"a duplicate", func(h *home) { h.arrival.JoinedTo = otherID }, "Remove the duplicate"},
		{"2 rooms", func(h *home) { h.Gaps[0].Kind = m.GapDouble }, "remove them from that booking"},
		{"only her flight has moved", func(h *home) {
			h.Gaps[0].Kind, h.w.Arrival(h.ada).Facts.At = m.GapAstray, at(40, 6)
		}, "Keep the dates if"},
	})
}

func TestHelpThatNoLongerFits(t *testing.T) {
	start := func(h *home) {
		g := h.listGap(m.GapMisfit, m.CauseNone)
		g.About, g.Nights = h.ruth.Ask(h.sam.Offer(), h.ada), m.Range{}
	}
	checkHome(t, start, homeCases{
		{"more passengers", asIs, "may be too small"},
		{"away", func(h *home) { h.Gaps[0].Cause = m.CauseAway }, "on 19 February 2027, but will be away"},
		{"declined", func(h *home) { h.Gaps[0].Cause = m.CauseDeclined }, "Sam cannot meet Ada"},
	})
}

func TestSomeoneWhoLandsToday(t *testing.T) {
	start := func(h *home) {
		h.arrival.At, h.arrival.BedTitle, h.query.Arriving = at(0, 17), "Attic", true
		h.Landings = []taskrows.Landing{{Arrival: h.ada, At: h.arrival.At}}
	}
	checkHome(t, start, homeCases{
		{"booked", func(h *home) { h.arrival.BedState = m.StateConfirmed }, "booked into “Attic”"},
		{"only accepted", func(h *home) { h.arrival.BedState = m.StateAccepted }, "not been confirmed"},
		{"housed elsewhere", func(h *home) { h.arrival.BedArranged = true }, "outside Settle"},
		{"no pickup", func(h *home) { h.arrival.PickupGap.Kind = m.GapPickup }, "No pickup"},
		{"another task gives the time", func(h *home) {
			h.listBooking(m.StateAccepted)
		}, "Sam has accepted … Ada arrives today at 17:00"},
	})
}

func TestWhoeverBreaksAPlanIsToldWhatFollows(t *testing.T) {
	sentence := func(h *home) string { return today.BrokenPlan(h, h.ada, h.Gaps[0].Gap).Sentence }
	checkText(t, sentence, asIs, homeCases{
		{"a taxi", func(h *home) {
			h.listGap(m.GapTwoDrivers, m.CauseArranged).Nights = m.Range{}
		}, "still expecting to collect Ada"},
		{"a bed elsewhere", gap(m.GapDouble, m.CauseArranged), "A room is still booked … You will see a reminder"},
		{"a pickup", gap(m.GapPickup, m.CauseMoved), "needs to be rearranged"},
		{"she stayed on", gap(m.GapBed, m.CauseStaying), "had already ended"},
		{"she did not come", gap(m.GapBed, m.CauseNotCome), "Ada did not arrive"},
		{"a new flight", gap(m.GapBed, m.CauseMoved), "does not match their arrival date"},
		{"the host cancels", func(h *home) {
			asSam(h)
			h.listGap(m.GapBed, m.CauseCancelled)
		}, "needs another bed … leads at RXX will see"},
	})
}
