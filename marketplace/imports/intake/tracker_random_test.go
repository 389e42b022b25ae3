package intake_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// inventedStay is the truth behind one row of a random tracker.
type inventedStay struct {
	guest  string
	host   inventedHost
	nights core.Range
	week   core.Pence // a multiple of 7, so that no rounding hides a night
	spelt  string     // how the row names the host
}

type inventedHost struct{ given, family, phone, address string }

func (h inventedHost) name() string { return h.given + " " + h.family }

var inventedHosts = []inventedHost{
	{"Nora", "Field", "07700 900101", "5 Larch Road GU2 7XA"},
	{"Omar", "Khan", "07700 900102", "8 Mill Lane GU1 3XB"},
	{"Pia", "Woodward", "07700 900103", "2 Kiln Close GU4 8XD"},
	{"Ravi", "Stone", "07700 900104", "14 Ash Grove GU2 9XE"},
}

func inventStays(random *rand.Rand) []inventedStay {
	given := strings.Fields("Ada Bea Cal Dee Eve Femi Gita Hugo Ife Jo Kofi Lina Mei Nia Obi Paz Quin Rosa Sam Tia Uma Vik Wen Xia")
	var stays []inventedStay
	for _, host := range inventedHosts {
		from := core.NewDate(2037, time.January, 1) + core.Date(random.IntN(30))
		for n := 0; from < core.NewDate(2037, time.May, 20) && n < 5; n++ {
			nights := core.Range{From: from, To: from + core.Date(14+random.IntN(50))}
			spellings := []string{host.name(), "w/ " + host.given, "Mrs " + host.family, host.given + " " + host.family[:1], strings.ToUpper(host.name())}
			stays = append(stays, inventedStay{
				guest: given[len(stays)] + " Example" + strings.ToLower(given[len(stays)]), host: host, nights: nights,
				week: core.Pence(7 * (12 + random.IntN(4)) * 100), spelt: spellings[random.IntN(len(spellings))],
			})
			from = nights.To + core.Date(random.IntN(6))
		}
	}
	random.Shuffle(len(stays), func(i, j int) { stays[i], stays[j] = stays[j], stays[i] })
	return stays
}

// trackerOf spells each host out in her first row, as a lead would.
func trackerOf(stays []inventedStay) string {
	text := strings.Replace(plainHeadings, "Postcode", "Host address", 1)
	named := map[inventedHost]bool{}
	for _, stay := range stays {
		host := stay.spelt + ",,"
		if !named[stay.host] {
			host = stay.host.name() + "," + stay.host.phone + "," + stay.host.address
		}
		named[stay.host] = true
		text += fmt.Sprintf("%s,Elm,%s,%s,%s,%s,\n", stay.guest, stay.nights.From.String(), host, stay.nights.To.String(), stay.week)
	}
	return text
}

func rentFor(stays []inventedStay, month time.Month) core.Pence {
	var sum core.Pence
	for _, stay := range stays {
		nights := stay.nights.Clip(core.Range{From: core.NewDate(2037, month, 1), To: core.NewDate(2037, month+1, 1)})
		sum += stay.week / 7 * core.Pence(max(0, nights.Nights()))
	}
	return sum
}

var errPowerCut = errors.New("the power has gone")

// failingStore saves some transactions, and then nothing at all, like a computer that is switched off.
type failingStore struct {
	intake.Store
	writes int
}

func (s *failingStore) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	if s.writes == 0 {
		return command.Receipt{}, errPowerCut
	}
	receipt, err := s.Store.Do(ctx, c)
	if len(receipt.Refs) > 0 {
		s.writes--
	}
	return receipt, err
}

// importSomehow imports part of a tracker, or is stopped or cut off on the way.
func (s *scheme) importSomehow(random *rand.Rand, stays []inventedStay, answers ...string) {
	plan := s.plan(trackerOf(stays[:1+random.IntN(len(stays))]), answers...)
	ctx, stop := context.WithCancel(s.Context())
	defer stop()

	var err error
	switch left := 1 + random.IntN(9); random.IntN(3) {
	case 0:
		_, err = plan.Apply(ctx, &failingStore{s.store, left}, nil)
	case 1:
		_, err = plan.Apply(ctx, s.store, func(int, int) {
			if left--; left == 0 {
				stop()
			}
		})
		expect.Equal(s, s.toPay(time.January)+s.toPay(time.February), 0, "after a stop")
	default:
		_, err = plan.Apply(ctx, s.store, nil)
	}
	if !errors.Is(err, errPowerCut) && !errors.Is(err, context.Canceled) {
		expect.NoError(s, err)
	}
}

func TestNoTrackerPaysAHostTwice(t *testing.T) {
	for seed := range expect.Rounds(uint64(24)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			s, stays := newScheme(t), inventStays(random)
			for range 3 {
				s.importSomehow(random, stays)
				isUndone := random.IntN(4) == 0 && len(storetest.Must(intake.Imports(t.Context(), s.store))) > 0
				if isUndone {
					s.undo()
				}
			}

			for range 2 {
				plan := s.imports(trackerOf(stays))
				expect.Len(t, plan.Refusals(), 0, said(plan))
				expect.Len(t, s.stays(), len(stays), said(plan))
				expect.Len(t, plan.Hosts(), len(inventedHosts))
				toPay := []core.Pence{s.toPay(time.January), s.toPay(time.February), s.toPay(time.March)}
				expect.Equal(t, toPay, []core.Pence{0, 0, rentFor(stays, time.March)})
				expect.Equal(t, s.month(time.March).Balances().Total().ToRecover, 0)
				for _, month := range []time.Month{time.January, time.February} {
					expect.Equal(t, s.month(month).Progress().Paid, rentFor(stays, month), month)
				}
			}
		})
	}
}

func TestNoTrackerSkipsAStopOrAnApproval(t *testing.T) {
	for seed := range expect.Rounds(uint64(16)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 2))
			s, stays := newScheme(t), inventStays(random)
			stopped := inventedHosts[random.IntN(len(inventedHosts))]
			earlier := inventedStay{guest: "Zoe Early", host: stopped, week: 98_00, nights: core.Range{From: s.today() - 200, To: s.today() - 150}}
			s.imports(trackerOf([]inventedStay{earlier}))
			storetest.Do(t, s.store, safety.StopPlacements{Subject: s.guest(earlier.guest).BedRoom})

			// She comes back under another name, and the lead answers that this is someone else.
			disguise := []inventedHost{
				stopped,
				{stopped.given + "h", stopped.family, "", "3 Weir Street GU1 4XF"},
				{"Tess", "Other", stopped.phone, "3 Weir Street GU1 4XF"},
				{"Tess", "Other", "", stopped.address},
			}[random.IntN(4)]
			for i := range stays {
				if stays[i].host == stopped {
					stays[i].host, stays[i].spelt = disguise, disguise.name()
				}
			}
			areChecked := random.IntN(2) == 0
			answers := []string{"which_host=new", "checked=" + map[bool]string{true: "yes", false: "no"}[areChecked]}
			s.importSomehow(random, stays, answers...)
			s.imports(trackerOf(stays), answers...)

			for _, b := range storetest.Must(s.store.Bookings(t.Context(), bookings.BookingFilter{Limit: 500})) {
				clearance := storetest.Must(s.store.RoomDetail(t.Context(), b.Room)).Clearance
				mayHost := areChecked && !slices.Contains([]string{stopped.name(), disguise.name()}, b.HostName)
				expect.Equal(t, clearance.Warning() == "" && !clearance.Stopped, mayHost, b.HostName, "is clear")
				if b.Dates.From > s.today() {
					expect.Equal(t, b.State == core.StateConfirmed, mayHost, b.HostName, b.State)
				}
			}
		})
	}
}
