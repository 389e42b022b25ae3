package today_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestWhatAVolunteerIsAsked(t *testing.T) {
	var p *today.Pairing
	start := func(h *home) {
		h.reader, h.Pairings = h.sam, []today.Pairing{{
			ID: someID, Arrival: h.ada, Volunteer: h.sam.Person, Kind: core.OfferPickup, State: core.PairingAsked,
			At: at(9, 14), Asked: morning, Deadline: at(5, 9), Noted: true,
		}}
		p = &h.Pairings[0]
	}
	cancelled := func(h *home, arrival core.ID, when core.Instant) {
		was := *p
		was.State, was.CalledOff, was.Arrival, was.At = core.PairingWithdrawn, morning, arrival, when
		was.ID, h.News = otherID, newsOfCancelling(otherID, core.ID{})
		h.News[otherID][0].Replaced = arrival == p.Arrival
		h.Pairings = append(h.Pairings, was)
	}
	checkHome(t, start, homeCases{
		{"a request", asIs, "Can you meet Ada at the airport on 24 January … Answer by 20 January"},
		{"through a lead", asMaya, "Can Sam meet … on behalf of Sam"},
		{"after their turn", func(*home) { p.Asked, p.TurnHours = at(-9, 9), 24 }, "Other volunteers may also"},
		{"at short notice", func(*home) { p.At = at(1, 14) }, "as soon as you can"},
		{"asked again", func(h *home) { cancelled(h, h.ada, p.At) }, "Can you still meet … Ruth … never cancelled"},
		{"a new time", func(h *home) {
			cancelled(h, h.ada, at(8, 14))
		}, "instead? … the pickup that was agreed for 23 January"},
		{"one passenger fewer", func(h *home) {
			p.State = core.PairingAccepted
			cancelled(h, otherID, p.At)
		}, "still needed for Ada"},
		{"one fewer, whose time was not known", func(h *home) {
			p.State = core.PairingAccepted
			cancelled(h, otherID, core.LandingOn(friday+9))
		}, "still needed for Ada"},
		{"over their limit", func(h *home) {
			p.Reason = core.ReasonTooBusy
			cancelled(h, otherID, p.At)
		}, "over your limit … Thank you"},
		{"a delayed flight", func(h *home) {
			p.State, p.At = core.PairingAccepted, at(0, 6)
			h.plan(core.OfferPickup, 3)
		}, "never Did you"},
		{"still at the airport", func(h *home) {
			p.State, p.At = core.PairingAccepted, at(-1, 14)
			h.plan(core.OfferPickup, -1)
		}, "Did you meet Ada … Ruth"},
	})
}

func TestABuddyIsAskedToKeepInTouch(t *testing.T) {
	start := func(h *home) {
		h.Pairings = []today.Pairing{{Arrival: h.ada, Volunteer: h.sam.Person, Kind: core.OfferBuddy, State: core.PairingAccepted}}
		h.reader, h.journey = h.sam, &arrivals.Journey{Contact: arrivals.Contact{Buddy: h.sam.Person, Since: friday - 8, Until: friday + 30}}
	}
	checkHome(t, start, homeCases{
		{"after a week", asIs, "in touch with Ada since 7 January … [We met]"},
		{"just spoken", func(h *home) { h.journey.Contact.Since = friday }, nothing},
		{"after 12 weeks", func(h *home) { h.journey.Contact.Until = friday - 1 }, "[Mark as finished]"},
		{"she has left", func(h *home) { h.journey.Stopped = true }, nothing},
		{"away", func(h *home) { h.Workload.Away = []core.Range{h.w.Stay(0, 1)} }, nothing},
	})
}

func TestHelpThatCannotGoAheadAsAgreed(t *testing.T) {
	busy := match.Workload{VolunteerProfile: volunteers.VolunteerProfile{Limit: 1}, Supporting: 2, Name: "Sam"}
	full := match.Workload{Name: "Sam", Clashes: []match.Clash{{Why: volunteers.ClashFull}}}
	checkHome(t, asIs, homeCases{
		{"over one's limit", func(h *home) { h.Workload = busy }, "your limit is 1"},
		{"over their limit", func(h *home) { h.BusyVolunteers = []match.Workload{busy} }, "Sam has agreed to support 2 people"},
		{"a full car", func(h *home) { h.BusyVolunteers = []match.Workload{full} }, "more people than the offer allows"},
		{"one's own silent offer", func(h *home) {
			h.SilentOffers = []today.SilentOffer{{Volunteer: h.ruth.Person, Heard: friday - 365}}
		}, "Is your “Something else” offer"},
		{"a volunteer's silent offer", func(h *home) {
			h.SilentOffers = []today.SilentOffer{{Volunteer: h.maya.Person, Heard: friday - 365}}
		}, "Ask Maya"},
		{"before she lands", func(h *home) { h.OutdatedHelp = []today.OutdatedHelp{{Org: "RXX"}} }, "does not arrive until"},
		{"she is not coming", func(h *home) {
			h.OutdatedHelp = []today.OutdatedHelp{{Org: "RXX", Closed: true}}
		}, "has been closed"},
		{"at another trust", func(h *home) { h.OutdatedHelp = []today.OutdatedHelp{{Org: "RA2"}} }, nothing},
	})
}

func TestWhenASearchForAVolunteerNeedsALead(t *testing.T) {
	var s *match.Search
	start := func(h *home) {
		h.Searches = []match.Search{{Need: match.Need{Arrival: h.ada, Kind: core.OfferTour}, Name: "Ada", Org: "RXX", State: bookings.CallAsking}}
		s = &h.Searches[0]
	}
	noDriver := func(*home) { s.Kind, s.State, s.Words = core.OfferPickup, bookings.CallRanOut, "Everyone declined." }
	checkHome(t, start, homeCases{
		{"still asking", asIs, nothing},
		{"3 days before", func(*home) { s.At = at(3, 9) }, "Nobody has agreed to show Ada"},
		{"3 days before, for a coordinator", func(h *home) { h.reader, s.At = h.maya, at(3, 9) }, nothing},
		{"ran out, for a coordinator", func(h *home) {
			h.reader, s.State = h.maya, bookings.CallRanOut
		}, "A volunteer is needed … [Stop looking]"},
		{"a replacement", func(*home) { s.Replacing = true }, "finding a new volunteer"},
		{"2 accepted", func(*home) { s.State, s.Open = bookings.CallAccepted, []match.Answer{{Name: "Sam"}, {Name: "Vic"}} }, "[Cancel Vic’s help]"},
		{"no driver", noDriver, "[Mark as arranged]"},
		{"one task for a pickup", func(h *home) {
			noDriver(h)
			h.listGap(core.GapPickup, command.CauseNone)
		}, "has no pickup … Everyone declined. … never is needed"},
	})
}

func TestADriversTasks(t *testing.T) {
	c := newColleagues(t)
	const day = 24 * 3600
	now := c.Instant()
	type row = today.Pairing
	for name, x := range map[string]struct {
		pickup row
		away   []core.Range
		want   core.TaskKind
	}{
		"asked":                   {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now + 1}, want: command.TaskAnswerPairing},
		"the request has expired": {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now - 1}},
		"answered, and waiting":   {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now + 1, Consented: true}},
		"accepted":                {pickup: row{State: core.PairingAccepted, At: now + 2*day, Noted: true}},
		"without a phone number":  {pickup: row{State: core.PairingAccepted, At: now + 2*day}, want: "give_phone"},
		"away on the day":         {row{State: core.PairingAccepted, At: now + 2*day, Noted: true}, []core.Range{c.Stay(2, 1)}, "away_for_help"},
		"it was yesterday":        {pickup: row{State: core.PairingAccepted, At: now - day}, want: command.TaskFinishPairing},
	} {
		t.Run(name, func(t *testing.T) {
			x.pickup.ID, x.pickup.Volunteer, x.pickup.Kind = core.ID{1}, c.host, core.OfferPickup
			rows := today.Rows{Pairings: []row{x.pickup}}
			rows.Workload.Away = x.away
			var kinds []string
			for _, task := range c.tasksOf("host", rows) {
				kinds = append(kinds, string(task.Kind))
				expect.Contains(t, task.Title, "Adaeze")
			}
			expect.Equal(t, strings.Join(kinds, " "), string(x.want))
		})
	}
}
