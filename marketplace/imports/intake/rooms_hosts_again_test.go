package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

const (
	hostHeadings = "Host,Email,Mobile,Address,Postcode,Rent pw,Title\n"
	misspelt     = hostHeadings + `Fay Green,fay@exmaple.org,07700 900106,6 Bay Road,GU2 7XX,80,
Ian Jons,,07700 900109,9 May Road,GU2 7XX,80,`
)

func withMisspeltHosts(t *testing.T) *trust {
	w := newTrust(t)
	w.bring("hosts", "hosts.csv", misspelt)
	return w
}

func TestAListOfRoomsCorrectsContactDetails(t *testing.T) {
	w := withMisspeltHosts(t)
	details := func() string {
		return must(w.here.Contact(t.Context(), w.member("Fay Green")))(w).Email + " " + w.phone("Ian Jons")
	}
	corrected := strings.NewReplacer("exmaple", "example", "900109", "900999").Replace(misspelt)
	p := w.preview("hosts", corrected)
	expect.Equal(t, []int{p.New, p.Updated, p.Hosts.New, len(p.Changes)}, []int{0, 2, 0, 2})
	expect.Equal(t, must(p.Apply(t.Context(), w.here, nil))(w).Accepted, 2)
	expect.Equal(t, details(), "fay@example.org 07700 900999")
	expect.Len(t, w.rooms(), 2)
	expect.Equal(t, w.preview("hosts", corrected).Unchanged, 2)
	w.undo()
	expect.Equal(t, details(), "fay@exmaple.org 07700 900109")
}

func TestAMistypedMobileNumberIsPointedOut(t *testing.T) {
	for phone, isMistyped := range map[string]bool{
		"07700 90030": true, "07700 9OO101": true, "07700 9003011": true,
		"07700 900301": false, "07700-900-301 evenings": false, "07700 900301 or 01632 960101": false, "01632 96010": true,
	} {
		said := withMisspeltHosts(t).bring("hosts", "hosts.csv", strings.Replace(misspelt, "07700 900109", phone, 1))
		expect.Equal(t, strings.Contains(said, "Settle has left out “"+phone), isMistyped, phone)
	}
}

func TestAListOfRoomsKeepsABetterPhoneNumber(t *testing.T) {
	w := withMisspeltHosts(t)
	w.do(amend.SetContact{Person: w.member("Fay Green"), Phone: new("07700 900777")})
	said := w.bring("hosts", "hosts.csv", strings.Replace(misspelt, "07700 900109", "7700900109", 1))
	expect.Contains(t, said, "“7700900109” had lost its first 0")
	expect.Equal(t, w.phone("Fay Green"), "07700 900777")
	expect.Equal(t, w.phone("Ian Jons"), "07700 900109")

	said = w.bring("hosts", "b.csv", hostHeadings+"Ian Jons,,07700 900555,1 Far Road,GU1 3AA,80,")
	expect.Contains(t, said, "different contact details for Ian Jons")
	expect.Equal(t, w.phone("Ian Jons"), "07700 900109")
}

func TestACorrectedHostDoesNotListTheirBedTwice(t *testing.T) {
	w := withMisspeltHosts(t)
	for _, c := range []struct {
		row, title, says string
		added            int
	}{
		{"Ian Jones,,07700 900109,9 May Road", "", "is in Settle as “Ian Jons”", 0},
		{"Fay Greene,fay@exmaple.org,07700 900106,6 Bay Road", "", "is in Settle as “Fay Green”", 0},
		{"Fay Greene,fay@example.org,07700 900106,6 Bay Road", "", "already be listed for Fay Green", 0},
		{"Fay Green,fay@example.org,07700 900555,6 Bay Road", "", "already be listed for Fay Green", 0},
		{"Fay Green,fay@example.org,07700 900106,6 Bay Rd", "", "already be listed for Fay Green", 0},
		{"Fay Green,fay@example.org,07700 900106,", "", "already be listed for Fay Green", 0},
		{"Iain Jons,,07700 900109,9 May Road", "", "already be listed for Ian Jons", 0},
		{"Una Jons,,07700 900109,9 May Road", "Attic", "", 1},
		{"Fay Green,green@example.org,07700 900555,1 Far Road", "", "2 people", 1},
	} {
		p := w.preview("hosts", hostHeadings+c.row+",GU2 7XX,80,"+c.title)
		expect.Contains(t, fmt.Sprint(p.Refusals(), p.Notes()), c.says, c)
		expect.Equal(t, p.New, c.added, c)
		expect.Equal(t, p.Hosts != nil, c.added > 0, c)
	}
	w.bring("form", "form.csv", strings.Replace(misspelt, "exmaple", "example", 1))
	expect.Len(t, w.rooms(), 2)
}

func TestAStayWithAnUnknownHostNamesTheLikelyOne(t *testing.T) {
	w := withMisspeltHosts(t)
	p := w.preview("stays", stayHeadings+"Ana Lopez,Ian Jones,2027-03-10,2027-04-10,80,")
	expect.Contains(t, fmt.Sprint(p.Refusals()), "If you mean “Ian Jons”")
}

func TestBillsIncludedIsAYesOrNo(t *testing.T) {
	w := newTrust(t)
	for column, want := range map[[2]string]core.Included{
		{"Bills included?", "Yes"}:    core.IncludesBills,
		{"Bills inc?", "Y"}:           core.IncludesBills,
		{"Bills included?", "No"}:     0,
		{"Bills not included", "Yes"}: 0,
		{"Bills", "Yes"}:              0,
	} {
		p := w.preview("rooms", noraWith(column[0], column[1]))
		expect.Equal(t, p.Commands[0].(imports.ImportRoom).Facts.Included, want, column)
	}
}

func TestARoomColumnCanHoldTheBed(t *testing.T) {
	list := noraWith("Room", "Double\nIan Jons,ian@example.org,9 May Road,GU2 7XX,80,Double")
	p := newTrust(t).preview("rooms", list)
	expect.Equal(t, p.Commands[1].(imports.ImportRoom).Facts.Bed, core.BedDouble)
}

func TestLapsedRoomsAreSaidToBeHidden(t *testing.T) {
	w := withHosts(t, false)
	expect.Equal(t, must(bookings.HiddenRooms(t.Context(), w.here.Rooms))(w), "")
	w.now = w.now.AddDate(0, 7, 0)
	expect.Contains(t, must(bookings.HiddenRooms(t.Context(), w.here.Rooms))(w), "rooms are hidden")
}

func TestAnUntitledRowFindsTheRoomThatItAdded(t *testing.T) {
	row := func(rent int, title string) string {
		return fmt.Sprintf("Fay Green,fay@example.org,07700 900106,6 Bay Road,GU2 7XX,%d,%s\n", rent, title)
	}
	for _, second := range []string{"Attic", "Small room"} { // whichever way the rooms are sorted
		w := newTrust(t)
		w.bring("hosts", "hosts.csv", hostHeadings+row(80, ""))
		first := must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)
		w.do(rooms.ChangeRoom{Room: first.ID, Facts: first.Facts, Words: &rooms.RoomWords{Title: "Front room"}})
		w.bring("hosts", "new.csv", hostHeadings+row(80, "Front room")+row(70, second))
		rents := w.rentsByRoom()
		expect.Len(t, w.rooms(), 2)

		w.bring("hosts", "old.csv", hostHeadings+row(80, ""))
		expect.Equal(t, w.rentsByRoom(), rents, second)
	}
}
