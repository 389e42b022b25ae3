package safety_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// ties is the store's index of who hosts or helps each guest.
type ties struct {
	command.TieIndex
	all []command.Tie
}

func (x ties) Ties(guests []core.ID) ([]command.Tie, error) {
	return slices.DeleteFunc(slices.Clone(x.all), func(t command.Tie) bool { return !slices.Contains(guests, t.Guest) }), nil
}

func (x ties) TiedGuests(command.RoomSet) (guests []core.ID, _ error) {
	for _, t := range x.all {
		guests = append(guests, t.Guest)
	}
	return guests, nil
}

func (ties) Changes(core.ID) ([]command.GuestChange, error) { return nil, nil }

// keyHolder also opens what is sealed to its computer's bare key, which a world does not.
type keyHolder struct {
	command.View
	s *scheme
}

func (v keyHolder) Unwrap() command.View { return v.View }

func (v keyHolder) Opened(ref core.Ref) (map[core.Field]string, error) {
	for _, w := range v.s.Written() {
		for _, seal := range w.Private.Seal {
			if w.Entry.Ref == ref && slices.Contains(seal.Keys, v.System().Devices[v.Actor().Device].Recipient) {
				return seal.Fields, nil
			}
		}
	}
	return v.View.Opened(ref)
}

// keepAway does a computer's duties towards Ada, who is Hana's guest, until none are left.
func (s *scheme) keepAway(d *markettest.Device, others ...command.Tie) {
	s.t.Helper()
	for id, device := range s.System().Devices {
		copy(device.Recipient[:], id[:])
	}
	index := ties{all: []command.Tie{{Guest: s.ada, Person: s.hana.Person, Open: true, Hosted: true, MayGrow: true}}}
	index.all = append(index.all, others...)
	for range 5 {
		drafts, err := safety.Guards{}.KeptAwayDuties(d.View(), index, &safety.Changes{Members: true}, nil)
		expect.NoError(s.t, err)
		if len(drafts) == 0 {
			return
		}
		d.Write(drafts...)
	}
	s.t.Fatal("the duties never come to rest")
}

func TestAStoppedHostIsKeptFromTheirGuestUntilPlacementsResume(t *testing.T) {
	s := newScheme(t)
	orders := func(d *markettest.Device) []safety.KeptAwayOrder {
		rule, err := safety.Guards{}.KeptAway(keyHolder{d.View(), s})
		expect.NoError(t, err)
		return rule.Orders[s.ada]
	}
	s.report(safety.KindSafety)
	s.keepAway(s.lea)
	for _, d := range []*markettest.Device{s.lea, s.otto, s.hana} {
		expect.Len(t, orders(d), 1)
		expect.Equal(t, orders(d)[0].People, []core.ID{s.hana.Person})
	}
	expect.Len(t, orders(s.vic), 0)
	s.do(s.cora, safety.ResumePlacements{Subject: s.hana.Person, Note: "A misunderstanding."})
	expect.Len(t, orders(s.hana), 0)
	expect.Len(t, orders(s.lea), 0)
}

func TestAStoppedHostCannotLengthenTheStay(t *testing.T) {
	for name, prepare := range map[string]func(*scheme) command.Command{
		"by undoing her departure": func(s *scheme) command.Command {
			s.do(s.hana, bookings.MarkLeft{Booking: s.booking})
			return bookings.UndoDeparture{Booking: s.booking}
		},
		"by agreeing to an earlier proposal": func(s *scheme) command.Command {
			s.do(s.lea, bookings.ProposeChange{Booking: s.booking, Dates: s.Stay(-1, 35)})
			return bookings.AnswerChange{Booking: s.booking, Change: s.Booking(s.booking).Changes[0].ID, Agree: true}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			lengthen := prepare(s)
			s.report(safety.KindSafety)
			s.keepAway(s.lea)
			_, err := safety.Guards{}.Guard(lengthen).Decide(keyHolder{s.hana.View(), s})
			expect.Equal(t, core.CodeOf(err), core.NotAllowed)
			expect.Contains(t, err.Error(), "The guest’s lead needs to make this change")
		})
	}
}

func TestAStoppedPastoralContactMustBeReplaced(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamPastoral, Person: s.hana.Person})
	s.report(safety.KindSafety)
	s.keepAway(s.lea)
	expect.Equal(t, s.attention(s.lea).Vacancies, []arrivals.NameTeam{{Arrival: s.ada, Role: core.TeamPastoral}})
	expect.Len(t, s.attention(s.otto).Vacancies, 0)
}

func TestAGuestsNewTrustLearnsOnlyWhoToAvoid(t *testing.T) {
	for _, kind := range safety.Kinds() {
		t.Run(string(kind), func(t *testing.T) {
			s := newScheme(t)
			avoiding := func(d *markettest.Device) []core.ID { return all(s, d, safety.Guards{}.Avoided)[s.hana.Person] }
			s.report(kind)
			expect.Len(t, avoiding(s.lea), 1)
			expect.Len(t, avoiding(s.otto), 0)
			s.do(s.leadingCoordinator(), arrivals.MoveArrival{Arrival: s.ada, Org: "RXX"})
			s.keepAway(s.lea)
			s.keepAway(s.cora)
			expect.Len(t, avoiding(s.otto), 1)
			expect.Len(t, all(s, s.otto, safety.Incidents), 0)
		})
	}
}

func TestALeadIsWarnedOfAComputerThatWouldPassOnNewDetails(t *testing.T) {
	s := newScheme(t)
	s.Join("Quiet Lead", "RA2", core.RoleLead)
	s.report(safety.KindSafety)
	warning := s.attention(s.lea).Displaced[0].Warning
	expect.Contains(t, warning, "cannot confirm that the stop has reached Quiet Lead.")
}
