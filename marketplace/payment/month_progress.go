package payment

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// MonthProgress says how far a trust's list for one month has got.
type MonthProgress struct {
	First   core.Date
	State   State
	On      core.Date  // as in [Amount], for the latest rows of its list
	NotSent core.Pence // for the month's own nights
	Sent    core.Pence // in its list, and not marked as paid
	Paid    core.Pence
	PaidOn  core.Date // of the latest payment, even if something is left over
	Ended   bool
	Due     bool // it has ended, and some of its nights have never been sent
	Twice   bool // 2 computers exported the same total, and nobody has marked it as paid since seeing both lists

	Repeated  core.Pence // that total
	PaidTwice bool       // both lists are marked as paid

	Balances  Balances // of its recorded list
	Unmarked  bool     // that list has rows about whose payment nothing is recorded
	Outside   bool     // that list only records what was paid outside Settle
	Staggered bool     // a payee was settled separately, so On is only the last date
	NoPayer   int      // how many stays no list can include, because nobody has recorded who pays
}

// Label returns the words for a state.
func (s State) Label() string {
	return map[State]string{NotSent: "Not sent", Sent: "Sent", Changed: "Changed", Paid: "Paid", NoPayer: "No payer"}[s]
}

// Name returns the month as "January 2027".
func (m MonthProgress) Name() string { return m.First.Time().Format("January 2006") }

// NeverSent reports whether the month has ended, and has no list.
func (m MonthProgress) NeverSent() bool { return m.Ended && m.State == NotSent }

// IsAsListed reports whether the month's recorded list, if it has one, still has all its rent.
func (m MonthProgress) IsAsListed() bool { return m.State != Changed && m.State != NotSent }

// NewToFinance also includes a month that has more rent since it was marked as paid outside Settle.
func (m MonthProgress) NewToFinance() bool { return m.NeverSent() || m.Outside && m.NotSent > 0 }

// WasExported reports whether finance has had a list for the month from Settle.
func (m MonthProgress) WasExported() bool {
	return !m.Outside && m.State != NotSent && m.State != NoPayer
}

// OnlyToRecover reports whether the list has been paid, and all that is left is money to recover.
func (m MonthProgress) OnlyToRecover() bool {
	return m.State == Sent && !m.Unmarked && m.Balances.Total().ToPay == 0
}

// Missed returns the payees whose payment was returned or left out.
func (m MonthProgress) Missed() Balances {
	return m.Balances.Where(func(b Balance) bool { return b.Missed > 0 })
}

// Waiting returns what finance has been asked to pay, apart from missed payments.
func (m MonthProgress) Waiting() (sum core.Pence) {
	for _, b := range m.Balances {
		sum += b.ToPay - b.Missed
	}
	return sum
}

// Status explains the month's state, and names anything that is left over.
func (m MonthProgress) Status() string {
	var parts []string
	if stage := m.stage(); stage != "" {
		parts = append(parts, stage)
	}
	if n := len(m.Missed()); n > 0 {
		parts = append(parts, plural.Of(n, "host")+" not paid")
	}
	if debt := m.Balances.Total().ToRecover; debt > 0 {
		parts = append(parts, debt.String()+" to recover")
	}
	if m.NoPayer > 0 {
		parts = append(parts, plural.Of(m.NoPayer, "stay")+" with no payer")
	}
	return strings.Join(parts, ", ")
}

func (m MonthProgress) stage() string {
	switch {
	case m.State == NotSent && !m.Ended:
		return "The month has not ended"
	case m.State == NotSent:
		return "Not sent to finance yet"
	case m.State == Changed:
		return "Changed since it was sent"
	case m.PaidTwice:
		return "May have been paid twice"
	case m.Twice:
		return "Exported on 2 computers"
	case m.State == NoPayer, m.State == Sent && !m.Unmarked:
		return ""
	case m.State == Sent:
		return "Sent to finance on " + m.On.Long()
	case m.On.IsZero():
		return "Paid (date not recorded)"
	case m.Staggered:
		return "Paid, most recently on " + m.On.Long()
	}
	return "Paid on " + m.On.Long()
}

// Months is in date order.
type Months []MonthProgress

// Where returns the months that pass a test.
func (all Months) Where(wanted func(MonthProgress) bool) Months {
	return slices.DeleteFunc(slices.Clone(all), func(m MonthProgress) bool { return !wanted(m) })
}

// Due returns the months that finance is waiting for.
func (all Months) Due() Months { return all.Where(func(m MonthProgress) bool { return m.Due }) }

// NeverSent returns the months that have ended, and have no list.
func (all Months) NeverSent() Months { return all.Where(MonthProgress.NeverSent) }

// NotSent adds up what finance has not been sent.
func (all Months) NotSent() (sum core.Pence) {
	for _, m := range all {
		sum += m.NotSent
	}
	return sum
}

// Sent adds up what each month has [MonthProgress.Waiting].
func (all Months) Sent() (sum core.Pence) {
	for _, m := range all {
		sum += m.Waiting()
	}
	return sum
}

// Unpaid adds up what hosts are still owed for the months that have ended, whether or not finance has been asked.
func (all Months) Unpaid() (sum core.Pence) {
	for _, m := range all {
		if m.Ended {
			sum += max(0, m.NotSent+m.Balances.Total().ToPay)
		}
	}
	return sum
}

// TwiceAdvice is for a month that was exported [MonthProgress.Twice].
func (m MonthProgress) TwiceAdvice() string {
	rent := m.Repeated.String() + " for " + m.Name()
	if m.PaidTwice {
		return rent + " may have been paid twice, because 2 lists are marked as paid. " +
			"Ask your finance team to check and recover any overpayment. Then mark the month as paid again."
	}
	return "Your finance team may have 2 lists for the same rent (" + rent + "). Ask them to pay only one, then mark the month as paid."
}

// RepaidAdvice is for a month whose rent has gone down.
const RepaidAdvice = "If a host has already repaid you, export this month again first, then mark the money as recovered."

// Names returns words such as "January 2027 and March 2027". It shortens a long list.
func (all Months) Names() string {
	const most = 6
	if len(all) > most {
		return plural.Of(len(all), "month") + " from " + all[0].Name() + " to " + all[len(all)-1].Name()
	}
	names := make([]string, len(all))
	for i, m := range all {
		names[i] = m.Name()
	}
	return plural.And(names)
}

// FinancialYear returns the month's year from April to March, as "2026/27".
func (m MonthProgress) FinancialYear() string {
	year := m.First.Time().AddDate(0, -3, 0).Year()
	return fmt.Sprintf("%d/%02d", year, (year+1)%100)
}

// YearTotals has a sentence for the months of each financial year, newest first.
func (all Months) YearTotals() (sentences []string) {
	for len(all) > 0 {
		name := all[len(all)-1].FinancialYear()
		year := all.Where(func(m MonthProgress) bool { return m.FinancialYear() == name })
		var sum Sums
		for _, m := range year {
			sum.Add(m.Balances.Total())
		}
		figures := []string{(sum.Owed + year.NotSent()).String() + " of rent", sum.Paid.String() + " paid"}
		if sum.ToRecover > 0 {
			figures = append(figures, sum.ToRecover.String()+" to recover")
		}
		sentences = append(sentences, "Financial year "+name+" (April to March): "+strings.Join(figures, ", ")+".")
		all = all[:len(all)-len(year)]
	}
	return sentences
}
