package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
)

func TestAFormCanCompleteARoom(t *testing.T) {
	const form = "Host,Email,Address,Postcode,Weekly rent,Type of home,Shared space,Room is furnished,Permission to let," +
		"Last smoke alarm test,Last gas check (or No gas),Last carbon monoxide alarm test\n" +
		"Nora Field,nora@example.org,4 Invented Road,GU2 7XX,90,Main home,Yes,Yes,Yes,"
	for dates, complete := range map[string]bool{
		"2020-01-01,No gas,Not needed":     true,
		"2020-01-01,No gas,1 May 2020":     true,
		"2020-01-01,No gas,":               false,
		"2020-01-01,No,Not needed":         false,
		"2020-01-01,2020-01-01,Not needed": false,
		"2099-01-01,No gas,Not needed":     false,
		"1 May,No gas,Not needed":          false,
	} {
		w := newTrust(t)
		w.bring("form", "a", form+dates)
		expect.Equal(t, w.rooms()[0].Pending, !complete, dates)
	}
}

func TestEveryMissingColumnIsNamedAtOnce(t *testing.T) {
	p := newTrust(t).preview("rooms", "Ref,Postcode,Weekly rent\nR1,GU2 7XX,90")
	for _, heading := range []string{
		"Address", "Adults in the home", "Children in the home", "Shared space", "Room is furnished", "Permission to let",
		"Last gas check", "Last smoke alarm test", "Last carbon monoxide alarm test", "Last electrical check",
	} {
		expect.Contains(t, fmt.Sprint(p.Cautions), "“"+heading+"”")
	}
	expect.Equal(t, fmt.Sprint(p.Asks), "[shared_space furnished consents]")
	p = newTrust(t).preview("rooms", "Ref,Postcode,Weekly rent,Permission to let\nR1,GU2 7XX,90,No\nR2,GU2 7XX,90,")
	expect.Equal(t, fmt.Sprint(p.Asks), "[shared_space furnished]")
}

func TestAnswersForAllRowsCompleteARoom(t *testing.T) {
	w := newTrust(t)
	w.all = map[string]string{intake.AskSharedSpace: "yes", intake.AskFurnished: "yes", intake.AskPermission: "yes"}
	w.bring("form", "a", "Host,Email,Address,Postcode,Weekly rent,Last smoke alarm test,Last gas check,Last carbon monoxide alarm test\n"+
		"Nora Field,nora@example.org,4 Invented Road,GU2 7XX,90,2020-01-01,No gas,Not needed")
	expect.Equal(t, w.rooms()[0].Pending, false)
}

func TestAVolunteersLimitIsNotHowManyARoomSleeps(t *testing.T) {
	for heading, want := range map[string]int{"Colour": 0, "Sleeps": 2} {
		w := newTrust(t)
		w.bring("form", "a", "Your full name,Work email,How can you help?,Maximum people,Postcode,Weekly rent,"+heading+
			"\nNora Field,nora@example.org,A spare room;Buddy,3,GU2 7XX,90,2")
		expect.Equal(t, must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w).Facts.Guests, want)
	}
}

func TestPermissionToLetCountsOnceTheHostIsLinked(t *testing.T) {
	const row = "Fay Green,fay@example.org,07700 900106,6 Bay Road,GU2 7XX,80,"
	w := newTrust(t)
	w.all = map[string]string{intake.AskPermission: "yes"}
	w.bring("rooms", "a.csv", hostHeadings+row)
	w.all = nil
	w.bring("hosts", "a.csv", hostHeadings+row)
	room := must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)
	expect.Equal(t, room.Owner, w.member("Fay Green"))
	expect.Equal(t, room.Facts.Guards&core.Vouched, core.Vouched)
}

func TestAListNeverGivesANewHouseTheOldOnesChecks(t *testing.T) {
	const row = "Host,Email,Postcode,Weekly rent,Shared space,Room is furnished,Permission to let,Last gas check," +
		"Address,Last smoke alarm test,Last carbon monoxide alarm test\nNora Field,nora@example.org,GU2 7XX,90,Yes,Yes,Yes,No gas,"
	typed := func(w *trust, room core.ID) {
		must(w.here.Do(t.Context(), rooms.GiveAddress{Rooms: []core.ID{room}, Address: "9 Beech Close, GU2 7XX"}))(w)
	}
	for name, c := range map[string]struct {
		before    func(*trust, core.ID)
		list      string
		smoke, co core.Date
	}{
		"the same dates":               {nil, "9 Beech Close,2020-03-01,2020-03-02", 0, 0},
		"the old house's last but one": {nil, "9 Beech Close,2020-01-01,2020-01-02", 0, 0},
		"one earlier date":             {nil, "9 Beech Close,2020-02-01,2020-03-02", core.NewDate(2020, 2, 1), 0},
		"after a typed move":           {typed, "9 Beech Close,2020-03-01,2020-04-02", 0, core.NewDate(2020, 4, 2)},
		"only a correction":            {nil, "4 Invented Rd Guildford,2020-03-01,2020-03-02", core.NewDate(2020, 3, 1), core.NewDate(2020, 3, 2)},
	} {
		w := newTrust(t)
		w.all = map[string]string{intake.AskRenew: "yes"}
		w.bring("form", "a", row+"4 Invented Road,2020-01-01,2020-01-02")
		w.bring("form", "a", row+"4 Invented Road,2020-03-01,2020-03-02")
		room := w.rooms()[0].Room
		if c.before != nil {
			c.before(w, room)
		}
		for range 2 {
			w.bring("form", "a", row+c.list)
			d := must(w.here.RoomDetail(t.Context(), room))(w)
			expect.Equal(t, [2]core.Date{d.SafetyAnswers().SmokeAlarm, d.SafetyAnswers().COAlarm}, [2]core.Date{c.smoke, c.co}, name)
		}
	}
}
