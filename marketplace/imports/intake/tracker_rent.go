package intake

import (
	"cmp"
	"context"
	"slices"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
)

// assumeRentPeriods reads bare amounts as weekly if they can be nothing else, and otherwise asks.
func (t *Tracker) assumeRentPeriods(sheet *trackerSheet) {
	read := sheet.reading
	for _, key := range []string{"rent", "next_rent"} {
		column, ok := read.Mapping[key]
		if !ok || read.formats[column].period.unit != written.Unsaid && t.answers.All[AskRentPeriod] == "" {
			continue
		}
		var bare []int64
		for _, cell := range read.samples[column].cells {
			if pence, unit, ok := written.Money(cell); ok && unit == written.Unsaid && pence > 0 {
				bare = append(bare, pence)
			}
		}
		if len(bare) == 0 || periodIn(sheet.table.Header[column]).unit != written.Unsaid {
			continue
		}

		slices.Sort(bare)
		if t.answers.All[AskRentPeriod] == "" && isOnlyWeekly(core.Pence(bare[len(bare)/2]), unlimitedNights) {
			t.note("Settle has read the amounts under %s as weekly rents, because no other period is likely.", sheet.table.columnName(column))
		} else {
			t.ask(TrackerQuestion{
				Field:    AskRentPeriod,
				Text:     "What do the amounts under " + sheet.table.columnName(column) + " pay for?",
				Choices:  []Choice{{"night", "A night"}, {"week", "A week"}, {"fortnight", "A fortnight"}, {"month", "A month"}},
				IsNeeded: true,
			})
		}
		if read.formats[column].period.unit == written.Unsaid {
			read.formats[column].period = period{unit: written.Week, count: 1}
		}
	}
}

// paidStays returns the stays that can be imported, and that someone pays for.
func (t *Tracker) paidStays() []*trackedStay {
	return slices.DeleteFunc(slices.Clone(t.stays), func(s *trackedStay) bool {
		return s.refusal != "" || s.isHistory(t.today) || s.kind != withHost && s.kind != inHotel
	})
}

func (t *Tracker) askAboutRent(ctx context.Context, store Store) error {
	t.books = map[string]*payment.Books{}
	stays := t.paidStays()
	for _, s := range stays {
		if t.books[s.org()] != nil {
			continue
		}
		books, err := store.PaymentBooks(ctx, s.org())
		if err != nil {
			return err
		}
		t.books[s.org()] = books
	}

	if slices.ContainsFunc(stays, t.lacksPayer) {
		answer := t.ask(TrackerQuestion{
			Field:    AskPayer,
			Text:     "Who usually pays for a guest’s room?",
			Hint:     "If a row names a payer, Settle uses that. You can add limits in Settings, under “Scheme details”.",
			Choices:  []Choice{{"trust", "The trust"}, {"guest", "The guest"}},
			IsNeeded: true,
		})
		t.usualPayer = core.Payer(max(0, slices.Index(guests.PayerCodes, answer)))
	}

	stays = slices.DeleteFunc(stays, func(s *trackedStay) bool { return !t.goesToFinance(s) })
	t.askPaidUntil(stays)
	t.askAboutExportedMonths(stays)
	return nil
}

func (t *Tracker) lacksPayer(s *trackedStay) bool {
	return s.payer == core.PayerUnset && t.lacksDefault(s.org())
}

func (t *Tracker) lacksDefault(org string) bool {
	return payment.LatestDefault(t.books[org].Facts).Terms.Payer == core.PayerUnset
}

// usualTerms returns the trust's default for a stay, or else the user's answer.
func (t *Tracker) usualTerms(s *trackedStay) core.PaymentTerms {
	terms := payment.DefaultOn(t.books[s.org()].Facts, s.nights.From).Terms
	terms.Payer = cmp.Or(terms.Payer, t.usualPayer)
	return terms
}

// goesToFinance reports whether a stay's rent may be on the trust's list.
func (t *Tracker) goesToFinance(s *trackedStay) bool {
	usual := t.usualTerms(s)
	return s.kind == withHost && (cmp.Or(s.payer, usual.Payer) != core.PayerGuest || usual.ViaTrust)
}

func firstOfMonth(day core.Date) core.Date {
	year, month, _ := day.Time().Date()
	return core.NewDate(year, month, 1)
}

func monthAfter(first core.Date) core.Date { return core.DateOf(first.Time().AddDate(0, 1, 0)) }

// The answers to [AskPaidUntil].
const (
	monthAnswer = "2006-01"
	nothingPaid = "none"
)

// askPaidUntil asks whenever a month that has ended could go to finance with one of the tracker's stays. That includes
// stays from an import that was interrupted.
func (t *Tracker) askPaidUntil(stays []*trackedStay) {
	thisMonth := firstOfMonth(t.today)
	unsent := map[string]payment.Months{}
	for org, books := range t.books {
		unsent[org] = books.Months().Where(payment.MonthProgress.NewToFinance)
	}
	earliest := thisMonth
	for _, s := range stays {
		if s.booking == nil || len(monthsOf(s, unsent[s.org()])) > 0 {
			earliest = min(earliest, firstOfMonth(s.nights.From))
		}
	}
	if earliest == thisMonth {
		return
	}

	q := TrackerQuestion{
		Field:    AskPaidUntil,
		Text:     "What is the last month that hosts were paid for in full?",
		Hint:     "Settle will not ask your finance team to pay for that month or earlier ones.",
		IsNeeded: true,
	}
	for month := firstOfMonth(thisMonth - 1); month >= earliest; month = firstOfMonth(month - 1) {
		q.Choices = append(q.Choices, Choice{month.Time().Format(monthAnswer), month.Time().Format("January 2006")})
	}
	q.Choices = append(q.Choices, Choice{nothingPaid, "None of these"})

	said := t.answers.All[AskPaidUntil]
	month, err := time.Parse(monthAnswer, said)
	switch {
	case said == "" || said == nothingPaid:
	case err != nil:
		t.refuseAnswer(AskPaidUntil, said, "Enter a month like "+q.Choices[0].Value+", or none.")
	case core.DateOf(month) >= thisMonth:
		t.refuseAnswer(AskPaidUntil, said, "Choose a month that has ended. If a later one is already paid, "+
			"record it as “Paid outside Settle” when it ends.")
	case core.DateOf(month) < earliest:
		q.Answer = nothingPaid
	default:
		t.paidUntil = monthAfter(core.DateOf(month))
	}
	t.ask(q)
}

func monthsOf(s *trackedStay, months payment.Months) payment.Months {
	return months.Where(func(m payment.MonthProgress) bool {
		return s.nights.Overlaps(core.Range{From: m.First, To: monthAfter(m.First)})
	})
}

// askAboutExportedMonths is for a stay that is missing from a list that finance already has. Settle cannot mark part of such
// a month as paid, so the stay is either owed or starts after it.
func (t *Tracker) askAboutExportedMonths(stays []*trackedStay) {
	exported := map[string]payment.Months{}
	for org, books := range t.books {
		exported[org] = books.Months().Where(func(m payment.MonthProgress) bool { return m.WasExported() && m.First < t.paidUntil })
	}
	var late []*trackedStay
	var names []string
	for _, s := range stays {
		if s.booking == nil && len(monthsOf(s, exported[s.org()])) > 0 {
			late = append(late, s)
			names = appendOnce(names, s.host.name)
		}
	}
	if len(late) == 0 {
		return
	}

	answer := t.ask(TrackerQuestion{
		Field:    AskStillOwed,
		Text:     "Some new stays are in months that you have already sent to finance. Are their hosts still owed for those months?",
		Hint:     someOf(names) + ".",
		Choices:  yesOrNo("Yes, add the rent to the next list", "No, only record the nights after those months"),
		IsNeeded: true,
	})
	for _, s := range late {
		if months := monthsOf(s, exported[s.org()]); answer == "no" {
			s.bookFrom = monthAfter(months[len(months)-1].First)
		}
	}
}

// planUsualPayer sets the first default of each trust that has none.
func (t *Tracker) planUsualPayer() *trackerStep {
	step := t.newStep()
	seen := map[string]bool{}
	for _, s := range t.paidStays() {
		org := s.org()
		if seen[org] || t.usualPayer == core.PayerUnset || !t.lacksDefault(org) {
			continue
		}
		seen[org] = true
		step.add(s.origin, payment.SetDefault{Org: org, From: core.MinDate, Terms: core.PaymentTerms{Payer: t.usualPayer}}, func(o outcome) {
			if o.err != nil {
				t.note("Settle could not record who usually pays. %s", core.Sentence(o.err))
			} else {
				t.defaults = append(t.defaults, org)
			}
		})
	}
	return step
}

// planPaidMonths covers all the tracker's bookings, and not only the new ones, so that it completes an interrupted import.
func (t *Tracker) planPaidMonths(ctx context.Context, store Store) (*trackerStep, error) {
	step := t.newStep()
	if t.paidUntil.IsZero() {
		return step, nil
	}
	booked, first := map[string][]core.ID{}, map[string]origin{}
	var orgs []string
	err := inspect(ctx, store, func(v command.View) error {
		for _, s := range t.staysWithHosts() {
			if s.room == nil || s.room.id.IsZero() || s.nights.From >= t.paidUntil {
				continue
			}
			room, err := v.Room(s.room.id)
			if err != nil {
				return err
			}
			for _, b := range room.Bookings {
				if slices.Contains(b.Guests(), s.guests[0].id) && b.WholeStay().Overlaps(s.nights) {
					orgs = appendOnce(orgs, s.org())
					booked[s.org()], first[s.org()] = append(booked[s.org()], b.ID), s.origin
				}
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	for _, org := range orgs {
		books, err := store.PaymentBooks(ctx, org)
		if err != nil {
			return nil, err
		}
		step.add(first[org], books.PaidOutsideBefore(t.paidUntil, booked[org]), func(o outcome) {
			if o.err != nil {
				t.refused = append(t.refused, first[org].line("", "Settle could not mark the earlier months as paid, so do not export them yet. "+core.Sentence(o.err)))
			}
		})
	}
	return step, nil
}
