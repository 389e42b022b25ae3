package bookcall

import (
	"context"
	"errors"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// request is the form that asks the host for the room.
type request struct {
	*stayForm
	sooner  *xwidget.CheckBox
	total   *xwidget.Text
	problem *xwidget.Banner
	caution *xwidget.Banner
	notes   *fyne.Container
	content *fyne.Container
	latest  ui.Latest
	close   func()
	sending bool

	ofRoom, ofGuests []string // the cautions on show
}

// openRequest opens the form.
func (s *booking) openRequest() {
	f := newRequest(s)
	f.changed, s.changed = f.showCost, f.showCost
	title, verbs := "Request", []ui.Verb{
		{Text: "Cancel", Kind: xwidget.Secondary},
		{Text: "Send request", Kind: xwidget.Primary, Do: func() bool { return f.send(false) }},
	}
	if s.hasBegun(s.stay.Dates) {
		title, verbs[1] = "Book", ui.Verb{Text: bookStay, Kind: xwidget.Primary, Do: f.bookBegun}
	} else if s.isOwnRoom() {
		title, verbs[1].Kind = "Book", xwidget.Secondary
		verbs = append(verbs, ui.Verb{Text: "Book room", Kind: xwidget.Primary, Do: func() bool { return f.send(true) }})
	}
	f.close = s.desk.Dialog(title+" “"+s.name()+"”", f.content, verbs...)
}

// isOwnRoom reports whether the room belongs to the guest's trust, so that there is nobody to ask.
func (s *booking) isOwnRoom() bool {
	org := s.desk.Me().Org
	if s.arrival != nil {
		org = s.arrival.Org
	}
	return s.d.Facts.BelongsTo(org)
}

func newRequest(s *booking) *request {
	f := &request{stayForm: newStayForm(s), problem: xwidget.NewBanner(xwidget.BannerError, "", ""), total: xwidget.NewLiveText(xwidget.Muted, "")}
	f.problem.Hide()
	f.caution = xwidget.NewBanner(xwidget.BannerWarning, "", "")
	f.sooner = xwidget.NewCheckBox(s.usualNotice()+" They have agreed to less", nil)
	f.notes = xwidget.VBox(0)
	f.content = xwidget.VBox(look.Space16, f.problem, f.caution)
	f.ofRoom = append(s.warnings.List().Warnings().Sentences(caution.Read), s.d.Clearance.Warning(), rooms.TenancyWarning(&s.d.Room, s.today()))
	if s.isOwnRoom() {
		f.ofRoom = append(f.ofRoom, s.d.Facts.Lacks().Warning())
	}
	for _, warning := range f.ofRoom {
		isAskedLater := s.hasBegun(s.stay.Dates) && s.d.Clearance.Barred() && warning == s.d.Clearance.Warning()
		if warning != "" && !isAskedLater {
			f.content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
		}
	}
	f.content.Objects = append(f.content.Objects, f.notes, f.guestsAndDates, f.sooner, f.total, f.noted)
	f.showCost()
	return f
}

// readNotes follows the choice of guests.
func (f *request) readNotes() {
	c, _ := f.value()
	read := func(ctx context.Context) (caution.Warnings, error) {
		return standing.ReadWarnings(ctx, f.s.data, caution.OfChoice(c.Arrivals, c.Room))
	}
	ui.LoadOrFail(f.s.desk, &f.latest, read, func(w caution.Warnings) {
		f.notes.Objects = []fyne.CanvasObject{standing.Notes(w.Notes)}
		f.notes.Hidden = len(w.Notes) == 0
		f.refresh()
	})
}

func (f *request) refresh() { refresh(f.s.desk, f.content) }

// showCost says what the stay costs, or that some of its nights are taken. The room may change while the form is open.
func (f *request) showCost() {
	const notHeld = "The nights are not held until they accept."
	from, to, err := f.dates.Value()
	f.total.Content = "Select the dates to see how long the host has to answer. " + notHeld
	if now := core.InstantOf(f.s.desk.Now()); err == nil && !from.IsZero() {
		deadline := command.AnswerBy(now, max(ui.DateOf(from), now.Date()))
		f.total.Content = "The host has until " + deadline.String() + " to answer. " + notHeld
	}
	if f.s.isOwnRoom() {
		f.total.Content = "This is the trust’s own room, so only send a request if a colleague needs to agree."
		if f.s.d.Room.Keeper != f.s.desk.Me().Device {
			f.total.Content += " " + phonecall.OwnRoomWaits
		}
	}
	nights := core.Range{From: f.s.today(), To: f.s.today()}
	if err == nil && !from.IsZero() {
		nights = core.Range{From: ui.DateOf(from), To: ui.DateOf(to)}
	}
	placement := bookings.PlacementIn(&f.s.d, nights, core.InstantOf(f.s.desk.Now()), f.guests()...)
	placement.Party.Locate(f.s.desk.Reference())
	found := placement.Check(rooms.AllFindings &^ rooms.ListingFindings)
	switch {
	case err != nil || from.IsZero():
	case found.Has(rooms.CalendarFindings | rooms.HomeFull):
		f.total.Content = "Some of these nights are not available. Select different dates."
	case f.s.hasBegun(nights):
		f.total.Content, found = f.s.begunWords(nights), found&^rooms.TooSoon
	default:
		rent := core.Rent(f.s.d.Week, xwidget.Nights(from, to))
		f.total.Content = "The total rent is " + rent.String() + " (" + f.s.d.Week.Week() + "). " + f.total.Content
	}
	f.ofGuests = placement.Cautions(found)
	heading := "This room may not be suitable"
	if found.Has(rooms.Traceable) {
		heading = "This room cannot be requested"
	}
	f.caution.Set(xwidget.BannerWarning, heading, strings.Join(f.ofGuests, "\n\n"))
	f.caution.Hidden = len(f.ofGuests) == 0
	f.noted.Hidden = f.s.hasBegun(nights)
	f.sooner.Hidden = !found.Has(rooms.TooSoon)
	f.readNotes()
	f.refresh()
}

// bookBegun books a stay that has begun. If the first night no longer has passed, the usual dialog takes over.
func (f *request) bookBegun() bool {
	c, ok := f.command()
	stay, begun := f.begun()
	switch {
	case f.sending || !ok:
		f.refresh()
	case !begun:
		f.close()
		f.s.reopen(c.Arrivals[0], c.Dates)
	default:
		f.sending = true
		f.problem.Hide()
		BookBegun(f.s.desk, stay, slices.Concat(f.ofRoom, f.ofGuests), func(r command.Receipt) {
			f.close()
			f.s.finish(r)
			ui.Finished(f.s.desk)
		}, func(err error) {
			f.sending = false
			f.refused(err)
		})
	}
	return false
}

// send sends the request, or books the room. The form stays until it is done, and says why it cannot be.
func (f *request) send(book bool) bool {
	if _, begun := f.begun(); begun {
		return f.bookBegun()
	}
	if f.sending {
		return false
	}
	f.problem.Hide()
	c, ok := f.command()
	if !ok {
		f.refresh()
		return false
	}
	c.ShortNotice = f.sooner.Checked
	f.sending = true
	names := "your guest"
	if first := f.people[0]; first.Value() != "" {
		names = first.Options[first.Selected].Label
	}
	var cmd command.Command = c
	toast := "You have requested “" + f.s.name() + "” for " + names + "."
	switch {
	case book && c.Instead.IsZero():
		cmd, toast = bookings.BookOwnRoom{Room: c.Room, Request: c}, ""
	case !f.sooner.Hidden && !c.ShortNotice: // the request is refused, and says why
	case book: // this stops at accepted if the old host would see it
		cmd, toast = bookings.BookByPhone{Request: &c}, ""
	}
	shown := caution.Shown(cmd, slices.Concat(f.ofRoom, f.ofGuests)...)
	f.s.desk.Try(shown, toast, func(r command.Receipt) {
		f.sending = false
		f.close()
		f.s.finish(r)
		switch {
		case !book:
			ui.Finished(f.s.desk)
		case c.Instead.IsZero():
			f.s.sayIfBooked(r)
		default:
			f.s.desk.Go(ui.ToID(ui.PageBooking, r.Began[0]))
		}
	}, func(err error) {
		f.sending = false
		f.refused(err)
	})
	return false
}

// refused shows the sentence at the field that it is about, or above them all.
func (f *request) refused(err error) {
	if e, ok := errors.AsType[*core.Error](err); ok {
		switch e.Field {
		case "arrivals":
			f.fields[0].SetError(e.Message)
			f.refresh()
			return
		case "dates":
			f.nights.SetError(e.Message)
			f.refresh()
			return
		case "note":
			f.noted.SetError(e.Message)
			f.refresh()
			return
		}
	}
	f.problem.Set(xwidget.BannerError, "", core.Sentence(err))
	f.problem.Show()
	f.refresh()
}

// sayIfBooked reads the booking of an own room, which may be waiting for another computer.
func (s *booking) sayIfBooked(r command.Receipt) {
	read := func(ctx context.Context) (phonecall.Result, error) {
		return phonecall.AfterHost(ctx, s.data, r.Began[0], "")
	}
	ui.LoadOrFail(s.desk, &s.latest, read, func(result phonecall.Result) {
		words := "” is booked."
		if result.State != phonecall.Booked {
			words = "” is not booked yet. " + phonecall.OwnRoomWaits
		}
		s.desk.Toast("“"+s.name()+words, nil)
		ui.Finished(s.desk)
	})
}
