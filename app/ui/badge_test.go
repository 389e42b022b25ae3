package ui_test

import (
	"testing"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestAHostsBadgeCountsTodayAndRequestsToAnswer(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	room := s.Room(host.Person)
	s.Do(host, bookings.RecordRightToRent{Booking: s.Book(room, s.Guest("Ada", 1), 1)})
	s.Request(room, s.Guest("Bola", 40), 40)
	s.Book(s.Room(host.Person), s.Guest("Chi", 10), 10) // whose check can wait
	all, err := host.Agenda(t.Context(), today.Query{})
	expect.NoError(t, err)
	expect.Equal(t, all.TotalTasks, 3)
	expect.Equal(t, openBench(t, s, host, ui.InlineWork()).item("Home").Count, 2)
}
