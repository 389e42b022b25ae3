package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

// locateRooms finds each new room's rental area, which its cap depends on.
func (t *Tracker) locateRooms() {
	fresh := slices.DeleteFunc(t.roomsInUse(), func(r *trackedRoom) bool { return r.stored != nil })
	var unplaced []string
	for _, r := range fresh {
		if r.home.outcode == "" {
			unplaced = appendOnce(unplaced, r.host.name)
		}
	}
	assumed := ""
	if len(unplaced) > 0 {
		assumed = t.askOutcode(unplaced)
	}

	options := RoomsBy(t.answers.Reference)
	for _, r := range fresh {
		outcode := cmp.Or(r.home.outcode, assumed)
		if outcode == "" {
			continue
		}
		_, o := r.listedHome()
		cells := newReader(o.sheet.table, &Reading{reference: t.answers.Reference}, TrackerColumns, o.row)
		r.place = core.RoomFacts{Outcode: outcode, Area: cells.area(outcode, &options), Cell: cells.cell(outcode, options.Position)}
		if cells.reason != "" {
			t.refuseRoom(r, fmt.Sprintf("Settle cannot find the rental area for the postcode %s. Check the postcode.", outcode))
		}
	}
}

func (t *Tracker) askOutcode(hosts []string) string {
	answer := t.ask(TrackerQuestion{
		Field:    AskOutcode,
		Text:     "Where do these hosts live?",
		Hint:     someOf(hosts) + ". The rent cap needs the first part of a postcode, like GU2. You can correct each room later.",
		IsNeeded: true,
	})
	outcode, isPostcode := outcodeIn(answer)
	if _, _, isKnown := RoomsBy(t.answers.Reference).Position(outcode); answer != "" && !(isPostcode && isKnown) {
		t.refuseAnswer(AskOutcode, answer, "Enter the first part of a postcode, like GU2.")
		return ""
	}
	return outcode
}

// checkRents refuses the stays whose rent could not be listed.
func (t *Tracker) checkRents(v command.View) error {
	for _, r := range t.roomsInUse() {
		if r.stored == nil && r.place.Outcode == "" {
			continue
		}
		for _, week := range r.unlistedRents() {
			err := t.tryRent(v, r, week)
			if err != nil && !command.IsRefusal(err) {
				return err
			}
			if err != nil {
				t.refuseRent(r, week, core.Sentence(err))
			}
		}
	}
	return nil
}

// unlistedRents returns the rents that the room must be given, in order. A booking can only have a rent that was listed.
func (r *trackedRoom) unlistedRents() []core.Pence {
	rents := r.rents()
	if r.stored != nil {
		return slices.DeleteFunc(rents, func(week core.Pence) bool { return week <= r.week || slices.Contains(r.stored.Prices, week) })
	}
	if r.week > 0 {
		rents = append(slices.DeleteFunc(rents, func(week core.Pence) bool { return week == r.week }), r.week)
	}
	return rents
}

func (t *Tracker) tryRent(v command.View, r *trackedRoom, week core.Pence) error {
	if r.stored != nil {
		_, err := rooms.PriceRoom{Room: r.id, Week: week}.Decide(v)
		return err
	}
	try := func(included core.Included) error {
		c := r.command()
		c.Week, c.Facts.Included = week, included
		c.Owner, c.Address = core.ID{}, "" // her record may not exist yet
		_, err := c.Decide(v)
		return err
	}

	err := try(r.included)
	if core.CodeOf(err) != core.OverCap || try(r.included|core.IncludesBills) != nil {
		return err
	}
	answer := t.ask(TrackerQuestion{
		Field:   AskBills,
		Text:    "Some rents are over the cap. Do they include bills?",
		Hint:    "The cap is higher if they do.",
		Choices: yesOrNo("Yes", "No, leave those stays out"),
	})
	if answer != "yes" {
		return err
	}
	r.included |= core.IncludesBills
	return nil
}

func (t *Tracker) refuseRent(r *trackedRoom, week core.Pence, why string) {
	for _, s := range r.stays {
		if s.week == week && s.booking == nil {
			s.refuse("%s", why)
		}
	}
	if r.stored == nil && r.week == week {
		t.refused = append(t.refused, r.listing.line(r.host.name, why))
		r.listing, r.week = nil, 0
	}
}

// plainRoomName matches a name that gives nothing away, so that it can be the title of a listing.
var plainRoomName = regexp.MustCompile(`^((main|spare|box|front|back|small|large|big|double|single|twin|loft|attic|garden|top|guest|` +
	`upstairs|downstairs|en suite|ensuite|first|second|floor|annexe?|bedroom|room|\d) ?)+$`)

// command lists a new room, without a rent.
func (r *trackedRoom) command() imports.ImportRoom {
	var c imports.ImportRoom
	if r.listing != nil {
		c = r.listing.details
	}
	f := &c.Facts
	f.HostOrg, f.Supply, f.Included = r.host.org, core.SupplyHome, r.included
	f.Outcode, f.Area, f.Cell = r.place.Outcode, r.place.Area, r.place.Cell
	for _, s := range r.stays {
		if len(s.guests) > 1 {
			f.Guests = max(f.Guests, len(s.guests))
		}
	}

	c.Owner, c.Address, c.Reference = r.host.id, r.home.String(), r.name
	c.New, c.InHome, c.RentToAgree = true, true, true
	// A key is not encrypted, so it has the room's number and not its name.
	f.Import = importKey(core.AggregateRoom, "", f.HostOrg, hostedRef(r.host.id, "", strconv.Itoa(slices.Index(r.host.rooms, r))))
	if name := written.Fold(r.name); plainRoomName.MatchString(name) && len(name) > len("room") && name != "spare room" {
		c.Words.Title = strings.ToUpper(r.name[:1]) + r.name[1:]
	}
	return c
}

// saveRoom lists a room or completes a stored one, and gives it each rent that a stay needs.
type saveRoom struct {
	room  *trackedRoom
	rents []core.Pence
}

// Decide implements [command.Command].
func (c saveRoom) Decide(v command.View) ([]core.Draft, error) {
	r, rents := c.room, c.rents
	b := command.NewBatchView(v)
	id := r.id
	if r.stored == nil {
		listing := r.command()
		if len(rents) > 0 {
			listing.Week, rents = rents[0], rents[1:]
		}
		if err := b.Decide(listing); err != nil {
			return nil, err
		}
		id = core.SubjectOf(v.Next(len(b.Drafts) - len(afterHome(b.Drafts))))
	} else if err := c.addAddress(b); err != nil {
		return nil, err
	}

	for _, week := range rents {
		if err := b.Decide(rooms.PriceRoom{Room: id, Week: week}); err != nil {
			return nil, err
		}
	}
	return b.Drafts, nil
}

// addAddress only fills a gap. Replacing an address may mean that the host has moved, which a lead must decide.
func (c saveRoom) addAddress(b *command.BatchView) error {
	r := c.room
	if err := b.Follow(r.id); err != nil || !r.gainsAddress() {
		return err
	}
	home, _ := r.listedHome()
	return b.Decide(imports.ImportRoom{Room: r.id, Facts: r.stored.Facts.Clone(), Week: r.stored.Week, RentToAgree: true, Address: home.String()})
}

func (r *trackedRoom) gainsAddress() bool {
	home, _ := r.listedHome()
	isManagedByLeads := r.stored.Facts.Host.IsZero() && r.stored.Facts.Home.IsZero()
	return isManagedByLeads && home.text != "" && home.compare(r.home) != differs
}
