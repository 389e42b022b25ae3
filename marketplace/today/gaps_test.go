package today_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// listGap gives the page a gap in Ada's plans.
func (h *home) listGap(kind core.GapKind, cause command.GapCause) *today.Gap {
	span := core.Span{From: morning, Until: at(60, 9)}
	g := command.Gap{Kind: kind, Cause: cause, About: someID, Nights: fortnight, Holds: span, Shows: span}
	h.Gaps = append(h.Gaps, today.Gap{Gap: g, Org: "RXX", Landing: today.Landing{Arrival: h.ada, At: h.arrival.At}})
	return &h.Gaps[len(h.Gaps)-1]
}

func gap(kind core.GapKind, cause command.GapCause) func(*home) {
	return func(h *home) { h.listGap(kind, cause) }
}

func TestAGapSaysWhatWentWrong(t *testing.T) {
	checkHome(t, asIs, homeCases{
		{"the host cancelled", gap(core.GapBed, command.CauseCancelled), "Ada needs another bed … “Attic” has cancelled … [Find a room]"},
		{"the room is suspended", gap(core.GapBed, command.CauseSuspended), "which is suspended"},
		{"the host left", gap(core.GapBed, command.CauseGone), "no longer a member"},
		{"the booking lapsed", gap(core.GapBed, command.CauseLapsed), "not confirmed in time"},
		{"she stayed on", gap(core.GapBed, command.CauseStaying), "but the booking has ended"},
		{"she left early", func(h *home) {
			h.listGap(core.GapBed, command.CauseLeft)
			h.row.LeftOn = friday
		}, "early, on 15 January"},
		{"she did not come", gap(core.GapBed, command.CauseNotCome), "did not arrive on 19 February"},
		{"the host declined", gap(core.GapBed, command.CauseDeclined), "has declined"},
		{"a conflict has its own task", gap(core.GapBed, command.CauseConflict), nothing},
		{"but not at her new trust", func(h *home) { h.listGap(core.GapBed, command.CauseConflict).AgreedBy = "RTP" }, "has no bed"},
		{"the dates are astray", gap(core.GapAstray, command.CauseMoved), "Check the dates."},
		{"2 rooms", gap(core.GapDouble, command.CauseNone), "has 2 rooms booked … You cannot do this yourself"},
		{"a bed elsewhere", gap(core.GapDouble, command.CauseArranged), "has a bed outside Settle"},
		{"2 drivers", gap(core.GapTwoDrivers, command.CauseNone), "A second driver"},
		{"a taxi and a driver", gap(core.GapTwoDrivers, command.CauseArranged), "has other transport"},
		{"an unapproved host comes before a spare driver", func(h *home) {
			h.listGap(core.GapTwoDrivers, command.CauseNone)
			h.listGap(core.GapMisfit, command.CauseUnapproved)
		}, "(check_plan)"},
		{"nights counted twice", gap(core.GapCountedTwice, command.CauseNone), "staying in 2 rooms"},
		{"not coming, with a room", gap(core.GapClosed, command.CauseNone), "“Attic” is still held"},
		{"not coming, with a volunteer", func(h *home) {
			h.listGap(core.GapClosed, command.CauseNone).About = core.ID{}
		}, "a volunteer is still expecting"},
		{"a duplicate", func(h *home) {
			h.listGap(core.GapClosed, command.CauseNone)
			h.arrival.JoinedTo = otherID
		}, "main record for Bea … never not coming"},
		{"no pickup", gap(core.GapPickup, command.CauseNone), "has no pickup … Heathrow"},
		{"the driver cancelled", gap(core.GapPickup, command.CauseCancelled), "can no longer come"},
		{"the flight moved", gap(core.GapPickup, command.CauseMoved), "out-of-date arrival details"},
		{"the room no longer fits", gap(core.GapMisfit, command.CauseNone), "may no longer suit them"},
	})
}

func TestAMissingBedSaysWhatElseMatters(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(core.GapBed, command.CauseNone).All = true }, homeCases{
		{"the length of the stay", func(h *home) { h.arrival.Nights = 14 }, "Find a room for 14 nights"},
		{"she lands tomorrow", func(h *home) { h.arrival.At = at(1, 15) }, "Ada arrives tomorrow"},
		{"a host has been asked", func(h *home) {
			h.arrival.BedState, h.arrival.Booking = core.StateRequested, someID
		}, "has not answered yet"},
		{"she could be traced", func(h *home) { h.arrival.Traceable = true }, bookings.TraceWarning},
		{"more nights", gap(core.GapBed, command.CauseNone), "also need a bed"},
		{"no pickup", gap(core.GapPickup, command.CauseNone), "also need a pickup … never [Ask a volunteer]"},
		{"a lost pickup", gap(core.GapPickup, command.CauseCancelled), "also need a pickup … [Ask a volunteer]"},
		{"a misfit", gap(core.GapMisfit, command.CauseNone), "has no bed … may no longer suit"},
		{"2 drivers", gap(core.GapTwoDrivers, command.CauseNone), "has no bed … never need a pickup"},
		{"a few nights come after a lost pickup", func(h *home) {
			h.Gaps[0].All = false
			h.listGap(core.GapPickup, command.CauseGone)
		}, "can no longer come … also need a bed"},
		{"a coordinator, 7 days before", func(h *home) { h.reader, h.Gaps[0].Nights.From = h.maya, friday+7 }, nothing},
		{"a coordinator, 6 days before", func(h *home) { h.reader, h.Gaps[0].Nights.From = h.maya, friday+6 }, "has no bed"},
		{"a few nights from tomorrow are urgent", func(h *home) {
			h.Gaps[0].All, h.Gaps[0].Nights.From, h.query.Urgent = false, friday+1, true
		}, "no bed from 16 January"},
	})
}

func TestABedForTheWrongDates(t *testing.T) {
	checkHome(t, gap(core.GapBed, command.CauseMoved), homeCases{
		{"the room is not free", asIs, "not available for the new dates"},
		{"already proposed", func(h *home) { h.row.HasChange = true }, "New dates have been proposed"},
		{"a shared room", func(h *home) { h.row.People = 2 }, "would affect the other guests"},
		{"the room is free", func(h *home) {
			h.Gaps[0].About = h.ruth.Booked(h.sam, h.sam.Room(), h.ada, h.w.Stay(37, 28))
		}, "Propose the new dates"},
	})
}

func TestAGapNeverCancelsASharersBed(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(core.GapClosed, command.CauseNone).About = h.share() }, homeCases{
		{"not coming", asIs, "Remove them from the booking. The booking will continue for Bea. … never [Cancel booking]"},
		{"a duplicate", func(h *home) { h.arrival.JoinedTo = otherID }, "Remove the duplicate"},
		{"2 rooms", func(h *home) { h.Gaps[0].Kind = core.GapDouble }, "remove them from that booking"},
		{"only her flight has moved", func(h *home) {
			h.Gaps[0].Kind, h.w.Arrival(h.ada).Facts.At = core.GapAstray, at(40, 6)
		}, "Keep the dates if"},
	})
}

func TestHelpThatNoLongerFits(t *testing.T) {
	start := func(h *home) {
		g := h.listGap(core.GapMisfit, command.CauseNone)
		g.About, g.Nights = h.ruth.Ask(h.sam.Offer(), h.ada), core.Range{}
	}
	checkHome(t, start, homeCases{
		{"more passengers", asIs, "may be too small"},
		{"away", func(h *home) { h.Gaps[0].Cause = command.CauseAway }, "on 19 February 2027, but will be away"},
		{"declined", func(h *home) { h.Gaps[0].Cause = command.CauseDeclined }, "Sam cannot meet Ada"},
	})
}

func TestSomeoneWhoLandsToday(t *testing.T) {
	start := func(h *home) {
		h.arrival.At, h.arrival.BedTitle, h.query.Arriving = at(0, 17), "Attic", true
		h.Landings = []today.Landing{{Arrival: h.ada, At: h.arrival.At}}
	}
	checkHome(t, start, homeCases{
		{"booked", func(h *home) { h.arrival.BedState = core.StateConfirmed }, "booked into “Attic”"},
		{"only accepted", func(h *home) { h.arrival.BedState = core.StateAccepted }, "not been confirmed"},
		{"housed elsewhere", func(h *home) { h.arrival.BedArranged = true }, "outside Settle"},
		{"no pickup", func(h *home) { h.arrival.PickupGap.Kind = core.GapPickup }, "No pickup"},
		{"another task gives the time", func(h *home) {
			h.listBooking(core.StateAccepted)
		}, "Sam has accepted … Ada arrives today at 17:00"},
	})
}

func TestWhoeverBreaksAPlanIsToldWhatFollows(t *testing.T) {
	sentence := func(h *home) string { return today.BrokenPlan(h, h.ada, h.Gaps[0].Gap).Sentence }
	checkText(t, sentence, asIs, homeCases{
		{"a taxi", func(h *home) {
			h.listGap(core.GapTwoDrivers, command.CauseArranged).Nights = core.Range{}
		}, "still expecting to collect Ada"},
		{"a bed elsewhere", gap(core.GapDouble, command.CauseArranged), "A room is still booked … You will see a reminder"},
		{"a pickup", gap(core.GapPickup, command.CauseMoved), "needs to be rearranged"},
		{"she stayed on", gap(core.GapBed, command.CauseStaying), "had already ended"},
		{"she did not come", gap(core.GapBed, command.CauseNotCome), "Ada did not arrive"},
		{"a new flight", gap(core.GapBed, command.CauseMoved), "does not match their arrival date"},
		{"the host cancels", func(h *home) {
			asSam(h)
			h.listGap(core.GapBed, command.CauseCancelled)
		}, "needs another bed … leads at RXX will see"},
	})
}
