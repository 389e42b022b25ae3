package helpcount_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/helpcount"
)

type pairings []helpcount.Pairing

func (p pairings) HelpPairings(context.Context, bool) ([]helpcount.Pairing, error) { return p, nil }

func TestWhatCountsInMarch(t *testing.T) {
	march, april := m.NewDate(2027, 3, 1), m.NewDate(2027, 4, 1)
	once := func(kind m.OfferKind, state m.PairingState, day m.Date, volunteer byte) helpcount.Pairing {
		return helpcount.Pairing{Kind: kind, State: state, At: m.InstantOf(day.Time()), FinishedOn: day + 5, Volunteer: m.ID{volunteer}}
	}
	ongoing := func(kind m.OfferKind, state m.PairingState, contact m.Date, volunteer byte) helpcount.Pairing {
		return helpcount.Pairing{Kind: kind, State: state, AnsweredAt: m.InstantOf(march.Time()), FirstContact: contact, Volunteer: m.ID{volunteer}}
	}
	const pickup, buddy, done, agreed, ended = m.OfferPickup, m.OfferBuddy, m.PairingDone, m.PairingAccepted, m.PairingEnded
	type given = [helpcount.Kinds]int
	for name, c := range map[string]struct {
		all     pairings
		want    given
		waiting int
	}{
		"marked as done in April": {pairings{once(pickup, done, april-1, 1)}, given{1}, 0},
		"outside the period":      {pairings{once(pickup, done, march-1, 1), once(pickup, done, april, 1)}, given{}, 0},
		"the driver did not come": {pairings{once(pickup, m.PairingNotDone, march, 1)}, given{}, 0},
		"only agreed":             {pairings{once(pickup, agreed, march, 1), ongoing(buddy, agreed, 0, 1)}, given{}, 1},
		"recorded twice":          {pairings{once(pickup, done, march, 1), once(pickup, done, march, 2)}, given{1}, 0},
		"a spare driver":          {pairings{once(pickup, done, march, 1), once(pickup, agreed, march, 2)}, given{1}, 0},
		"never met":               {pairings{ongoing(buddy, ended, 0, 1)}, given{}, 0},
		"replaced after meeting":  {pairings{ongoing(buddy, m.PairingWithdrawn, march, 1), ongoing(buddy, agreed, march+9, 2)}, given{0, 2}, 0},
		"February's pair again":   {pairings{ongoing(buddy, agreed, march, 1), ongoing(buddy, ended, march-9, 1)}, given{}, 0},
		"private kinds":           {pairings{once(m.OfferWorship, done, march, 1), once(m.OfferWorship, agreed, march+7, 1), ongoing(m.OfferOther, agreed, march, 1)}, given{}, 0},
		"the other columns":       {pairings{ongoing(m.OfferMentor, agreed, march, 1), ongoing(m.OfferCoach, ended, march, 1), once(m.OfferBank, done, march, 1), once(m.OfferSIM, done, march, 1)}, given{0, 0, 1, 1, 2}, 0},
	} {
		counts, err := helpcount.Read(t.Context(), c.all, m.NightsFilter{From: march, To: april, By: m.ByMonth})
		expect.NoError(t, err)
		var got given
		for kind, f := range counts.Whole.Of {
			got[kind] = f.Given
		}
		expect.Equal(t, got, c.want, name)
		expect.Equal(t, counts.Waiting, c.waiting, name)
		if c.want != (given{}) {
			expect.Equal(t, counts.Rows, []helpcount.Row{{Key: helpcount.Key{Month: march}, Of: counts.Whole.Of}}, name)
		}
	}
}

func TestSomeoneStillWaitsInLaterPeriods(t *testing.T) {
	agreed := m.NewDate(2027, 1, 10)
	all := pairings{
		{Kind: m.OfferMentor, State: m.PairingAccepted, AnsweredAt: m.InstantOf(agreed.Time()), Guest: m.ID{1}},
		{Kind: m.OfferPickup, State: m.PairingAccepted, At: m.InstantOf(agreed.Time()), Guest: m.ID{2}},
	}
	for from, want := range map[m.Date]int{agreed - 30: 0, agreed: 2, agreed + 90: 1} {
		counts, err := helpcount.Read(t.Context(), all, m.NightsFilter{From: from, To: from + 30})
		expect.NoError(t, err)
		expect.Equal(t, counts.Waiting, want)
	}
}
