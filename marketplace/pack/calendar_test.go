package pack_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

type event struct {
	title, start, status string
	sequence             int
}

// eventsOf reads a calendar file, by UID.
func eventsOf(t *testing.T, p *pack.Pack) map[string]event {
	t.Helper()
	var file strings.Builder
	expect.NoError(t, p.WriteCalendar(&file))
	all := map[string]event{}
	for _, text := range strings.Split(strings.ReplaceAll(file.String(), "\r\n ", ""), "BEGIN:VEVENT")[1:] {
		field := func(name string) string {
			return regexp.MustCompile(`\n` + name + `[^:]*:([^\r]*)`).FindStringSubmatch(text)[1]
		}
		sequence, err := strconv.Atoi(field("SEQUENCE"))
		expect.NoError(t, err)
		all[field("UID")] = event{field("SUMMARY"), field("DTSTART"), field("STATUS"), sequence}
	}
	return all
}

func (w *world) event(title string) event {
	for _, e := range eventsOf(w.t, w.pack()) {
		if strings.Contains(e.title, title) {
			return e
		}
	}
	return event{}
}

func TestALaterCalendarUpdatesTheSameEvents(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	before := eventsOf(t, w.pack())
	for _, change := range []func(){
		func() { w.plan("induction", core.NewDate(2027, 1, 25)) },
		func() { w.plan(core.DayStart, core.NewDate(2027, 1, 25)) },
		func() { w.land(landing(2, 2, 19)) },
		func() { w.do(arrivals.TickStep{Arrival: w.arrival, Step: "induction"}) },
		func() { w.do(arrivals.CloseArrival{Arrival: w.arrival}) },
	} {
		change()
		after := eventsOf(t, w.pack())
		for uid, old := range before {
			expect.Contains(t, after[uid].title, strings.TrimPrefix(old.title, "Cancelled: "))
			expect.AtLeast(t, after[uid].sequence, old.sequence+1, old.title)
		}
		before = after
	}
}

func TestOnlyArrangedAppointmentsAreShown(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	for _, title := range []string{"Induction", "guardian", "first night", "first week", "town", "working day"} {
		expect.Equal(t, w.event(title).title, "")
	}
	w.plan("induction", core.NewDate(2027, 1, 25))
	expect.Equal(t, w.event("Induction").start+" "+w.event("Induction").status, "20270125 CONFIRMED")
	w.land(landing(2, 2, 19))
	expect.Equal(t, w.event("Induction").status, "CANCELLED", "the flight has moved past it")
}

func TestErrandsAvoidHolidays(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	for _, first := range []core.Date{core.NewDate(2027, 3, 18), core.NewDate(2027, 12, 17)} {
		for lands := first; lands < first+16; lands++ {
			w.land(core.InstantOf(lands.Time().Add(9 * time.Hour)))
			for _, title := range []string{"bank account", "GP"} {
				day, err := time.Parse("20060102", w.event(title).start)
				expect.NoError(t, err)
				expect.Equal(t, core.DateOf(day).IsWorkingDay() && core.DateOf(day) > lands, true, title+" after "+lands.String())
			}
			start := w.event("SIM").start
			expect.Equal(t, start == "20271225" || start == "20270328", false, "shops are closed")
		}
	}
	w.plan("bank", core.NewDate(2028, 1, 3))
	expect.Equal(t, w.event("bank account").start, "20280104")
	expect.Contains(t, missing(w.pack()), "planned for 3 January 2028, which is a bank holiday")
}

func TestNoonIsShownOnlyOnceItIsConfirmed(t *testing.T) {
	w := newWorld(t, landing(1, 14, 12))
	expect.Equal(t, w.event("You land").start, "20270114")
	p := w.pack()
	expect.Lacks(t, text(p), "12:00")
	p.Noon = true
	expect.Contains(t, text(p), ", 12:00 UK time")
}
