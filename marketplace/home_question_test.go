package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAnotherFlatIsOnlySavedWithAnAnswer(t *testing.T) {
	const flat = "Flat C, 1 Mill Lane, Guildford GU1 3XX"
	for name, change := range map[string]func(*m.Room) m.Command{
		"the home": func(r *m.Room) m.Command { return m.ChangeHome{Home: r.Facts.Home, LodgerLimit: 2, Address: flat} },
		"the room": func(r *m.Room) m.Command { return m.GiveAddress{Rooms: []m.ID{r.ID}, Address: flat} },
		"a batch": func(r *m.Room) m.Command {
			return m.Batch{Commands: []m.Command{m.GiveAddress{Home: r.Facts.Home, Address: flat}}}
		},
	} {
		for moved, state := range map[bool]m.RoomState{false: m.RoomLive, true: m.RoomPaused} {
			p := newPlanned(t)
			room := p.Room(p.RoomIDs()[0])
			_, err := p.host.Try(change(room))
			expect.Equal(t, m.AddressQuestionIn(err), &m.AddressQuestion{Was: "1 Mill Lane, Guildford GU1 3XX", Is: flat}, name)

			p.host.Do(m.SayIfMoved{Command: change(room), Moved: moved})
			expect.Equal(t, p.Room(room.ID).State, state, name)
			expect.Equal(t, p.Room(room.ID).Facts.Lacks().SafetyDates, moved, name)
			expect.Equal(t, p.Booking(p.booking).State, m.StateConfirmed, name)
		}
	}
}

// withoutKeys is a computer that has yet to receive what was encrypted for its owner's lost one.
type withoutKeys struct{ m.View }

func (v withoutKeys) Unwrap() m.View                         { return v.View }
func (withoutKeys) Opened(m.Ref) (map[m.Field]string, error) { return nil, nil }

func TestAHostWhoCannotReadTheOldAddressIsAsked(t *testing.T) {
	p := newPlanned(t)
	room, v := p.Room(p.RoomIDs()[0]), withoutKeys{p.host.View()}
	for _, give := range []m.GiveAddress{{Home: room.Facts.Home, Address: "9 Oak Road"}, {Rooms: []m.ID{room.ID}, Address: "9 Oak Road"}} {
		_, err := give.Decide(v)
		expect.Equal(t, m.AddressQuestionIn(err), &m.AddressQuestion{Is: "9 Oak Road"})
		for _, moved := range []bool{false, true} {
			drafts, err := m.SayIfMoved{Command: give, Moved: moved}.Decide(v)
			expect.NoError(t, err)
			needsVisit, losesChecks := false, false
			for _, d := range drafts {
				switch f := d.Fact.(type) {
				case *m.HomeMoved:
					needsVisit = true
				case *m.RoomChanged:
					losesChecks = f.Facts.Lacks().SafetyDates
				}
			}
			expect.Equal(t, [2]bool{needsVisit, losesChecks}, [2]bool{moved, moved})
		}
	}
}
