package bookinglist

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// How many rooms and people the form offers, and how many days before their landing somebody may have stayed.
const (
	mostChoices = 2000
	earlyDays   = 14
)

// stayChoices is where, and for whom, a stay can be noted.
type stayChoices struct {
	rooms, people []xwidget.Option
	nights        map[string]core.Range // that each person who has landed needed
}

// noteStay asks for nights that were slept without a booking.
func (s *screen) noteStay() {
	today := core.DateOf(s.desk.Now())
	own := !s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
	ui.LoadOrFail(s.desk, &s.noting, func(ctx context.Context) (c stayChoices, err error) {
		rooms, err := s.data.Rooms(ctx, rooms.RoomFilter{Mine: own, Limit: mostChoices})
		if err != nil {
			return c, err
		}
		for _, r := range rooms {
			c.rooms = append(c.rooms, xwidget.Option{Value: r.Room.String(), Label: r.Title, Note: r.HostName + " " + r.Outcode})
		}
		if own {
			c.people, err = s.ownGuests(ctx)
			return c, err
		}
		people, err := s.data.Arrivals(ctx, guests.ArrivalFilter{To: today + earlyDays, Closed: true, Desc: true, Limit: mostChoices})
		away := func(a guests.ArrivalRow) core.Date { return max(a.At.Date()-today, today-a.At.Date()) }
		slices.SortStableFunc(people, func(a, b guests.ArrivalRow) int { return int(away(a) - away(b)) })
		c.nights = map[string]core.Range{}
		for _, a := range people {
			if needed := listing.StayFor(a).Dates; needed.Valid() && needed.From < today && a.Booking.IsZero() {
				c.nights[a.Arrival.String()] = needed
			}
			c.people = append(c.people, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: "arrival date " + a.At.Date().Long()})
		}
		return c, err
	}, func(c stayChoices) {
		if own && len(c.people) == 0 {
			s.desk.Toast("You have not had a guest through Settle yet. Ask the guest’s recruitment lead to record the stay.", nil)
			return
		}
		s.showStayForm(c, today, own)
	})
}

// ownGuests lists the people in a host's own bookings, because a host cannot look up other arrivals.
func (s *screen) ownGuests(ctx context.Context) (guests []xwidget.Option, _ error) {
	rows, err := s.data.Bookings(ctx, bookings.BookingFilter{Mine: true, Limit: mostChoices})
	for _, b := range rows {
		if id := b.Arrival.String(); !slices.ContainsFunc(guests, func(o xwidget.Option) bool { return o.Value == id }) {
			guests = append(guests, xwidget.Option{Value: id, Label: b.Guest})
		}
	}
	return guests, err
}

func (s *screen) showStayForm(c stayChoices, today core.Date, own bool) {
	who, person := choice("Who stayed?", "Select who stayed", "If you cannot find the person, ask their lead to record the stay.", c.people)
	where, room := choice("Which room did they stay in?", "Select a room", "", c.rooms)
	when, nights := ui.NightsField(s.desk, core.Range{From: today - 1, To: today})
	price, rent := s.pastRent(where.Control.(*xwidget.Select), when.Control.(*xwidget.DateRangeField))
	suggestNights(who.Control.(*xwidget.Select), when.Control.(*xwidget.DateRangeField), c.nights)
	var dismiss func()
	form := ui.ActForm{
		Title: "Record a past stay", Verb: "Record stay", Toast: "The stay has been recorded and will count towards the " +
			"total number of nights.", Fields: []*xwidget.Field{who, where, when, price},
		Body: "Use this for a stay that began without a booking. If there is already a booking, correct its dates instead.",
		Command: func() command.Command {
			slept, ok := nights()
			week, priced := rent()
			note := bookings.NoteStay{Room: room(), Arrivals: []core.ID{person()}, Nights: slept, Week: week}
			if !ok || !priced || note.Room.IsZero() || note.Arrivals[0].IsZero() {
				return nil
			}
			if slept.To > today && !own { // this form also has the rooms that Find a room leaves out
				stay := bookings.BookCurrentStay{Room: note.Room, Arrivals: note.Arrivals, Nights: slept, Week: week}
				bookcall.BookBegun(s.desk, stay, nil, func(command.Receipt) { dismiss() }, func(err error) { when.SetError(core.Sentence(err)) })
				return nil
			}
			return note
		},
	}
	dismiss = form.ShowClosable(s.desk)
}

// suggestNights follows the choice of guest, until the user enters other dates.
func suggestNights(who *xwidget.Select, dates *xwidget.DateRangeField, needed map[string]core.Range) {
	typed := func() string { return dates.Arrive.Text() + dates.Leave.Text() }
	suggested := typed()
	who.OnChanged = func(xwidget.Option) {
		if nights, known := needed[who.Value()]; known && typed() == suggested {
			dates.SetValue(nights.From.Time(), nights.To.Time())
			dates.OnRange(nights.From.Time(), nights.To.Time())
			suggested = typed()
		}
	}
	who.OnChanged(xwidget.Option{})
}

// pastRent shows the rent that the room had on the first night, until the user enters another. read returns zero for that rent.
func (s *screen) pastRent(room *xwidget.Select, dates *xwidget.DateRangeField) (field *xwidget.Field, read func() (core.Pence, bool)) {
	amount, suggested := xwidget.NewMoneyField("a week"), ""
	suggest := func() {
		id, err := core.ParseID(room.Value())
		night := ui.DateIn(dates.Arrive)
		if err != nil || night.IsZero() {
			return
		}
		ui.Load(s.desk.Work(), &s.noting, func(ctx context.Context) (*core.Room, error) {
			return safety.Read(ctx, s.data, command.View.Room, id)
		}, func(r *core.Room, err error) {
			if err == nil && amount.Text() == suggested {
				amount.SetPence(int64(r.RentOn(night)))
				suggested = amount.Text()
			}
		})
	}
	room.OnChanged, dates.OnRange = func(xwidget.Option) { suggest() }, func(time.Time, time.Time) { suggest() }
	suggest()
	field = xwidget.NewField("Rent", "Settle suggests the rent that was listed on the first night.", amount)
	return field, func() (core.Pence, bool) {
		if amount.Text() == suggested {
			return 0, true
		}
		pence, err := amount.Pence()
		if err == nil && pence == 0 {
			err = core.Errorf(core.Invalid, "Enter a rent of more than £0.")
		}
		return core.Pence(pence), field.Check(err)
	}
}

// choice asks for one id. read returns zero after it has set an error on the field.
func choice(label, ask, hint string, options []xwidget.Option) (field *xwidget.Field, read func() core.ID) {
	list := xwidget.NewSelect(ask, options, nil)
	if len(options) == 1 {
		list.SetValue(options[0].Value)
	}
	field = xwidget.NewField(label, hint, list)
	return field, func() core.ID {
		id, err := core.ParseID(list.Value())
		if err != nil {
			field.SetError(ask)
		}
		return id
	}
}
