package ui

import (
	"cmp"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// NightsField asks for nights. read returns false after it has set an error on the field.
func NightsField(desk Desk, proposed core.Range) (field *xwidget.Field, read func() (core.Range, bool)) {
	dates := xwidget.NewDateRangeField(nil)
	dates.SetNow(desk.Now)
	dates.SetValue(proposed.From.Time(), proposed.To.Time())
	field = xwidget.NewField("Nights", "", dates)
	return field, func() (core.Range, bool) {
		from, to, err := dates.Value()
		if err == nil && from.IsZero() {
			err = core.Errorf(core.Invalid, "Enter the dates.")
		}
		return core.Range{From: core.NewDate(from.Date()), To: core.NewDate(to.Date())}, field.Check(err)
	}
}

// formFor returns the dialog in which a person fills in what a command lacks.
func formFor(desk Desk, w command.Way) (ActForm, bool) {
	switch c := w.Do.(type) {
	case bookings.MarkArrived:
		return arrivalForm(desk, c), w.Open
	case arrivals.Arrange:
		if c.Gap == core.GapBed {
			return OtherStayForm(desk, c, nil), true
		}
	case probable.Stayed:
		return stayedForm(desk, c), true
	case payment.MarkNet:
		return netForm(desk, c), true
	case diary.PutOff:
		return putOffForm(desk, c), true
	case diary.HandOver:
		return handOverForm(c), true
	case rooms.GiveAddress:
		return AddressForm(c), true
	}
	return ActForm{}, false
}

// openRequest lets a lead check a request before it is sent. Guests who share get a form of their own, because a room's
// page only offers to add people who have no bed.
func openRequest(desk Desk, title string, c bookings.RequestBooking) {
	if len(c.Arrivals) == 1 {
		to := ToID(PageRoom, c.Room).Set("do", "request").Set("arrival", c.Arrivals[0].String()).SetID("instead", c.Instead)
		desk.Go(to.Set("arrive", c.Dates.From.String()).Set("leave", c.Dates.To.String()))
		return
	}
	field, read := NightsField(desk, c.Dates)
	ActForm{
		Title: title, Verb: "Send request", Toast: "Your request has been saved and is waiting for the host’s reply.",
		Body: "This request is for the " + plural.Count(len(c.Arrivals), "guest", "guests") + " who are currently " +
			"sharing a room.",
		Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			var ok bool
			if c.Dates, ok = read(); !ok {
				return nil
			}
			return c
		},
	}.Show(desk)
}

// withDay makes a form ask for one date.
func (f ActForm) withDay(desk Desk, label, hint string, proposed core.Date, commandFor func(core.Date) command.Command) ActForm {
	day := xwidget.NewDateField(nil)
	day.Now = desk.Now
	if !proposed.IsZero() {
		day.SetValue(proposed.Time())
	}
	field := xwidget.NewField(label, hint, day)
	f.Fields = []*xwidget.Field{field}
	f.Command = func() command.Command {
		on, err := day.Value()
		if err == nil && on.IsZero() {
			err = xwidget.ErrNoDay
		}
		if !field.Check(err) {
			return nil
		}
		return commandFor(DateOf(on))
	}
	return f
}

// departureForm asks only for the date. It gives no reason, because the host would see it.
func departureForm(desk Desk, c bookings.MarkLeft) ActForm {
	return ActForm{
		Title: "Record that the guest has left", Verb: "Record departure", Toast: "The departure has been recorded.",
		Body: "Only do this once the guest has moved out. The host will see that the booking has ended, but they will not " +
			"see why.",
	}.withDay(desk, "When did they leave?", "The night before this date counts as their last night.", c.On, func(on core.Date) command.Command {
		c.On = on
		return c
	})
}

func netForm(desk Desk, c payment.MarkNet) ActForm {
	return ActForm{
		Title: "Mark " + c.Name + "’s rent as settled", Verb: "Mark as settled", Toast: "The rent has been marked as settled.",
		Body: "Together, the lists for " + c.Months().Names() + " leave " + c.Net() + ". Only continue once your finance team has dealt with this.",
	}.withDay(desk, "When was it settled?", "Hosts who use Settle will see this date.", c.On, func(on core.Date) command.Command {
		c.On = on
		return c
	})
}

func meetingForm(desk Desk, c volunteers.LogContact) ActForm {
	c.On = cmp.Or(c.On, core.DateOf(desk.Now()))
	return ActForm{
		Title: "Record that they have met", Verb: "Record contact", Toast: "The contact has been recorded.",
		Body: "Settle does not record what they talked about.",
	}.withDay(desk, "When did they meet?", "", c.On, func(on core.Date) command.Command {
		c.On = on
		return c
	})
}

// AddressForm asks for the address and access details that a command lacks.
func AddressForm(c rooms.GiveAddress) ActForm {
	address, phone, door := xwidget.NewTextField(""), xwidget.NewTextField(""), xwidget.NewTextField("")
	address.MaxLength, phone.MaxLength, door.MaxLength = core.MaxLine, core.MaxName, core.MaxProse
	address.SetText(c.Address)
	needed := xwidget.NewField("Address", "Include the postcode", address)
	return ActForm{
		Title: "Enter the address", Verb: "Save address", Toast: "The address has been saved.",
		Body: "These details are encrypted. Accepting a request shares them with the guest’s leads and the coordinators.",
		Fields: []*xwidget.Field{
			needed, xwidget.NewField("Phone (optional)", "", phone), xwidget.NewField("How to get into the property (optional)", "", door),
		},
		Command: func() command.Command {
			if c.Address, c.Phone, c.DoorNotes = strings.TrimSpace(address.Text()), phone.Text(), door.Text(); c.Address == "" {
				needed.SetError("Enter the address")
				return nil
			}
			return c
		},
	}
}
