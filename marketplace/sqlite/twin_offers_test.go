package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
)

// mailbox is a coordinator and 2 leads who all read the same emailed offers.
type mailbox struct {
	plan
	other *sqlite.Store
}

func newMailbox(t *testing.T) *mailbox {
	p := &mailbox{plan: plan{t: t}}
	p.founder, p.c = found(t)
	p.lead = invite(t, p.founder, p.c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	p.other = invite(t, p.founder, p.c, t.TempDir(), "Mair Jones", "RA2", core.RoleLead)
	p.share()
	return p
}

func (p *mailbox) share() {
	for range 2 {
		evenAll(p.t, p.founder, p.lead, p.other)
	}
}

// saves imports someone's offer and returns its room.
func (p *mailbox) saves(s *sqlite.Store, name string) core.ID {
	email := "Ladies only, says " + name + "\n" + strings.NewReplacer(
		"name: ", "name: "+name+" Nair", "email: ", "email: "+name+"@example.org", "Postcode: ", "Postcode: GU2 7XH", "rent: ", "rent: 90",
	).Replace(signup.BlankRoom("", "RA2").Body)
	before := p.liveRooms(s)
	sure(sure(intake.PlanSignUps(p.t.Context(), s, p.table(email), nil, p.answers())).Apply(p.t.Context(), s, nil))
	return slices.DeleteFunc(p.liveRooms(s), func(id core.ID) bool { return slices.Contains(before, id) })[0]
}

func (p *mailbox) liveRooms(s *sqlite.Store) (all []core.ID) {
	for _, r := range sure(s.Rooms(p.t.Context(), rooms.RoomFilter{})) {
		if r.State == core.RoomLive {
			all = append(all, r.Room)
		}
	}
	return all
}

// addHosts does the coordinator's tasks.
func (p *mailbox) addHosts() {
	for _, room := range p.liveRooms(p.founder) {
		do(p.t, p.founder, imports.AddAwaitedHost{Room: room})
	}
}

// wantsHosts shares everything, and expects one room and one note for each host.
func (p *mailbox) wantsHosts(n int) {
	p.t.Helper()
	p.share()
	p.addHosts()
	p.share()
	rooms := p.liveRooms(p.lead)
	expect.Len(p.t, rooms, n)
	for _, room := range rooms {
		host := sure(p.lead.RoomDetail(p.t.Context(), room)).Owner
		expect.Len(p.t, sure(safety.Read(p.t.Context(), p.other, diary.About, host)), 1)
	}
}

func TestAHostsWordsAreReadBeforeSheIsAMember(t *testing.T) {
	t.Parallel()
	p := newMailbox(t)
	room, guest, today := p.saves(p.lead, "Priya"), theArrival(t, p.other, p.c, "RA2"), core.DateOf(p.c.now)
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
			low, high := p.lead, p.other
			if a, b := p.saves(low, "Priya"), p.saves(high, "Priya"); slices.Compare(a[:], b[:]) > 0 {
				low, high = high, low
			}
			send := func(from, to *sqlite.Store) func() {
				return func() { sure(to.Append(t.Context(), runsFor(t, from.Device(), from, to)...)) }
			}
			steps := map[rune]func(){
				'l': send(low, p.founder), 'h': send(high, p.founder), 'a': p.addHosts, 'L': send(low, high), 'C': send(p.founder, high),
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
	p.saves(p.lead, "Priya")
	p.saves(p.other, "Uma")
	p.wantsHosts(2)
}

func TestOneOfferIsOneRoomWhoeverSavesIt(t *testing.T) {
	t.Parallel()
	p := newMailbox(t)
	p.saves(p.lead, "Uma")
	for _, s := range []*sqlite.Store{p.founder, p.lead, p.other} {
		p.saves(s, "Priya")
	}
	p.wantsHosts(2)
}
