package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// mailbox is a coordinator and 2 leads who all read the same emailed offers.
type mailbox struct {
	storetest.Plan
	other *sqlite.Store
}

func newMailbox(t *testing.T) *mailbox {
	p := &mailbox{Plan: storetest.Plan{T: t}}
	p.Founder, p.Clock = storetest.Found(t)
	p.Lead = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	p.other = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Mair Jones", "RA2", core.RoleLead)
	p.share()
	return p
}

func (p *mailbox) share() {
	for range 2 {
		storetest.ExchangeAll(p.T, p.Founder, p.Lead, p.other)
	}
}

// saves imports someone's offer and returns its room.
func (p *mailbox) saves(s *sqlite.Store, name string) core.ID {
	email := "Ladies only, says " + name + "\n" + strings.NewReplacer(
		"name: ", "name: "+name+" Nair", "email: ", "email: "+name+"@example.org", "Postcode: ", "Postcode: GU2 7XH", "rent: ", "rent: 90",
	).Replace(signup.BlankRoom("", "RA2").Body)
	before := p.liveRooms(s)
	storetest.Must(storetest.Must(intake.PlanSignUps(p.T.Context(), s, readTable(email), nil, importAnswers(&p.Plan))).Apply(p.T.Context(), s, nil))
	return slices.DeleteFunc(p.liveRooms(s), func(id core.ID) bool { return slices.Contains(before, id) })[0]
}

func (p *mailbox) liveRooms(s *sqlite.Store) (all []core.ID) {
	for _, r := range storetest.Must(s.Rooms(p.T.Context(), rooms.RoomFilter{})) {
		if r.State == core.RoomLive {
			all = append(all, r.Room)
		}
	}
	return all
}

// addHosts does the coordinator's tasks.
func (p *mailbox) addHosts() {
	for _, room := range p.liveRooms(p.Founder) {
		storetest.Do(p.T, p.Founder, imports.AddAwaitedHost{Room: room})
	}
}

// wantsHosts shares everything, and expects one room and one note for each host.
func (p *mailbox) wantsHosts(n int) {
	p.T.Helper()
	p.share()
	p.addHosts()
	p.share()
	rooms := p.liveRooms(p.Lead)
	expect.Len(p.T, rooms, n)
	for _, room := range rooms {
		host := storetest.Must(p.Lead.RoomDetail(p.T.Context(), room)).Owner
		expect.Len(p.T, storetest.Must(safety.Read(p.T.Context(), p.other, diary.About, host)), 1)
	}
}

func TestAHostsWordsAreReadBeforeSheIsAMember(t *testing.T) {
	t.Parallel()
	p := newMailbox(t)
	room, guest, today := p.saves(p.Lead, "Priya"), storetest.AddArrival(t, p.other, p.Clock, "RA2"), core.DateOf(p.Clock.Time)
	p.share()
	request := bookings.CallHosts{Rooms: []core.ID{room}, Arrivals: []core.ID{guest}, Nights: core.Range{From: today + 35, To: today + 63}}
	expect.Contains(t, fmt.Sprint(caution.Load(t.Context(), p.other, request)), "Ladies only")
	p.wantsHosts(1)
}

// A shared folder delivers each computer's log separately, so a change can arrive before its room.
func TestOneOfferIsOneRoomInEveryOrderOfSharing(t *testing.T) {
	t.Parallel()
	orders := slices.DeleteFunc(ordersOfSteps("lhaLC"), func(order string) bool {
		return strings.Index(order, "a") < strings.IndexAny(order, "lh") // the coordinator has nobody to add
	})
	count := expect.Rounds(len(orders))
	for i := range count {
		order := orders[i*len(orders)/count]
		t.Run(order, func(t *testing.T) {
			t.Parallel()
			p := newMailbox(t)
			low, high := p.Lead, p.other
			if a, b := p.saves(low, "Priya"), p.saves(high, "Priya"); slices.Compare(a[:], b[:]) > 0 {
				low, high = high, low
			}
			send := func(from, to *sqlite.Store) func() {
				return func() { storetest.Must(to.Append(t.Context(), runsFor(t, from.Device(), from, to)...)) }
			}
			steps := map[rune]func(){
				'l': send(low, p.Founder), 'h': send(high, p.Founder), 'a': p.addHosts, 'L': send(low, high), 'C': send(p.Founder, high),
			}
			for _, step := range order {
				steps[step]()
			}
			p.wantsHosts(1)
		})
	}
}

func ordersOfSteps(steps string) (all []string) {
	if steps == "" {
		return []string{""}
	}
	for i := range steps {
		for _, rest := range ordersOfSteps(steps[:i] + steps[i+1:]) {
			all = append(all, steps[i:i+1]+rest)
		}
	}
	return all
}

func TestNeighboursOffersAreNotTwins(t *testing.T) {
	t.Parallel()
	p := newMailbox(t)
	p.saves(p.Lead, "Priya")
	p.saves(p.other, "Uma")
	p.wantsHosts(2)
}

func TestOneOfferIsOneRoomWhoeverSavesIt(t *testing.T) {
	t.Parallel()
	p := newMailbox(t)
	p.saves(p.Lead, "Uma")
	for _, s := range []*sqlite.Store{p.Founder, p.Lead, p.other} {
		p.saves(s, "Priya")
	}
	p.wantsHosts(2)
}

func TestErasingAFormerGuestReachesBothImportedRecords(t *testing.T) {
	p := storetest.NewPlan(t)
	var records []core.ID
	for range 2 {
		facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(p.Dates.From.Time()), Nights: 7}
		id := p.Do(p.Lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Eve", Family: "Recent"}})
		p.Do(p.Lead, arrivals.CloseArrival{Arrival: id})
		records = append(records, id)
	}
	p.Do(p.Lead, twinDuties{imports.Twins{Kind: core.AggregateArrival, First: records[0], Other: records[1]}})
	p.Do(p.Lead, amend.EraseSubject{Subject: records[0]})
	p.Equal(storetest.Must(p.Lead.ArrivalDetail(t.Context(), records[1])).Given, "")
}

type twinDuties struct{ imports.Twins }

func (d twinDuties) Decide(v command.View) ([]core.Draft, error) { return d.Duties(v) }
