package cli

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// BookingOut is a booking in a list.
type BookingOut struct {
	Booking  string     `json:"booking"`
	State    string     `json:"state"`
	Room     string     `json:"room"`
	Title    string     `json:"room_title"`
	Outcode  string     `json:"outcode"`
	Arrival  string     `json:"arrival"`
	Guest    string     `json:"guest"`
	People   int        `json:"people"`
	Needs    []string   `json:"needs,omitempty"`
	Arrive   string     `json:"arrive"`
	Leave    string     `json:"leave"`
	Nights   int        `json:"nights"`
	Week     core.Pence `json:"rent_week_pence"`
	HostOrg  string     `json:"host_org"`
	Host     string     `json:"host,omitempty"`
	GuestOrg string     `json:"guest_org"`
	Group    string     `json:"staff_group"`
	Deadline string     `json:"deadline,omitempty"`
	Arrived  string     `json:"arrived_on,omitempty"`
	Left     string     `json:"left_on,omitempty"`
	Via      string     `json:"accepted_via,omitempty"` // app, phone or rules, once it is accepted
	Problem  string     `json:"problem,omitempty"`      // why the guest cannot count on it
}

// BookingOutOf gives the first night and length of the whole stay, but the leaving date of this booking.
func BookingOutOf(r *bookings.BookingRow) BookingOut {
	via := ""
	if r.Agreed() {
		via = r.Via.String()
	}
	return BookingOut{
		Booking: r.Booking.String(), State: r.State.String(), Room: r.Room.String(), Title: r.RoomTitle, Outcode: r.Outcode, Arrival: IDText(r.Arrival),
		Guest: r.Guest, People: r.People, Needs: r.Needs.Names(), Arrive: r.WholeStay().From.String(), Leave: r.Dates.To.String(), Nights: r.WholeStay().Nights(), Week: r.Week,
		HostOrg: r.HostOrg, Host: r.HostName, GuestOrg: r.GuestOrg, Group: r.Group, Deadline: InstantText(r.Deadline), Arrived: r.ArrivedOn.String(),
		Left: r.LeftOn.String(), Via: via, Problem: r.Gap.Label(),
	}
}

// ShowBookings prints a table under [BookingHeadings].
func ShowBookings(p *Paper, rows []bookings.BookingRow) {
	Table(p, BookingHeadings, BookingCells(rows))
}

// BookingHeadings names the columns of [BookingCells], separated by "|".
const BookingHeadings = "BOOKING|STATUS|FIRST NIGHT|LEAVES|GUEST|GUEST ORG|HOST ORG|WEEKLY RENT|ROOM"

// BookingCells returns one row of text for each booking, in the order of [BookingHeadings].
func BookingCells(rows []bookings.BookingRow) (cells [][]string) {
	for _, r := range rows {
		dates := bookings.ShownDates(r)
		cells = append(cells, []string{ShortID(r.Booking), r.Words(), dates.From.Short(), dates.To.Short(), r.AllGuests(), r.GuestOrg, r.HostOrg, r.Week.String(), r.RoomTitle})
	}
	return cells
}
