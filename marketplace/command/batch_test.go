package command_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

func TestBatchSeesWhatItBegan(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	arrival := imports.ImportArrival{
		Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: w.Instant() + 86400, Import: [16]byte{1}},
		Personal: core.Personal{Given: "Adaeze"},
	}
	later := arrival
	later.Facts.Nights = 14
	second := core.SubjectOf(lead.View().Next(1))
	lead.Do(command.Batch{Commands: []command.Command{
		arrival,
		arrivals.RecordArrival{Facts: core.ArrivalFacts{Group: "doctor", At: w.Instant() + 86400}},
		arrival, later,
		arrivals.CloseArrival{Arrival: second},
	}})
	ids := w.ArrivalIDs()
	if len(ids) != 2 || ids[1] != second {
		t.Fatalf("there are %d arrivals", len(ids))
	}
	expect.Equal(t, w.Arrival(ids[0]).Facts.Nights, 14)
	if !w.Arrival(second).Closed {
		t.Error("the second arrival is open")
	}
	if fields, _ := lead.View().Opened(w.Arrival(ids[0]).Last); fields[core.FieldGivenName] != "Adaeze" {
		t.Errorf("the name is %v", fields)
	}
	w.CheckRefold(1, 3)
}

func TestBatchIsAllOrNothing(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	before := len(w.Written())
	_, err := lead.Try(command.Batch{Commands: []command.Command{
		arrivals.RecordArrival{Facts: core.ArrivalFacts{Group: "doctor", At: w.Instant() + 86400}},
		arrivals.RecordArrival{},
	}})
	if core.CodeOf(err) != core.Invalid || len(w.Written()) != before {
		t.Errorf("a batch with a bad command says %v and wrote %d entries", err, len(w.Written())-before)
	}
}

func TestBatchOfBatches(t *testing.T) {
	w := markettest.NewWorld(t)
	r := w.Founder.Do(command.Batch{Commands: []command.Command{
		members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleHost},
		command.Batch{Commands: []command.Command{rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}, rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane"}}},
	}})
	expect.Len(t, r.Refs, 3)
	expect.Equal(t, w.Home(r.Began[2]).Facts.LodgerLimit, 2)
}

func TestBatchLeavesTheRefusedOut(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	good := arrivals.RecordArrival{Facts: core.ArrivalFacts{Group: "doctor", At: w.Instant() + 86400}}
	batch := command.Batch{Commands: []command.Command{good, arrivals.RecordArrival{}, good}}
	var said []string
	batch.Each = func(i int, drafts []core.Draft, err error) {
		if err != nil {
			said = append(said, err.Error())
		} else if len(drafts) != 1 {
			t.Errorf("command %d comes to %d entries", i, len(drafts))
		}
	}
	if n := len(lead.Do(command.Preview(batch)).Refs); n != 0 || len(w.ArrivalIDs()) != 0 {
		t.Fatalf("a preview wrote %d entries", n)
	}
	if n := len(lead.Do(batch).Refs); n != 2 || len(w.ArrivalIDs()) != 2 {
		t.Errorf("the batch wrote %d entries", n)
	}
	if len(said) != 2 || said[0] != "Select the arrival’s staff group." {
		t.Errorf("it says %q", said)
	}
}

func TestBatchOfRoomsWithCalendars(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	lead.Do(command.Batch{Commands: []command.Command{fixture.ImportRoom(1, w.Stay(1, 2)), fixture.ImportRoom(2, w.Stay(5, 2)), fixture.ImportRoom(3, w.Stay(9, 1500))}})
	for i, want := range []core.Range{w.Stay(1, 2), w.Stay(5, 2), w.Stay(9, 1500)} {
		if r := w.Room(w.RoomIDs()[i]); len(r.Blocks) != 1 || r.Blocks[0].Range != want {
			t.Errorf("room %d is blocked on %v, want %v", i+1, r.Blocks, want)
		}
	}
}
