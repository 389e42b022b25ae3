package report

import (
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/nights"
)

// SavingNotes says which average a total saving used, how old that is, and which stays were not capped. Unless it is
// exact, it gives no figure that could be one guest's.
func SavingNotes(whole nights.Row, exact bool) (notes []string) {
	if whole.AveragesFrom != "" {
		average := "local average rents"
		if nights := whole.Nights - whole.Uncapped; whole.NoAverage == 0 && (exact || whole.Uncapped == 0) {
			week := 7 * int(whole.Average-whole.UncappedRent) / nights
			average = fmt.Sprintf("an average rent of about £%d a week", (week+50)/100)
		}
		notes = append(notes, "The saving is based on "+average+", allowing for any bills and meals. Source: "+whole.AveragesFrom+".")
	}
	if whole.Uncapped > 0 {
		nights := "some nights"
		if exact {
			nights = fmt.Sprintf("%s (%s in rent)", plural.Of(whole.Uncapped, "night"), whole.UncappedRent)
		}
		notes = append(notes, "The saving leaves out "+nights+" in university or trust rooms that were not capped and cost "+
			"more than the cap for homes. The totals of nights and rent include these stays.")
	}
	return notes
}

// SavingNotes is [SavingNotes] for the ledger's total, unless its saving is withheld.
func (l Ledger) SavingNotes() []string {
	if _, total, _ := l.Published(); total.Saving == Suppressed() {
		return nil
	}
	return SavingNotes(l.Whole, l.Internal)
}
