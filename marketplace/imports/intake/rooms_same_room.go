package intake

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
)

// AskSameRoom is the field of Answers.All that says whether a row corrects one of its host's rooms that is not in the
// list: "yes" or "no". With no answer the row is rejected.
const AskSameRoom = "same_room"

// OtherRoom is a row that would add a room, although its host has one there that no row has matched.
type OtherRoom struct {
	Line         int
	Title, Known string // in the list, and in Settle
}

// Field returns the field of [Answers.All] that answers [AskSameRoom] for this row only.
func (o OtherRoom) Field() string { return AskSameRoom + ":" + strconv.Itoa(o.Line) }

// askIfSameRooms follows all matching. It guesses nothing, because a wrong match would send a guest to another house.
func (p *Plan) askIfSameRooms(ctx context.Context, store Store, rows []row) ([]row, error) {
	if p.one != "room" {
		return rows, nil
	}
	l := cmp.Or(p.hostList, &hostList{})
	adding, matched, err := addingRooms(ctx, store, rows)
	if err == nil && p.hostList == nil && slices.ContainsFunc(adding, func(r *row) bool { return r.isOnlyTitled() }) {
		l.rooms, err = store.Rooms(ctx, rooms.RoomFilter{})
	}
	l.rooms = slices.DeleteFunc(l.rooms, func(r rooms.RoomRow) bool { return matched[r.Room] })
	continuesList := p.memory.Seen() || len(adding) < len(rows)
	heldBack := map[*Row]bool{}
	for _, r := range adding {
		c := r.command.(imports.ImportRoom)
		theirs := ownedBy(c, c.HostName, c.Email)
		if r.isOnlyTitled() && continuesList {
			theirs = func(room rooms.RoomRow) bool {
				return room.HostOrg == c.Facts.HostOrg && room.Ref == "" && cmp.Or(room.Host, room.Owner).IsZero() && room.ListedHost+room.Email == ""
			}
		}
		i := l.likeliestRoom(&c, theirs)
		if i < 0 {
			continue
		}
		room := l.rooms[i]
		other := OtherRoom{r.source.Line, spreadsheet.Short(cmp.Or(c.PrivateTitle, c.Title())), spreadsheet.Short(cmp.Or(room.PrivateTitle, room.Title))}
		answer := cmp.Or(p.Reading.all[other.Field()], p.Reading.all[AskSameRoom])
		p.OtherRooms = append(p.OtherRooms, other)
		switch answer {
		case "no":
		case "yes":
			c.Room, c.New = room.Room, false
			r.command, l.rooms = c, slices.Delete(l.rooms, i, i+1)
		default:
			heldBack[r.source] = true
			p.reject(r.source, "title", core.Refused, "This may be the same room as “"+other.Known+"”. Choose whether to correct it or add a new room.")
			p.ask(AskSameRoom)
		}
	}
	return slices.DeleteFunc(rows, func(r row) bool { return heldBack[r.source] }), err
}

// isOnlyTitled reports whether a row's room has neither a host nor a reference to be known by.
func (r *row) isOnlyTitled() bool {
	c := r.command.(imports.ImportRoom)
	return c.Owner.IsZero() && !r.gainsHost && c.Reference+c.HostName+c.Email == ""
}

// addingRooms returns the rows that would add a room, and the stored rooms that the others are about.
func addingRooms(ctx context.Context, store Store, rows []row) (adding []*row, matched map[core.ID]bool, _ error) {
	matched = map[core.ID]bool{}
	err := inspect(ctx, store, func(v command.View) (err error) {
		for i := 0; i < len(rows) && err == nil; i++ {
			c := rows[i].command.(imports.ImportRoom)
			if c.Room.IsZero() && !c.New && c.Facts.Import != [16]byte{} {
				c.Room, err = v.Imported(c.Facts.Import)
			}
			if matched[c.Room] = true; c.Room.IsZero() {
				adding = append(adding, &rows[i])
			}
		}
		return err
	})
	return adding, matched, err
}

// likeliestRoom returns the place of their room in that district that shares most words with a row, or -1.
func (l *hostList) likeliestRoom(c *imports.ImportRoom, theirs func(rooms.RoomRow) bool) (best int) {
	best, most := -1, -1
	for i, r := range l.rooms {
		if r.Outcode != c.Facts.Outcode || r.State == core.RoomRetired || !theirs(r) {
			continue
		}
		listed := foldedWords(c.PrivateTitle + " " + c.Words.Title + " " + c.Address)
		if n := sharedWords(listed, foldedWords(r.PrivateTitle+" "+r.Title+" "+l.addresses[r.Home])); n > most {
			best, most = i, n
		}
	}
	return best
}
