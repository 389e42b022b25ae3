package safety_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/keptaway"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// ties is the store's index of who hosts or helps each guest.
type ties struct {
	m.TieIndex
	all []m.Tie
}

func (x ties) Ties(guests []m.ID) ([]m.Tie, error) {
	return slices.DeleteFunc(slices.Clone(x.all), func(t m.Tie) bool { return !slices.Contains(guests, t.Guest) }), nil
}

func (x ties) TiedGuests(m.RoomSet) (guests []m.ID, _ error) {
	for _, t := range x.all {
		guests = append(guests, t.Guest)
	}
	return guests, nil
}

func (ties) Changes(m.ID) ([]m.GuestChange, error) { return nil, nil }

// keyHolder also opens what is sealed to its computer's bare key, which a world does not.
type keyHolder struct {
	m.View
	s *scheme
}

func (v keyHolder) Unwrap() m.View { return v.View }

func (v keyHolder) Opened(ref m.Ref) (map[m.Field]string, error) {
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
func (s *scheme) keepAway(d *markettest.Device, others ...m.Tie) {
	s.t.Helper()
	for id, device := range s.System().Devices {
		copy(device.Recipient[:], id[:])
	}
	index := ties{all: []m.Tie{{Guest: s.ada, Person: s.hana.Person, Open: true, Hosted: true, MayGrow: true}}}
	index.all = append(index.all, others...)
	for range 5 {
		drafts, err := safety.Guards{}.KeptAwayDuties(d.View(), index, &safetyrows.Changes{Members: true}, nil)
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
	orders := func(d *markettest.Device) []keptaway.Order {
		rule, err := safety.Guards{}.KeptAway(keyHolder{d.View(), s})
		expect.NoError(t, err)
		return rule.Orders[s.ada]
	}
	s.report(safety.KindSafety)
	s.keepAway(s.lea)
	for _, d := range []*markettest.Device{s.lea, s.otto, s.hana} {
		expect.Len(t, orders(d), 1)
		expect.Equal(t, orders(d)[0].People, []m.ID{s.hana.Person})
	}
	expect.Len(t, orders(s.vic), 0)
	expect.Equal(t, read(s, s.lea, safety.Guards{}.Traceable, s.ada), true)
	expect.Equal(t, read(s, s.lea, safety.Guards{}.Traceable, s.lea.Arrival()), false)
	s.do(s.cora, safety.ResumePlacements{Subject: s.hana.Person, Note: "A misunderstanding."})
	expect.Len(t, orders(s.hana), 0)
	expect.Len(t, orders(s.lea), 0)
}

func TestAStoppedHostCannotLengthenTheStay(t *testing.T) {
	for name, prepare := range map[string]func(*scheme) m.Command{
		"by undoing her departure": func(s *scheme) m.Command {
			s.do(s.hana, m.MarkLeft{Booking: s.booking})
			return m.UndoDeparture{Booking: s.booking}
		},
		"by agreeing to an earlier proposal": func(s *scheme) m.Command {
			s.do(s.lea, m.ProposeChange{Booking: s.booking, Dates: s.Stay(-1, 35)})
			return m.AnswerChange{Booking: s.booking, Change: s.Booking(s.booking).Changes[0].ID, Agree: true}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			lengthen := prepare(s)
			s.report(safety.KindSafety)
			s.keepAway(s.lea)
			_, err := safety.Guards{}.Guard(lengthen).Decide(keyHolder{s.hana.View(), s})
			expect.Equal(t, m.CodeOf(err), m.NotAllowed)
			expect.Contains(t, err.Error(), "The guest’s lead needs to make this change")
		})
	}
}

func TestAStoppedPastoralContactMustBeReplaced(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, m.NameTeam{Arrival: s.ada, Role: m.TeamPastoral, Person: s.hana.Person})
	s.report(safety.KindSafety)
	s.keepAway(s.lea)
	expect.Equal(t, s.attention(s.lea).Vacancies, []m.NameTeam{{Arrival: s.ada, Role: m.TeamPastoral}})
	expect.Len(t, s.attention(s.otto).Vacancies, 0)
}

func TestAGuestsNewTrustLearnsOnlyWhoToAvoid(t *testing.T) {
	for _, kind := range safety.Kinds() {
		t.Run(string(kind), func(t *testing.T) {
			s := newScheme(t)
			avoiding := func(d *markettest.Device) []m.ID { return all(s, d, safety.Guards{}.Avoided)[s.hana.Person] }
			s.report(kind)
			expect.Len(t, avoiding(s.lea), 1)
			expect.Len(t, avoiding(s.otto), 0)
			s.do(s.leadingCoordinator(), m.MoveArrival{Arrival: s.ada, Org: "RXX"})
			s.keepAway(s.lea)
			s.keepAway(s.cora)
			expect.Len(t, avoiding(s.otto), 1)
			expect.Len(t, all(s, s.otto, safety.Incidents), 0)
		})
	}
}
