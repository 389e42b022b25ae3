package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// bookingsCmd lists bookings.
type bookingsCmd struct {
	State   []core.BookingState `sep:"," placeholder:"STATE" help:"Only show bookings with these statuses, such as requested, accepted, confirmed, arrived or completed. Separate them with commas."`
	Mine    bool                `help:"Only show bookings where you are the host or the lead."`
	Org     organisation        `placeholder:"TRUST" help:"Only show bookings for this organisation’s guests."`
	Room    string              `placeholder:"ROOM" help:"Only show bookings for this room."`
	Arrival string              `placeholder:"ARRIVAL" help:"Only show bookings for this arrival."`
	From    core.Date           `placeholder:"DATE" help:"Only show bookings that include a night on or after this date."`
	To      core.Date           `placeholder:"DATE" help:"Only show bookings that include a night before this date."`
	Sort    string              `enum:",dates,guest,room,rent,state,next" default:"" placeholder:"BY" help:"Sort by dates, guest, room, rent, state or next (the next step). Default: by start date, with the latest first."`
	Desc    bool                `help:"Reverse the order."`
	paging
	listFlag
}

// bookingOut is a booking in a list.
type bookingOut struct {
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

func bookingRow(r *bookings.BookingRow) bookingOut {
	via := ""
	if r.Agreed() {
		via = r.Via.String()
	}
	return bookingOut{
		Booking: r.Booking.String(), State: r.State.String(), Room: r.Room.String(), Title: r.RoomTitle, Outcode: r.Outcode, Arrival: idText(r.Arrival),
		Guest: r.Guest, People: r.People, Needs: r.Needs.Names(), Arrive: r.WholeStay().From.String(), Leave: r.Dates.To.String(), Nights: r.WholeStay().Nights(), Week: r.Week,
		HostOrg: r.HostOrg, Host: r.HostName, GuestOrg: r.GuestOrg, Group: r.Group, Deadline: instant(r.Deadline), Arrived: r.ArrivedOn.String(),
		Left: r.LeftOn.String(), Via: via, Problem: r.Gap.Label(),
	}
}

// Run lists them.
func (c *bookingsCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		f := bookings.BookingFilter{States: c.State, Mine: c.Mine, GuestOrg: string(c.Org), From: c.From, To: c.To, Sort: c.Sort, Desc: c.Desc}
		var err error
		if c.Room != "" {
			if f.Room, err = e.room(s, c.Room); err != nil {
				return err
			}
		}
		if c.Arrival != "" {
			if f.Arrival, err = e.arrival(s, c.Arrival); err != nil {
				return err
			}
		}
		rows, err := pages(c.Limit, c.Offset, func(limit, offset int) ([]bookings.BookingRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Bookings(e.ctx, f)
		})
		if err != nil {
			return err
		}
		shown, err := asGuestHadThem(e, s, f.Arrival, rows)
		if err != nil {
			return err
		}
		if err := c.saveBookings(e, shown); err != nil {
			return err
		}
		out := make([]bookingOut, len(rows))
		for i := range rows {
			out[i] = bookingRow(&rows[i])
		}
		return e.answer(out, func(p *paper) { showBookings(p, shown) })
	})
}

// asGuestHadThem gives a guest's own dates for any shared booking that they left. guest may be zero.
func asGuestHadThem(e *env, s *sqlite.Store, guest core.ID, rows []bookings.BookingRow) ([]bookings.BookingRow, error) {
	if guest.IsZero() {
		return rows, nil
	}
	d, err := s.ArrivalDetail(e.ctx, guest)
	rows = slices.Clone(rows)
	for _, own := range d.Bookings {
		i := slices.IndexFunc(rows, func(r bookings.BookingRow) bool { return r.Booking == own.Booking })
		if i >= 0 && rows[i].Arrival != own.Arrival {
			rows[i] = own
		}
	}
	return rows, err
}

const bookingHeadings = "BOOKING|STATUS|FIRST NIGHT|LEAVES|GUEST|GUEST ORG|HOST ORG|WEEKLY RENT|ROOM"

func showBookings(p *paper, rows []bookings.BookingRow) {
	table(p, bookingHeadings, bookingCells(rows))
}

func bookingCells(rows []bookings.BookingRow) (cells [][]string) {
	for _, r := range rows {
		dates := bookings.Dates(r)
		cells = append(cells, []string{short(r.Booking), r.Words(), dates.From.Short(), dates.To.Short(), r.AllGuests(), r.GuestOrg, r.HostOrg, r.Week.String(), r.RoomTitle})
	}
	return cells
}

// bookingCmd shows a booking.
type bookingCmd struct {
	Booking string `arg:"" help:"The ID of the booking. You can enter just the first 6 characters."`
}

// bookingDetailOut is a booking's page.
type bookingDetailOut struct {
	warningsOut
	bookingOut
	clearanceOut
	Total      core.Pence   `json:"total_pence"`
	Slept      int          `json:"nights_slept"`
	SleptRent  core.Pence   `json:"slept_pence"`
	Names      []string     `json:"names"`
	GuestsLeft []string     `json:"guests_left,omitempty"`
	Lead       string       `json:"lead,omitempty"`
	Note       string       `json:"note,omitempty"`
	Address    string       `json:"address,omitempty"`
	Phone      string       `json:"phone,omitempty"`
	DoorNotes  string       `json:"door_notes,omitempty"`
	Occupier   string       `json:"shared_space"`
	RTRFrom    string       `json:"right_to_rent_from,omitempty"`
	RTRNeeded  bool         `json:"right_to_rent_due"`
	RentFrom   string       `json:"rent_from"`
	MovesIn    string       `json:"moves_in,omitempty"`
	Expected   core.Pence   `json:"expected_pence"` // Total, from that night until any departure
	Law        lawOut       `json:"law"`
	Actions    []string     `json:"actions"`
	Keeper     string       `json:"keeper,omitempty"`
	KeptHere   bool         `json:"kept_here"`
	Waiting    string       `json:"waiting,omitempty"` // for whom, in a sentence
	Awaited    string       `json:"waiting_for_details,omitempty"`
	Steps      []stepOut    `json:"steps"`
	History    []historyOut `json:"history"`
	Messages   []letterOut  `json:"messages"`
	planOut
}

// stepOut is a step of a booking's history.
type stepOut struct {
	At   string `json:"at"`
	Who  string `json:"who"`
	What string `json:"what"`
}

// letterOut is a message.
type letterOut struct {
	At   string `json:"at"`
	From string `json:"from"`
	Text string `json:"text"`
}

// Run shows it.
func (c *bookingCmd) Run(e *env) error {
	return e.withReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		id, err := e.booking(s, c.Booking)
		if err != nil {
			return err
		}
		d, room, err := e.stay(s, id)
		if err != nil {
			return err
		}
		plan, err := s.Plan(e.ctx, id)
		if err != nil {
			return err
		}
		letters, err := s.Thread(e.ctx, id)
		if err != nil {
			return err
		}
		changes, err := history.OfBooking(e.ctx, s, id)
		if err != nil {
			return err
		}
		out := bookingDetailOut{
			bookingOut: bookingRow(&d.BookingRow), Total: d.Total, Names: list(d.GuestNames()), GuestsLeft: d.GuestsLeft(),
			Lead: d.LeadName, Note: d.Note, Address: d.Address, Phone: d.Phone,
			DoorNotes: d.DoorNotes, Occupier: d.Occupier.String(), RTRFrom: d.RTRFrom.String(), RTRNeeded: d.RTRNeeded, Actions: []string{},
			Keeper: d.KeeperName, KeptHere: d.KeptHere, Waiting: d.Turn.Sentence(core.InstantOf(e.time())), Steps: []stepOut{}, Messages: []letterOut{},
			History: historyOf(changes),
		}
		if out.warningsOut, err = e.warningsAbout(s, caution.OfBooking(d)); err != nil {
			return err
		}
		days := bookings.Days(&d.Fold)
		out.RentFrom, out.MovesIn = days.Paid.From.String(), known(!days.OnlyRent, days.MovesIn.String())
		_, out.Expected = bookings.Expected(&d.Fold)
		out.Slept, out.SleptRent = nights.SleptBy(&d.Fold, core.DateOf(e.time()))
		slept := known(out.SleptRent > 0, plural.Count(out.Slept, "night", "nights")+", "+out.SleptRent.String())
		out.clearanceOut, out.Awaited = clearanceOf(d.Clearance), awaitedIn(d)
		out.Law, out.planOut = e.lawOf(d, room), planOutOf(&plan)
		for _, a := range d.Actions {
			out.Actions = append(out.Actions, string(a))
		}
		for _, step := range d.Steps {
			out.Steps = append(out.Steps, stepOut{instant(step.At), step.Who, step.What})
		}
		for _, l := range letters {
			out.Messages = append(out.Messages, letterOut{instant(l.At), l.From, l.Text})
		}
		err = e.answer(out, func(p *paper) {
			out.showWarnings(p)
			showBooking(p, ref, d, out.Waiting, slept)
			showWays(p, []command.Way{d.Turn.Cover})
			showPlan(p, &plan)
			showHistory(p, changes)
			showLetters(p, letters)
			out.Law.show(p)
		})
		if err == nil && len(letters) > 0 {
			e.readMessages(s, id)
		}
		return err
	})
}

func showBooking(p *paper, ref *assets.Reference, d *bookings.BookingDetail, waiting, slept string) {
	deadline := ""
	if !d.Deadline.IsZero() {
		deadline = d.Deadline.String()
	}
	var moved []string
	for _, g := range d.MovedGuests {
		moved = append(moved, ref.OrganisationName(g.Org))
	}
	days := bookings.Days(&d.Fold)
	arrived, on := days.Arrival("Arrived")
	_, total := bookings.Expected(&d.Fold)
	nights := "Nights"
	if days.Paid.To != d.Dates.To {
		nights = "Nights booked"
	}
	rentFrom := known(days.Paid.From != cmp.Or(on, d.WholeStay().From), days.Paid.From.Short())
	lines(p, "Booking", d.Booking.String(), "Status", d.Status(), "Warning", d.Clearance.Warning(),
		"Problem", d.Problem(), "Deadline", deadline, "Next step", waiting, "Waiting", awaitedIn(d),
		"Room", rooms.RoomWithOutcode(d.RoomTitle, d.Outcode),
		"Guest", strings.Join(d.GuestNames(), ", "), "No longer a guest", strings.Join(d.GuestsLeft(), " "),
		"Needs", strings.Join(d.Needs.Labels(), ", "), "Guest's organisation", ref.OrganisationName(d.GuestOrg),
		"Moved to", strings.Join(moved, ", "),
		"Requested by", d.LeadName, "Host", d.HostName, "Host's organisation", ref.OrganisationName(d.HostOrg),
		nights, fmt.Sprintf("%s (%d)", d.WholeStay(), d.WholeStay().Nights()), "Rent", fmt.Sprintf("%s, %s in total", d.Fold.Rents(), total),
		"Rent counts from", rentFrom, "Nights and rent so far", slept,
		arrived, on.Short(), "Left", d.LeftOn.Short(), "Address", d.Address, "Phone", d.Phone, "How to get in", d.DoorNotes, "Note", d.Note)
}

func showLetters(p *paper, letters []bookings.Letter) {
	for _, l := range letters {
		p.f("%s  %s wrote: %s\n", l.At, line(l.From), line(l.Text))
	}
}

// awaitedIn says what this computer has not received, or cannot read.
func awaitedIn(d *bookings.BookingDetail) string {
	said := []string{
		known(d.AwaitsGuest, command.WaitingForGuest), known(d.AwaitsAddress, command.WaitingForHome),
		d.UnreadableMessages, d.UnreadableAddress,
	}
	return strings.Join(strings.Fields(strings.Join(said, " ")), " ")
}
