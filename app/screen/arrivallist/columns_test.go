package arrivallist_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// The columns of a sheet without any of the lead's own. Those start at packColumn.
const (
	landingColumn = iota + 1
	bedColumn
	untilColumn
	rentColumn
	pickupColumn
	buddyColumn
	packColumn
	notesColumn
)

// welcomed is Maria, who landed yesterday and has moved in with Pat. Gary met her, and Liza is her buddy.
type welcomed struct {
	*smallscheme.Scheme
	maria, pat, room, stay core.ID
}

func newWelcomed(t *testing.T) *welcomed {
	w := &welcomed{Scheme: smallscheme.New(t)}
	w.maria, w.pat = w.GuestWithNote("Maria", 1, "Visa awaited"), w.Member("Pat Lane")
	w.room = w.Room(w.pat)
	w.stay = w.Book(w.room, w.maria, 1)
	for name, facts := range map[string]core.OfferFacts{
		"Gary Webb": {Kind: core.OfferPickup, Airports: []string{"LHR"}}, "Liza Cruz": {Kind: core.OfferBuddy},
	} {
		facts.Volunteer, facts.Capacity = w.Member(name), 1
		offer := w.Do(w.Founder, volunteers.MakeOffer{Facts: facts}).Began[0]
		w.Do(w.Founder, volunteers.AnswerPairing{Pairing: w.Do(w.Founder, volunteers.AskVolunteer{Offer: offer, Arrival: w.maria}).Began[0], Accept: true})
	}
	w.Now = w.Now.AddDate(0, 0, 2)
	w.Do(w.Founder, bookings.MarkArrived{Booking: w.stay, On: w.Today() - 1})
	return w
}

func (w *welcomed) open(on *storetest.Computer) *uitest.Desk {
	desk := w.Desk(on)
	desk.Put(arrivallist.Open(desk, on.Store, ui.To(ui.PageArrivals)))
	return desk
}

var privateWords = []string{"Pat", "Gary", "Liza", "Visa awaited", "Juniper"}

func TestArrivalsNamesTheHostDriverAndBuddy(t *testing.T) {
	w := newWelcomed(t)
	cells := grid(w.open(w.Founder)).Cells(0)
	expect.Equal(t, cells[bedColumn:packColumn], []xwidget.Cell{
		{Text: "With Pat Lane"}, {Text: "3 Feb"}, {Text: "£110", Secondary: "a week"}, {Text: "Gary Webb"}, {Text: "Liza Cruz"},
	})
	expect.Equal(t, cells[packColumn], xwidget.Cell{Text: "None sent"})
	expect.Equal(t, cells[notesColumn].Secondary, "Visa awaited", "under the warnings")
}

func TestADriverFromOutsideSettleIsNamed(t *testing.T) {
	w := &welcomed{Scheme: smallscheme.New(t)}
	guest := w.Guest("Maria", 9)
	w.Do(w.Founder, arrivals.Arrange{Arrival: guest, Gap: core.GapPickup})
	w.Do(w.Founder, arrivals.EditPersonal{Arrival: guest, Edit: func(p *core.Personal) { p.MetBy = "Jo Marsh" }})
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[pickupColumn].Text, "Jo Marsh")
}

func TestARoomWithoutSafetyDatesNeedsCheckingBeforeAndAfterTheLanding(t *testing.T) {
	w := &welcomed{Scheme: smallscheme.New(t)}
	room := w.Room(w.Member("Pat Lane"), func(c *rooms.ListRoom) {
		c.Safety, c.Facts.Pending, c.Facts.Import = rooms.RoomSafety{}, true, core.ImportKey(core.AggregateRoom, w.Founder.Org, "R1")
	})
	notices, err := w.Founder.Notices(t.Context(), w.Book(room, w.Guest("Kwame", 1), 1))
	expect.NoError(t, err)
	w.Do(w.Founder, notices[len(notices)-1].Told(core.InstantOf(w.Now)))
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[bedColumn], xwidget.Cell{Text: "From 6 Jan", Warning: "No safety dates", Secondary: "Pat Lane"})
	w.Now = w.Now.AddDate(0, 0, 1).Add(12 * time.Hour)
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[bedColumn], xwidget.Cell{Text: "With Pat Lane", Secondary: "No room safety dates"})
}

func TestNamesAreOnlyForThoseWhoMayKnowThem(t *testing.T) {
	w := newWelcomed(t)
	sees := func(on *storetest.Computer) bool {
		list, err := on.Roster(t.Context(), roster.Filter{First: 10, Private: true})
		expect.NoError(t, err)
		if len(list.People) == 0 {
			return false
		}
		p := list.People[0]
		return p.Private.Names != nil || p.Private.Stay != roster.Stay{} || p.Stay != arrivals.PresentStay{} || p.Private.Own != nil
	}
	setCell(w.Scheme, w.maria, "Ward", "Juniper")
	org := w.Founder.Org
	colleague := w.Join("Lea Second", org, core.RoleLead)
	expect.Equal(t, sees(colleague), true, "a lead at her trust")
	expect.Equal(t, sees(w.Join("Cora Third", "RTP", core.RoleCoordinator)), true, "a coordinator")
	expect.Equal(t, sees(w.Join("Otto Other", "RTP", core.RoleLead)), false, "another trust's lead")

	w.Do(w.Founder, members.ChangeRoles{Person: w.pat, Org: org, Roles: core.RoleHost | core.RoleLead})
	pat := w.Invite(w.Founder, members.InvitePerson{Person: w.pat})
	expect.Equal(t, sees(pat), false, "her host")
	w.Do(w.Founder, bookings.MarkLeft{Booking: w.stay, On: w.Today()})
	w.Book(w.Room(w.Member("Ruth Bell")), w.maria, 0)
	expect.Equal(t, grid(w.open(colleague)).Cells(0)[bedColumn].Text, "With Ruth Bell")
	expect.Equal(t, sees(pat), false, "her former host")

	w.Do(w.Founder, safety.StopPlacements{Subject: w.pat})
	expect.Equal(t, []bool{sees(w.Founder), sees(colleague), sees(pat)}, []bool{false, false, false}, "after a move for her safety")
}

func TestSavedListsAndWardSheetsHaveNoNamesOrNotes(t *testing.T) {
	w := newWelcomed(t)
	w.Do(w.Founder, arrivals.NameTeam{Arrival: w.maria, Role: core.TeamManager, Name: "Cleo Marsh"})
	setCell(w.Scheme, w.maria, "Ward", "Juniper")
	list := fmt.Sprint(savedRows(t, w.open(w.Founder)))

	desk := w.open(w.Founder)
	desk.Pick = filepath.Join(t.TempDir(), "starters")
	uitest.Press(t, desk, "Save this list")
	uitest.All[*xwidget.CheckBox](desk.Dialogs[0].Content)[0].Checked = true // which is only for a spreadsheet
	links := uitest.All[*xwidget.Link](desk.Dialogs[0].Content)
	links[len(links)-1].OnTapped()
	files, err := filepath.Glob(filepath.Join(desk.Pick, "*.pdf"))
	expect.NoError(t, err)
	pdf, err := os.ReadFile(files[0])
	expect.NoError(t, err)

	for _, file := range []string{list, expect.PDFPages(t, string(pdf))[0]} {
		expect.Contains(t, file, "Maria Example")
		for _, words := range privateWords {
			expect.Lacks(t, file, words)
		}
	}
	expect.Lacks(t, expect.PDFPages(t, string(pdf))[0], "£")
}

func TestABuddyWhoIsOnlyWrittenDownIsNamedWithoutAWarning(t *testing.T) {
	w := &welcomed{Scheme: smallscheme.New(t)}
	w.Do(w.Founder, arrivals.EditPersonal{Arrival: w.Guest("Maria", 9), Edit: func(p *core.Personal) { p.Buddy = "Liza Cruz" }})
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[buddyColumn], xwidget.Cell{Text: "Liza Cruz"})
}

func TestWhoMetAGuestIsShownOnceTheyHaveLanded(t *testing.T) {
	w := &welcomed{Scheme: smallscheme.New(t)}
	w.Do(w.Founder, arrivals.EditPersonal{Arrival: w.Guest("Maria", 1), Edit: func(p *core.Personal) { p.MetBy = "Karen" }})
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[pickupColumn].Tag, "No pickup", "a name alone arranges nothing")
	w.Now = w.Now.AddDate(0, 0, 3)
	expect.Equal(t, grid(w.open(w.Founder)).Cells(0)[pickupColumn], xwidget.Cell{Text: "Karen"})
}
