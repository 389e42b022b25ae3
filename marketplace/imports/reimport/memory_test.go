package reimport_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// sheet is a list with one row, and the record that it makes.
type sheet struct {
	*markettest.World
	t    *testing.T
	id   core.ID       // zero until the first import
	row  *reimport.Row // of the last import
	last []core.Ref    // what that wrote
}

func newSheet(t *testing.T) *sheet { return &sheet{World: markettest.NewWorld(t), t: t} }

// open starts to import a file. All the files have the same headings.
func (s *sheet) open(what, file string, answered core.Instant) reimport.List {
	s.Later()
	list := reimport.ListOf(what, file, []string{"Name", "Phone"})
	memory, err := reimport.Read(s.Founder.View(), list)
	expect.NoError(s.t, err)
	s.row = memory.Row(s.Founder.View(), s.id, answered)
	return list
}

// save runs an import's command, followed by its statement.
func (s *sheet) save(list reimport.List, c command.Command, answers ...core.FormAnswer) {
	drafts, err := c.Decide(s.Founder.View())
	expect.NoError(s.t, err)
	s.last = s.Founder.Write(append(drafts, list.Statement(s.Founder.View(), len(drafts), answers)...)...)
}

func (s *sheet) undo() {
	first, last := s.last[0], s.last[len(s.last)-1]
	s.Founder.Do(reimport.Undo{Command: imports.TakeBack{Device: first.Device, From: first.Seq, To: last.Seq}, Last: last})
}

func only[T any](all []T) (one T) {
	if len(all) == 1 {
		one = all[0]
	}
	return one
}

func (s *sheet) arrivalRow(phone string) imports.ImportArrival {
	facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(markettest.Start.AddDate(0, 1, 0)), Airport: "LHR", Nights: 28}
	return imports.ImportArrival{Arrival: s.id, Facts: facts, Personal: core.Personal{Given: "Anju", Family: "Kurian", Phone: phone}}
}

func (s *sheet) roomRow(week core.Pence) imports.ImportRoom {
	facts := core.RoomFacts{HostOrg: "RA2", Supply: core.SupplyTrust, Outcode: "GU2", Area: "Guildford", Guests: 1, Import: [16]byte{1}}
	return imports.ImportRoom{Room: s.id, Facts: facts, Week: week}
}

func (s *sheet) offerRow(title string) imports.ImportOffer {
	return imports.ImportOffer{Offer: s.id, Title: title, Facts: core.OfferFacts{Kind: core.OfferBuddy, Org: "RA2", Volunteer: s.Founder.Person, Capacity: 1}}
}

// cell is one column of a list. Its values are numbered.
type cell struct {
	// command returns the row's command. With compare, it is without the values that are out of date.
	command func(s *sheet, value int, compare bool) command.Command
	// stored finds the record, and returns the cell's text there. That ends in the value's number.
	stored func(s *sheet) string
}

func compared[C command.Command](s *sheet, c C, compare bool, dropOld func(*C) error) command.Command {
	if compare {
		expect.NoError(s.t, dropOld(&c))
	}
	return c
}

func roomCell(set func(c *imports.ImportRoom, value int), stored func(*sheet, *core.Room) string) cell {
	return cell{
		func(s *sheet, value int, compare bool) command.Command {
			row := s.roomRow(9000)
			set(&row, value)
			return compared(s, row, compare, func(c *imports.ImportRoom) error { _, err := s.row.Room(s.id, c, false); return err })
		},
		func(s *sheet) string { s.id = only(s.RoomIDs()); return stored(s, s.Room(s.id)) },
	}
}

func phone(value int) string { return fmt.Sprint("07700 90012", value) }

var cells = map[string]cell{
	"an arrival's phone": {
		func(s *sheet, value int, compare bool) command.Command {
			return compared(s, s.arrivalRow(phone(value)), compare, func(c *imports.ImportArrival) error { _, err := s.row.Arrival(s.id, c); return err })
		},
		func(s *sheet) string {
			s.id = only(s.ArrivalIDs())
			opened, _ := s.Arrival(s.id).Opened(s.Founder.View().Opened) // a world never fails to open
			return opened[core.FieldPhone]
		},
	},
	"a member's phone": {
		func(s *sheet, value int, compare bool) command.Command {
			return compared(s, imports.ImportPerson{Person: s.id, Name: "Sam Reed", Org: "RA2", Roles: core.RoleHost, Phone: phone(value)}, compare, s.row.Person)
		},
		func(s *sheet) string {
			for id := range s.System().Persons {
				if id != s.Founder.Person {
					s.id = id
				}
			}
			contact, _ := members.ContactOf(s.Founder.View(), s.id)
			return contact.Phone
		},
	},
	"an offer's title": {
		func(s *sheet, value int, compare bool) command.Command {
			return compared(s, s.offerRow(fmt.Sprint("Buddy ", value)), compare, func(c *imports.ImportOffer) error { _, err := s.row.Offer(s.id, c); return err })
		},
		func(s *sheet) string {
			s.id = only(s.OfferIDs())
			words, _ := volunteers.OfferWords(s.Offer(s.id), s.Founder.View().Text)
			return words[core.FieldTitle]
		},
	},
	"a room's rent": roomCell(
		func(c *imports.ImportRoom, value int) { c.Week += core.Pence(value) },
		func(_ *sheet, r *core.Room) string { return r.Week.String() }),
	"a room's address": roomCell(
		func(c *imports.ImportRoom, value int) { c.Address = fmt.Sprint("Elm House, flat ", value) },
		func(s *sheet, r *core.Room) string {
			opened, _ := s.Founder.View().Opened(s.Home(r.Facts.Home).Last)
			return opened[core.FieldAddress]
		}),
}

// Each step gives the cell a value: by importing a file, or by a change in Settle, which leaves no statement.
func TestImportingAListAgain(t *testing.T) {
	for name, c := range map[string]struct {
		steps        string
		want         string
		kept, unsure bool
	}{
		"changed in the list":             {"jan=1 jan=2", "2", false, false},
		"changed back in the list":        {"jan=1 jan=2 jan=1", "1", false, false},
		"changed in Settle":               {"jan=1 settle=2 jan=1", "2", true, false},
		"changed in both":                 {"jan=1 settle=2 jan=3", "3", false, false},
		"a value that Settle has had":     {"jan=1 settle=2 settle=3 jan=2", "3", true, false},
		"an older file under its name":    {"jan=1 feb=2 jan=1", "2", true, false},
		"an older file under a new name":  {"jan=1 feb=2 copy=1", "1", false, false},
		"a list that is new to Settle":    {"settle=1 settle=2 jan=1", "2", true, true},
		"the same again after an undo":    {"jan=1 feb=2 undo=1 feb=2", "2", false, false},
		"an undo keeps an earlier change": {"jan=1 settle=2 jan=3 undo=2 jan=1", "2", true, false},
	} {
		for column, cell := range cells {
			t.Run(name+"/"+column, func(t *testing.T) {
				s, stored := newSheet(t), ""
				for step := range strings.FieldsSeq(c.steps) {
					file, digit, _ := strings.Cut(step, "=")
					switch list, value := s.open("row", file, 0), int(digit[0]-'0'); file {
					case "undo":
						s.undo()
					case "settle":
						s.Founder.Do(cell.command(s, value, false))
					default:
						s.save(list, cell.command(s, value, !s.id.IsZero()))
					}
					stored = cell.stored(s)
				}
				expect.Equal(t, stored[len(stored)-1:], c.want)
				expect.Equal(t, []bool{len(s.row.Kept) == 1, s.row.Unsure}, []bool{c.kept, c.unsure}, s.row.Kept)
			})
		}
	}
}
