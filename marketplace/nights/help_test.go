package nights_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

type pairings []nights.HelpPairing

func (p pairings) HelpPairings(context.Context, bool) ([]nights.HelpPairing, error) { return p, nil }

func TestWhatCountsInMarch(t *testing.T) {
	march, april := core.NewDate(2027, 3, 1), core.NewDate(2027, 4, 1)
	once := func(kind core.OfferKind, state core.PairingState, day core.Date, volunteer byte) nights.HelpPairing {
		return nights.HelpPairing{Kind: kind, State: state, At: core.InstantOf(day.Time()), FinishedOn: day + 5, Volunteer: core.ID{volunteer}}
	}
	ongoing := func(kind core.OfferKind, state core.PairingState, contact core.Date, volunteer byte) nights.HelpPairing {
		return nights.HelpPairing{Kind: kind, State: state, AnsweredAt: core.InstantOf(march.Time()), FirstContact: contact, Volunteer: core.ID{volunteer}}
	}
	const pickup, buddy, done, agreed, ended = core.OfferPickup, core.OfferBuddy, core.PairingDone, core.PairingAccepted, core.PairingEnded
	type given = [nights.HelpKinds]int
	for name, c := range map[string]struct {
		all     pairings
		want    given
		waiting int
	}{
		"marked as done in April": {pairings{once(pickup, done, april-1, 1)}, given{1}, 0},
		"outside the period":      {pairings{once(pickup, done, march-1, 1), once(pickup, done, april, 1)}, given{}, 0},
		"the driver did not come": {pairings{once(pickup, core.PairingNotDone, march, 1)}, given{}, 0},
		"only agreed":             {pairings{once(pickup, agreed, march, 1), ongoing(buddy, agreed, 0, 1)}, given{}, 1},
		"recorded twice":          {pairings{once(pickup, done, march, 1), once(pickup, done, march, 2)}, given{1}, 0},
		"a spare driver":          {pairings{once(pickup, done, march, 1), once(pickup, agreed, march, 2)}, given{1}, 0},
		"never met":               {pairings{ongoing(buddy, ended, 0, 1)}, given{}, 0},
		"replaced after meeting":  {pairings{ongoing(buddy, core.PairingWithdrawn, march, 1), ongoing(buddy, agreed, march+9, 2)}, given{0, 2}, 0},
		"February's pair again":   {pairings{ongoing(buddy, agreed, march, 1), ongoing(buddy, ended, march-9, 1)}, given{}, 0},
		"private kinds":           {pairings{once(core.OfferWorship, done, march, 1), once(core.OfferWorship, agreed, march+7, 1), ongoing(core.OfferOther, agreed, march, 1)}, given{}, 0},
		"the other columns":       {pairings{ongoing(core.OfferMentor, agreed, march, 1), ongoing(core.OfferCoach, ended, march, 1), once(core.OfferBank, done, march, 1), once(core.OfferSIM, done, march, 1)}, given{0, 0, 1, 1, 2}, 0},
	} {
		counts, err := nights.CountHelp(t.Context(), c.all, nights.Filter{From: march, To: april, By: nights.ByMonth})
		expect.NoError(t, err)
		var got given
		for kind, f := range counts.Whole.Of {
			got[kind] = f.Given
		}
		expect.Equal(t, got, c.want, name)
		expect.Equal(t, counts.Waiting, c.waiting, name)
		if c.want != (given{}) {
			expect.Equal(t, counts.Rows, []nights.HelpRow{{HelpKey: nights.HelpKey{Month: march}, Of: counts.Whole.Of}}, name)
		}
	}
}

func TestSomeoneStillWaitsInLaterPeriods(t *testing.T) {
	agreed := core.NewDate(2027, 1, 10)
	all := pairings{
		{Kind: core.OfferMentor, State: core.PairingAccepted, AnsweredAt: core.InstantOf(agreed.Time()), Guest: core.ID{1}},
		{Kind: core.OfferPickup, State: core.PairingAccepted, At: core.InstantOf(agreed.Time()), Guest: core.ID{2}},
	}
	for from, want := range map[core.Date]int{agreed - 30: 0, agreed: 2, agreed + 90: 1} {
		counts, err := nights.CountHelp(t.Context(), all, nights.Filter{From: from, To: from + 30})
		expect.NoError(t, err)
		expect.Equal(t, counts.Waiting, want)
	}
}
