package home_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestALineLeadsToTheLastTaskOfItsKind(t *testing.T) {
	s := smallscheme.New(t)
	guests(s, 21, 15)
	w := open(s, s.Founder)
	w.show(w.leadsTo("Find beds"))
	w.wants("Showing 1 to 20")
	w.lacks("Guest 15-21", "Previous page")
	w.show(w.leadsTo("Next page"))
	w.wants("Guest 15-21", "Previous page")
	w.lacks("Guest 15-20", "Next page")
}

func TestArrivalsAndDeparturesAreRecordedInADialog(t *testing.T) {
	s := smallscheme.New(t)
	theirs := s.As(s.Join("Megan Price", "RXX", core.RoleLead)) // a guest's own lead records the arrival in a call
	booking := theirs.Book(s.Room(s.Member("Hana Host")), theirs.Guest("Ada", 1), 1)
	for _, step := range []struct {
		daysLater int
		label     string
	}{{3, "They arrived"}, {27, "They left"}} {
		s.Now = s.Now.AddDate(0, 0, step.daysLater)
		w := open(s, s.Founder)
		w.show(homePage.Set("tasks", "all"))
		w.press(step.label)
		expect.Equal(t, w.LastDialog().Title, step.label)
		s.Do(s.Founder, bookings.MarkArrived{Booking: booking, On: s.Booking(booking).Dates.From})
	}
}

func TestFirstStepsReplaceTheZerosUntilDoneOrSkipped(t *testing.T) {
	s := smallscheme.New(t)
	w := open(s, s.Founder)
	expect.Len(t, uitest.All[*xwidget.StatTile](w.Page()), 0)
	uitest.Find(w.Page(), func(l *xwidget.Link) bool { return strings.HasPrefix(l.Text, "Show later steps") }).OnTapped()
	expect.Equal(t, w.leadsTo("View rent cap"), ui.To(ui.PageCap))
	w.press(today.KindOf(today.StepFolder).Button)
	expect.Equal(t, w.LastDialog().Title, forms.FolderLabel)
	w.screen.(ui.Reloader).Reload(core.Change{})
	w.lacks("Check the rent cap")
	for range today.FirstSteps() {
		if skip := uitest.Button(w.Page(), "Skip"); skip != nil {
			skip.Tapped(nil)
		}
	}
	w.lacks("Get started")
	w.wants("Staying now 0")
}

func TestArrivalsThatDoNotFitAreCounted(t *testing.T) {
	s, tom := withLead(t)
	guests(s, 9, 0)
	open(s, tom).wants("9 people are arriving today or tonight")
}

func TestHostsAndVolunteersDoNotSeeALeadsFigures(t *testing.T) {
	s := smallscheme.New(t)
	hana := s.Join("Hana Host", "RA2", core.RoleHost|core.RoleVolunteer)
	s.MoveIn(s.Room(hana.Person), s.Guest("Ada", 1))
	w := open(s, hana)
	w.wants("Ada Example")
	expect.Len(t, uitest.All[*xwidget.StatTile](w.Page()), 0)
}

func TestAGuardianIsNeverToldThatThereIsNothingToDo(t *testing.T) {
	s := smallscheme.New(t)
	guardian := s.Join("Gail Guard", "RA2", core.RoleGuardian)
	skipFirstSteps(t, guardian)
	w := open(s, guardian)
	w.wants("Check Speak up for concerns", "Concerns that colleagues raise never appear on the Home page")
	w.lacks("no tasks")
	expect.Equal(t, w.leadsTo("Check for concerns"), ui.To(ui.PageSpeakUp).Set("show", "concerns"))
}

func TestACoordinatorWhoIsAGuardianHasReminders(t *testing.T) {
	s := smallscheme.New(t)
	open(s, s.Join("Gail Guard", "RA2", core.RoleGuardian|core.RoleCoordinator)).wants("Reminders", "Check for concerns")
}

func TestAVolunteerWhoseCardsFailIsLedToTheirOwnPage(t *testing.T) {
	s := smallscheme.New(t)
	tomasz := s.Join("Tomasz Nowak", "RA2", core.RoleVolunteer)
	offer := s.Offer(tomasz.Person, core.OfferMentor, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 4 })
	for _, guest := range guests(s, 4, 30) {
		s.Ask(offer, guest)
	}
	w := open(s, tomasz)
	w.Put(home.New(w.Desk, w.store, homePage, failing{volunteering.Section(w.Desk, w.store)}))
	w.lacks("Staying now")
	expect.Equal(t, w.leadsTo("View requests"), ui.To(ui.PageWelcome).Set("view", "mine"))
}

func TestAReadOnlyComputerSaysSo(t *testing.T) {
	s := smallscheme.New(t)
	open(s, s.Founder).lacks("You cannot make changes")
	s.Online = nil
	copied := filepath.Join(s.Founder.Dir(), "settle.db") // without its keys
	store, _, err := sqlite.Restore(t.Context(), copied, t.TempDir(), sqlite.Restoring{Options: s.Options()})
	restored := s.Add(store, err)
	open(s, restored).wants("You cannot make changes")
}

func TestAnIncidentIsAboveEverythingElse(t *testing.T) {
	s, tom := withLead(t)
	guests(s, 9, 0)
	incident := s.Do(tom, safety.Report{Person: s.Member("Hana Host"), Kind: safety.KindSafety, Text: "She shouted."}).Began[0]
	w := open(s, s.Founder)
	w.wantsInOrder("Safety incident", "Guest 0-", today.ArrivingHeadline(9))
	expect.Equal(t, strings.Count(uitest.Painted(w.Page()), "Safety incident"), 1)
	expect.Equal(t, w.leadsTo("View incident"), ui.ToID(ui.PageIncident, incident))
}

func TestATaskForLaterKeepsItsDetail(t *testing.T) {
	s, tom := withLead(t)
	s.Guest("Ada", 1)
	s.Guest("Bola", 15)
	expect.Equal(t, open(s, tom).lines()[2:], []string{
		"Today", "Ada Example arrives tomorrow and has no bed", "Find a room for 28 nights. They also need a pickup from London Heathrow.",
		"This week", "Bola Example arrives on Wednesday 20 January and has no bed", "Find a room for 28 nights.",
	})
}

func TestTheLineOfMissingBedsGoesBetweenSafetyAndOtherTasks(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Member("Hana Host")
	s.MoveIn(s.Room(host), s.Guest("Ada", 1))
	s.Do(s.Founder, safety.StopPlacements{Subject: host})
	s.Book(s.Room(s.Member("Ivy Host")), s.Guest("Cy", 0), 0)
	guests(s, 6, 4)
	open(s, s.Founder).wantsInOrder("Ada Example", "6 people need a bed", "Cy Example")
}

func TestALineWithATaskForTodayIsNotUnderThisWeek(t *testing.T) {
	s, tom := withLead(t)
	for i, guest := range guests(s, 9, 1) {
		s.Book(s.Room(s.Member(fmt.Sprint("Host ", i))), guest, 1) // and nobody has told the host
	}
	guests(s, 4, 15)
	open(s, tom).wantsInOrder("9 people to phone", "This week", "4 people need a bed")
}

func TestHelpCoversOnlyTheReadersJob(t *testing.T) {
	for roles, want := range map[core.Roles][]string{
		core.RoleGuardian:  {"Today", "Your other tasks", "Concerns", "Keyboard"},
		core.RoleVolunteer: {"Today", "Your other tasks", "Coming up", "Keyboard"},
		core.RoleHost:      {"Today", "Your other tasks", "Coming up", "Double bookings", "Late answers", "Keyboard"},
	} {
		s := smallscheme.New(t)
		w := open(s, s.Join("Siân Rees", "RA2", roles))
		expect.Equal(t, strings.Contains(fmt.Sprint(w.screen.(ui.Helper).Help()), "Check the Speak up page"), roles == core.RoleGuardian, roles)
		w.show(homePage.Set("tasks", "all"))
		var headings []string
		for _, section := range w.screen.(ui.Helper).Help() {
			headings = append(headings, section.Heading)
		}
		expect.Equal(t, headings, want)
	}
}

func TestATrustsLineOpensWhatItCounts(t *testing.T) {
	s := smallscheme.New(t)
	cora := s.Join("Cora Lane", "RA2", core.RoleCoordinator)
	s.MoveIn(s.Room(s.Member("Hana Host")), s.Guest("Ada", 1))
	s.Now = s.Now.AddDate(0, 0, 16) // so Ada's stay is about to end
	s.Request(s.Room(s.Member("Ivy Host")), s.Guest("Bola", 15), 15)
	guests(s, 8, 4)
	w := open(s, cora)
	expect.Equal(t, w.leadsTo("Find beds").Get("own"), "yes")
	w.lacks("View tasks")
	uitest.Unfold(w.Page())
	expect.Equal(t, w.leadsTo("View arrivals").Get("show"), "gaps")
	expect.Equal(t, w.leadsTo("View tasks").Get("trust"), "RA2")
	w.show(w.Routes[0])
	w.wants("Bola Example")
	w.lacks("Guest 4-")
}

func TestAnOfferedRoomIsAboveTheFirstSteps(t *testing.T) {
	s := smallscheme.New(t)
	offerRoom(s)
	open(s, s.Founder).wantsInOrder("Hana Host has offered a room in GU2", "Get started")
}

func TestGuestsWhoseArrivalIsNotRecordedAreAboveTheFirstSteps(t *testing.T) {
	s := smallscheme.New(t)
	for i, guest := range guests(s, 4, 1) {
		s.Book(s.Room(s.Member(fmt.Sprint("Host ", i))), guest, 1)
	}
	s.Now = s.Now.AddDate(0, 0, 20)
	open(s, s.Founder).wantsInOrder("Nobody has heard from 4 guests", "Get started")
}

func TestRemindersGoWhenDismissed(t *testing.T) {
	s := smallscheme.New(t)
	w := open(s, s.Founder)
	w.wants("Newer average rents are available")
	w.press("Dismiss")
	w.lacks("Newer average rents are available")

	s.Now = s.Now.AddDate(1, 0, 0)
	w = open(s, s.Founder)
	w.wants("Ask IT to update Settle")
	w.press("Hide for this tax year")
	w.lacks("Ask IT to update Settle")
}

// underToday returns the words of the first card.
func underToday(s *smallscheme.Scheme) string {
	_, words, _ := strings.Cut(uitest.Said(open(s, s.Founder).Page()), "Today")
	for _, next := range []string{"This week", "Other tasks", "Your tasks", "Get started"} {
		words, _, _ = strings.Cut(words, next)
	}
	return words
}

func TestACallThatIsDueTodayIsUnderToday(t *testing.T) {
	s := smallscheme.New(t)
	kwame := s.Guest("Kwame", -1)
	booking := s.Book(s.Room(s.Member("David Hart")), kwame, 0)
	for _, task := range []string{"right to rent", "Check that Kwame Example has arrived safely"} {
		expect.Contains(t, underToday(s), task)
	}

	s.Do(s.Founder, bookings.MarkArrived{Booking: booking, On: s.Today()})
	j, err := s.Founder.Journey(t.Context(), kwame)
	expect.NoError(t, err)
	s.Do(s.Founder, j.Tick("checkin_1", core.StepDone, 0))
	s.Do(s.Founder, arrivals.PlanNextHome{Arrival: kwame, Home: core.NextHome{State: core.HomeNotNeeded}})
	s.Now = s.Now.AddDate(0, 0, 26)
	expect.Lacks(t, underToday(s), "after 4 weeks")
	s.Now = s.Now.AddDate(0, 0, 1)
	expect.Contains(t, underToday(s), "Catch up with Kwame Example after 4 weeks")
}
