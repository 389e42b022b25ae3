package sqlite_test

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func drawID(t *rapid.T, label string) (id core.ID) {
	copy(id[:], rapid.SliceOfN(rapid.Byte(), 16, 16).Draw(t, label))
	return id
}

func drawStay(t *rapid.T, policy core.Ref) *core.Booking {
	text := rapid.StringN(0, 20, 60)
	b := &core.Booking{
		ID: drawID(t, "booking"), Dates: drawRange(t, "dates"), Held: drawRange(t, "held"), Cap: policy,
		ArrivedOn: core.Date(rapid.Int32().Draw(t, "arrived")), LeftOn: core.Date(rapid.Int32().Draw(t, "left")),
		State: core.BookingState(rapid.Uint8().Draw(t, "state")), ConfirmBy: core.Instant(rapid.Int64().Draw(t, "deadline")),
		Week: core.Pence(rapid.Int64().Draw(t, "week")), Area: text.Draw(t, "area"),
	}
	b.Facts.GuestOrg, b.Facts.Groups = text.Draw(t, "organisation"), []string{text.Draw(t, "group")}
	for range rapid.IntRange(0, 4).Draw(t, "people") {
		b.Facts.People = append(b.Facts.People, drawID(t, "person"))
	}
	for range rapid.IntRange(0, 2).Draw(t, "past") {
		r := drawRange(t, "late")
		b.Earlier = append(b.Earlier, core.EarlierRent{Until: r.To, Week: b.Week / 2, Cap: policy})
		b.Late = append(b.Late, core.LateNights{Range: r, On: r.To + 3})
	}
	return b
}

func TestStaysUnpackAsTheyWerePacked(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		policy := core.Ref{Seq: 12}
		r := &core.Room{ID: drawID(t, "room")}
		r.Facts = core.RoomFacts{
			Home: drawID(t, "home"), Host: drawID(t, "host"), HostOrg: rapid.String().Draw(t, "organisation"), Supply: core.Supply(rapid.Uint8().Draw(t, "supply")),
		}
		for range rapid.IntRange(0, 5).Draw(t, "bookings") {
			r.Bookings = append(r.Bookings, drawStay(t, policy))
		}
		packed := sqlite.Pack(r)
		got, err := sqlite.Unpack(packed, policy)
		if err != nil {
			t.Fatal(err)
		}
		equal := cmp.FilterValues(func(a, b []core.ID) bool { return len(a)+len(b) == 0 }, cmp.Ignore())
		none := cmp.FilterValues(func(a, b []*core.Booking) bool { return len(a)+len(b) == 0 }, cmp.Ignore())
		if diff := cmp.Diff(r, got, equal, none, cmp.Exporter(func(reflect.Type) bool { return true })); diff != "" {
			t.Fatalf("packed and unpacked (+) it is not what it was (-):\n%s", diff)
		}
		for n := range packed {
			if len(r.Bookings) == 0 { // truncation is an error, except between two bookings
				if _, err := sqlite.Unpack(packed[:n], policy); err == nil {
					t.Fatalf("%d of %d bytes unpack", n, len(packed))
				}
			}
		}
	})
}

func FuzzUnpack(f *testing.F) {
	b := &core.Booking{ID: core.ID{2}, Week: 11000, Area: "Guildford"}
	b.Facts.People = []core.ID{{3}, {4}}
	f.Add(sqlite.Pack(&core.Room{ID: core.ID{1}, Bookings: []*core.Booking{b, b}}))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, packed []byte) {
		r, err := sqlite.Unpack(packed, core.Ref{})
		if err != nil {
			return
		}
		for _, b := range r.Bookings {
			if len(b.Facts.People)*16 > len(packed) {
				t.Fatalf("%d people out of %d bytes", len(b.Facts.People), len(packed))
			}
		}
	})
}
