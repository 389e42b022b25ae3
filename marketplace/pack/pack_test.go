package pack_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

func (w *world) roomPage(booking core.ID) (string, error) {
	page, err := pack.RoomPageFor(w.t.Context(), w.store, booking, core.ID{}, "", now)
	return fmt.Sprint(page.Sections), err
}

func TestTheAddressIsOnlyInThePackOfAConfirmedBooking(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	room := w.room(1)
	listing, err := w.store.RoomDetail(t.Context(), room)
	expect.NoError(t, err)
	w.do(rooms.ChangeRoom{Room: room, Facts: listing.Facts, Words: &rooms.RoomWords{Title: "Attic at 14 Elm Road", HouseRules: "Text 07700 900321"}})
	booking := w.do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{w.arrival}, Dates: core.Range{From: lands.Date(), To: lands.Date() + 28}}).Began[0]
	for _, step := range []struct {
		command   command.Command
		confirmed bool
	}{{bookings.AcceptBooking{Booking: booking}, false}, {bookings.ConfirmBooking{Booking: booking}, true}} {
		w.do(step.command)
		expect.Equal(t, strings.Contains(text(w.pack()), "14 Elm Road, Guildford"), step.confirmed)
		expect.Equal(t, slices.Contains(w.gaps(), "bed"), !step.confirmed)
		page, err := w.roomPage(booking)
		expect.NoError(t, err)
		expect.Contains(t, page, "£90 a week")
		expect.Lacks(t, page, "Elm Road")
		expect.Lacks(t, page, "900321")
	}
	w.do(bookings.CancelBooking{Booking: booking, Side: core.SideGuest})
	expect.Lacks(t, text(w.pack()), "Elm Road")
	_, err = w.roomPage(booking)
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestWhatThePackAndItsCalendarLeaveOut(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	w.confirmedBed(lands.Date())
	w.helper("Dario Vale", core.OfferPickup)
	ask := func(name string, kind core.OfferKind) core.ID {
		person := core.PersonOf(w.do(members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
		offer := w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Volunteer: person, Capacity: 1}}).Began[0]
		request := volunteers.AskVolunteer{Offer: offer, Arrival: w.arrival}
		if kind.OneOff() {
			request.At = landing(1, 15, 13)
		}
		return w.do(request).Began[0]
	}
	w.do(volunteers.AcceptPairing{Pairing: ask("Imran Shah", core.OfferWorship)})
	ask("Bindu Mathai", core.OfferBuddy) // who has not accepted
	w.do(arrivals.RecordAnswers{Arrival: w.arrival, Texts: map[core.Field]string{core.FieldWorries: "My debts"}})
	w.do(arrivals.EditPersonal{Arrival: w.arrival, Edit: func(p *core.Personal) { p.Note = "Has asthma" }})

	page := w.webPage()
	for _, private := range []string{"Vale", "Imran", "Bindu", "My debts", "asthma"} {
		expect.Lacks(t, page, private)
	}
	var calendar strings.Builder
	expect.NoError(t, w.pack().WriteCalendar(&calendar))
	for _, detail := range []string{"Anju", "Dario", "900123", "Elm Road", "Attic"} {
		expect.Contains(t, page, detail)
		expect.Lacks(t, strings.ReplaceAll(calendar.String(), "\r\n ", "")+w.pack().FileName(), detail)
	}

	w.do(arrivals.CloseArrival{Arrival: w.arrival})
	expect.Lacks(t, text(w.pack()), "Elm Road")
	expect.Equal(t, w.gaps(), []string{"closed"})
}

// pastoral is the store of someone who may read a journey, but is not one of its leads.
type pastoral struct{ *sqlite.Store }

func (p pastoral) Journey(ctx context.Context, id core.ID) (arrivals.Journey, error) {
	j, err := p.Store.Journey(ctx, id)
	j.Leads = false
	return j, err
}

func TestOnlyLeadsCreatePacksAndRoomPages(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	_, booking := w.confirmedBed(landing(1, 14, 9).Date())
	_, err := pack.Read(t.Context(), pastoral{w.store}, w.arrival, now)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	_, err = pack.RoomPageFor(t.Context(), pastoral{w.store}, booking, core.ID{}, "", now)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	cohort, err := pack.ReadCohort(t.Context(), pastoral{w.store}, []core.ID{w.arrival}, pack.Choices{}, now)
	expect.NoError(t, err)
	expect.Equal(t, []int{len(cohort.Members), len(cohort.Refused)}, []int{0, 1})
}

// world is a practice system with one nurse who lands at Heathrow.
type world struct {
	t       *testing.T
	store   *sqlite.Store
	arrival core.ID
	now     time.Time

	included core.Included // in the rent of new rooms
}

var now = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

func newWorld(t *testing.T, lands core.Instant) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	founding := setup.Founding{System: "Trial", Person: "Ada Price", Org: "RA2", Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w := &world{t: t, now: now}
	store, err := setup.Found(t.Context(), t.TempDir(), ref, founding, sqlite.Options{Now: func() time.Time { return w.now }})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	w.store = store
	w.arrival = w.do(arrivals.RecordArrival{Facts: nurse(lands), Personal: core.Personal{Given: "Anju", Family: "Kurian", Flight: "AI 161"}}).Began[0]
	return w
}

func nurse(lands core.Instant) core.ArrivalFacts {
	return core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Airport: "LHR", Nights: 28}
}

func landing(month time.Month, day, hour int) core.Instant {
	return core.InstantOf(time.Date(2027, month, day, hour, 0, 0, 0, core.London))
}

func (w *world) do(c command.Command) command.Receipt {
	w.t.Helper()
	receipt, err := w.store.Do(w.t.Context(), c)
	expect.NoError(w.t, err)
	return receipt
}

func (w *world) land(at core.Instant) {
	w.do(arrivals.ChangeArrival{Arrival: w.arrival, Facts: nurse(at)})
}

func (w *world) plan(step string, on core.Date) {
	w.do(arrivals.TickStep{Arrival: w.arrival, Step: step, State: core.StepPlanned, On: on})
}

func (w *world) pack() *pack.Pack {
	p, err := pack.Read(w.t.Context(), w.store, w.arrival, w.now)
	expect.NoError(w.t, err)
	return p
}

// text returns the headings and paragraphs, a line each.
func text(p *pack.Pack) string {
	var lines []string
	for _, s := range p.Document().Sections {
		lines = append(append(lines, s.Heading), s.Lines()...)
	}
	return strings.Join(lines, "\n")
}

// missing returns what a pack lacks, a line each.
func missing(p *pack.Pack) (lines string) {
	for _, item := range p.Missing() {
		lines += item.Text + "\n"
	}
	return lines
}
