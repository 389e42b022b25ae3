package forms

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// callQuestion is a row of options, each of which stands for a value.
type callQuestion[T comparable] struct {
	*xwidget.Field
	group  *xwidget.RadioGroup
	values []T
	row    *fyne.Container
}

type callOption[T comparable] struct {
	value T
	label string
}

// askInCall adds a question with nothing selected.
func askInCall[T comparable](f *callForm, label, hint string, options ...callOption[T]) *callQuestion[T] {
	q := &callQuestion[T]{group: xwidget.NewRadioGroup(nil, nil)}
	q.group.Inline = true
	for _, o := range options {
		q.values = append(q.values, o.value)
		q.group.Options = append(q.group.Options, xwidget.Option{Value: o.label, Label: o.label})
	}
	q.Field = xwidget.NewField(label, hint, q.group)
	q.row = xwidget.VBox(look.Space4, q.Field)
	f.rows = append(f.rows, q.row)
	f.choices = append(f.choices, q.group)
	return q
}

func labelledOptions[T interface {
	comparable
	Label() string
}](values ...T) (all []callOption[T]) {
	for _, value := range values {
		all = append(all, callOption[T]{value, value.Label()})
	}
	return all
}

func (q *callQuestion[T]) answered() bool { return q.group.Selected >= 0 }

// value is zero while the question is unanswered.
func (q *callQuestion[T]) value() (value T) {
	if q.answered() {
		return q.values[q.group.Selected]
	}
	return value
}

// reveal shows something below the question while it has one answer.
func (q *callQuestion[T]) reveal(when T, extra fyne.CanvasObject) {
	box := xwidget.Inset(0, 0, look.Space4, look.Space24, extra)
	box.Hide()
	q.row.Add(box)
	earlier := q.group.OnChanged
	q.group.OnChanged = func(o xwidget.Option) {
		if earlier != nil {
			earlier(o)
		}
		box.Hidden = !q.answered() || q.value() != when
		q.row.Refresh()
	}
}

func (q *callQuestion[T]) warn(when T, words string) { q.reveal(when, xwidget.NewInsetText(words)) }

func (f *callForm) record(command func() command.Command, fields ...*xwidget.Field) {
	f.answers = append(f.answers, &callAnswer{fields: fields, command: command})
}

// dateField returns a field, and a function that reads it. That gives zero, and sets the error, if there is no date.
func (f *callForm) dateField(label string) (*xwidget.Field, func() core.Date) {
	input := xwidget.NewDateField(nil)
	input.Now = f.desk.Now
	field := xwidget.NewField(label, "", input)
	return field, func() core.Date {
		day, err := input.Value()
		if field.Check(err) && day.IsZero() {
			field.SetError("Enter the date")
		}
		return ui.DateIn(input)
	}
}

// dayOutcome is whether something that was planned for a day happened.
type dayOutcome uint8

const (
	onTheDay dayOutcome = iota + 1
	anotherDay
	notYet
	never
)

var dayOptions = []callOption[dayOutcome]{{onTheDay, "Yes"}, {anotherDay, "Another day"}, {notYet, "Not yet"}}

// dayOf adds the field for another day. Its function gives zero unless the thing happened.
func (f *callForm) dayOf(q *callQuestion[dayOutcome], label string, planned core.Date) (*xwidget.Field, func() core.Date) {
	field, typed := f.dateField(label)
	q.reveal(anotherDay, field)
	return field, func() core.Date {
		switch q.value() {
		case onTheDay:
			return planned
		case anotherDay:
			return typed()
		}
		return 0
	}
}

func (f *callForm) booking() bookings.BookingRow {
	return catchup.BookingsOf(&f.guest)(f.call.Stay.Booking)
}

func (f *callForm) volunteer(p arrivals.JourneyPairing) string {
	for _, row := range f.guest.Pairings {
		if row.Pairing == p.Pairing && row.Volunteer != "" {
			return row.Volunteer
		}
	}
	return "the volunteer"
}

func (f *callForm) askMovingIn() {
	if !f.call.MovingIn {
		return
	}
	stay, options := f.call.Stay, dayOptions
	if !stay.Shared && !stay.Stopped { // a no-show ends everyone's booking, and the host hears of it
		options = append(slices.Clip(options), callOption[dayOutcome]{never, "Not coming"})
	}
	where := "into “" + f.booking().RoomTitle + "”"
	if host := f.booking().HostName; host != "" {
		where = "in with " + host
	}
	label := "Did they move " + where + " on " + f.call.AtDoor().DayAndMonth() + "?"
	if f.call.Planned.Kept {
		label = "Have they moved " + where + "?"
		options = slices.DeleteFunc(slices.Clone(options), func(o callOption[dayOutcome]) bool { return o.value == anotherDay })
	}
	q := askInCall(f, label, f.call.Planned.AsAgreed(), options...)
	q.warn(notYet, "Check that they have somewhere to sleep tonight. When you save, the booking will open so that you can change its dates.")
	q.warn(never, "The booking will end, and the host will be told. Check that they have somewhere to sleep tonight.")
	field, day := f.dayOf(q, "First night", f.call.FirstNight)
	f.record(func() command.Command {
		f.stillComing = q.value() == notYet
		if f.stillComing && !stay.Shared { // or the rent would assume that they came as booked
			return probable.Never{Booking: stay.Booking}
		}
		if q.value() == never {
			return bookings.MarkNoShow{Booking: stay.Booking}
		}
		if on := day(); !on.IsZero() {
			f.movedIn = true
			return bookings.MarkArrived{Booking: stay.Booking, On: on}
		}
		return nil
	}, q.Field, field)
}

func (f *callForm) askPickup() {
	if f.call.Pickup.Pairing.IsZero() {
		return
	}
	outcomes := []callOption[core.PairingState]{{core.PairingDone, "Yes"}, {core.PairingNotDone, "No"}}
	q := askInCall(f, "Did "+f.volunteer(f.call.Pickup)+" meet them at the airport?", "", outcomes...)
	f.record(func() command.Command {
		if !q.answered() {
			return nil
		}
		return f.call.PickupEnded(q.value())
	}, q.Field)
}

var yesOrNo = []callOption[core.Wish]{{core.WishYes, "Yes"}, {core.WishNo, "No"}}

func (f *callForm) where() string { return f.call.Where(catchup.BookingsOf(&f.guest)) }

func (f *callForm) feelingsLabels(hasLeft bool) (feelSafe, how string) {
	if hasLeft {
		return "Did they feel safe staying " + f.where() + "?", "How did the stay go?"
	}
	return "Do they feel safe staying " + f.where() + "?", "How is the stay going?"
}

func (f *callForm) askFeelings() {
	if !f.call.Feelings {
		return
	}
	stay := f.call.Stay
	feelSafe, how := f.feelingsLabels(!stay.LeftOn.IsZero() || stay.Dates.To < f.call.Journey.Today)
	safe := askInCall(f, feelSafe, "", yesOrNo...)
	safe.warn(core.WishNo, "This opens a safety incident and stops placements with the host. "+
		"Add any details to the incident, not to the note below.")
	going := askInCall(f, how, "", labelledOptions(safety.GoingWell, safety.GoingOK, safety.GoingBadly)...)
	again := askInCall(f, "Would they do it again?", "", yesOrNo...)
	f.reword = func(hasLeft bool) {
		safe.Label, going.Label = f.feelingsLabels(hasLeft)
		safe.Refresh()
		going.Refresh()
	}
	command := func() command.Command {
		said := f.call.BlankAnswers()
		said.Safe, said.Going, said.Again = safe.value(), going.value(), again.value()
		if said == f.call.BlankAnswers() {
			return nil
		}
		return said
	}
	// These are saved first, whatever else goes wrong.
	f.answers = slices.Insert(f.answers, 0, &callAnswer{fields: []*xwidget.Field{safe.Field, going.Field, again.Field}, command: command})
}

func (f *callForm) askRightToRent() {
	if len(f.call.Unchecked) == 0 {
		return
	}
	whose := "their"
	if len(f.call.Unchecked) > 1 || f.call.Unchecked[0] > 1 || f.call.Stay.Shared {
		whose = "every adult’s"
	}
	label := "Did " + cmp.Or(f.booking().HostName, "the host") + " check " + whose + " right to rent on " + f.call.AtDoor().DayAndMonth() + "?"
	q := askInCall(f, label, "The host must have kept a dated copy.", dayOptions...)
	field, day := f.dayOf(q, "Date of the check", f.call.AtDoor())
	f.record(func() command.Command {
		if on := day(); !on.IsZero() {
			return command.Batch{Commands: f.call.Checks(on)}
		}
		return nil
	}, q.Field, field)
}

func (f *callForm) askBuddy() {
	if f.call.Buddy.Pairing.IsZero() {
		return
	}
	buddy := f.volunteer(f.call.Buddy)
	q := askInCall(f, "Has their buddy, "+buddy+", been in touch this week?", "", []callOption[core.ContactKind]{
		{core.ContactInPerson, "Met"},
		{core.ContactCall, "Phoned"},
		{core.ContactMessage, "Messaged"},
		{core.ContactMissed, "No"},
	}...)
	q.warn(core.ContactMissed, "Remind "+buddy+", or ask whether they would like another buddy.")
	f.record(func() command.Command {
		if !q.answered() {
			return nil
		}
		return volunteers.LogContact{Pairing: f.call.Buddy.Pairing, How: q.value()}
	}, q.Field)
}

func (f *callForm) askSteps() {
	j := f.call.Journey
	for _, step := range f.call.Steps {
		q := askInCall(f, catchup.StepQuestion(step), "", callOption[bool]{true, "Yes"}, callOption[bool]{false, "Not yet"})
		f.record(func() command.Command {
			if !q.value() {
				return nil
			}
			return j.Tick(step, core.StepDone, 0)
		}, q.Field)
	}
}

func (f *callForm) askNextHome() {
	if !f.call.NextHome {
		return
	}
	q := askInCall(f, "Have they found their next home?", "", labelledOptions(core.HomeFound, core.HomeLooking, core.HomeNotNeeded)...)
	field, day := f.dateField("Moving date")
	q.reveal(core.HomeFound, field)
	guarantor := askInCall(f, "Do they have a guarantor?", "", labelledOptions(
		core.GuarantorAgreed, core.GuarantorAsked, core.GuarantorRefused, core.GuarantorNotNeeded)...)
	f.record(func() command.Command {
		if !q.answered() && !guarantor.answered() {
			return nil
		}
		home := f.call.Journey.Home
		home.State = cmp.Or(q.value(), home.State)
		home.Guarantor = cmp.Or(guarantor.value(), home.Guarantor)
		if q.value() == core.HomeFound {
			home.From = day()
		}
		if field.Error != "" {
			return nil
		}
		return arrivals.PlanNextHome{Arrival: f.call.Journey.Arrival, Home: home}
	}, q.Field, field, guarantor.Field)
}

func (f *callForm) askLeaving() {
	if !f.call.Leaving {
		return
	}
	stay, hint := f.call.Stay, ""
	if len(f.call.Unchecked) > 0 {
		hint = "After this, you cannot add a right to rent check."
	}
	q := askInCall(f, "Did they move out on "+stay.Dates.To.DayAndMonth()+"?", hint, dayOptions...)
	q.warn(notYet, "If they are staying longer, extend the booking so that the host is paid.")
	field, day := f.dayOf(q, "Leaving date", stay.Dates.To)
	f.record(func() command.Command {
		on := day()
		if on.IsZero() || f.anyFailed() { // a check that was refused could not be corrected afterwards
			return nil
		}
		return bookings.MarkLeft{Booking: stay.Booking, On: on}
	}, q.Field, field)
}

func (f *callForm) askNote() {
	if len(f.notes.Readers) == 0 {
		return
	}
	text := xwidget.NewTextArea(2, diary.MaxText)
	field := xwidget.NewField("Note (optional)", f.notes.Advice, text)
	f.rows = append(f.rows, field)
	f.record(func() command.Command {
		if strings.TrimSpace(text.Text()) == "" {
			return nil
		}
		return diary.Add{About: f.call.Journey.Arrival, Text: text.Text()}
	}, field)
}
