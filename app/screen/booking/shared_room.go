package booking

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// addSharing adds the actions for one guest of a shared booking, and for a room that no longer fits.
func (s *screen) addSharing(t *toolbar) {
	b := &s.b.Fold
	host, guest := s.sides()
	begun := s.today() >= b.Dates.From || !b.ArrivedOn.IsZero()
	if !s.b.State.Open() || s.b.State == core.StateDraft || !guest && (!host || !begun) {
		return
	}
	if s.b.Gap.Kind == core.GapMisfit && s.b.State != core.StateRequested {
		t.add(true, "Keep this room", s.keepRoom)
	}
	if len(b.Guests()) > 1 {
		t.add(false, "Remove one guest", s.removeGuest)
	}
	booked := s.b.State.In(core.StateConfirmed, core.StateArrived) && s.today() < b.Dates.To && !s.b.Clearance.Stopped
	if guest && booked && len(b.Guests()) < s.b.room.Facts.Guests {
		t.add(false, "Add a guest", s.findSharers)
	}
	if len(b.GuestsLeft) > 0 && guest {
		t.add(false, "Put a guest back", s.restoreGuest)
	}
}

// chooseGuest offers the guests who are on the booking, or those who were taken off it.
func (s *screen) chooseGuest(label string, onBooking bool) (*xwidget.Field, func() core.ID) {
	var options []xwidget.Option
	for i, id := range s.b.Fold.Facts.People {
		if s.b.Fold.HasAdult(i+1) == onBooking {
			options = append(options, xwidget.Option{Value: id.String(), Label: s.b.Fold.AdultName(i+1, s.b.Names)})
		}
	}
	choose := xwidget.NewRadioGroup(options, nil)
	if len(options) == 1 {
		choose.SetValue(options[0].Value)
	}
	who := xwidget.NewField(label, "", choose).WithKey("guest")
	return who, func() core.ID {
		id, err := core.ParseID(choose.Value())
		if err != nil {
			who.SetError("Select a guest.")
		}
		return id
	}
}

func (s *screen) removeGuest() {
	who, chosen := s.chooseGuest("Which guest do you want to remove?", true)
	d, on := s.dayField("When did they leave?", "", s.b.ArrivedOn, s.today(), bookings.KnownLeavingDate(&s.b.Fold, s.today()))
	arrived := !s.b.ArrivedOn.IsZero()
	content := xwidget.VBox(look.Space16, paragraph("The booking will continue for the other guests, with the same dates and rent. "+
		"Their part of the rent will go up. To change the rent, select “Change” afterwards."), who)
	never := xwidget.NewCheckBox("They never stayed here", func(checked bool) {
		on.Hidden = checked
		content.Refresh()
	})
	ownHome := xwidget.NewCheckBox("They have found their own home", nil)
	if arrived {
		content.Add(never)
		content.Add(on)
	}
	content.Add(ownHome)
	ui.ActForm{
		Title: "Remove one guest", Verb: "Remove guest", Cancel: "Go back",
		Toast:   "The guest has been removed. The booking continues for the others.",
		Content: []fyne.CanvasObject{content},
		Command: func() command.Command {
			c := bookings.RemoveGuest{Booking: s.b.Booking, Arrival: chosen(), OwnHome: ownHome.Checked}
			if arrived && !never.Checked {
				c.On = dayIn(d, on)
			}
			return c
		},
	}.Show(s.desk)
}

func (s *screen) keepRoom() {
	ui.ActForm{
		Title: "Keep this room?", Verb: "Keep this room", Cancel: "Go back",
		Toast:   "You have kept this room.",
		Body:    ui.KeepRoomAdvice,
		Command: func() command.Command { return bookings.KeepRoom{Booking: s.b.Booking} },
	}.Show(s.desk)
}

func (s *screen) restoreGuest() {
	who, chosen := s.chooseGuest("Which guest do you want to put back?", false)
	ui.ActForm{
		Title: "Put a guest back", Verb: "Put guest back", Cancel: "Go back",
		Toast: "The guest is on the booking again.", Content: []fyne.CanvasObject{who},
		Command: func() command.Command {
			return bookings.RestoreGuest{Booking: s.b.Booking, Arrival: chosen()}
		},
	}.Show(s.desk)
}

func (s *screen) findSharers() {
	f := guests.ArrivalFilter{Org: s.b.GuestOrg, To: s.b.Dates.To, WithoutBed: true, Desc: true}
	read := func(ctx context.Context) ([]guests.ArrivalRow, error) { return s.data.Arrivals(ctx, f) }
	ui.Load(s.desk.Work(), new(ui.Latest), read, func(people []guests.ArrivalRow, err error) {
		people = slices.DeleteFunc(people, func(a guests.ArrivalRow) bool { return slices.Contains(s.b.Fold.Guests(), a.Arrival) })
		if err != nil {
			s.desk.Fail(err)
			return
		}
		s.addGuest(people)
	})
}

func (s *screen) addGuest(people []guests.ArrivalRow) {
	first, last := max(s.b.Dates.From, s.today()), s.b.Dates.To-1
	day, from := s.dayField("Their first night", "", first, last, first)
	var options []xwidget.Option
	for _, a := range people {
		options = append(options, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: "arrival date " + a.At.Date().Long()})
	}
	choose := xwidget.NewSelect("Select a guest", options, nil)
	choose.OnChanged = func(xwidget.Option) { day.SetValue(max(first, guests.NightOf(people[choose.Selected].At)).Time()) }
	who := xwidget.NewField("Who will share the room?", "Only people at the same trust who need a bed are listed.", choose)
	newRent := s.b.room.SharingRentWarning(&s.b.Fold)
	ui.ActForm{
		Title: "Add a guest", Verb: "Ask the host", Cancel: "Go back",
		Toast: "Your request has been saved and is waiting for the host’s reply.",
		Body: "Check that the guests agree to share a bedroom first. If the host accepts, " +
			"they will share a new booking and its rent until " + s.b.Dates.To.Long() + ". " + newRent,
		Fields: []*xwidget.Field{who.WithKey("arrivals"), from.WithKey("from")},
		Command: func() command.Command {
			id, err := core.ParseID(choose.Value())
			if err != nil {
				who.SetError("Select a guest.")
			}
			return caution.Shown(bookings.AddGuest{Booking: s.b.Booking, Arrival: id, From: dayIn(day, from)}, newRent)
		},
	}.Show(s.desk)
}
