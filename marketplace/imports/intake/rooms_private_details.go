package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// AskPrivate is the field of Answers.All that says whether to "remove" or "keep" an address, contact details or a door
// code in a listing's words. The default is to remove them, because shared words cannot be recalled.
const AskPrivate = "private"

// withholder takes whatever gives away a home out of a list of rooms.
type withholder struct {
	plan   *Plan
	stored map[core.ID]rooms.RoomRow
	taken  map[hostsTitle]bool
}

// hostsTitle only has to differ within one host, because pages add the host's name to a general title.
type hostsTitle struct {
	host  core.ID
	title string
}

// withholdDetails follows the matching of rooms, which needs their titles as the list gives them.
func (p *Plan) withholdDetails(ctx context.Context, store Store, rows []row) error {
	if p.one != "room" {
		return nil
	}
	w := withholder{p, map[core.ID]rooms.RoomRow{}, map[hostsTitle]bool{}}
	var retitled []*row
	for batch := range slices.Chunk(rows, batchRows) {
		err := inspect(ctx, store, func(v command.View) error {
			for i := range batch {
				r := &batch[i]
				if err := r.readHome(v); err != nil {
					return err
				}
				if w.withholdWords(r) {
					retitled = append(retitled, r)
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	if len(retitled) == 0 {
		return nil
	}
	if err := w.readRooms(ctx, store); err != nil {
		return err
	}
	for _, r := range retitled {
		w.replaceTitle(r)
	}
	return nil
}

// readHome notes what is already known of the home of a row's room.
func (r *row) readHome(v command.View) (err error) {
	r.record, err = r.findRecord(v)
	if err != nil || r.record.IsZero() {
		return err
	}
	room, err := v.Room(r.record)
	if err != nil {
		return err
	}
	r.home, err = giveaway.KnownOf(v, room)
	return err
}

func (w *withholder) readRooms(ctx context.Context, store Store) error {
	rooms, err := store.Rooms(ctx, rooms.RoomFilter{})
	if err != nil {
		return err
	}
	for _, room := range rooms {
		w.stored[room.Room] = room
		w.taken[hostsTitle{cmp.Or(room.Host, room.Owner), room.Title}] = true
	}
	return nil
}

// withholdWords cleans a row's words, and reports whether its title gives away the home.
func (w *withholder) withholdWords(r *row) bool {
	p, c := w.plan, r.command.(imports.ImportRoom)
	safe, found := giveaway.Check(c.Words, c.Facts.Supply, r.home, giveaway.Known{Address: c.Address})
	if found != "" {
		p.ask(AskPrivate)
	}
	if c.PrivateTitle != "" {
		found = strings.TrimSpace("The title “" + c.PrivateTitle + "” looks like an address, so it is never shown. " + found)
	}
	if found != "" {
		p.withheld[r.source.Line] = found
	}
	if p.Reading.all[AskPrivate] != "keep" {
		if safe.Title != c.Words.Title {
			c.PrivateTitle, safe.Title = c.Words.Title, ""
		}
		c.Words = safe
	}
	if c.PrivateTitle == "" {
		w.taken[hostsTitle{c.Owner, c.Title()}] = true
	}
	r.command = c
	return c.PrivateTitle != ""
}

// replaceTitle gives a room a general title unless it already has a safe one, and the title's address unless it has a better one.
func (w *withholder) replaceTitle(r *row) {
	p, c, stored := w.plan, r.command.(imports.ImportRoom), w.stored[r.record]
	if !stored.Host.IsZero() { // the command leaves a claimed room alone
		return
	}
	isHome := c.Facts.Supply == core.SupplyHome
	shown, _ := giveaway.Hide(stored.Title, isHome, r.home, giveaway.Known{Address: c.Address})
	if shown == "" || strings.Contains(shown, guests.RemovedMark) {
		c.Words.Title = w.generalTitle(c)
		p.withheld[r.source.Line] += " The room gets a general title, and your lists can still use the original."
	}
	address, earlier := giveaway.AddressIn(c.PrivateTitle), giveaway.AddressIn(stored.PrivateTitle)
	isCorrected := address != earlier && isOneAddress(r.home.Address, earlier)
	if isHome && address != "" && c.Address == "" && (stored.Home.IsZero() || isCorrected) {
		c.Address = withPostcode(address, cmp.Or(p.Reading.all["outcode"], p.mapping.cell(r.source, "outcode")))
		p.withheld[r.source.Line] += " Packs will give the address as “" + c.Address + "”."
	}
	r.command = c
}

// generalTitle tells rooms apart by letters, because a guest could take a number for that of a flat or house.
func (w *withholder) generalTitle(c imports.ImportRoom) string {
	for n := 1; w.taken[hostsTitle{c.Owner, c.Title()}]; n++ {
		c.Number = ""
		for rest := n; rest >= 0; rest = rest/26 - 1 {
			c.Number = fmt.Sprintf("%c%s", 'A'+rest%26, c.Number)
		}
	}
	w.taken[hostsTitle{c.Owner, c.Title()}] = true
	return c.Title()
}

// cautionWithheld names every removal. Unlike remarks and changes, cautions are never grouped or cut short.
func (p *Plan) cautionWithheld() {
	if len(p.withheld) == 0 {
		return
	}
	outcome := "The import leaves out these details."
	if p.Reading.all[AskPrivate] == "keep" {
		outcome = "You have chosen to keep these details."
	}
	p.caution("%s %s", giveaway.Why, outcome)
	for _, source := range p.table.Rows {
		if found := p.withheld[source.Line]; found != "" {
			p.caution("Line %d: %s", source.Line, found)
		}
	}
}
