package payment

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Settle records no guest's payments. So if a night changes payer after it was slept, it can only say who may have paid.

// switchedNight is one guest's part of such a night.
type switchedNight struct {
	guest    core.ID
	date     core.Date
	was, now route
	rent     core.Pence
}

type switchedNights []switchedNight

// switchedTo returns the nights before a day that are paid differently in another reading of the stay. Naming the first
// payer is not a change.
func (s Stay) switchedTo(next Stay, day core.Date) (all switchedNights) {
	both := s.nights.Clip(next.nights)
	for i, g := range s.guests {
		after := &next.guests[i]
		if g.terms.Payer == core.PayerUnset || after.terms.Payer == core.PayerUnset {
			continue
		}
		s.only, next.only = g.id, g.id
		for date := both.From; date < min(both.To, g.leaves, day); date++ {
			was, now := s.routeOn(date, &g), next.routeOn(date, after)
			if was == now {
				continue
			}
			for _, part := range s.paid(was, s.priced, core.Range{From: date, To: date + 1}) {
				all = append(all, switchedNight{g.id, date, was, now, part.Rent})
			}
		}
	}
	return all
}

// switched returns the nights that have had another payer since they were slept. Terms only count if they applied
// overnight, which leaves out a slip that was put right, and a stay that was entered late along with its payer.
func (s Stay) switched() (all switchedNights) {
	last := max(s.enteredOn, s.nights.From)
	for i, e := range s.facts.Entries {
		if !s.mayChangeWith(e.Fact) {
			continue
		}
		day := e.Clock.Instant().Date()
		if day <= last {
			continue
		}
		last = day
		was := s
		was.facts.Entries = s.facts.Entries[:i]
		was.resolve()
		all = appendNew(all, was.switchedTo(s, day)...)
	}
	return all
}

func (all switchedNights) where(wanted func(switchedNight) bool) switchedNights {
	return slices.DeleteFunc(slices.Clone(all), func(n switchedNight) bool { return !wanted(n) })
}

// amount returns words such as "£140.00 for 14 nights from 26 January 2027".
func (all switchedNights) amount() string {
	var rent core.Pence
	var dates []core.Date
	for _, n := range all {
		rent += n.rent
		dates = appendNew(dates, n.date)
	}
	return rent.String() + " for " + plural.Of(len(dates), "night") + " from " + slices.Min(dates).Long()
}

// warning says who may have paid, and then gives some advice. It is empty if there are no nights.
func (all switchedNights) warning(host, advice string) string {
	if len(all) == 0 {
		return ""
	}
	var sentences []string
	add := func(by route, payer, payee string) {
		if nights := all.where(func(n switchedNight) bool { return n.was == by }); len(nights) > 0 {
			sentences = append(sentences, payer+" may already have paid "+payee+" "+nights.amount()+".")
		}
	}
	add(byGuest, "The guest", host)
	add(viaTrust, "The guest", "the trust")
	add(byTrust, "The trust", host)
	return strings.Join(append(sentences, advice), " ")
}

const (
	checkAdvance  = "If any later nights were paid for in advance, check those too."
	arrangeRefund = "This changes who pays for those nights, so check whether a refund is needed. " +
		"The amount only covers past nights. " + checkAdvance
	startLater = "The change applies to the whole stay. To start it later instead, end this booking on that day and make a new booking " +
		"for the same room. Then change who pays on the new booking."
)

// PaidAlready warns a lead if the stay as [Stay.Corrected] gives past nights another payer. Otherwise it is empty.
func (s Stay) PaidAlready(corrected Stay, today core.Date) string {
	if len(s.guests) != len(corrected.guests) {
		return ""
	}
	nights := s.switchedTo(corrected, today)
	return nights.warning("the host", nights.advice())
}

// Overpayment is how much too much has been paid for a whole room.
type Overpayment struct {
	ByFinance core.Pence // in the amounts that it was sent
	ByGuests  core.Pence // if they have paid for the nights so far
	FromHost  core.Pence // the part of ByGuests that went straight to the host
}

// Overpaid returns what has been overpaid before a day, if the stay is corrected.
func (s Stay) Overpaid(corrected Stay, rent Amounts, today core.Date) Overpayment {
	var sent core.Range
	var byFinance core.Pence
	for _, a := range rent {
		if a.State == NotSent {
			continue
		}
		byFinance += a.Pence
		if a.Nights.Nights() > 0 {
			sent = core.Range{From: min(cmp.Or(sent.From, a.Nights.From), a.Nights.From), To: max(sent.To, a.Nights.To)}
		}
	}
	past := core.Range{From: core.MinDate, To: today}
	fall := func(routes route) core.Pence {
		return max(s.during(routes, past)-corrected.during(routes, past), 0)
	}
	return Overpayment{
		ByFinance: max(byFinance-corrected.during(byTrust|viaTrust, sent), 0), ByGuests: fall(viaTrust | byGuest), FromHost: fall(byGuest),
	}
}

func (s Stay) during(routes route, nights core.Range) (sum core.Pence) {
	for _, at := range s.paid(routes, s.priced, s.nights.Clip(nights)) {
		sum += at.Rent
	}
	return sum
}

// advice says how to leave alone any rent that goes through finance, because it may have been sent.
func (all switchedNights) advice() string {
	if slices.ContainsFunc(all, func(n switchedNight) bool { return n.was != byGuest }) {
		return arrangeRefund + " " + startLater
	}
	return arrangeRefund
}

// PaidAlready is [Stay.PaidAlready] for all the stays that a new statement about who pays would change.
func (b *Books) PaidAlready(statement *core.Entry) string {
	index, facts := b.index(), b.Facts
	facts.Entries = append(slices.Clip(facts.Entries), statement)
	var changed []switchedNights
	for _, slept := range b.assuming(func(core.ID) bool { return true }).Stays {
		row := index.byID[slept.Booking]
		if row == nil {
			continue
		}
		was := newStay(b.Facts, row, index.bookingsOf)
		was.priced = slept
		was.priced.Began = was.nights.From
		if nights := was.switchedTo(newStay(facts, row, index.bookingsOf), b.Today); len(nights) > 0 {
			changed = append(changed, nights)
		}
	}
	if len(changed) > 1 {
		return "This changes who pays for past nights of " + plural.Of(len(changed), "stay") + ". " +
			"The guests or the trust may already have paid for those nights, so check whether any refunds are needed. " + checkAdvance
	}
	nights := slices.Concat(changed...)
	if _, isDefault := statement.Fact.(*core.PaymentDefaultSet); isDefault { // that has its own date
		return nights.warning("the host", arrangeRefund)
	}
	return nights.warning("the host", nights.advice())
}

// PaidAlreadyForHost warns a host who could be paid twice for past nights. Otherwise it is empty.
func (s Stay) PaidAlreadyForHost() string {
	reachesHost := func(n switchedNight) bool { return n.was == byGuest || n.now == byGuest }
	return s.switched().where(reachesHost).warning("you", "If so, please tell the recruitment lead, so that those nights are not paid twice. "+
		"Also tell them about any later nights that were paid for in advance.")
}
