package storetest

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// EarnedThisYear returns a host's rent in the current tax year.
func EarnedThisYear(t *testing.T, s *sqlite.Store, today core.Date) core.Pence {
	for _, y := range Must(s.HostYears(t.Context(), core.ID{})) {
		if y.From == rooms.TaxYearOf(today).From {
			return y.Earned + y.OtherEarned
		}
	}
	return 0
}

// CautionsFor returns the warnings about a command as one text.
func CautionsFor(t *testing.T, s *sqlite.Store, c command.Command) string {
	return strings.Join(caution.Load(t.Context(), s, c).Sentences(caution.Read), " ")
}

// TaskText writes out someone's tasks as "quiet: title. detail".
func TaskText(t testing.TB, s *sqlite.Store, q today.Query) string {
	q.Every, q.Limit = true, 100
	var all strings.Builder
	for _, task := range Must(s.Agenda(t.Context(), q)).Tasks {
		fmt.Fprintf(&all, "[%s] %s. %s %s\n", task.Quiet, task.Title, task.Detail, task.Also)
	}
	return all.String()
}

// How [TaskText] writes the tasks about the first call to the guest.
const (
	AsksForCall = "[] Check that Adaeze Nwosu has arrived safely"
	SaysUnheard = "[] Nobody has heard from Adaeze Nwosu"
	CallIsOld   = "[old] Check that Adaeze Nwosu has arrived safely"
)
