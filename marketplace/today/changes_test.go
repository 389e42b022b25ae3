package today_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// proposal is a lead's change to a booking whose host does not use Settle.
func (c colleagues) proposal(state notice.State, ofTrust bool) taskrows.Rows {
	b := taskrows.Booking{ID: m.ID{1}, Arrival: m.ID{2}, HostOrg: "RA2", GuestOrg: "RA2", State: m.StateConfirmed, Dates: c.Stay(40, 28)}
	b.Changes = []taskrows.Change{{By: m.SideGuest, Dates: c.Stay(38, 28), Deadline: c.Instant() + 3600}}
	n := notice.Notice{Agreement: &notice.Agreement{ID: b.ID, OfTrust: ofTrust}, Key: m.NoticeKey{Kind: m.TaskAnswerChange}, State: state}
	return taskrows.Rows{Bookings: []taskrows.Booking{b}, CallSheet: []notice.Notice{n}}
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
	for _, kind := range []m.GapKind{m.GapBed, m.GapPickup} {
		rows.Gaps = append(rows.Gaps, taskrows.Gap{
			Gap: m.Gap{Kind: kind, Cause: m.CauseMoved, About: m.ID{1}, Nights: c.Stay(38, 2)}, Org: "RA2",
			Landing: taskrows.Landing{Arrival: m.ID{2}, At: m.LandingOn(c.Today() + 38)},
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
	c, id, guest := newColleagues(t), m.ID{1}, m.ID{2}
	for name, rows := range map[string]taskrows.Rows{
		"no safety dates": {
			Unready:  []taskrows.UnreadyRoom{undated(id)},
			Listings: []taskrows.Listings{{Problem: taskrows.Incomplete, Own: []taskrows.Listing{{ID: id}}}},
		},
		"stopped driver": {
			Safety: safety.Attention{Displaced: []safety.Displaced{{Guests: []m.ID{guest}, Offer: &m.Offer{}, Pairing: &m.Pairing{ID: id}}}},
			Gaps: []taskrows.Gap{{
				Gap: m.Gap{Kind: m.GapPickup, Cause: m.CauseUnavailable}, Org: "RA2",
				Landing: taskrows.Landing{Arrival: guest, At: m.LandingOn(c.Today() + 8)},
			}},
		},
	} {
		expect.Len(t, c.tasksOf("host's lead", rows), 1, name)
	}
}

func undated(room m.ID) (u taskrows.UnreadyRoom) {
	u.Room, u.SafetyDates = room, true
	return u
}
