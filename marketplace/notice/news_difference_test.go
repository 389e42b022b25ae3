package notice_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// heardLongAgo is a booking whose host has heard that the trust pays £380 for 28 nights.
func heardLongAgo(edits ...edit) notice.Agreement {
	a := edited(request(), stage(notice.Confirmed), landsIn(200), paidBy(core.PayerTrust, 0))
	a.Since, a.TermsAt = asked-500*hour, asked
	a.Heard = notice.Heard{Terms: a.Terms(), At: a.Since, Exact: true}
	return edited(a, edits...)
}

func longer(a *notice.Agreement) {
	a.Dates.To += 7
	paidBy(core.PayerTrust, 0)(a)
}

func stayed(came, left core.Date) edit {
	return func(a *notice.Agreement) {
		row := bookings.BookingRow{Dates: a.Dates, Week: a.Week, ArrivedOn: a.Dates.From + came, LeftOn: a.Dates.From + left}
		terms := &core.Entry{Fact: &core.PaymentSet{Terms: core.PaymentTerms{Payer: core.PayerTrust}}}
		a.Stay = new(payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{terms}}, &bookings.BookingDetail{BookingRow: row}, nil))
		a.Stage, a.GuestCame = notice.Over, true
	}
}

func TestThePricedTermsSayWhoPaysWhat(t *testing.T) {
	a := heardLongAgo(paidBy(core.PayerTrust, 7))
	expect.Equal(t, a.Terms().Shares, notice.Shares{Trust: 95_00, Guest: 285_00})
}

func TestThereIsNewsWhenTheTermsDifferFromThoseHeard(t *testing.T) {
	const terms, landing = "terms_changed", "landing_moved"
	later := func(a *notice.Agreement) { a.Lands += hour }
	payerEvent := func(a *notice.Agreement) { a.PayerAt = asked }
	noPayer := func(a *notice.Agreement) { a.Heard.Shares = notice.Shares{} }
	inexact := func(a *notice.Agreement) { a.Heard.Exact = false }
	noAirport := func(a *notice.Agreement) { a.Heard.Guests[0].Airport = "" }
	otherGuest := func(a *notice.Agreement) { a.Arrival = core.ID{8} }
	starts := func(was, is core.Date) edit {
		return func(a *notice.Agreement) { a.Heard.Starts, a.Arrives = asked.Date()+was, asked.Date()+is }
	}
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"nothing":                           {nil, ""},
		"more nights":                       {[]edit{longer}, terms},
		"only the total":                    {[]edit{func(a *notice.Agreement) { a.Heard.Total++ }}, terms},
		"another payer":                     {[]edit{paidBy(core.PayerGuest, 0)}, terms},
		"the first payer":                   {[]edit{noPayer}, terms},
		"they heard no nights":              {[]edit{func(a *notice.Agreement) { a.Heard.Nights = core.Range{} }}, ""},
		"a late arrival":                    {[]edit{stayed(2, 28)}, terms},
		"an early departure":                {[]edit{stayed(0, 7)}, ""},
		"anything after one":                {[]edit{longer, func(a *notice.Agreement) { a.LeftEarly = true }}, ""},
		"another guest":                     {[]edit{otherGuest}, terms},
		"who they may have heard of":        {[]edit{otherGuest, inexact}, ""},
		"a later landing":                   {[]edit{later}, landing},
		"another airport":                   {[]edit{func(a *notice.Agreement) { a.Airport = "LGW" }}, landing},
		"the first airport":                 {[]edit{noAirport}, ""},
		"the same, for a driver":            {[]edit{noAirport, help(core.OfferPickup)}, landing},
		"they heard no landing":             {[]edit{func(a *notice.Agreement) { a.Heard.Guests[0].At = 0 }}, landing},
		"the guest has come":                {[]edit{later, stayed(0, 28), func(a *notice.Agreement) { a.People = 1 }}, ""},
		"a sharer is still to come":         {[]edit{later, stayed(0, 28), sharers}, landing},
		"help starts today instead":         {[]edit{help(core.OfferBuddy), starts(-3, 0)}, terms},
		"both days have passed":             {[]edit{help(core.OfferBuddy), starts(-3, -1)}, ""},
		"an event gives the news":           {[]edit{paidBy(core.PayerGuest, 0), payerEvent}, "payer_changed"},
		"an event that changed nothing":     {[]edit{payerEvent}, ""},
		"unless what they heard is unsure":  {[]edit{payerEvent, inexact}, "payer_changed"},
		"or they heard of no payer":         {[]edit{payerEvent, noPayer}, "payer_changed"},
		"a new flight with another guest":   {[]edit{otherGuest, moved}, landing},
		"a flight that they never heard":    {[]edit{moved, func(a *notice.Agreement) { a.Heard.Guests[0].At = 0 }}, landing},
		"one that came back, by the times":  {[]edit{moved, inexact}, ""},
		"one that crossed with the call":    {[]edit{moved, inexact, func(a *notice.Agreement) { a.Heard.At = asked }}, landing},
		"other news does not give it":       {[]edit{longer, func(a *notice.Agreement) { a.Since = asked }}, "confirmed " + terms},
		"help starts on the same day":       {[]edit{help(core.OfferBuddy), starts(3, 3)}, ""},
		"a flight that moved":               {[]edit{later, moved}, landing},
		"a flight that moved and came back": {[]edit{moved}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			a := heardLongAgo(c.edits...)
			var kinds []string
			for _, told := range a.Told(asked) {
				kinds = append(kinds, string(told.Key.Kind))
			}
			expect.Equal(t, strings.Join(kinds, " "), c.want)
		})
	}
}

func TestAHostIsToldWhatDiffers(t *testing.T) {
	for want, change := range map[string]edit{
		"The total rent is £475, instead of £380.":                 longer,
		"We have recorded that the rent counts from 17 June 2027.": stayed(2, 28),
		"The total rent is the same, but who pays it has changed.": paidBy(core.PayerGuest, 0),
	} {
		expect.Contains(t, emailText(newest(heardLongAgo(change))), want)
	}
}

func TestTermsThatComeBackAreNewsAgain(t *testing.T) {
	a := heardLongAgo(longer)
	told := a.Told(asked)[0]
	a.Given = []notice.Given{
		{Key: told.Key, Outcome: core.NoticePhoned, At: asked - 2*hour, Clock: 1},
		{Key: core.NoticeKey{Kind: "change_made"}, Outcome: core.NoticePhoned, At: asked - hour, Clock: 2},
	}
	expect.NotEqual(t, newest(a).Key, told.Key)
	expect.NotEqual(t, newest(a).State, notice.Telephoned)
}

func TestTheLastTermsAreThoseThatArrived(t *testing.T) {
	entry := func(kind core.TaskKind, outcome core.NoticeOutcome, at core.Instant) notice.Given {
		return notice.Given{Key: core.NoticeKey{Kind: kind}, Outcome: outcome, At: at, Clock: core.Clock(at)}
	}
	call, email, bounce := entry("confirmed", core.NoticePhoned, 1), entry("payer_changed", core.NoticeMailed, 3), entry("payer_changed", core.NoticeRefused, 4)
	for name, c := range map[string]struct {
		later []notice.Given
		want  core.Instant
	}{
		"an email":               {[]notice.Given{email}, 3},
		"that bounced":           {[]notice.Given{email, bounce}, 1},
		"with another notice":    {[]notice.Given{entry("confirmed", core.NoticeMailed, 3), email, bounce}, 1},
		"an earlier one arrived": {[]notice.Given{entry("confirmed", core.NoticeMailed, 2), email, bounce}, 2},
		"sent again":             {[]notice.Given{email, bounce, entry("payer_changed", core.NoticeMailed, 5)}, 5},
		"one without terms":      {[]notice.Given{entry(command.TaskRightToRent, core.NoticeMailed, 2)}, 1},
	} {
		a := notice.Agreement{Given: slices.Concat([]notice.Given{call}, c.later)}
		expect.Equal(t, a.LastTold().At, c.want, name)
	}
}

func TestACallRecordsTheTermsUnlessThePlanIsOff(t *testing.T) {
	for s, isRecorded := range map[notice.Stage]bool{notice.Confirmed: true, notice.Cancelled: false} {
		a := heardLongAgo(stage(s), func(a *notice.Agreement) { a.Since = asked })
		terms, found := notice.Given{Terms: a.Told(asked)[0].Terms}.Recorded()
		expect.Equal(t, found, isRecorded, s)
		if found {
			expect.Equal(t, terms, a.Terms())
		}
	}
}

func TestADifferenceThatWasGivenStaysCurrentFor14Days(t *testing.T) {
	a := heardLongAgo(longer)
	a.Given = []notice.Given{{Key: a.Told(asked)[0].Key, Outcome: core.NoticeMailed, At: asked, Clock: 1}}
	a.Heard.Terms = a.Terms()
	for days, isCurrent := range map[core.Instant]bool{13: true, 14: false} {
		all := notice.Of([]notice.Agreement{a}, asked+days*24*hour)
		expect.Equal(t, slices.ContainsFunc(all, func(n notice.Notice) bool { return n.Current }), isCurrent, days)
	}
}

func TestOnlyAGuestsShareCanComeThroughTheTrust(t *testing.T) {
	for nights, want := range map[int]bool{7: true, 28: false} {
		terms := &core.Entry{Fact: &core.PaymentSet{Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights, ViaTrust: true}}}
		a := request()
		booking := &bookings.BookingDetail{BookingRow: bookings.BookingRow{Dates: a.Dates, Week: a.Week}}
		stay := payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{terms}}, booking, nil)
		expect.Equal(t, notice.Terms{}.Priced(stay).Shares.ViaTrust, want, nights)
	}
}

func TestADifferenceFromBeforeTheUpgradeIsLeftToALead(t *testing.T) {
	for upgraded, isLeft := range map[core.Instant]bool{asked - hour: false, asked + hour: true} {
		a := heardLongAgo(longer, func(a *notice.Agreement) { a.ComparedFrom = upgraded })
		call := newest(a).Call
		expect.Equal(t, strings.Contains(call, "before Settle was updated"), isLeft, call)
	}
}
