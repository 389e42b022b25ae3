// Package offering takes a host from a short offer of a room to a published listing. It has the offer, what the room
// could earn, and the checklist that the window, Home and settlectl all show. Package rooms decides what may be
// published.
package offering

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// furthestNights is the longest range of nights that can be blocked at once.
const furthestNights = 1200

// Offer saves a room in the user's own home as a draft, and sends it to their trust. The room is the first subject
// that it begins.
type Offer struct {
	Home     core.ID // one that they have already; zero uses Street
	Street   string  // the address without its postcode
	Postcode string  // the first part is enough with a Home
	Area     string  // empty is that of the postcode

	Week     core.Pence
	Included core.Included

	Adults, Children int // who live in the home

	From  core.Date // the first night; zero is today
	Until core.Date // the day by which guests must leave; zero if there is none

	Phone, Email *string // of the member; nil keeps the saved one
}

// Decide implements [command.Command].
func (o Offer) Decide(v command.View) ([]core.Draft, error) {
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	saved, err := members.ContactChoicesOf(v, v.Actor().Person)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if problems := o.Problems(ref, saved, today); len(problems) > 0 {
		return nil, problems[0]
	}
	listing, err := o.listing(ref)
	if err != nil {
		return nil, err
	}
	if policy, err := safety.PolicyOf(v); err != nil {
		return nil, err
	} else if policy.Required {
		listing.Safety.VouchedBy = rooms.VouchedByTrust
	}
	if o.Phone != nil && v.Actor().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		listing.Contact.Phone, o.Phone = *o.Phone, nil // a lead's own number goes to more people than a host's
	}
	room := core.SubjectOf(v.Next(0))
	all := []command.Command{listing, Send{Room: room}}
	if o.Home.IsZero() {
		all = append(all, rooms.GiveAddress{Rooms: []core.ID{room}, Address: o.Address()})
	}
	if blocked := o.Blocked(today); len(blocked) > 0 {
		all = append(all, rooms.BlockDates{Room: room, Ranges: blocked})
	}
	return command.Batch{Commands: append(all, amend.SetContact{Phone: o.Phone, Email: o.Email})}.Decide(v)
}

// Problems returns every answer that is missing or wrong, so that a form can show them together. Sending the offer also
// checks the rent cap.
func (o Offer) Problems(ref *assets.Reference, saved members.ContactDetails, today core.Date) []*core.Error {
	var all []*core.Error
	add := func(wrong bool, field, sentence string) {
		if wrong {
			all = append(all, core.Errorf(core.Invalid, "%s", sentence).On(field))
		}
	}
	outcode, inward, _ := written.Postcode(o.Postcode)
	_, _, known := ref.OutcodePosition(outcode)
	add(outcode != "" && !known, "outcode", "No postcode starts with "+outcode+". Check the postcode.")
	add(outcode == "" || known && inward == "" && o.Home.IsZero(), "outcode", "Enter the full postcode, like GU2 7XX.")
	add(o.Week <= 0, "rent", "Enter the weekly rent.")
	add(o.From > today+furthestNights, "from", "The first date must be within the next 3 years.")
	add(!o.Until.IsZero() && o.Until <= max(o.From, today), "until", "The last date must be in the future, and after the first date.")
	add(o.Home.IsZero() && strings.TrimSpace(o.Street) == "", "address", "Enter the house number, street and town.")
	add(!given(o.Phone, saved.PhoneIn) && !given(o.Email, saved.EmailIn), "phone",
		"Enter a phone number or an email address, so that your trust can contact you.")
	return all
}

func given(typed *string, saved core.Ref) bool {
	if typed == nil {
		return !saved.IsZero()
	}
	return strings.TrimSpace(*typed) != ""
}

func (o Offer) listing(ref *assets.Reference) (rooms.ListRoom, error) {
	outcode, _, _ := written.Postcode(o.Postcode)
	area, _, err := region.AreaFor(ref, outcode, o.Area)
	lat, lon, _ := ref.OutcodePosition(outcode)
	return rooms.ListRoom{
		Facts: core.RoomFacts{
			Supply: core.SupplyHome, Home: o.Home, Outcode: outcode, Area: area, Included: o.Included,
			Household: core.Household{Adults: o.Adults, Children: o.Children},
			Cell:      core.Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))},
		},
		Words: rooms.RoomWords{Title: o.Title(ref)}, Week: o.Week,
	}, err
}

// Title names the room after its town.
func (o Offer) Title(ref *assets.Reference) string {
	outcode, _, _ := written.Postcode(o.Postcode)
	town, _ := ref.OutcodeTown(outcode)
	return "Spare room in " + cmp.Or(town, outcode)
}

// Address adds the postcode to the street, unless it was typed there too.
func (o Offer) Address() string {
	outcode, inward, _ := written.Postcode(o.Postcode)
	street := strings.Trim(o.Street, " ,")
	if strings.HasSuffix(strings.ToUpper(strings.ReplaceAll(street, " ", "")), outcode+inward) {
		return street
	}
	return street + ", " + outcode + " " + inward
}

// Blocked returns the nights before and after those that are offered.
func (o Offer) Blocked(today core.Date) (all []core.Range) {
	if o.From > today {
		all = append(all, core.Range{From: today, To: o.From})
	}
	if !o.Until.IsZero() {
		all = append(all, core.Range{From: o.Until, To: min(o.Until+furthestNights, core.MaxDate)})
	}
	return all
}

// Send shows the user's own room to their trust. It does nothing for a room that has been sent, or is someone else's.
type Send struct {
	Room core.ID
}

// Decide implements [command.Command].
func (c Send) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil || !r.OfferedAt.IsZero() || r.Facts.Host != v.Actor().Person {
		return nil, err
	}
	return []core.Draft{{Fact: &core.RoomOffered{Room: r.ID}}}, nil
}

// Claim makes the user the host of a room. One that was listed for them keeps its address, and brings their other rooms
// at that address with it, because leads can no longer read the address afterwards.
type Claim struct {
	Room core.ID
}

// Decide implements [command.Command].
func (c Claim) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	me := v.Actor().Person
	home, err := v.Home(r.Facts.Home)
	if err != nil && core.CodeOf(err) != core.NotFound {
		return nil, err
	}
	if err != nil || r.Owner != me || home.Owner != me {
		return rooms.ClaimRoom{Room: c.Room}.Decide(v)
	}
	own, err := v.Index().Rooms(command.RoomSet{Hosts: []core.ID{me}})
	if err != nil {
		return nil, err
	}
	all := []command.Command{rooms.ClaimRoom{Room: r.ID, Home: home.ID}}
	for _, row := range slices.DeleteFunc(own, func(x command.RoomPlace) bool { return x.Home != home.ID || x.ID == r.ID }) {
		other, err := v.Room(row.ID)
		if err != nil {
			return nil, err
		}
		if other.Facts.Host.IsZero() && other.State != core.RoomRetired {
			all = append(all, rooms.ClaimRoom{Room: row.ID, Home: home.ID})
		}
	}
	return command.Batch{Commands: all}.Decide(v)
}
