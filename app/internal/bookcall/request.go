package bookcall

import (
	"errors"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/ownroom"
	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace"
)

// maxNote is how much a note to the host may hold here: a few sentences.
const maxNote = 600

// request is the form that asks the host for the room.
type request struct {
	s       *booking
	people  []*xwidget.Select // the first leads the party
	fields  []*xwidget.Field
	dates   *xwidget.DateRangeField
	nights  *xwidget.Field
	total   *xwidget.Text
	note    *xwidget.TextField
	noted   *xwidget.Field
	problem *xwidget.Banner
	caution *xwidget.Banner
	content *fyne.Container
	close   func()
	sending bool

	ofRoom, ofGuests []string // the cautions on show
}

// openRequest opens the form.
func (s *booking) openRequest() {
	if len(s.choices) == 0 {
		s.desk.Ask(ui.Question{
			Title: "Nobody is waiting for a room", Verb: "Go to Arrivals", Keep: "Cancel",
			Body: "None of your arrivals need a bed. Add your new colleague on the Arrivals page first, then request this room.",
		}, func() { s.desk.Go(ui.To(ui.PageArrivals)) })
		return
	}
	f := newRequest(s)
	s.form = f
	title, verbs := "Request", []ui.Verb{
		{Text: "Cancel", Kind: xwidget.Secondary},
		{Text: "Send request", Kind: xwidget.Primary, Do: func() bool { return f.send(false) }},
	}
	if s.isOwnRoom() {
		title, verbs[1].Kind = "Book", xwidget.Secondary
		verbs = append(verbs, ui.Verb{Text: "Book room", Kind: xwidget.Primary, Do: func() bool { return f.send(true) }})
	}
	f.close = s.desk.Dialog(title+" “"+s.name()+"”", f.content, verbs...)
}

// isOwnRoom reports whether the room can be booked in one step. A move cannot, because the first booking has to end.
func (s *booking) isOwnRoom() bool {
	org := s.desk.Me().Org
	if s.arrival != nil {
		org = s.arrival.Org
	}
	return s.d.Facts.BelongsTo(org) && s.stay.Instead.IsZero()
}

func newRequest(s *booking) *request {
	f := &request{s: s, problem: xwidget.NewBanner(xwidget.BannerError, "", ""), total: xwidget.NewLiveText(xwidget.Muted, "")}
	f.problem.Hide()
	f.caution = xwidget.NewBanner(xwidget.BannerWarning, "", "")
	f.content = xwidget.VBox(look.Space16, f.problem, f.caution)
	f.ofRoom = append(s.warnings.Sentences(), s.d.Clearance.Warning(), s.d.TenancyWarning(s.today()))
	if s.isOwnRoom() {
		f.ofRoom = append(f.ofRoom, s.d.Facts.Lacks().Warning())
	}
	for _, warning := range f.ofRoom {
		if warning != "" {
			f.content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
		}
	}
	for i := range min(max(1, s.d.Facts.Guests), 4) {
		f.addPerson(i)
	}
	f.dates = xwidget.NewDateRangeField(func(_, _ time.Time) { f.showCost() })
	f.dates.SetNow(s.desk.Now)
	f.dates.Arrive.Min = s.today().Time()
	if s.stay.Whole() {
		f.dates.SetValue(s.stay.Dates.From.Time(), s.stay.Dates.To.Time())
	}
	f.nights = xwidget.NewField("Dates of the stay", "", f.dates)
	f.note = xwidget.NewTextArea(3, maxNote)
	f.noted = xwidget.NewField("Note to the host", f.noteHint(), f.note)
	if s.isOwnRoom() {
		f.noted = xwidget.NewField("Note", "Do not include health details or other private information.", f.note)
	}
	f.content.Add(f.nights)
	f.content.Add(f.total)
	f.content.Add(f.noted)
	f.showCost()
	return f
}

// addPerson adds a select for another guest.
func (f *request) addPerson(i int) {
	options := []xwidget.Option{}
	if i > 0 {
		options = append(options, xwidget.Option{Label: "Nobody else"})
	}
	ref := f.s.desk.Reference()
	for _, a := range f.s.choices {
		note := a.At.Date().Short()
		if g, ok := ref.StaffGroup(a.Group); ok {
			note = g.Label + ", " + note
		}
		if !a.Booking.IsZero() && a.BedState == marketplace.StateRequested {
			note = "Already has a room request, arrival date " + a.At.Date().Short()
		}
		options = append(options, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: note})
	}
	person := xwidget.NewSelect("Select a guest", options, nil)
	label := "Who will stay?"
	if i == 0 {
		if f.s.arrival != nil || len(options) == 1 {
			person.SetValue(options[0].Value)
		}
		person.OnChanged = f.chosen
	} else {
		label = "Who will share the room?"
		person.Selected, person.OnChanged = 0, func(xwidget.Option) { f.showCost() }
	}
	f.people = append(f.people, person)
	f.fields = append(f.fields, xwidget.NewField(label, "", person))
	f.content.Add(f.fields[i])
}

// chosen presets empty dates from the selected arrival.
func (f *request) chosen(o xwidget.Option) {
	defer f.showCost()
	if from, to, err := f.dates.Value(); err != nil || !from.IsZero() || !to.IsZero() {
		return
	}
	for _, a := range f.s.choices {
		if need := listing.For(a); a.Arrival.String() == o.Value && need.Whole() {
			f.dates.SetValue(need.Dates.From.Time(), need.Dates.To.Time())
		}
	}
}

// noteHint says what a host may want to know, from the needs that no listing answers.
func (f *request) noteHint() string {
	hint := "Add anything that could help the host decide. If they do not use Settle, they get this note by " +
		"phone or email. Do not include health details or other private information."
	if a := f.s.arrival; a != nil && a.Needs&marketplace.NeedQuiet != 0 {
		hint = "The guest needs to rest after night shifts, so ask the host whether the home is quiet during the day. " + hint
	}
	return hint
}

// showCost says what the stay costs, or that some of its nights are taken. The room may change while the form is open.
func (f *request) showCost() {
	const notHeld = "The nights are not held until they accept."
	from, to, err := f.dates.Value()
	f.total.Content = "Select the dates to see how long the host has to answer. " + notHeld
	if now := marketplace.InstantOf(f.s.desk.Now()); err == nil && !from.IsZero() {
		deadline := marketplace.RequestDeadline(now, max(ui.DateOf(from), now.Date()))
		f.total.Content = "The host has until " + deadline.String() + " to answer. " + notHeld
	}
	if f.s.isOwnRoom() {
		f.total.Content = "This is the trust’s own room, so only send a request if a colleague needs to agree."
		if f.s.d.Room.Keeper != f.s.desk.Me().Device {
			f.total.Content += " " + ownroom.Waits
		}
	}
	nights := marketplace.Range{From: f.s.today(), To: f.s.today()}
	if err == nil && !from.IsZero() {
		nights = marketplace.Range{From: ui.DateOf(from), To: ui.DateOf(to)}
	}
	placement := f.s.d.Placement(nights, marketplace.InstantOf(f.s.desk.Now()), f.guests()...)
	placement.Party.Locate(f.s.desk.Reference())
	found := placement.Check(fit.All &^ fit.Listing)
	switch {
	case err != nil || from.IsZero():
	case found.Has(fit.Calendar | fit.HomeFull):
		f.total.Content = "Some of these nights are not available. Select different dates."
	default:
		rent := marketplace.Rent(f.s.d.Week, xwidget.Nights(from, to))
		f.total.Content = "The total rent is " + rent.String() + " (" + f.s.d.Week.Week() + "). " + f.total.Content
	}
	f.ofGuests = placement.Cautions(found)
	heading := "This room may not be suitable"
	if found.Has(fit.Traceable) {
		heading = "This booking could be traced"
	}
	f.caution.Set(xwidget.BannerWarning, heading, strings.Join(f.ofGuests, " "))
	f.caution.Hidden = len(f.ofGuests) == 0
	f.refresh()
}

// guests returns the chosen people.
func (f *request) guests() (guests []*marketplace.ArrivalRow) {
	for _, a := range f.s.choices {
		if slices.ContainsFunc(f.people, func(p *xwidget.Select) bool { return p.Value() == a.Arrival.String() }) {
			guests = append(guests, &a)
		}
	}
	return guests
}

func (f *request) refresh() {
	f.content.Refresh()
	if c := f.s.desk.Window().Canvas(); c.Overlays().Top() != nil {
		c.Overlays().Top().Refresh()
	}
}

// command builds the request. ok is false after it has set an error on a field.
func (f *request) command() (c marketplace.RequestBooking, ok bool) {
	c = marketplace.RequestBooking{Room: f.s.d.ID, Note: f.note.Text(), Instead: f.s.stay.Instead}
	for _, person := range f.people {
		if id, err := marketplace.ParseID(person.Value()); err == nil {
			c.Arrivals = append(c.Arrivals, id)
		}
	}
	f.noted.SetError("")
	whoOK := f.fields[0].Check(nil)
	if f.people[0].Value() == "" {
		whoOK = f.fields[0].Check(errors.New("Select who will stay.")) //nolint:staticcheck // shown as it is
	}
	from, to, err := f.dates.Value()
	if err == nil && from.IsZero() {
		err = errors.New("Enter the dates of the stay.") //nolint:staticcheck // shown as it is
	}
	nightsOK := f.nights.Check(err)
	if nightsOK {
		c.Dates = marketplace.Range{From: marketplace.NewDate(from.Date()), To: marketplace.NewDate(to.Date())}
	}
	return c, whoOK && nightsOK
}

// send sends the request, or books the room. The form stays until it is done, and says why it cannot be.
func (f *request) send(book bool) bool {
	if f.sending {
		return false
	}
	f.problem.Hide()
	c, ok := f.command()
	if !ok {
		f.refresh()
		return false
	}
	f.sending = true
	names := "your guest"
	if first := f.people[0]; first.Value() != "" {
		names = first.Options[first.Selected].Label
	}
	var command marketplace.Command = c
	toast := "You have requested “" + f.s.name() + "” for " + names + "."
	if book { // the banner says whether the nights are held
		command, toast = marketplace.BookOwnRoom{Room: c.Room, Request: c}, ""
	}
	shown := caution.Shown(command, slices.Concat(f.ofRoom, f.ofGuests)...)
	f.s.desk.Try(shown, toast, func(r marketplace.Receipt) {
		f.sending = false
		f.close()
		f.s.form = nil
		if len(r.Began) > 0 && f.s.saved != nil {
			f.s.saved(r.Began[0])
		}
	}, func(err error) {
		f.sending = false
		f.refused(err)
	})
	return false
}

// refused shows the sentence at the field that it is about, or above them all.
func (f *request) refused(err error) {
	if e, ok := errors.AsType[*marketplace.Error](err); ok {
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
	f.problem.Set(xwidget.BannerError, "", marketplace.Sentence(err))
	f.problem.Show()
	f.refresh()
}
