package today_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// proposal is a lead's change to a booking whose host does not use Settle.
func (c colleagues) proposal(state notice.State, ofTrust bool) today.Rows {
	b := today.Booking{ID: core.ID{1}, Arrival: core.ID{2}, HostOrg: "RA2", GuestOrg: "RA2", State: core.StateConfirmed, Dates: c.Stay(40, 28)}
	b.Changes = []today.Change{{By: core.SideGuest, Dates: c.Stay(38, 28), Deadline: c.Instant() + 3600}}
	n := notice.Notice{Agreement: &notice.Agreement{ID: b.ID, OfTrust: ofTrust}, Key: core.NoticeKey{Kind: command.TaskAnswerChange}, State: state}
	return today.Rows{Bookings: []today.Booking{b}, CallSheet: []notice.Notice{n}}
}

func TestALeadIsNotAskedToDecideOnTheirOwnProposal(t *testing.T) {
	c := newColleagues(t)
	for state, want := range map[notice.State]string{
		notice.Mailed: "The host has been asked", notice.Waiting: "The host is being asked", notice.NoAddress: "The host needs to be asked",
	} {
		task := c.tasksOf("host's lead", c.proposal(state, false))[0]
		expect.Contains(t, task.Title, want)
		expect.Contains(t, task.Detail, "Record the host’s answer")
	}
	expect.Contains(t, c.tasksOf("host's lead", c.proposal(notice.NoAddress, true))[0].Detail, "Accept or decline", "there is no host")
}

func TestAProposalDoesNotHideThatTheDriverHasTheWrongFlight(t *testing.T) {
	c := newColleagues(t)
	rows := c.proposal(notice.Mailed, false)
	for _, kind := range []core.GapKind{core.GapBed, core.GapPickup} {
		rows.Gaps = append(rows.Gaps, today.Gap{
			Gap: command.Gap{Kind: kind, Cause: command.CauseMoved, About: core.ID{1}, Nights: c.Stay(38, 2)}, Org: "RA2",
			Landing: today.Landing{Arrival: core.ID{2}, At: core.LandingOn(c.Today() + 38)},
		})
	}
	s := today.AgendaOf(desk{view: c.all["host's lead"].View()}, &rows, today.Query{Summary: true}).Summary
	shown := s.First
	for _, line := range s.Lines {
		if line.Only != nil {
			shown = append(shown, *line.Only)
		}
	}
	expect.Contains(t, fmt.Sprint(shown), "The host has been asked")
	expect.Contains(t, fmt.Sprint(shown), "The driver collecting them has out-of-date arrival details")
}

func TestOneProblemIsOneTask(t *testing.T) {
	c, id, guest := newColleagues(t), core.ID{1}, core.ID{2}
	for name, rows := range map[string]today.Rows{
		"no safety dates": {
			Unready:  []today.UnreadyRoom{undated(id)},
			Listings: []today.Listings{{Problem: today.ListingIncomplete, Own: []today.Listing{{ID: id}}}},
		},
		"stopped driver": {
			Safety: safety.Attention{Displaced: []safety.Displaced{{Guests: []core.ID{guest}, Offer: &core.Offer{}, Pairing: &core.Pairing{ID: id}}}},
			Gaps: []today.Gap{{
				Gap: command.Gap{Kind: core.GapPickup, Cause: command.CauseUnavailable}, Org: "RA2",
				Landing: today.Landing{Arrival: guest, At: core.LandingOn(c.Today() + 8)},
			}},
		},
	} {
		expect.Len(t, c.tasksOf("host's lead", rows), 1, name)
	}
}

func undated(room core.ID) (u today.UnreadyRoom) {
	u.Room, u.SafetyDates = room, true
	return u
}
