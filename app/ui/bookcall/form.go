package bookcall

import (
	"errors"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// maxNote is how much a note to the host may hold here: a few sentences.
const maxNote = 600

// stayForm asks who will stay and when.
type stayForm struct {
	s       *booking
	changed func()

	guestsAndDates *fyne.Container
	people         []*xwidget.Select // the first leads the party
	fields         []*xwidget.Field
	dates          *xwidget.DateRangeField
	nights         *xwidget.Field
	note           *xwidget.TextField
	noted          *xwidget.Field
}

func newStayForm(s *booking) *stayForm {
	f := &stayForm{s: s, changed: func() {}, guestsAndDates: xwidget.VBox(look.Space16)}
	for i := range min(max(1, s.d.Facts.Guests), 4) {
		f.addPerson(i)
	}
	f.dates = xwidget.NewDateRangeField(func(_, _ time.Time) { f.changed() })
	f.dates.SetNow(s.desk.Now)
	if !s.stay.Instead.IsZero() { // a move that has happened is recorded on the old booking
		f.dates.Arrive.Min = s.today().Time()
	}
	if s.stay.Whole() {
		f.dates.SetValue(s.stay.Dates.From.Time(), s.stay.Dates.To.Time())
	}
	f.nights = xwidget.NewField("Dates of the stay", "", f.dates)
	f.guestsAndDates.Add(f.nights)
	f.note = xwidget.NewTextArea(3, maxNote)
	f.noted = xwidget.NewField("Note to the host", f.noteHint(), f.note)
	if s.isOwnRoom() {
		f.noted = xwidget.NewField("Note", "Do not include health details or other private information.", f.note)
	}
	return f
}

// addPerson adds a select for another guest.
func (f *stayForm) addPerson(i int) {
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
		if !a.Booking.IsZero() && a.BedState == core.StateRequested {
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
		person.Selected, person.OnChanged = 0, func(xwidget.Option) { f.changed() }
	}
	f.people = append(f.people, person)
	f.fields = append(f.fields, xwidget.NewField(label, "", person))
	f.guestsAndDates.Add(f.fields[i])
}

// chosen presets empty dates from the selected arrival.
func (f *stayForm) chosen(o xwidget.Option) {
	defer f.changed()
	if from, to, err := f.dates.Value(); err != nil || !from.IsZero() || !to.IsZero() {
		return
	}
	for _, a := range f.s.choices {
		if need := listing.StillNeeded(a, f.s.desk.Now()); a.Arrival.String() == o.Value && need.Whole() {
			f.dates.SetValue(need.Dates.From.Time(), need.Dates.To.Time())
		}
	}
}

// noteHint says what a host may want to know, from the needs that no listing answers.
func (f *stayForm) noteHint() string {
	hint := "Add anything that could help the host decide. If they do not use Settle, they get this note by " +
		"phone or email. Do not include health details or other private information."
	if a := f.s.arrival; a != nil && a.Needs&core.NeedQuiet != 0 {
		hint = "The guest needs to rest after night shifts, so ask the host whether the home is quiet during the day. " + hint
	}
	return hint
}

// guests returns the chosen people.
func (f *stayForm) guests() (guests []*guests.ArrivalRow) {
	for _, a := range f.s.choices {
		if slices.ContainsFunc(f.people, func(p *xwidget.Select) bool { return p.Value() == a.Arrival.String() }) {
			guests = append(guests, &a)
		}
	}
	return guests
}

// value returns the request so far, and whether it has its guest and dates.
func (f *stayForm) value() (c bookings.RequestBooking, whole bool) {
	c = bookings.RequestBooking{Room: f.s.d.ID, Note: f.note.Text(), Instead: f.s.stay.Instead}
	for _, person := range f.people {
		if id, err := core.ParseID(person.Value()); err == nil {
			c.Arrivals = append(c.Arrivals, id)
		}
	}
	from, to, err := f.dates.Value()
	if err != nil || from.IsZero() {
		return c, false
	}
	c.Dates = core.Range{From: ui.DateOf(from), To: ui.DateOf(to)}
	return c, f.people[0].Value() != ""
}

// command is like value, but also says at each field what is missing.
func (f *stayForm) command() (c bookings.RequestBooking, ok bool) {
	f.noted.SetError("")
	f.fields[0].SetError("")
	if f.people[0].Value() == "" {
		f.fields[0].SetError("Select who will stay.")
	}
	from, _, err := f.dates.Value()
	if err == nil && from.IsZero() {
		err = errors.New("Enter the dates of the stay.") //nolint:staticcheck // shown as it is
	}
	f.nights.Check(err)
	return f.value()
}

func (f *stayForm) isTraceable() bool {
	return slices.ContainsFunc(f.guests(), func(a *guests.ArrivalRow) bool { return a.Traceable })
}

func (f *stayForm) isShortNotice() bool {
	c, _ := f.value()
	return f.s.finds(rooms.TooSoon, c.Dates)
}
