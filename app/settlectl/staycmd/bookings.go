package staycmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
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

// BookingsCmd lists bookings.
type BookingsCmd struct {
	State   []core.BookingState `sep:"," placeholder:"STATE" help:"Only show bookings with these statuses, such as requested, accepted, confirmed, arrived or completed. Separate them with commas."`
	Mine    bool                `help:"Only show bookings where you are the host or the lead."`
	Org     cli.Organisation    `placeholder:"TRUST" help:"Only show bookings for this organisation’s guests."`
	Room    string              `placeholder:"ROOM" help:"Only show bookings for this room."`
	Arrival string              `placeholder:"ARRIVAL" help:"Only show bookings for this arrival."`
	From    core.Date           `placeholder:"DATE" help:"Only show bookings that include a night on or after this date."`
	To      core.Date           `placeholder:"DATE" help:"Only show bookings that include a night before this date."`
	Sort    string              `enum:",dates,guest,room,rent,state,next" default:"" placeholder:"BY" help:"Sort by dates, guest, room, rent, state or next (the next step). Default: by start date, with the latest first."`
	Desc    bool                `help:"Reverse the order."`
	cli.Paging
	cli.ListFlag
}

// Run lists them.
func (c *BookingsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		f := bookings.BookingFilter{States: c.State, Mine: c.Mine, GuestOrg: string(c.Org), From: c.From, To: c.To, Sort: c.Sort, Desc: c.Desc}
		var err error
		if c.Room != "" {
			if f.Room, err = e.Room(s, c.Room); err != nil {
				return err
			}
		}
		if c.Arrival != "" {
			if f.Arrival, err = e.Arrival(s, c.Arrival); err != nil {
				return err
			}
		}
		rows, err := cli.ReadPages(c.Limit, c.Offset, func(limit, offset int) ([]bookings.BookingRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Bookings(e.Ctx, f)
		})
		if err != nil {
			return err
		}
		shown, err := asGuestHadThem(e, s, f.Arrival, rows)
		if err != nil {
			return err
		}
		if err := c.SaveBookings(e, shown); err != nil {
			return err
		}
		out := make([]cli.BookingOut, len(rows))
		for i := range rows {
			out[i] = cli.BookingOutOf(&rows[i])
		}
		return e.Answer(out, func(p *cli.Paper) { cli.ShowBookings(p, shown) })
	})
}

// asGuestHadThem gives a guest's own dates for any shared booking that they left. guest may be zero.
func asGuestHadThem(e *cli.Env, s *sqlite.Store, guest core.ID, rows []bookings.BookingRow) ([]bookings.BookingRow, error) {
	if guest.IsZero() {
		return rows, nil
	}
	d, err := s.ArrivalDetail(e.Ctx, guest)
	rows = slices.Clone(rows)
	for _, own := range d.Bookings {
		i := slices.IndexFunc(rows, func(r bookings.BookingRow) bool { return r.Booking == own.Booking })
		if i >= 0 && rows[i].Arrival != own.Arrival {
			rows[i] = own
		}
	}
	return rows, err
}

// BookingCmd shows a booking.
type BookingCmd struct {
	Booking string `arg:"" help:"The ID of the booking. You can enter just the first 6 characters."`
}

// bookingDetailOut is a booking's page.
type bookingDetailOut struct {
	cli.WarningsOut
	cli.BookingOut
	cli.ClearanceOut
	Total      core.Pence       `json:"total_pence"`
	Slept      int              `json:"nights_slept"`
	SleptRent  core.Pence       `json:"slept_pence"`
	Names      []string         `json:"names"`
	GuestsLeft []string         `json:"guests_left,omitempty"`
	Lead       string           `json:"lead,omitempty"`
	Note       string           `json:"note,omitempty"`
	Address    string           `json:"address,omitempty"`
	Phone      string           `json:"phone,omitempty"`
	DoorNotes  string           `json:"door_notes,omitempty"`
	Occupier   string           `json:"shared_space"`
	RTRFrom    string           `json:"right_to_rent_from,omitempty"`
	RTRNeeded  bool             `json:"right_to_rent_due"`
	RentFrom   string           `json:"rent_from"`
	MovesIn    string           `json:"moves_in,omitempty"`
	Expected   core.Pence       `json:"expected_pence"` // Total, from that night until any departure
	Law        lawOut           `json:"law"`
	Actions    []string         `json:"actions"`
	Keeper     string           `json:"keeper,omitempty"`
	KeptHere   bool             `json:"kept_here"`
	Waiting    string           `json:"waiting,omitempty"` // for whom, in a sentence
	Awaited    string           `json:"waiting_for_details,omitempty"`
	Steps      []cli.StepOut    `json:"steps"`
	History    []cli.HistoryOut `json:"history"`
	Messages   []letterOut      `json:"messages"`
	planOut
}

// letterOut is a message.
type letterOut struct {
	At   string `json:"at"`
	From string `json:"from"`
	Text string `json:"text"`
}

// Run shows it.
func (c *BookingCmd) Run(e *cli.Env) error {
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		id, err := e.Booking(s, c.Booking)
		if err != nil {
			return err
		}
		d, room, err := bookingWithRoom(e, s, id)
		if err != nil {
			return err
		}
		plan, err := s.Plan(e.Ctx, id)
		if err != nil {
			return err
		}
		letters, err := s.Thread(e.Ctx, id)
		if err != nil {
			return err
		}
		changes, err := history.OfBooking(e.Ctx, s, id)
		if err != nil {
			return err
		}
		out := bookingDetailOut{
			BookingOut: cli.BookingOutOf(&d.BookingRow), Total: d.Total, Names: cli.OrEmpty(d.GuestNames()), GuestsLeft: d.GuestsLeft(),
			Lead: d.LeadName, Note: d.Note, Address: d.Address, Phone: d.Phone,
			DoorNotes: d.DoorNotes, Occupier: d.Occupier.String(), RTRFrom: d.RTRFrom.String(), RTRNeeded: d.RTRNeeded, Actions: []string{},
			Keeper: d.KeeperName, KeptHere: d.KeptHere, Waiting: d.Turn.Sentence(core.InstantOf(e.Time())), Steps: []cli.StepOut{}, Messages: []letterOut{},
			History: cli.HistoryOf(changes),
		}
		if out.WarningsOut, err = e.WarningsAbout(s, caution.OfBooking(d)); err != nil {
			return err
		}
		days := bookings.StayDaysOf(&d.Fold)
		out.RentFrom, out.MovesIn = days.Paid.From.String(), cli.If(!days.OnlyRent, days.MovesIn.String())
		_, out.Expected = nights.Expected(&d.Fold)
		out.Slept, out.SleptRent = nights.SleptBy(&d.Fold, core.DateOf(e.Time()))
		slept := cli.If(out.SleptRent > 0, plural.Count(out.Slept, "night", "nights")+", "+out.SleptRent.String())
		out.ClearanceOut, out.Awaited = cli.ClearanceOf(d.Clearance), awaitedIn(d)
		out.Law, out.planOut = lawOf(e, d, room), planOutOf(&plan)
		for _, a := range d.Actions {
			out.Actions = append(out.Actions, string(a))
		}
		for _, step := range d.Steps {
			out.Steps = append(out.Steps, cli.StepOut{At: cli.InstantText(step.At), Who: step.Who, What: step.What})
		}
		for _, l := range letters {
			out.Messages = append(out.Messages, letterOut{cli.InstantText(l.At), l.From, l.Text})
		}
		err = e.Answer(out, func(p *cli.Paper) {
			out.ShowWarnings(p)
			showBooking(p, ref, d, out.Waiting, slept)
			cli.ShowWays(p, []command.Way{d.Turn.Cover})
			showPlan(p, &plan)
			cli.ShowHistory(p, changes)
			showLetters(p, letters)
			out.Law.show(p)
		})
		if err == nil && len(letters) > 0 {
			markMessagesRead(e, s, id)
		}
		return err
	})
}

func showBooking(p *cli.Paper, ref *assets.Reference, d *bookings.BookingDetail, waiting, slept string) {
	deadline := ""
	if !d.Deadline.IsZero() {
		deadline = d.Deadline.String()
	}
	var moved []string
	for _, g := range d.MovedGuests {
		moved = append(moved, ref.OrganisationName(g.Org))
	}
	days := bookings.StayDaysOf(&d.Fold)
	arrived, on := days.Arrival("Arrived")
	_, total := nights.Expected(&d.Fold)
	nights := "Nights"
	if days.Paid.To != d.Dates.To {
		nights = "Nights booked"
	}
	rentFrom := cli.If(days.Paid.From != cmp.Or(on, d.WholeStay().From), days.Paid.From.Short())
	cli.Pairs(p, "Booking", d.Booking.String(), "Status", d.Status(), "Warning", d.Clearance.Warning(),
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

func showLetters(p *cli.Paper, letters []bookings.Letter) {
	for _, l := range letters {
		p.Printf("%s  %s wrote: %s\n", l.At, cli.OneLine(l.From), cli.OneLine(l.Text))
	}
}

// awaitedIn says what this computer has not received, or cannot read.
func awaitedIn(d *bookings.BookingDetail) string {
	said := []string{
		cli.If(d.AwaitsGuest, command.WaitingForGuest), cli.If(d.AwaitsAddress, command.WaitingForHome),
		d.UnreadableMessages, d.UnreadableAddress,
	}
	return strings.Join(strings.Fields(strings.Join(said, " ")), " ")
}

// markMessagesRead records that a booking's messages have been printed. If that fails, they just stay unread.
func markMessagesRead(e *cli.Env, s *sqlite.Store, booking core.ID) {
	if c, err := s.Conversation(e.Ctx, booking); err == nil && c.Unread > 0 {
		if _, err := s.Do(e.Ctx, bookings.ReadMessages{Booking: booking}); err != nil {
			e.Say("The messages could not be marked as read. %s", core.Sentence(err))
		}
	}
}
