package savefile_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestALeadsCalendarKeepsItsID(t *testing.T) {
	write := func(lead byte, day, landings int) string {
		var list savefile.List
		now := time.Date(2027, 3, day, 9, 0, 0, 0, time.UTC)
		for i := range landings {
			list.Landings = append(list.Landings, savefile.Landing{Arrival: core.ID{byte(i)}, At: core.InstantOf(now)})
		}
		var file strings.Builder
		expect.NoError(t, list.WriteCalendar(&file, command.Me{Actor: core.Actor{Person: core.ID{lead}}}, now))
		return file.String()
	}
	idOf := regexp.MustCompile(`X-WR-RELCALID:\S+`).FindString
	first := write(1, 2, 2)
	expect.Contains(t, first, "X-WR-CALNAME:Settle landings\r\n"+idOf(first)+"\r\nBEGIN:VEVENT")
	expect.Equal(t, idOf(write(1, 3, 3)), idOf(first))
	expect.Lacks(t, write(2, 2, 2), idOf(first))
	expect.Lacks(t, write(1, 2, 1), "X-WR-")
}
