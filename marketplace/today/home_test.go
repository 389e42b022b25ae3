package today_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// home is a Home page on Friday 15 January 2027. Ruth leads Ada, who lands at RXX on 19 February. Sam hosts and
// volunteers at RA2, where Maya is the coordinator and registrar. Ruth is the reader unless a case says otherwise.
type home struct {
	stubs
	today.Rows
	nameless                bool
	w                       *markettest.World
	ruth, sam, maya, reader *markettest.Device
	ada                     core.ID
	query                   today.Query

	// What lookups return. A booking that the world has is looked up there instead.
	arrival guests.ArrivalRow
	row     bookings.BookingRow
	titles  map[core.ID]string // by booking, where they differ from row
	room    *core.Room
	whole   *core.Booking
	keeper  command.KeeperRow
	calls   map[core.ID][]bookings.CallStatus
	journey *arrivals.Journey
	rent    []payment.Change
	unread  notice.UnreadableCause
}

var (
	morning         = at(0, 9)
	someID, otherID = core.ID{1}, core.ID{2}
	fortnight       = core.Range{From: friday + 35, To: friday + 49}
)

func newHome(t *testing.T) *home {
	w := markettest.NewWorldWith(t, markettest.Options{Now: morning.Time()})
	h := &home{w: w, maya: w.Founder, ruth: w.Join("Ruth", "RXX", core.RoleLead), query: today.Query{Limit: 50}}
	h.sam, h.reader, h.ada = w.Join("Sam", "RA2", core.RoleHost|core.RoleVolunteer), h.ruth, h.ruth.Arrival()
	h.arrival = guests.ArrivalRow{Arrival: h.ada, Name: "Ada", Org: "RXX", At: at(35, 6), Airport: "LHR"}
	h.row = bookings.BookingRow{Arrival: h.ada, Guest: "Ada", RoomTitle: "Attic", HostName: "Sam", Dates: fortnight}
	return h
}

func (h *home) View() command.View                                    { return h.reader.View() }
func (*home) OrgName(code string) string                              { return code }
func (*home) RoomTitle(core.ID) string                                { return "Attic" }
func (h *home) GuestName(_, id core.ID) string                        { return h.ArrivalName(id) }
func (h *home) ArrivalRow(core.ID) guests.ArrivalRow                  { return h.arrival }
func (h *home) Journey(core.ID) *arrivals.Journey                     { return h.journey }
func (h *home) CheckedBooking(id core.ID) (*core.Room, *core.Booking) { return h.Booking(id) }
func (*home) AddressKnown(core.ID) bool                               { return false }
func (h *home) Keeper(*core.Room) command.KeeperRow                   { return h.keeper }
func (*home) Entered(core.ID) core.Instant                            { return 0 }
func (h *home) Calls(id core.ID) []bookings.CallStatus                { return h.calls[id] }
func (h *home) OpenCalls() map[core.ID][]bookings.CallStatus          { return h.calls }
func (*home) Market() *cohort.Market                                  { return nil }
func (h *home) RentChanges(string) []payment.Change                   { return h.rent }
func (h *home) WhyNoAddress(core.ID) notice.UnreadableCause           { return h.unread }
func (h *home) WhyUnreadable(core.Ref) notice.UnreadableCause         { return h.unread }
func (*home) DescribePlan(p *coming.Plan)                             { p.LeadName = "Ruth" }
func (*home) OwnHelp(id core.ID) coming.Plan                          { return coming.Plan{ID: id, LeadName: "Ruth"} }
func (*home) WhoPays(core.ID) []string                                { return []string{"The trust pays."} }

func (h *home) Party(*core.Booking) ([]string, core.Needs) {
	if h.nameless {
		return nil, 0
	}
	return []string{"Ada"}, 0
}

func (h *home) PersonName(id core.ID) string {
	return map[core.ID]string{h.ruth.Person: "Ruth", h.sam.Person: "Sam", h.maya.Person: "Maya"}[id]
}

func (h *home) ArrivalName(id core.ID) string {
	if id == h.ada {
		return "Ada"
	}
	return "Bea"
}

func (h *home) BookingRow(id core.ID) bookings.BookingRow {
	row := h.row
	row.Booking = id
	if title, ok := h.titles[id]; ok {
		row.RoomTitle = title
	}
	return row
}

func (h *home) Booking(id core.ID) (*core.Room, *core.Booking) {
	if room, err := h.View().RoomOfBooking(id); err == nil {
		return room, h.w.Booking(id)
	}
	return h.room, h.whole
}

// book books Ada into a new room of Sam's.
func (h *home) book() core.ID { return h.ruth.Booked(h.sam, h.sam.Room(), h.ada, fortnight) }

func asSam(h *home)  { h.reader = h.sam }
func asMaya(h *home) { h.reader = h.maya }
func asIs(*home)     {}

func (h *home) agenda() today.Agenda { return today.AgendaOf(h, &h.Rows, h.query) }

// page writes out tasks, with their kinds in round brackets and their buttons in square ones.
func page(tasks []command.Task) (text string) {
	for _, task := range tasks {
		text += fmt.Sprintf("(%s) %s. %s %s%s", task.Kind, task.Title, task.Detail, task.Also, task.Why)
		for _, way := range task.Ways() {
			text += "[" + way.Label + "]"
		}
		text += "\n"
	}
	return text
}

const nothing = ""

// reads checks that a text has some phrases, separated by " … ". It must lack any that starts with "never ".
func reads(t *testing.T, text, phrases string) {
	t.Helper()
	if phrases == nothing {
		expect.Equal(t, text, nothing)
	}
	for phrase := range strings.SplitSeq(phrases, " … ") {
		if unwanted, never := strings.CutPrefix(phrase, "never "); never {
			expect.Lacks(t, text, unwanted)
		} else {
			expect.Contains(t, text, phrase)
		}
	}
}

type homeCases []struct {
	name    string
	change  func(*home)
	phrases string // see reads
}

// checkHome starts each case afresh from the same situation, and checks the reader's tasks.
func checkHome(t *testing.T, start func(*home), cases homeCases) {
	t.Helper()
	checkText(t, func(h *home) string { return page(h.agenda().Tasks) }, start, cases)
}

func checkText(t *testing.T, text func(*home) string, start func(*home), cases homeCases) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			h := newHome(t)
			start(h)
			c.change(h)
			reads(t, text(h), c.phrases)
		})
	}
}
