package inherited_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/inherited"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// scheme has one lead, who set up the system. Its hosts have no computers.
type scheme struct {
	*storetest.World
	lead *storetest.Computer
}

func newScheme(t *testing.T) scheme {
	w := &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}
	f := markettest.Founding(core.DateOf(w.Now))
	return scheme{w, w.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Orgs: f.Orgs, Cap: f.Cap, Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead,
	}, w.Options()))}
}

func (s scheme) today() core.Date { return core.DateOf(s.Now) }

func (s scheme) wait(days int) { s.Now = s.Now.AddDate(0, 0, days) }

func (s scheme) row(name string, daysAgo, nights int) imports.ImportArrival {
	lands := core.InstantOf(s.Now.AddDate(0, 0, -daysAgo))
	return imports.ImportArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Airport: "LHR", Nights: nights},
		Personal: core.Personal{Given: name, Family: "Kurian"},
		Journey:  &arrivals.ImportedJourney{BeforeSettle: true},
	}
}

func (s scheme) room(host string) core.ID {
	person := core.PersonOf(s.Do(s.lead, members.InvitePerson{Name: host, Org: "RA2", Roles: core.RoleHost}).Refs[0])
	s.Do(s.lead, safety.Approve{People: []core.ID{person}, Checks: safety.UsualPolicy().Host})
	home := s.Do(s.lead, rooms.AddHome{For: person, LodgerLimit: 1, Address: host + " House, Elm Road"}).Began[0]
	return s.Do(s.lead, rooms.ListRoom{
		For: person, Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Declared: core.Declaration{Premises: core.MainHome, Consents: true},
		Facts:  core.RoomFacts{Home: home, HostOrg: "RA2", Outcode: "GU1", Area: "Guildford", Guests: 1, Shared: core.SharedYes, Guards: core.Furnished},
		Safety: rooms.RoomSafety{VouchedBy: "HR", Gas: s.today(), SmokeAlarm: s.today(), COAlarm: s.today()},
	}).Began[0]
}

// staying adds a tracker's guest, who has lived with a host since they landed.
func (s scheme) staying(name string, daysAgo, daysLeft int) core.ID {
	guest := s.Do(s.lead, s.row(name, daysAgo, daysAgo+daysLeft)).Began[0]
	nights := core.Range{From: s.today() - core.Date(daysAgo), To: s.today() + core.Date(daysLeft)}
	s.Do(s.lead, bookings.BookCurrentStay{Room: s.room(name[:1] + "lla Holt"), Arrivals: []core.ID{guest}, Nights: nights})
	return guest
}

func (s scheme) journey(guest core.ID) *arrivals.Journey {
	return new(storetest.Must(s.lead.Journey(s.T.Context(), guest)))
}

// tasks returns the titles of the tasks about guests, with the quiet ones.
func (s scheme) tasks() (titles []string) {
	for _, t := range storetest.Must(s.lead.Agenda(s.T.Context(), today.Query{Every: true, Limit: 100})).Tasks {
		if topic := today.KindOf(t.Kind).Topic; slices.Contains([]today.Topic{today.TopicArrival, today.TopicBed, today.TopicBooking, today.TopicCalls}, topic) {
			titles = append(titles, t.Title)
		}
	}
	return titles
}

func (s scheme) waiting() []inherited.Guest {
	return storetest.Must(inherited.Waiting(s.T.Context(), s.lead))
}

func (s scheme) paper(internal bool) string {
	p := storetest.Must(progress.Read(s.T.Context(), s.lead, s.Now))
	var text strings.Builder
	expect.NoError(s.T, report.WriteTable(&text, storetest.Must(p.BoardPaper(s.T.Context(), progress.PaperPeriod{SinceStart: true, Internal: internal}))))
	return strings.Join(strings.Fields(text.String()), " ")
}

func TestWhoIsInherited(t *testing.T) {
	s := newScheme(t)
	add := func(by *storetest.Computer, daysAgo int, byTracker bool) core.Date {
		row := s.row("Ana", daysAgo, 28)
		row.Facts.Org, row.Journey.BeforeSettle = by.Org, byTracker
		return s.journey(s.Do(by, row).Began[0]).Inherited
	}
	expect.Equal(t, add(s.lead, 1, false), s.today(), "on the system's first day")
	expect.Equal(t, add(s.lead, 0, true), 0, "landing today")

	s.wait(30)
	expect.Equal(t, add(s.lead, 5, false), 0, "entered late")
	expect.Equal(t, add(s.lead, 5, true), s.today(), "from a tracker")
	expect.Equal(t, add(s.lead, -5, true), 0, "still to come")
	expect.Equal(t, add(s.Invite(s.lead, members.InvitePerson{Name: "Tom Ward", Org: "RXX", Roles: core.RoleLead}), 5, false), s.today(), "on a new trust's first day")
	expect.Equal(t, add(s.Invite(s.lead, members.InvitePerson{Name: "Una Ward", Org: "RA2", Roles: core.RoleLead}), 5, false), 0, "on a second lead's first day")

	row := s.row("Bea", 5, 28)
	row.Journey.BeforeSettle = false
	row.Arrival = s.Do(s.lead, row).Began[0]
	row.Journey.BeforeSettle = true
	s.Do(s.lead, row)
	expect.Equal(t, s.journey(row.Arrival).Inherited, 0, "a tracker has someone who was already in Settle")
}

func TestARunningSchemeOpensWithOnlyTodaysWork(t *testing.T) {
	for _, short := range []bool{false, true} {
		s := newScheme(t)
		s.Do(s.lead, arrivals.ChooseSteps{Short: short})
		s.wait(40)
		s.staying("Ana", 100, 40)
		s.staying("Bea", 15, 30)
		s.staying("Cora", 13, 30)
		s.staying("Dina", 50, 8)
		moved := s.Do(s.lead, s.row("Eve", 20, 15)).Began[0]
		s.Do(s.lead, bookings.NoteStay{Room: s.room("Ella Holt"), Arrivals: []core.ID{moved}, Nights: core.Range{From: s.today() - 20, To: s.today() - 5}})

		expect.Equal(t, s.tasks(), []string{
			"Check that Cora Kurian has arrived safely",
			"Confirm what was done for 5 guests before Settle",
			"Dina Kurian has no home recorded from " + (s.today() + 8).Long(),
		}, short)
	}
}

func TestConfirmingEndsTheTaskAndLeavesTheChecksThatWereNotMade(t *testing.T) {
	s := newScheme(t)
	ana := s.staying("Ana", 60, 40)
	bea := s.staying("Bea", 40, 40)
	expect.Equal(t, s.journey(ana).Step("induction").Note(s.today()), "Not recorded (before Settle)")

	waiting := s.waiting()
	s.Do(s.lead, inherited.Answer{Guests: waiting[:1], WereDone: true, Checks: waiting[0].Checks}.Command())
	s.Do(s.lead, inherited.Answer{Guests: waiting[1:]}.Command())
	expect.Equal(t, s.tasks(), []string{"Check Bea Kurian’s right to rent now (it was due before " + (s.today() - 40).Long() + ")"})
	j := s.journey(ana)
	expect.Equal(t, j.Step("induction").Note(s.today()), "Done before Settle")
	expect.Equal(t, j.Step("right_to_rent").Status, arrivals.StatusDone)
	expect.Equal(t, j.Step("named_pastoral").NotRecorded, true, "it needs a name")
	expect.Equal(t, j.Heard, 0, "nobody has spoken to her today")
	expect.Equal(t, s.journey(bea).Step("induction").NotRecorded, true)

	s.Do(s.lead, j.Tick("induction", core.StepOpen, 0))
	expect.Equal(t, s.journey(ana).Step("induction").Status, arrivals.StatusOpen)
	s.Do(s.lead, inherited.Undo([]core.ID{bea}))
	expect.Len(t, s.waiting(), 1)
}

func TestOnlyWhatWasDueSinceIsInAShare(t *testing.T) {
	s := newScheme(t)
	s.wait(40)
	ana := s.staying("Ana", 70, 40)
	s.staying("Bea", 2, 40)
	s.Do(s.lead, arrivals.TickStep{Arrival: ana, Step: "welcome_call", State: core.StepDone})
	for _, internal := range []bool{true, false} {
		for _, blame := range []string{"without being approved", "No first call", "support is low", "no right to rent", "No guest’s answer"} {
			expect.Lacks(t, s.paper(internal), blame)
		}
	}
	expect.Contains(t, s.paper(false), "Some guests arrived before Settle had their records.")

	s.wait(35)
	expect.Contains(t, s.paper(true), "2 guests arrived before Settle had their records.")
	expect.Contains(t, s.paper(true), "Hosts approved for the whole stay 2 of 2")
	people := storetest.Must(s.lead.Arrived(t.Context(), support.Filter{Landed: core.Range{To: s.today()}, Detail: support.Steps}))
	expect.Equal(t, people.Count("welcome_call"), support.Count{})
	expect.Equal(t, people.Count("induction"), support.Count{Due: 1}, "Bea's was due after she was added")
}
