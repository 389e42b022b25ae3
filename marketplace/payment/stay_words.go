package payment

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Frequencies has the code and the words for each [core.Frequency].
var Frequencies = [...]struct{ Code, Label, Words string }{
	core.FrequencyUnset:   {"unset", "Not agreed yet", ""},
	core.WeeklyInAdvance:  {"weekly", "Weekly, in advance", "every week, in advance"},
	core.MonthlyInAdvance: {"monthly", "Monthly, in advance", "every month, in advance"},
	core.MonthlyInArrears: {"month-end", "At the end of each month", "at the end of each month"},
}

// FrequencyOf returns the frequency with a code, or else the unset one.
func FrequencyOf(code string) core.Frequency {
	for f := core.WeeklyInAdvance; f <= core.MonthlyInArrears; f++ {
		if Frequencies[f].Code == code {
			return f
		}
	}
	return core.FrequencyUnset
}

// Sentences and [Rows] both say these.
const (
	afterEachMonth = "We send this to finance after each month ends."
	dividedEqually = "Guests who share the room divide each night’s rent equally."
	oneDeposit     = "This is one deposit for everyone in the room."
)

// GiveBankDetails is for a host who reads it in Settle, which never stores them.
const GiveBankDetails = "Ask the lead how to give finance your bank details, if you have not already."

// What a host needs to know before they accept a stay, and after they accept a change.
const (
	NightsStayed   = "The trust only pays for the nights stayed, unless we agree otherwise."
	AmendAgreement = "Please amend your agreement with your guest."
)

// OnlyNightsStayed returns [NightsStayed] if the trust pays any of the rent.
func (s Stay) OnlyNightsStayed() []string {
	if trust, _ := s.Parts(); trust == (Part{}) {
		return nil
	}
	return []string{NightsStayed}
}

// voice is how sentences name the host.
type voice struct{ host string }

var (
	toHost     = voice{"you"}
	aboutGuest = voice{"the host"}
)

// WhenPaid tells a host when a trust's rent reaches them.
func WhenPaid(f bookings.PaymentFacts) string { return cmp.Or(f.WhenPaid, afterEachMonth) }

// whenSent follows rent that reaches the host from the trust.
func (s Stay) whenSent(v voice) string {
	if v != toHost {
		return ""
	}
	return " " + WhenPaid(s.facts)
}

// Sentences says who pays what, for staff and the agreement. It is empty if that is not recorded.
func (s Stay) Sentences() []string { return s.sentences(aboutGuest) }

// forHost says who pays what, or that this is not known.
func (s Stay) forHost() []string {
	if !s.Recorded() {
		return []string{s.noPayer("The trust has not yet recorded who pays the rent.")}
	}
	return s.sentences(aboutGuest)
}

// ForReader is forHost, addressed to the reader if they are the host.
func (s Stay) ForReader(isHost bool) []string {
	if isHost && s.Recorded() {
		return s.sentences(toHost)
	}
	return s.forHost()
}

// Summary says all that is recorded, and where it comes from.
func (s Stay) Summary() []string { return s.summary(aboutGuest) }

// SummaryForHost is [Stay.Summary], addressed to the host.
func (s Stay) SummaryForHost() []string { return s.summary(toHost) }

func (s Stay) summary(v voice) []string {
	all := s.sentences(v)
	if !s.Recorded() {
		all = append(all, s.noPayer("Nobody has recorded who pays the rent."))
	} else if !s.Own && s.isCarried() {
		all = append(all, "Each guest has their own arrangement.")
	} else if !s.Own && slices.ContainsFunc(s.guests, func(g sharer) bool { return g.exception }) {
		all = append(all, "The trust’s list of arrivals says who pays.")
	} else if !s.Own {
		all = append(all, "This is the trust’s default arrangement.")
	}
	if s.Deposit > 0 {
		all = append(all, s.deposit())
	}
	return all
}

func (s Stay) deposit() string {
	sentence := "The guest pays a deposit of " + s.Deposit.String() + "."
	if s.Shared() {
		return sentence + " " + oneDeposit
	}
	return sentence
}

// sentences must not be reworded for a host: replies to earlier versions' emails quote them.
func (s Stay) sentences(v voice) (all []string) {
	trust, guest := s.Parts()
	if v != toHost {
		v.host = cmp.Or(s.provider, v.host)
	}
	isTrustsOwn := v.host == s.Trust
	if s.Shared() && s.only.IsZero() && s.Recorded() {
		all = append(all, dividedEqually+" These amounts are for the whole room.")
	}
	if trust != (Part{}) {
		pays := "pays " + v.host
		if isTrustsOwn {
			pays = "pays"
		}
		all = append(all, fmt.Sprintf("%s %s %s for %s.", s.Trust, pays, trust.Rent, describe(trust.Nights))+s.whenSent(v))
		if guest == (Part{}) {
			all = append(all, "The guest does not pay any rent.")
		}
	}
	if guest == (Part{}) {
		return all
	}
	text := fmt.Sprintf("The guest pays %s %s for %s.", s.payee(v.host), guest.Rent, describe(guest.Nights))
	if note := s.advanceNote(guest); note == "" {
		text += timing(s.Terms.When, guest.Nights)
	} else if v != toHost || !s.Terms.ViaTrust { // or else it is between the guest and the trust
		text += " " + note
	}
	if s.Terms.ViaTrust && !isTrustsOwn {
		text += " The trust then pays " + v.host + "." + s.whenSent(v)
	}
	return append(all, text)
}

// payee returns who the guest pays, given who lets the room.
func (s Stay) payee(host string) string {
	if s.Terms.ViaTrust {
		return s.Trust
	}
	return host
}

// isOnePayment reports whether the nights are within one period, so that there is nothing to split.
func isOnePayment(when core.Frequency, nights core.Range) bool {
	return nights.To <= endOfPeriod(when, nights.From, 1)
}

// timing says when the rent for some nights is paid.
func timing(when core.Frequency, nights core.Range) string {
	switch {
	case when == core.FrequencyUnset:
		return ""
	case !isOnePayment(when, nights):
		return " This total is split into payments made " + Frequencies[when].Words + "."
	case when == core.MonthlyInArrears:
		return " This is one payment, made at the end of the month."
	}
	return " This is one payment, made in advance."
}

// describe names the first and last night, since "until" leaves a reader unsure about the last.
func describe(nights core.Range) string {
	if nights.Nights() == 1 {
		return "the night of " + nights.From.Long()
	}
	return fmt.Sprintf("%d nights, from %s up to and including %s", nights.Nights(), nights.From.Long(), (nights.To - 1).Long())
}

// DescribeDefault puts a trust's default into words.
func DescribeDefault(d core.PaymentDefaultSet) string {
	t := d.Terms
	guest := "guest pays the host"
	if t.ViaTrust {
		guest = "guest pays the trust"
	}
	if when := Frequencies[t.When].Words; when != "" {
		guest += " " + when
	}
	terms := "The " + guest + "."
	switch {
	case t.Payer == core.PayerUnset:
		terms = "No default has been set for who pays the rent."
	case t.Payer == core.PayerTrust && t.Nights == 0:
		terms = "The trust pays for the whole stay."
	case t.Payer == core.PayerTrust:
		terms = "The trust pays for each person’s first " + plural.Of(t.Nights, "night") + ". After that, the " + guest + "."
	}
	if d.From == core.MinDate {
		return terms
	}
	return terms + " This applies to people whose first night is on or after " + d.From.Long() + "."
}

// ForAgreement returns what an agreement says about paying.
func (s Stay) ForAgreement() report.Payment {
	sentences := s.Sentences()
	if s.OnlyNightsStayed() != nil { // the trust does not sign it, so "we" would mean the host and guest
		sentences = append(sentences, "The trust only pays for the nights stayed, unless it agrees otherwise.")
	}
	return report.Payment{Sentences: sentences, Deposit: s.Deposit, AskWhen: s.WhenIsOpen()}
}
