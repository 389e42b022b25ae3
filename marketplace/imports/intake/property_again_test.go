package intake_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// editableCell is a cell of a list whose value can also be read and changed in Settle.
type editableCell struct {
	heading string
	value   func(n int) string // different for each n below 90
	read    func(*trust) string
	edit    func(w *trust, value string)
}

// editableList has one row, whose other cells never change.
type editableList struct {
	what, headings, row string
	cells               []editableCell
}

// TestImportingAgainChangesOnlyWhatChangedInTheList has two leads take turns to edit records in Settle, edit the lists and
// import them. Each value must be the one that was changed last, in either place.
// A typed description is only added to.
func TestImportingAgainChangesOnlyWhatChangedInTheList(t *testing.T) {
	for seed := range expect.Rounds(uint64(40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w, r := newTrust(t), rand.New(rand.NewPCG(seed, 45))
			w.all = map[string]string{intake.AskGoBack: "yes"} // no list here is an old copy
			for _, list := range []editableList{editableForm(), editableRooms(), editableArrivals(), editableDirectory()} {
				list.play(w, r)
			}
		})
	}
}

func (l editableList) play(w *trust, r *rand.Rand) {
	listed, want := make([][]string, len(l.cells)), make([]string, len(l.cells)) // every value that the list has had
	n, renamed, story := 0, r.IntN(2), ""
	typed := make([]string, len(l.cells))
	for round := range 8 {
		headings, row := l.headings, l.row
		for i, c := range l.cells {
			if n++; round > 0 && r.IntN(3) == 0 {
				want[i] = c.value(40 + n)
				c.edit(w, want[i])
				typed[i] = want[i]
				story += "In Settle: " + want[i] + "\n"
			}
			if round == 0 || r.IntN(3) == 0 {
				next := c.value(n)
				if round > 0 && r.IntN(3) == 0 {
					next = oneOf(r, listed[i]...)
				}
				if round == 0 || next != listed[i][len(listed[i])-1] {
					listed[i], want[i] = append(listed[i], next), next
				}
			}
			headings, row = headings+","+c.heading, row+","+listed[i][len(listed[i])-1]
		}
		if r.IntN(2) == 0 {
			w.swap()
		}
		story += row + "\n" + w.bring(l.what, fmt.Sprint(l.what, round*renamed, ".csv"), headings+"\n"+row)
		for i, c := range l.cells {
			if c.heading != "Description" || typed[i] == "" {
				expect.Equal(w.t, c.read(w), want[i], c.heading, story)
				continue
			}
			expect.Contains(w.t, c.read(w), typed[i], story)
			if earlier := listed[i][:len(listed[i])-1]; !slices.Contains(earlier, want[i]) { // a deleted line does not come back
				expect.Contains(w.t, c.read(w), want[i], story)
			}
		}
	}
}

func only[T any](w *trust, all []T) T {
	w.t.Helper()
	expect.Len(w.t, all, 1)
	return all[0]
}

// inOwnStreet returns an address that is clearly not a correction of any other.
func inOwnStreet(n int) string {
	return fmt.Sprintf("%d El%[2]c%[2]c%[3]c%[3]c Road", n, 'a'+n/26, 'a'+n%26)
}

func numbered(format string) func(int) string {
	return func(n int) string { return fmt.Sprintf(format, n) }
}

func editableForm() editableList {
	offer := func(w *trust) volunteers.OfferRow { return w.offer("Omar Reed", core.OfferBuddy) }
	return editableList{"form", "Your full name,Work email,How can you help?", omar + "Buddy", []editableCell{
		{"Mobile", numbered("07700 9000%02d"), func(w *trust) string { return w.phone("Omar Reed") }, func(w *trust, v string) {
			w.do(amend.SetContact{Person: w.member("Omar Reed"), Phone: &v})
		}},
		{"Description", numbered("Ward %d"), func(w *trust) string { return offer(w).Note }, func(w *trust, v string) {
			w.do(volunteers.ChangeOffer{Offer: offer(w).Offer, Facts: offer(w).Facts, Note: &v})
		}},
	}}
}

func editableRooms() editableList {
	room := func(w *trust) rooms.RoomDetail {
		return must(w.here.RoomDetail(w.t.Context(), only(w, w.rooms()).Room))(w)
	}
	address := func(w *trust) (opened map[core.Field]string) {
		home := room(w).Facts.Home
		expect.NoError(w.t, w.here.WithView(w.t.Context(), func(v command.View) (err error) {
			opened, err = v.Opened(must(v.Home(home))(w).Last)
			return err
		}))
		return opened
	}
	return editableList{"rooms", "Reference,Postcode", "H1,GU2", []editableCell{
		{"Weekly rent", numbered("£90.%02d"), func(w *trust) string { return room(w).Week.String() }, func(w *trust, v string) {
			w.do(rooms.PriceRoom{Room: room(w).ID, Week: 9000 + core.Pence(must(strconv.Atoi(strings.TrimPrefix(v, "£90.")))(w))})
		}},
		{"Address", inOwnStreet, func(w *trust) string { return address(w)[core.FieldAddress] }, func(w *trust, v string) {
			w.do(rooms.GiveAddress{Home: room(w).Facts.Home, Address: v})
		}},
		{"Description", numbered("Sunny for %d days"), func(w *trust) string { return room(w).Description }, func(w *trust, v string) {
			w.do(rooms.ChangeRoom{Room: room(w).ID, Facts: room(w).Facts, Words: &rooms.RoomWords{Title: room(w).Title, Description: v}})
		}},
	}}
}

func editableArrivals() editableList {
	seen := func(w *trust) (core.ID, *arrivals.ArrivalSeen) {
		id := only(w, must(w.here.KnownArrivals(w.t.Context()))(w)).Arrival
		detail := must(w.here.ArrivalDetail(w.t.Context(), id))(w)
		return id, detail.Seen()
	}
	cell := func(heading string, value func(int) string, get func(*arrivals.ArrivalSeen) string, set func(*trust, *arrivals.ArrivalSeen, string)) editableCell {
		return editableCell{heading, value, func(w *trust) string { _, a := seen(w); return get(a) }, func(w *trust, v string) {
			id, a := seen(w)
			set(w, a, v)
			w.do(arrivals.ChangeArrival{Arrival: id, Facts: a.Facts, Personal: &a.Personal})
		}}
	}
	day := func(n int) string { return (core.NewDate(2027, 5, 1) + core.Date(n)).String() }
	return editableList{"arrivals", "Candidate ID,Name", "C7,Mina Rao", []editableCell{
		cell("Mobile", numbered("07700 9000%02d"), func(a *arrivals.ArrivalSeen) string { return a.Personal.Phone },
			func(_ *trust, a *arrivals.ArrivalSeen, v string) { a.Personal.Phone = v }),
		cell("Nights", numbered("%d"), func(a *arrivals.ArrivalSeen) string { return strconv.Itoa(a.Facts.Nights) },
			func(w *trust, a *arrivals.ArrivalSeen, v string) { a.Facts.Nights = must(strconv.Atoi(v))(w) }),
		cell("Arrival date", day, func(a *arrivals.ArrivalSeen) string { return a.Facts.At.Date().String() },
			func(w *trust, a *arrivals.ArrivalSeen, v string) {
				a.Facts.At = core.InstantOf(must(core.ParseDate(v))(w).Time()) + 6*60*60
			}),
	}}
}

func editableDirectory() editableList {
	cell := func(heading, format string, field func(*directory.Item) *string) editableCell {
		return editableCell{
			heading, numbered(format), func(w *trust) string { return *field(new(only(w, w.directory().Own()))) },
			func(w *trust, v string) {
				it := only(w, w.directory().Own())
				*field(&it) = v
				w.do(w.directory().Save(it))
			},
		}
	}
	return editableList{"directory", "Name,Category", "Tanyard Lettings,landlord", []editableCell{
		cell("Phone", "01632 9600%02d", func(it *directory.Item) *string { return &it.Phone }),
		cell("Description", "Has %d flats", func(it *directory.Item) *string { return &it.Description }),
	}}
}
