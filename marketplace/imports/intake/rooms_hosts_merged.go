package intake

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
)

// followMergedHosts gives a row the room that was listed under its own email address. A merged host may have two rooms
// with one title and postcode, and the row must not change the other.
func (p *Plan) followMergedHosts(ctx context.Context, store Store, rows []row) error {
	_, err := store.Do(ctx, inspection(func(v command.View) error {
		merges, err := v.Index().Merges()
		used := map[core.ID]bool{}
		for i := range rows {
			c := rows[i].command.(imports.ImportRoom)
			if len(merges.Duplicates(c.Owner)) == 0 || c.Room.IsZero() && !c.New { // or its reference decides
				continue
			}
			if t := rows[i].titled; t != nil && (!t.found.IsZero() || c.New && c.PrivateTitle != "") { // or its private title
				used[c.Room] = true
				continue
			}
			r := newReader(p.table, p.Reading, RoomColumns, rows[i].source)
			rooms, err := roomsListedUnder(v, merges, &c, r.memberEmail())
			if err != nil {
				return err
			}
			rooms = slices.DeleteFunc(rooms, func(id core.ID) bool { return used[id] })
			if len(rooms) > 0 && !slices.Contains(rooms, c.Room) {
				c.Room, c.New = rooms[0], false
				rows[i].command = c
			}
			used[c.Room] = true
		}
		return err
	}))
	if ctx.Err() != nil {
		return stopped(ctx.Err())
	}
	return err
}

// roomsListedUnder returns the rooms with a row's title and postcode that were listed for the record with an email address.
func roomsListedUnder(v command.View, merges command.Merges, c *imports.ImportRoom, email string) (all []core.ID, _ error) {
	record := c.Owner
	for _, id := range merges.Duplicates(c.Owner) {
		contact, err := members.ContactOf(v, id)
		if err != nil {
			return nil, err
		}
		if email != "" && strings.EqualFold(contact.Email, email) {
			record = id
		}
	}
	records, err := amend.RecordsOfMember(v, c.Owner)
	if err != nil {
		return nil, err
	}
	anotherNumber := c.New && c.Words.Title == "" && c.Number != "" // a further room in the same home
	for _, r := range records.Rooms {
		words, err := r.Words(v.Text)
		if err != nil {
			return nil, err
		}
		sameTitle := c.Words.Title == "" || written.Fold(words[core.FieldTitle]) == written.Fold(c.Words.Title)
		if r.FirstOwner == record && r.Facts.Outcode == c.Facts.Outcode && sameTitle && !anotherNumber {
			all = append(all, r.ID)
		}
	}
	return all, nil
}
