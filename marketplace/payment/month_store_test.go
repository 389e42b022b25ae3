package payment_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

var rentHistories = flag.Uint64("rents", 0, "how many histories TestRentHistories plays")

// TestRentHistories checks a real store against a model that counts single nights:
//   - Every owed night of a finished month is in exactly one list, or a task names its month.
//   - Each export has what version 0.5.0 would put in it, whatever has been copied or marked as paid.
//   - The host sees exactly what has been sent and paid.
//   - A lead is warned exactly when a night that has been slept changes payer.
func TestRentHistories(t *testing.T) {
	for seed := range cmp.Or(*rentHistories, expect.Rounds[uint64](10)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := newRentHistory(t, seed)
			steps := []func(){h.wait, h.wait, h.book, h.changePayer, h.shorten, h.export, h.export, h.saveCopy, h.pay, h.payOutside}
			h.book()
			for range 30 {
				steps[h.random.IntN(len(steps))]()
				h.check()
			}
		})
	}
}

type rentNight struct {
	booking core.ID
	date    core.Date
}

type rentStay struct {
	id        core.ID
	nights    core.Range
	guestPays bool
	host      core.ID
}

type rentHistory struct {
	t      *testing.T
	random *rand.Rand
	store  *sqlite.Store
	clock  *storetest.Clock
	began  core.Date
	org    string // that pays

	stays []*rentStay
	lists map[core.Date][]core.RentRow // the latest of each month
	paid  map[core.Date]core.Pence
}

func newRentHistory(t *testing.T, seed uint64) *rentHistory {
	h := &rentHistory{t: t, random: rand.New(rand.NewPCG(seed, 1)), lists: map[core.Date][]core.RentRow{}, paid: map[core.Date]core.Pence{}}
	h.store, h.clock = storetest.Found(t)
	h.began, h.org = h.today(), "RA2"
	storetest.Do(t, h.store, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	return h
}

func startOfMonth(day core.Date) core.Date { return day + 1 - core.Date(day.Time().Day()) }

func (h *rentHistory) today() core.Date   { return core.DateOf(h.clock.Time) }
func (h *rentHistory) anyStay() *rentStay { return h.stays[h.random.IntN(len(h.stays))] }

func (h *rentHistory) anyMonth() *payment.Month {
	day := h.began + core.Date(h.random.IntN(int(h.today()-h.began)+1))
	return storetest.Must(payment.ReadMonth(h.t.Context(), h.store, h.org, day, h.today()))
}

// wait stops before there are more months than a task names.
func (h *rentHistory) wait() {
	if h.today() < h.began+130 {
		h.clock.RunOn(h.t, 1+h.random.IntN(30), h.store)
	}
	for _, s := range h.stays {
		if s.nights.To <= h.today() && storetest.Must(h.store.BookingDetail(h.t.Context(), s.id)).LeftOn.IsZero() {
			storetest.Do(h.t, h.store, bookings.MarkLeft{Booking: s.id, On: s.nights.To})
		}
	}
}

func (h *rentHistory) book() { h.bookWith(storetest.PersonAt(h.t, h.store)) }

func (h *rentHistory) bookWith(host core.ID) {
	nights := core.Range{From: h.today(), To: h.today() + core.Date(14+h.random.IntN(50))}
	room := storetest.Do(h.t, h.store, rooms.ListRoom{Words: rooms.RoomWords{Title: fmt.Sprint("Attic ", h.org, len(h.stays))}, Week: 7 * storetest.NightlyRent, Live: true, Facts: core.RoomFacts{
		HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 1,
		Pending: true, Import: [16]byte{1, byte(len(h.stays)), h.org[2]},
	}}).Subjects[0]
	storetest.Do(h.t, h.store, rooms.NameOwner{Room: room, Person: host})
	guest := storetest.Do(h.t, h.store, storetest.Nurse(nights.From, "Ada", fmt.Sprint("Guest", h.org, len(h.stays)), func(c *arrivals.RecordArrival) {
		c.Facts.Org = h.org
		c.Personal.Email, c.Personal.Reference = "", ""
	})).Began[0]
	id := storetest.Do(h.t, h.store, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights}).Began[0]
	storetest.Do(h.t, h.store, bookings.AcceptBooking{Booking: id})
	storetest.Do(h.t, h.store, bookings.ConfirmBooking{Booking: id})
	storetest.Do(h.t, h.store, bookings.MarkArrived{Booking: id, On: nights.From})
	h.stays = append(h.stays, &rentStay{id: id, nights: nights, host: host})
}

func (h *rentHistory) changePayer() {
	s, payer := h.anyStay(), core.PayerTrust
	s.guestPays = !s.guestPays
	if s.guestPays {
		payer = core.PayerGuest
	}
	change := payment.Set{Booking: s.id, Terms: core.PaymentTerms{Payer: payer}}
	slept := core.Pence(min(s.nights.To, h.today())-s.nights.From) * storetest.NightlyRent
	warning := storetest.CautionsFor(h.t, h.store, change)
	expect.Equal(h.t, strings.Contains(warning, "may already have paid the host "+slept.String()), slept > 0, warning)
	storetest.Do(h.t, h.store, change)
}

// shorten records an early departure, perhaps long afterwards.
func (h *rentHistory) shorten() {
	if s := h.anyStay(); s.nights.From < h.today() && h.today() < s.nights.To {
		s.nights.To = s.nights.From + 1 + core.Date(h.random.IntN(int(h.today()-s.nights.From)))
		storetest.Do(h.t, h.store, bookings.MarkLeft{Booking: s.id, On: s.nights.To})
	}
}

// unlisted returns how often each night is owed, less how often the lists have it.
func (h *rentHistory) unlisted() map[rentNight]int {
	nights := map[rentNight]int{}
	for _, s := range h.stays {
		for day := s.nights.From; day < min(s.nights.To, h.today()) && !s.guestPays; day++ {
			nights[rentNight{s.id, day}]++
		}
	}
	for _, rows := range h.lists {
		for _, r := range rows {
			length := max(r.Nights, -r.Nights)
			for i := range length {
				nights[rentNight{r.Booking, r.From + core.Date(i)}] -= r.Nights / length
			}
		}
	}
	return nights
}

func (h *rentHistory) listed(month core.Date) core.Pence {
	return payment.List{Rows: h.lists[month]}.Total()
}

func (h *rentHistory) export() {
	month := h.anyMonth()
	first := month.Days.From
	want := h.listed(first)
	for night, times := range h.unlisted() {
		_, exported := h.lists[startOfMonth(night.date)]
		if night.date < month.Days.To && (night.date >= first || exported) {
			want += core.Pence(times) * storetest.NightlyRent
		}
	}
	expect.Equal(h.t, month.List.Total(), want, month.Name())
	storetest.Do(h.t, h.store, month.List)
	h.lists[first] = month.List.Rows
}

func (h *rentHistory) saveCopy() {
	month := h.anyMonth()
	recorded, err := month.Copy()
	_, exported := h.lists[month.Days.From]
	expect.Equal(h.t, err == nil, exported)
	if exported {
		expect.Equal(h.t, fmt.Sprint(recorded.List.Rows), fmt.Sprint(h.lists[month.Days.From]))
		expect.Len(h.t, storetest.Do(h.t, h.store, recorded.List).Refs, 0)
	}
}

func (h *rentHistory) pay() {
	month := h.anyMonth()
	_, err := h.store.Do(h.t.Context(), month.MarkPaid(h.today()))
	expect.Equal(h.t, err == nil, len(h.lists[month.Days.From]) > 0, err)
	h.paid[month.Days.From] = max(h.paid[month.Days.From], h.listed(month.Days.From)) // finance cannot pay a negative total
}

func (h *rentHistory) payOutside() {
	month, added := h.anyMonth(), map[core.Date]core.Pence{}
	for night := range h.unlisted() {
		first := startOfMonth(night.date)
		if _, exported := h.lists[first]; !exported && first <= month.Days.From && first < startOfMonth(h.today()) {
			added[first] += storetest.NightlyRent
		}
	}
	_, err := h.store.Do(h.t.Context(), month.PaidOutside(core.MinDate, month.Days.From))
	expect.Equal(h.t, err == nil, len(added) > 0, err)
	for first, pence := range added {
		recorded := storetest.Must(storetest.Must(payment.ReadMonth(h.t.Context(), h.store, "RA2", first, h.today())).Copy())
		expect.Equal(h.t, recorded.List.Total(), pence)
		h.lists[first], h.paid[first] = recorded.List.Rows, pence
	}
}

func (h *rentHistory) check() {
	tasks := ""
	for _, task := range storetest.Must(h.store.Agenda(h.t.Context(), today.Query{Every: true, Limit: 500})).Tasks {
		if task.Kind == "rent_not_sent" || task.Kind == "exported_rent_changed" {
			tasks += task.Title + task.Detail
		}
	}
	want, wrong := map[payment.State]core.Pence{}, map[core.Date]bool{}
	for night, times := range h.unlisted() {
		first := startOfMonth(night.date)
		wrong[first] = wrong[first] || times != 0
		want[payment.NotSent] += core.Pence(times) * storetest.NightlyRent
	}
	for first := range wrong {
		if first < startOfMonth(h.today()) {
			expect.Equal(h.t, strings.Contains(tasks, first.Time().Format("January 2006")), wrong[first], first, tasks)
		}
	}
	for first := range h.lists {
		want[payment.Sent] += h.listed(first) - h.paid[first]
		want[payment.Paid] += h.paid[first]
	}
	rent := storetest.Must(h.store.HostRent(h.t.Context(), storetest.PersonAt(h.t, h.store)))
	for state, pence := range want {
		expect.Equal(h.t, rent.Total(state), pence, state)
	}
}
