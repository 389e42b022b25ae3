package sqlite_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"image"
	"image/jpeg"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// The sizes that the queries are measured at.
const (
	benchRooms    = 100_000
	benchStays    = 36_000 // about a million nights
	benchArrivals = 5_000
	benchTowns    = 60
)

var benchOrgs = []string{"RA2", "RXX", "RTP"}

// crowd makes rooms round the towns of a region, with bookings and blocks two years about today, and arrivals.
type crowd struct {
	*rand.Rand
	device core.DeviceID
	host   core.ID
	cap    core.Ref
	today  core.Date
	seq    uint64
	towns  [benchTowns][2]float64
	sqlite.Projected
}

func newCrowd(device core.DeviceID, host core.ID, policy core.Ref, today core.Date) *crowd {
	c := &crowd{Rand: rand.New(rand.NewPCG(20261102, 1)), device: device, host: host, cap: policy, today: today, seq: 1 << 20}
	c.Titles, c.Aliases = map[core.Ref]string{}, map[core.Ref]string{}
	for i := range c.towns {
		c.towns[i] = [2]float64{51.08 + c.Float64()*0.4, -0.85 + c.Float64()*0.9}
	}
	return c
}

func (c *crowd) ref() core.Ref {
	c.seq++
	return core.Ref{Device: c.device, Seq: c.seq}
}

func (c *crowd) id() (id core.ID) {
	binary.BigEndian.PutUint64(id[:], c.Uint64())
	binary.BigEndian.PutUint64(id[8:], c.Uint64())
	return id
}

// chances are how often each feature is there, by its bit.
var chances = []float64{.3, .92, .95, .5, .8, .4, .7, .05, .5, .9, .12, .1, .08, .6, .3, .4, .4, .3, .1, .06, .3, .4}

func (c *crowd) room() *core.Room {
	town := c.IntN(benchTowns)
	at := c.towns[town]
	area := []string{"Guildford", "Walton", "Crawley and Reigate"}[town%3]
	week := core.Pence(7000 + c.IntN(4500))
	var features core.Features
	for i, chance := range chances {
		if c.Float64() < chance {
			features |= 1 << i
		}
	}
	r := &core.Room{
		ID: c.id(), Week: week, Cap: c.cap, Prices: []core.Pence{week}, State: core.RoomLive, ConfirmedOn: c.today - core.Date(c.IntN(190)),
		Keeper: c.device, Text: c.ref(),
		Facts: core.RoomFacts{
			HostOrg: benchOrgs[c.IntN(len(benchOrgs))], Supply: core.Supply(c.IntN(3)), Outcode: fmt.Sprintf("GU%d", town), Area: area,
			Cell:     core.Cell{Lat: int32(at[0]*100 + c.NormFloat64()*3), Lon: int32(at[1]*100 + c.NormFloat64()*4)},
			Features: features, Bathroom: core.Bathroom(c.IntN(3)), Bed: core.Bed(c.IntN(5)), Guests: 1 + c.IntN(2),
			MinNights: c.IntN(3) * 7, NoticeDays: c.IntN(2) * 3, Pending: c.IntN(10) == 0,
		},
	}
	if c.IntN(20) == 0 {
		r.State = core.RoomPaused
	}
	c.Titles[r.Text] = fmt.Sprintf("Room %d near the hospital", len(c.Rooms))
	if c.IntN(10) == 0 {
		from := c.today + core.Date(c.IntN(300))
		for range 4 {
			r.Blocks = append(r.Blocks, core.Block{Range: core.Range{From: from, To: from + 5}})
			from += 30
		}
	}
	return r
}

// book gives a room bookings one after the other, and returns how many.
func (c *crowd) book(r *core.Room, most int) int {
	n := min(most, 1+c.IntN(6))
	from := c.today - 400 + core.Date(c.IntN(60))
	r.Blocks = nil
	for range n {
		from += core.Date(c.IntN(100))
		nights := core.Date(7 + c.IntN(42))
		c.stay(r, core.Range{From: from, To: from + nights})
		from += nights
	}
	return n
}

func (c *crowd) stay(r *core.Room, dates core.Range) {
	group := []string{"nurse", "midwife", "doctor", "ahp", "msw"}[c.IntN(5)]
	b := &core.Booking{
		ID: c.id(), Began: c.ref(), Dates: dates, Held: dates, Week: r.Week, Area: r.Facts.Area, Cap: c.cap,
		Facts: core.BookingFacts{
			People: []core.ID{c.guest()}, Groups: []string{group}, GuestOrg: benchOrgs[c.IntN(len(benchOrgs))], Dates: dates, Week: r.Week, Lead: c.host,
		},
	}
	switch {
	case dates.To <= c.today:
		b.State, b.ArrivedOn, b.LeftOn = core.StateCompleted, dates.From, dates.To
	case dates.From < c.today:
		b.State, b.ArrivedOn = core.StateArrived, dates.From
	case c.IntN(3) == 0:
		b.State, b.ConfirmBy = core.StateAccepted, core.InstantOf(c.today.Time())+3*86400
	default:
		b.State = core.StateConfirmed
	}
	r.Bookings = append(r.Bookings, b)
}

func (c *crowd) guest() core.ID {
	if len(c.Arrivals) > 0 && c.IntN(2) == 0 {
		return c.Arrivals[c.IntN(len(c.Arrivals))].ID
	}
	return c.id()
}

func (c *crowd) arrival() *core.Arrival {
	a := &core.Arrival{ID: c.id(), Last: c.ref(), By: c.host, Facts: core.ArrivalFacts{
		Org: benchOrgs[c.IntN(len(benchOrgs))], Group: "nurse", At: core.InstantOf((c.today - 400 + core.Date(c.IntN(600))).Time()), Airport: "LHR", Nights: 28,
	}}
	c.Aliases[a.Last] = "Nurse, " + a.Facts.At.Date().Long() + ", LHR"
	return a
}

// big is a system at the size of the benchmarks, with 240 arrivals whose names are sealed to its own leads.
func big(b *testing.B) (*sqlite.Store, *crowd) {
	dir, c := os.Getenv(largeEnv), &storetest.Clock{Time: markettest.Start}
	kept := dir != ""
	if !kept {
		dir = b.TempDir()
	}
	s := storetest.FoundIn(b, dir, c)
	for i := range 240 {
		storetest.Do(b, s, storetest.Nurse(core.DateOf(c.Time)+core.Date(i%60), fmt.Sprintf("Given %d", i*7%240), "Name"))
	}
	me := must[command.Me](b)(s.Me(ctx))
	caps := must[[]rooms.CapPolicy](b)(s.CapPolicies(ctx))
	all := newCrowd(me.Device, me.Person, caps[0].Ref, core.DateOf(c.Time))
	for range benchArrivals {
		all.Arrivals = append(all.Arrivals, all.arrival())
	}
	for range benchRooms {
		all.Rooms = append(all.Rooms, all.room())
	}
	for n, i := 0, 0; n < benchStays; i += 7 {
		n += all.book(all.Rooms[i%benchRooms], benchStays-n)
	}
	if kept {
		all.illustrate(b, s)
	}
	if err := s.Project(ctx, all.Projected); err != nil {
		b.Fatal(err)
	}
	all.Projected = sqlite.Projected{} // else collecting garbage would go over all of it again and again
	return s, all
}

// timed runs f for the benchmark's time and reports the median and the 95th percentile.
func timed(b *testing.B, f func(i int)) {
	var took []time.Duration
	for i := 0; b.Loop(); i++ {
		began := time.Now()
		f(i)
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "p50-ms")
	b.ReportMetric(float64(took[len(took)*95/100].Microseconds())/1000, "p95-ms")
}

// searches is a mix of what leads ask for: places in and out of town, dates near and far, features common and rare.
func (c *crowd) searches(n int) []bookings.RoomSearch {
	wanted := []core.Features{
		0, core.Wifi, core.Wifi | core.Desk, core.Wifi | core.Desk | core.Lock,
		core.Wifi | core.Kitchen | core.Washer | core.NoSmoking, core.StepFree, core.WomenOnly | core.Lock,
		core.HalalKitchen | core.Parking,
	}
	all := make([]bookings.RoomSearch, n)
	for i := range all {
		from := c.today + core.Date(5+c.IntN(200))
		town := c.towns[c.IntN(benchTowns)]
		s := bookings.RoomSearch{
			Dates: core.Range{From: from, To: from + core.Date(14+c.IntN(70))}, Near: true,
			Lat: town[0] + c.NormFloat64()*0.05, Lon: town[1] + c.NormFloat64()*0.05, Features: wanted[i%len(wanted)],
		}
		switch i % 5 {
		case 1:
			s.MaxWeek = 9000
		case 2:
			s.WithinKM = 10
		case 3:
			s.HostOrg = "RA2"
		}
		all[i] = s
	}
	return all
}

func BenchmarkAtSize(b *testing.B) {
	s, c := big(b)
	searches := c.searches(400)
	b.Run("search_near", func(b *testing.B) {
		timed(b, func(i int) { must[[]bookings.RoomHit](b)(s.FindRooms(ctx, searches[i%len(searches)])) })
	})
	b.Run("search_cheapest", func(b *testing.B) {
		timed(b, func(i int) {
			q := searches[i%len(searches)]
			q.Near = false
			must[[]bookings.RoomHit](b)(s.FindRooms(ctx, q))
		})
	})
	// What nothing matches: every feature at once, four rare ones, a rent below all others; near a place, and anywhere.
	for name, hopeless := range map[string]func(*bookings.RoomSearch){
		"all": func(q *bookings.RoomSearch) { q.Features = 1<<22 - 1 },
		"rare": func(q *bookings.RoomSearch) {
			q.Features = core.StepFree | core.WomenOnly | core.HalalKitchen | core.CouplesWelcome
		},
		"rent": func(q *bookings.RoomSearch) { q.MaxWeek = 6500 },
		"org":  func(q *bookings.RoomSearch) { q.HostOrg = "R0A" },
	} {
		for _, near := range []bool{true, false} {
			b.Run(fmt.Sprintf("search_hopeless_%s,near=%v", name, near), func(b *testing.B) {
				timed(b, func(i int) {
					q := searches[i%len(searches)]
					q.Near = near
					hopeless(&q)
					must[[]bookings.RoomHit](b)(s.FindRooms(ctx, q))
				})
			})
		}
	}
	b.Run("nights_by_month", func(b *testing.B) {
		timed(b, func(int) {
			must[[]nights.Row](b)(s.Nights(ctx, nights.Filter{By: nights.ByMonth}))
		})
	})
	b.Run("nights_by_all", func(b *testing.B) {
		by := nights.ByMonth | nights.ByHostOrg | nights.ByGuestOrg | nights.ByArea | nights.ByGroup
		timed(b, func(int) {
			must[[]nights.Row](b)(s.Nights(ctx, nights.Filter{By: by, Follow: true}))
		})
	})
	b.Run("stays_page", func(b *testing.B) {
		timed(b, func(int) {
			must[[]nights.Stay](b)(s.Stays(ctx, nights.Filter{WithMonth: c.today}))
		})
	})
	b.Run("today", func(b *testing.B) { timed(b, func(int) { must[query.Today](b)(s.Today(ctx)) }) })
	b.Run("arrivals_page", func(b *testing.B) {
		timed(b, func(int) {
			must[[]guests.ArrivalRow](b)(s.Arrivals(ctx, guests.ArrivalFilter{From: c.today, WithoutBed: true, Limit: 50}))
		})
	})
	b.Run("arrivals_by_name", func(b *testing.B) {
		timed(b, func(int) {
			must[[]guests.ArrivalRow](b)(s.Arrivals(ctx, guests.ArrivalFilter{From: c.today, Sort: "name", Limit: 50}))
		})
	})
	b.Run("bookings_page", func(b *testing.B) {
		timed(b, func(i int) {
			must[[]bookings.BookingRow](b)(s.Bookings(ctx, bookings.BookingFilter{Limit: 50, Offset: i % 100 * 50}))
		})
	})
	b.Run("bookings_mine_text", func(b *testing.B) {
		timed(b, func(int) {
			must[[]bookings.BookingRow](b)(s.Bookings(ctx, bookings.BookingFilter{Mine: true, Text: "given 12", Limit: 50}))
		})
	})
	b.Run("rooms_page_deep", func(b *testing.B) {
		timed(b, func(i int) {
			must[[]rooms.RoomRow](b)(s.Rooms(ctx, rooms.RoomFilter{Limit: 50, Offset: i % 100 * 900}))
		})
	})
	b.Run("rooms_count_text", func(b *testing.B) {
		timed(b, func(int) { must[int](b)(s.CountRooms(ctx, rooms.RoomFilter{Text: "Room 4711"})) })
	})
}

// BenchmarkActOnBusyRoom is one act on a room with twenty bookings, without the disk's flush: decided, appended, folded
// and projected.
func BenchmarkActOnBusyRoom(b *testing.B) {
	s, c := storetest.Found(b)
	if err := sqlite.Volatile(s); err != nil {
		b.Fatal(err)
	}
	r := lodging(b, s)
	from := core.DateOf(c.Time) + 10
	for range 20 {
		arrival := storetest.Do(b, s, storetest.Nurse(from, "Adaeze", "Nwosu")).Began[0]
		booking := storetest.Do(b, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{arrival}, Dates: core.Range{From: from, To: from + 14}}).Began[0]
		storetest.Do(b, s, bookings.AcceptBooking{Booking: booking})
		storetest.Do(b, s, bookings.ConfirmBooking{Booking: booking})
		from += 20
	}
	nights := []core.Range{{From: from, To: from + 3}}
	timed(b, func(i int) {
		if i%2 == 0 {
			storetest.Do(b, s, rooms.BlockDates{Room: r, Ranges: nights})
		} else {
			storetest.Do(b, s, rooms.OpenDates{Room: r, Ranges: nights})
		}
	})
}

// largeEnv names an empty folder in which the large system is founded and left, with photos, so that the desktop can be
// measured on it: scripts/bench.sh does.
const largeEnv = "SETTLE_BENCH_FOLDER"

// benchPhotos is how many different photos the rooms of the large system show: more than a list keeps in memory.
const benchPhotos = 320

// illustrate gives every room one of the photos.
func (c *crowd) illustrate(b *testing.B, s *sqlite.Store) {
	pictures := make([][]byte, benchPhotos)
	var wg sync.WaitGroup
	for part := range 4 {
		wg.Go(func() {
			for i := part; i < benchPhotos; i += 4 {
				pictures[i] = picture(uint64(i))
			}
		})
	}
	wg.Wait()
	photos := make([]core.Photo, benchPhotos)
	for i, jpeg := range pictures {
		photos[i] = core.Photo{
			Blob: must[core.BlobID](b)(s.PutPhoto(ctx, jpeg)), Width: core.MaxPhotoSide, Height: photoHeight, Size: len(jpeg),
		}
	}
	for _, r := range c.Rooms {
		r.Photos = []core.Photo{photos[c.IntN(len(photos))]}
	}
}

const photoHeight = 1200

// picture is a photo as large as a room's may be and with as much in it as a telephone's: soft shapes under fine grain,
// some 300 kilobytes.
func picture(seed uint64) []byte {
	random := rand.New(rand.NewPCG(seed, 7))
	img := image.NewYCbCr(image.Rect(0, 0, core.MaxPhotoSide, photoHeight), image.YCbCrSubsampleRatio420)
	wide, high, turn := 60+300*random.Float64(), 60+300*random.Float64(), 6*random.Float64()
	for y := range photoHeight {
		for x := range core.MaxPhotoSide {
			shape := math.Sin(float64(x)/wide+turn) * math.Cos(float64(y)/high)
			img.Y[y*img.YStride+x] = uint8(120 + 70*shape + float64(random.IntN(18)))
		}
	}
	blue, red := uint8(random.IntN(256)), uint8(random.IntN(256))
	for i := range img.Cb {
		img.Cb[i], img.Cr[i] = blue, red
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, img, &jpeg.Options{Quality: 85}); err != nil {
		panic(err) // a buffer takes everything
	}
	return b.Bytes()
}
