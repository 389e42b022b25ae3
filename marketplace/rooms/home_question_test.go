package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestAnotherFlatIsOnlySavedWithAnAnswer(t *testing.T) {
	const flat = "Flat C, 1 Mill Lane, Guildford GU1 3XX"
	for name, change := range map[string]func(*core.Room) command.Command{
		"the home": func(r *core.Room) command.Command {
			return rooms.ChangeHome{Home: r.Facts.Home, LodgerLimit: 2, Address: flat}
		},
		"the room": func(r *core.Room) command.Command { return rooms.GiveAddress{Rooms: []core.ID{r.ID}, Address: flat} },
		"a batch": func(r *core.Room) command.Command {
			return command.Batch{Commands: []command.Command{rooms.GiveAddress{Home: r.Facts.Home, Address: flat}}}
		},
	} {
		for moved, state := range map[bool]core.RoomState{false: core.RoomLive, true: core.RoomPaused} {
			p := fixture.NewPlanned(t)
			room := p.Room(p.RoomIDs()[0])
			_, err := p.Host.Try(change(room))
			expect.Equal(t, rooms.AddressQuestionIn(err), &rooms.AddressQuestion{Was: "1 Mill Lane, Guildford GU1 3XX", Is: flat}, name)

			p.Host.Do(rooms.SayIfMoved{Command: change(room), Moved: moved})
			expect.Equal(t, p.Room(room.ID).State, state, name)
			expect.Equal(t, p.Room(room.ID).Facts.Lacks().SafetyDates, moved, name)
			expect.Equal(t, p.Booking(p.BookingID).State, core.StateConfirmed, name)
		}
	}
}

// withoutKeys is a computer that has yet to receive what was encrypted for its owner's lost one.
type withoutKeys struct{ command.View }

func (v withoutKeys) Unwrap() command.View                         { return v.View }
func (withoutKeys) Opened(core.Ref) (map[core.Field]string, error) { return nil, nil }

func TestAHostWhoCannotReadTheOldAddressIsAsked(t *testing.T) {
	p := fixture.NewPlanned(t)
	room, v := p.Room(p.RoomIDs()[0]), withoutKeys{p.Host.View()}
	for _, give := range []rooms.GiveAddress{{Home: room.Facts.Home, Address: "9 Oak Road"}, {Rooms: []core.ID{room.ID}, Address: "9 Oak Road"}} {
		_, err := give.Decide(v)
		expect.Equal(t, rooms.AddressQuestionIn(err), &rooms.AddressQuestion{Is: "9 Oak Road"})
		for _, moved := range []bool{false, true} {
			drafts, err := rooms.SayIfMoved{Command: give, Moved: moved}.Decide(v)
			expect.NoError(t, err)
			needsVisit, losesChecks := false, false
			for _, d := range drafts {
				switch f := d.Fact.(type) {
				case *core.HomeMoved:
					needsVisit = true
				case *core.RoomChanged:
					losesChecks = f.Facts.Lacks().SafetyDates
				}
			}
			expect.Equal(t, [2]bool{needsVisit, losesChecks}, [2]bool{moved, moved})
		}
	}
}
