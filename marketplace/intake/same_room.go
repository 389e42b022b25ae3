package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"settle.example/settle/marketplace"
)

// AskSameRoom is the field of Answers.All that says whether a row corrects one of its host's rooms that is not in the
// list: "yes" or "no". With no answer the row is added, with a warning. [SameRoomAsk] holds it back instead.
const AskSameRoom = "same_room"

// SameRoomAsk is the answer of a user who can be asked about each row.
const SameRoomAsk = "ask"

// OtherRoom is a row that would add a room, although its host has one there that no row has matched.
type OtherRoom struct {
	Line         int
	Title, Known string // in the list, and in Settle
}

// Field returns the field of [Answers.All] that answers [AskSameRoom] for this row only.
func (o OtherRoom) Field() string { return AskSameRoom + ":" + strconv.Itoa(o.Line) }

// askIfSameRooms follows all matching. It guesses nothing, because a wrong match would send a guest to another house.
func (p *Plan) askIfSameRooms(ctx context.Context, store Doer, rows []row) ([]row, error) {
	l := p.hostList
	if l == nil || len(l.rooms) == 0 {
		return rows, nil
	}
	adding, err := l.leaveUnmatched(ctx, store, rows)
	heldBack := map[*Row]bool{}
	for _, r := range adding {
		c := r.command.(marketplace.ImportRoom)
		i := l.likeliestRoom(&c)
		if i < 0 {
			continue
		}
		room := l.rooms[i]
		other := OtherRoom{r.source.Line, short(cmp.Or(c.PrivateTitle, c.Title())), short(cmp.Or(room.PrivateTitle, room.Title))}
		answer := cmp.Or(p.Reading.all[other.Field()], p.Reading.all[AskSameRoom])
		p.OtherRooms = append(p.OtherRooms, other)
		switch answer {
		case "no":
		case "yes":
			c.Room, c.New = room.Room, false
			r.command, l.rooms = c, slices.Delete(l.rooms, i, i+1)
		case SameRoomAsk:
			heldBack[r.source] = true
			p.reject(r.source, "title", marketplace.Refused, "This may be the same room as “"+other.Known+"”. Choose whether to correct it or add a new room.")
		default:
			p.ask(AskSameRoom)
			p.remark(r.source, fmt.Sprintf("“%s” may be a duplicate of the same host’s “%s”, which is already in Settle. "+
				"If it is the same room, undo this import or join the 2 listings, so that the bed is not booked twice.", other.Title, other.Known))
		}
	}
	return slices.DeleteFunc(rows, func(r row) bool { return heldBack[r.source] }), err
}

// leaveUnmatched drops the stored rooms that a row is about, and returns the rows that would add one.
func (l *hostList) leaveUnmatched(ctx context.Context, store Doer, rows []row) (adding []*row, _ error) {
	matched := map[marketplace.ID]bool{}
	err := inspect(ctx, store, func(v marketplace.View) (err error) {
		for i := 0; i < len(rows) && err == nil; i++ {
			c := rows[i].command.(marketplace.ImportRoom)
			if c.Room.IsZero() && !c.New && c.Facts.Import != [16]byte{} {
				c.Room, err = v.Imported(c.Facts.Import)
			}
			if matched[c.Room] = true; c.Room.IsZero() {
				adding = append(adding, &rows[i])
			}
		}
		return err
	})
	l.rooms = slices.DeleteFunc(l.rooms, func(r marketplace.RoomRow) bool { return matched[r.Room] })
	return adding, err
}

// likeliestRoom returns the place of the host's room in that district that shares most words with a row, or -1.
func (l *hostList) likeliestRoom(c *marketplace.ImportRoom) (best int) {
	best, most := -1, -1
	theirs := ownedBy(*c, c.HostName, c.Email)
	for i, r := range l.rooms {
		if r.Outcode != c.Facts.Outcode || r.State == marketplace.RoomRetired || !theirs(r) {
			continue
		}
		listed := foldedWords(c.PrivateTitle + " " + c.Words.Title + " " + c.Address)
		if n := shared(listed, foldedWords(r.PrivateTitle+" "+r.Title+" "+l.addresses[r.Home])); n > most {
			best, most = i, n
		}
	}
	return best
}
