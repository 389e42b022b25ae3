package largesystem

import (
	"crypto/rand"
	"fmt"
	"math"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

const (
	leaversPercent = 35
	photosARoom    = 4
	photoSize      = 2048 // random bytes stand in for a picture
)

// addHosts fills the system with hosts and volunteers. A third leave, and half have had a second computer.
func (b *builder) addHosts() {
	all := b.size - b.summary.Members
	stay, seconds := all-all*leaversPercent/100, b.size*3/2-b.summary.Computers-all
	var later []command.Command
	for i := range all {
		inviter, org, folder := b.inviters[i%len(b.inviters)], b.orgs[i%len(b.orgs)], ""
		if i == 0 {
			folder = Host
		}
		c := b.addMember(inviter, folder, org, core.RoleHost|core.RoleVolunteer)
		c.take(b.founding, inviter.written())
		email := fmt.Sprintf("member%d@example.org", i)
		c.do(amend.SetContact{Email: &email})
		leaves := i >= stay
		if !leaves {
			b.makeOffers(c, org, (i+1)*(b.size*3/4)/stay-b.summary.Offers)
		}
		switch {
		case leaves:
			later = append(later, b.removal(c, core.ReasonLeft))
		case len(b.rooms)*stay <= i*(b.size*2/5):
			b.listRoom(c, org)
		case i%10 == 5:
			later = append(later, members.ChangeRoles{Person: c.person, Org: org, Roles: core.RoleVolunteer})
		}
		if (i+1)*seconds/all > i*seconds/all {
			later = append(later, b.addSecondComputer(inviter, c, leaves, i%4 < 2)...)
		}
		b.unshared = append(b.unshared, c.written()...)
		if i == 0 {
			b.host = c
			continue
		}
		if !leaves {
			b.keepKey(c)
		}
		b.discard(c)
	}
	for _, inviter := range b.inviters {
		b.unshared = append(b.unshared, inviter.written()...)
	}
	b.now = b.end.AddDate(0, 0, -30)
	b.founder.take(b.unshared)
	b.founder.do(later...)
}

// addSecondComputer returns the command that will remove the computer, if there is one.
func (b *builder) addSecondComputer(inviter, first *computer, leaves, replaced bool) []command.Command {
	second := b.join(inviter, "", members.InvitePerson{Person: first.person})
	defer b.discard(second)
	first.take(inviter.written(), second.written()) // it grants the person's ring
	b.unshared = append(b.unshared, second.written()...)
	switch {
	case leaves:
		return []command.Command{b.removal(second, core.ReasonLeft)}
	case replaced:
		return []command.Command{b.removal(second, core.ReasonReplaced)}
	}
	b.keepKey(second)
	return nil
}

func (b *builder) makeOffers(c *computer, org string, n int) {
	kinds := []core.OfferKind{core.OfferBuddy, core.OfferPickup, core.OfferMentor, core.OfferBuddy, core.OfferBank}
	for range n {
		facts := core.OfferFacts{Kind: kinds[b.summary.Offers%len(kinds)], Volunteer: c.person, Org: org, Capacity: 2, Languages: []string{"en", "ml"}}
		if facts.Kind == core.OfferPickup {
			facts.Airports = []string{"LHR"}
		}
		c.do(volunteers.MakeOffer{Facts: facts, Title: "Help from a colleague"})
		b.summary.Offers++
	}
}

func (b *builder) listRoom(c *computer, org string) {
	const outcode = "GU2"
	n, today := len(b.rooms), core.DateOf(b.now)
	area, _ := b.reference.AreaOf(outcode)
	lat, lon, _ := b.reference.OutcodePosition(outcode)
	home := c.do(rooms.AddHome{LodgerLimit: 2, Allowance: core.AllowanceFull, Address: fmt.Sprintf("%d Test Lane", n+1)})[0]
	room := c.do(rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, HostOrg: org, Supply: core.SupplyHome, Outcode: outcode, Area: area.Area,
			Cell: core.Cell{Lat: int32(math.Round(lat*100)) + int32(n%7), Lon: int32(math.Round(lon*100)) + int32(n%5)},
			Bed:  core.BedSingle, Bathroom: core.BathroomShared, Shared: core.SharedYes,
			Features: core.Wifi | core.Kitchen, Guests: 1, MinNights: 7, NoticeDays: 2, Guards: core.Furnished,
			Household: core.Household{Adults: 1},
		},
		Words:   rooms.RoomWords{Title: "A quiet room", Description: "An invented room near an invented bus stop."},
		Contact: rooms.RoomContact{Phone: "01632 960101", DoorNotes: "Ring the bell"},
		Safety:  rooms.RoomSafety{VouchedBy: "Ward manager", Gas: today - 40, SmokeAlarm: today - 9, COAlarm: today - 9, Electrical: today - 400},
		Week:    9000, Live: true, Declared: core.Declaration{Premises: core.MainHome, Consents: true},
	})[0]
	var photos []command.Command
	for range photosARoom {
		photo := make([]byte, photoSize)
		must(rand.Read(photo))
		id := must(c.PutPhoto(b.ctx, photo))
		photos = append(photos, rooms.AddPhoto{Room: room, Photo: id, Width: 1600, Height: 1200, Size: photoSize, Caption: "The room"})
		b.photos = append(b.photos, photo)
	}
	c.do(photos...)
	b.rooms = append(b.rooms, room)
	b.summary.Rooms++
}
