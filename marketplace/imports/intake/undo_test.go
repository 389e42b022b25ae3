package intake_test

import (
	"context"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
)

func newMachine(t *testing.T) (*markettest.World, store) {
	w := markettest.NewWorld(t)
	return w, storeOf(w)
}

func undo(t *testing.T, m store) intake.Undone {
	t.Helper()
	last, ok, err := intake.LastImport(context.Background(), m)
	if err != nil || !ok {
		t.Fatalf("there is no last import: %v", err)
	}
	u, err := last.Undo(context.Background(), m, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, ok, _ := intake.LastImport(context.Background(), m); ok {
		t.Error("it can be undone again")
	}
	return u
}

func TestUndoArrivals(t *testing.T) {
	w, m := newMachine(t)
	rows := func(all ...string) string {
		return "ref,given_name,family_name,arrival_local,profession,trust_ods\n" + strings.Join(all, ",nurse,RA2\n") + ",nurse,RA2\n"
	}
	do := func(text string) {
		t.Helper()
		w.Later()
		p, err := intake.PlanArrivals(context.Background(), m, read(t, text), arrivalOptions())
		if err != nil {
			t.Fatal(err)
		}
		apply(t, m, p)
	}
	do(rows("A1,Anju,Kurian,2027-01-14"))
	second := rows("A1,Anju,Kurian,2027-01-16", "A2,Ada,Okafor,2027-01-14", "A3,Ben,Mensah,2027-01-14")
	w.Later()
	p, err := intake.PlanArrivals(context.Background(), m, read(t, second), arrivalOptions())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.Apply(context.Background(), m, nil); err != nil {
		t.Fatal(err)
	}
	ids := w.ArrivalIDs()
	w.Later()
	w.Founder.Do(arrivals.ChangeArrival{Arrival: ids[2], Facts: w.Arrival(ids[2]).Facts})
	w.Later()
	u := undo(t, m)
	if u.Taken != 2 || len(u.Stays) != 1 || u.Stays[0].Subject != ids[2] || u.Stays[0].Why != "Someone has changed this record since the import." {
		t.Errorf("the undo came to %+v", u)
	}
	a := w.Arrival(ids[0])
	expect.Equal(t, a.Facts.At.Date().String(), "2027-01-14")
	expect.Equal(t, a.Closed, false)
	a = w.Arrival(ids[1])
	expect.Equal(t, a.Closed, true)
	expect.Equal(t, a.Reason, core.ReasonAddedByMistake)
	expect.Equal(t, w.Arrival(ids[2]).Closed, false)
	w.Later()
	p, err = intake.PlanArrivals(context.Background(), m, read(t, second), arrivalOptions())
	if err != nil || p.New != 0 || p.Updated != 2 || p.Unchanged != 1 {
		t.Fatalf("the list again comes to %+v: %v", p.Result(), err)
	}
	apply(t, m, p)
	if w.Arrival(ids[1]).Closed {
		t.Error("its reference does not open the second again")
	}
	w.CheckRefold(1, 3)
}

func TestUndoRooms(t *testing.T) {
	w, m := newMachine(t)
	const header = "ref,host_org,outcode,lat,lon,rental_area,rent_week,title\n"
	rooms := func(rows string) {
		t.Helper()
		w.Later()
		dates := read(t, "ref,from,to\nQ1,2027-01-05,2027-01-09\n")
		p, err := planInHomes(context.Background(), m, read(t, header+rows), intake.RoomOptions{Unavailable: dates})
		expect.NoError(t, err)
		expect.Len(t, p.Rejected, 0)
		if _, err := p.Apply(context.Background(), m, nil); err != nil {
			t.Fatal(err)
		}
		w.Later()
	}
	rooms("Q1,RA2,GU2,51,-1,Guildford,100,Blue room\n")
	id := w.RoomIDs()[0]
	if u := undo(t, m); u.Taken != 1 || w.Room(id).State != core.RoomRetired {
		t.Errorf("after the undo %+v it is %v", u, w.Room(id).State)
	}
	rooms("Q1,RA2,GU2,51,-1,Guildford,100,Blue room\n")
	if r := w.Room(id); r.State != core.RoomLive {
		t.Errorf("the same list leaves it %v", r.State)
	}
	rooms("Q1,RA2,GU2,51,-1,Guildford,90,Green room\n")
	undo(t, m)
	r := w.Room(id)
	text, _ := w.Founder.View().Text(r.Text)
	expect.Equal(t, r.Week, 10000)
	expect.Equal(t, text[core.FieldTitle], "Blue room")
	expect.Equal(t, r.State, core.RoomLive)
	expect.Len(t, r.Blocks, 1)
	w.CheckRefold(1, 3)
}

// TestStopAndGoOn: an import that is stopped goes on where it was, or is taken back.
func TestStopAndGoOn(t *testing.T) {
	for _, back := range []bool{false, true} {
		w, m := newMachine(t)
		var b strings.Builder
		b.WriteString("ref,host_org,outcode,lat,lon,rental_area,rent_week\n")
		for i := range 700 {
			b.WriteString("Q" + string(rune('A'+i/26%26)) + string(rune('a'+i%26)) + string(rune('0'+i/676)) + ",RA2,GU2,51.23,-0.60,Guildford,110\n")
		}
		p, err := planInHomes(context.Background(), m, read(t, b.String()), intake.RoomOptions{})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(context.Background())
		if _, err := p.Apply(ctx, m, func(int, int) { cancel() }); err == nil {
			t.Fatal("it did not stop")
		}
		last, ok, err := intake.LastImport(context.Background(), m)
		expect.Equal(t, ok, true)
		expect.NoError(t, err)
		expect.Equal(t, last.Rows, 500)
		expect.Equal(t, last.All, 700)
		expect.Equal(t, last.File, "rooms.csv")
		if back {
			if u := undo(t, m); u.Taken != 500 || len(u.Stays) > 0 {
				t.Errorf("the undo came to %d and %d", u.Taken, len(u.Stays))
			}
			continue
		}
		if r, err := p.Apply(context.Background(), m, nil); err != nil || r.Accepted != 700 || len(w.RoomIDs()) != 700 {
			t.Errorf("it went on to %v: %v", r, err)
		}
	}
}
