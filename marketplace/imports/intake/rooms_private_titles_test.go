package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
)

const (
	lettings = "Host,Email,Postcode,Title,Weekly rent,Address\n"
	norasRow = "Nora Field,nora@example.org,GU1 1XX,"
	atAcacia = norasRow + "Room at 14 Acacia Avenue,90,14 Acacia Avenue\n"
	atMill   = norasRow + "Room at 27 Mill Lane,110,27 Mill Lane\n"
	adasStay = "Guest,First night,Leaving date,Weekly rent,Room\nAda Obi,2027-03-15,2027-04-12,90,"
)

// withCutTitles imports Nora's rooms as 0.8.0 did.
func withCutTitles(t *testing.T, rows, title string) *trust {
	w := newTrust(t)
	for _, command := range w.preview("rooms", lettings+rows).Commands {
		c := command.(imports.ImportRoom)
		c.Words.Title, c.PrivateTitle = title, ""
		if strings.HasSuffix(rows, ",\n") {
			c.Address = ""
		}
		w.do(c)
	}
	return w
}

func (w *trust) rentsByRoom() map[core.ID]core.Pence {
	rents := map[core.ID]core.Pence{}
	for _, r := range w.rooms() {
		rents[r.Room] = r.Week
	}
	return rents
}

func TestSortingAListSwapsNoHomes(t *testing.T) {
	for _, start := range []string{norasRow + "Room at ", norasRow, "Nora Field,,GU1 1XX,", ",,GU1 1XX,Room at "} {
		w := newTrust(t)
		acacia, mill := start+"14 Acacia Avenue,90,\n", start+"27 Mill Lane,110,\n"
		w.bring("hosts", "list.csv", lettings+acacia+mill)
		p := w.preview("hosts", lettings+start+"3 Oak Road,80,\n"+mill+acacia)
		expect.Equal(t, []int{p.New, p.Updated, p.Unchanged}, []int{1, 0, 2}, start)
		w.all = map[string]string{intake.AskSameRoom: "no"}
		expect.Equal(t, w.preview("hosts", lettings+start+"3 Oak Road,80,").New, 1, start)
		room := must(w.here.RoomDetail(t.Context(), w.rooms()[1].Room))(w)
		expect.Equal(t, room.Title+"; "+room.Address, "Room B, GU1; 27 Mill Lane, GU1 1XX")
		expect.Contains(t, room.Reference, "27 Mill Lane")
	}
}

func TestTheOriginalListMendsCutTitles(t *testing.T) {
	for _, c := range []struct{ first, second, cut, want string }{
		{atAcacia, atMill, "Room at [removed]", "Room, GU1"},
		{norasRow + "Flat 1 Oak Court,90,\n", norasRow + "Flat 2 Oak Court,95,\n", "Flat [removed]", "Room, GU1"},
		{norasRow + "Room 1 Mill Lane,90,\n", norasRow + "Room 2 Mill Lane,95,\n", "Room [removed]", "Room 2 Mill Lane"},
	} {
		w := withCutTitles(t, c.first+c.second, c.cut)
		before := w.rentsByRoom()
		w.bring("hosts", "list.csv", lettings+c.second+c.first)
		expect.Equal(t, w.rentsByRoom(), before)
		expect.Equal(t, w.rooms()[1].Title, c.want)
		expect.Equal(t, w.preview("hosts", lettings+c.first+c.second).Unchanged, 2)
	}
}

func TestABookedRoomThatWasSwappedIsLeftToALead(t *testing.T) {
	w := withCutTitles(t, atAcacia+atMill, "Room at [removed]")
	listed := w.rooms()
	w.bring("stays", "stays.csv", strings.Replace(adasStay, "Room", "Room reference", 1)+listed[0].Room.String())
	for i, r := range listed {
		facts := must(w.here.RoomDetail(t.Context(), r.Room))(w).Facts
		facts.Home = listed[1-i].Home
		w.do(rooms.ChangeRoom{Room: r.Room, Facts: facts})
	}
	p := w.preview("rooms", lettings+atAcacia+atMill)
	expect.Len(t, p.Rejected, 2)
	expect.Contains(t, p.Rejected[0].Reason, "cannot tell which")
}

func TestAStayFindsARoomByItsPrivateTitle(t *testing.T) {
	for _, list := range []string{lettings + atAcacia + atMill, "Ref," + lettings + "T7," + atAcacia + "T9," + atMill} {
		w := newTrust(t)
		w.bring("hosts", "list.csv", list)
		said := w.bring("stays", "stays.csv", adasStay+"Room at 14 Acacia Avenue")
		expect.Equal(t, w.rooms()[0].Open, 1, said)
	}
}

func TestThePreviewNamesEveryRemoval(t *testing.T) {
	rows := []string{"Title,Postcode,Weekly rent,Address,Description"}
	for n := 2; n < 50; n++ {
		rows = append(rows, fmt.Sprintf("Loft %d,GU2,90,%[1]d Kingsway,We are at %[1]d Kingsway", n))
	}
	p := newTrust(t).preview("rooms", strings.Join(rows, "\n"))
	for n := 2; n < 50; n++ {
		want := fmt.Sprintf("Line %d: The description includes “%[1]d Kingsway”.", n)
		expect.Equal(t, slices.Contains(p.Cautions, want), true, want)
	}
}

func TestTheOriginalListRestoresSwappedRents(t *testing.T) {
	rows := norasRow + "Flat 1 Oak Court,90,\n" + norasRow + "Flat 2 Oak Court,95,\n"
	w := withCutTitles(t, rows, "Flat [removed]")
	before, rooms := w.rentsByRoom(), w.rooms()
	p := w.preview("rooms", lettings+rows)
	for i, command := range p.Commands {
		c := command.(imports.ImportRoom)
		c.Room, c.Words.Title, c.PrivateTitle, c.Address = rooms[1-i].Room, "", "", ""
		p.Commands[i] = c
	}
	must(p.Apply(t.Context(), w.here, nil))(w)
	w.bring("rooms", "other.csv", strings.Replace(lettings, "Title", "Room name", 1)+rows)
	expect.Equal(t, w.rentsByRoom(), before)
}

func TestDroppedTitlesAreNotMatchedByPosition(t *testing.T) {
	const six, eight = "Wyn Ash,,GU1,6 Fir Road,90,\n", "Wyn Ash,,GU1,8 Fir Road,95,\n"
	w := withCutTitles(t, six+eight, "")
	before := w.rentsByRoom()
	w.bring("rooms", "list.csv", lettings+eight+six)
	expect.Equal(t, w.rentsByRoom(), before)
}
