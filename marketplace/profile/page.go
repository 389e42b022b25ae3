// Package profile gathers what a lead needs when a host or volunteer phones. [FindMembers] finds the caller by their
// phone number or email address, and [Read] returns their page.
package profile

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Source is the store.
type Source interface {
	history.Source
	payment.HostRentSource
}

// Item is a booking or room in words.
type Item struct {
	ID            core.ID
	Title, Detail string
	Brief         string // a few words
	Lands         string // also the end of Detail
	Managed       bool   // the reader can change this room and block its nights
	Photo         core.BlobID
}

// Page is about one host or volunteer.
type Page struct {
	members.ContactDetails
	Name, Org string
	Payee     string // their reference in the lists for finance
	Hosts     bool
	Stopped   bool // they must not be told
	NotMember bool // Person is then their room
	Statement bool // the reader can save their income statement

	Warnings caution.Warnings
	Approval string // empty if they need none
	Approved bool

	Bookings      []bookings.BookingRow // all but drafts, by their first night
	Guests, Rooms []Item                // present and next guests, by their first night
	Rent          payment.Amounts
	History       []history.Line
}

// RentCovers says what [Page.Rent] leaves out.
const RentCovers = "This leaves out rent that guests pay directly. Leads only see their own trust’s rent."

// HasPage reports whether a member's name leads someone with these roles to this page. Someone who has left may still be owed rent.
func HasPage(m *query.MemberRow, reader core.Roles) bool {
	helps := m.Person.Roles == 0 || m.Person.Roles.Has(core.RoleHost|core.RoleVolunteer)
	return helps && !m.This && !m.AlwaysOn && visibility.Planning.OpenTo(reader)
}

// Read returns the page of a member, or of a room's host. Only leads and coordinators may ask.
func Read(ctx context.Context, src Source, person core.ID) (p Page, err error) {
	err = src.WithShown(ctx, func(v command.View, shown query.Shown) error { return p.read(v, shown, person) })
	if err != nil {
		return p, err
	}
	if p.Rent, err = src.HostRent(ctx, p.Person); err != nil {
		return p, err
	}
	historyOf := history.OfMember
	if p.NotMember {
		historyOf = history.OfRoom
	}
	p.History, err = historyOf(ctx, src, p.Person)
	return p, err
}

func (p *Page) read(v command.View, shown query.Shown, person core.ID) error {
	if !visibility.Planning.OpenTo(v.Actor().Roles) {
		return visibility.Planning.Refusal()
	}
	if room, err := v.Room(person); err == nil && !room.Facts.OfOrganisation() {
		if person = room.HostPerson(); person.IsZero() {
			if err := p.readListed(v, room); err != nil {
				return err
			}
			return p.readHosting(v, shown)
		}
	}
	merges, err := v.Index().Merges()
	member := v.System().Persons[merges.Kept(person)]
	if member == nil || err != nil {
		return cmp.Or[error](err, core.Errorf(core.NotFound, "Settle cannot find this person. Check the list of members."))
	}
	if p.ContactDetails, err = members.ContactOf(v, member.ID); err != nil {
		return err
	}
	name, nameErr := v.Index().MemberName(member.ID)
	stops, stopsErr := safety.Stops(v)
	p.Name, p.Org = cmp.Or(name, "Someone"), member.Org
	p.Stopped = slices.ContainsFunc(stops, func(s safety.Stop) bool { return s.Subject() == member.ID })
	p.Payee = payment.PayeeReference(member.ID)
	p.Hosts = member.Roles.Has(core.RoleHost)
	leads := v.Actor().Speaks(member.Org) || v.System().IsLeadAt(v.Actor(), member.Org, core.DateOf(v.Now()))
	p.Statement = leads && !v.System().Reachable(member.ID)
	approval, approvalErr := safety.ApprovalOf(v, member.ID)
	if !approval.Person.IsZero() {
		p.Approval, p.Approved = approval.Progress(), approval.State == safety.Approved
	}
	return cmp.Or(nameErr, stopsErr, approvalErr, p.readHosting(v, shown))
}

// readListed takes the details that were imported with a room.
func (p *Page) readListed(v command.View, room *core.Room) error {
	listed, err := room.Opened(v.Opened)
	p.Person, p.NotMember, p.Org = room.ID, true, room.Facts.HostOrg
	p.Name = cmp.Or(listed[core.FieldName], "Host")
	p.Phone, p.Email = listed[core.FieldPhone], listed[core.FieldEmail]
	p.Payee = payment.PayeeReference(cmp.Or(room.Facts.Home, room.ID))
	clearance, clearanceErr := command.RoomClearance(v, room)
	p.Stopped = clearance.Stopped
	return cmp.Or(err, clearanceErr)
}

func (p *Page) readHosting(v command.View, shown query.Shown) error {
	listed, roomsErr := shown.ShownRooms(p.Person)
	var roomIDs []core.ID
	for _, r := range listed {
		roomIDs = append(roomIDs, r.Room)
		p.Hosts = true
		if r.State != core.RoomRetired {
			room, err := v.Room(r.Room)
			if err != nil {
				return err
			}
			p.Rooms = append(p.Rooms, Item{
				ID: r.Room, Title: r.Title, Detail: r.Clearance.Warning(), Brief: r.State.Label() + " · " + r.Week.Week(),
				Photo: r.Photo, Managed: room.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())),
			})
		}
	}
	stays, err := shown.ShownBookings(p.Person)
	for _, b := range stays {
		if b.State != core.StateDraft {
			p.Bookings = append(p.Bookings, b.BookingRow)
		}
		if !b.State.Open() || b.State == core.StateDraft {
			continue
		}
		guest := Item{ID: b.Booking, Title: b.AllGuests(), Lands: landing(v, &b.BookingRow)}
		guest.Detail = strings.TrimSuffix(b.Words()+" · "+bookings.ShownDates(b.BookingRow).String()+" · "+guest.Lands, " · ")
		if i := slices.IndexFunc(listed, func(r rooms.RoomRow) bool { return r.Room == b.Room }); i >= 0 && len(listed) > 1 {
			guest.Brief = listed[i].Title
		}
		p.Guests = append(p.Guests, guest)
	}
	warnings, warningsErr := caution.About(v, caution.OfMember(p.Person, roomIDs...))
	p.Warnings = warnings
	return cmp.Or(roomsErr, err, warningsErr)
}

// landing says when a guest lands, if that is still to come and they have the room to themselves.
func landing(v command.View, b *bookings.BookingRow) string {
	guest, err := v.Arrival(b.Arrival)
	if err != nil || b.People > 1 || !b.ArrivedOn.IsZero() || guest.Facts.At.Date() < core.DateOf(v.Now()) {
		return ""
	}
	if guest.InUK() {
		return ""
	}
	return "Lands " + core.LandingWords(guest.Facts.At, "2 January")
}
