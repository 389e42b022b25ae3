package booking

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

const moveLabel = "Move guest"

// readMovesFrom finds the booking that the guest will leave for this one.
func (s *screen) readMovesFrom(ctx context.Context, b *pageData) error {
	if !b.State.In(core.StateAccepted, core.StateConfirmed) || !s.desk.Me().Speaks(b.GuestOrg) {
		return nil
	}
	return s.data.WithView(ctx, func(v command.View) (err error) {
		b.movesFrom, err = bookings.MovesFrom(v, &b.Fold)
		if !b.movesFrom.IsZero() && b.Gap.Kind == core.GapDouble { // the page's main button ends it
			b.Gap = command.Gap{}
		}
		return err
	})
}

// move leads from the old booking to the new one, or offers rooms if none has been agreed.
func (s *screen) move() {
	b, nights := s.b.BookingDetail, s.remainingStay().Dates
	read := func(ctx context.Context) ([]bookings.BookingRow, error) { return s.agreedBookings(ctx, &b) }
	ui.LoadOrFail(s.desk, &s.moves, read, func(rows []bookings.BookingRow) {
		seen := map[core.ID]bool{s.b.Booking: true}
		rows = slices.DeleteFunc(rows, func(r bookings.BookingRow) bool {
			again := seen[r.Booking]
			seen[r.Booking] = true
			return again || s.b.stopped[r.Booking] || !s.b.moveAgreed && !r.Dates.Overlaps(nights)
		})
		switch len(rows) {
		case 0:
			s.offerRooms()
		case 1:
			s.moveTo(rows[0])
		default:
			s.chooseMove(rows)
		}
	})
}

func (s *screen) moveTo(next bookings.BookingRow) {
	s.desk.Go(ui.ToID(ui.PageBooking, next.Booking).Set("do", "move").SetID("from", s.id))
}

// chooseMove is mostly for sharers who are going to different rooms.
func (s *screen) chooseMove(rows []bookings.BookingRow) {
	links := xwidget.VBox(look.Space8)
	for _, r := range rows {
		label := r.Guest + ": " + r.RoomTitle + ", from " + r.WholeStay().From.Short()
		links.Add(xwidget.Row(0, xwidget.NewLink(label, func() { s.moveTo(r) })))
	}
	s.desk.Dialog("Which move do you want to record?", links, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary})
}

// moveFrom opens the dialog that finishes a move to this booking.
func (s *screen) moveFrom(old core.ID) {
	read := func(ctx context.Context) (f *moveForm, err error) {
		f = &moveForm{s: s}
		move := bookings.MoveBooking{Booking: old, To: s.id, Finish: true}
		f.warnings = caution.Load(ctx, s.data, move).Warnings().Sentences(caution.Read)
		f.old, err = s.data.BookingDetail(ctx, old)
		return f, err
	}
	ui.LoadOrFail(s.desk, &s.moves, read, (*moveForm).show)
}

// moveForm only ends the old stay when the user says so, because its host will see that.
type moveForm struct {
	s        *screen
	old      bookings.BookingDetail
	warnings []string // about the new room

	answer       *xwidget.RadioGroup
	day          *xwidget.DateField
	question, on *xwidget.Field
	terms, body  *fyne.Container
}

const hasMoved, notYet = "moved", "not yet"

func (f *moveForm) isStaying() bool { return f.old.State == core.StateArrived }

// mayBeThere includes a guest whose arrival nobody has recorded.
func (f *moveForm) mayBeThere() bool { return f.isStaying() || f.old.Fold.ArrivalOverdue(f.s.today()) }

func (f *moveForm) show() {
	s, from, to := f.s, placeOf(&f.old.BookingRow), placeOf(&f.s.b.BookingRow)
	if from == to {
		from, to = "“"+f.old.RoomTitle+"”", "“"+s.b.RoomTitle+"”"
	}
	question, yes := "Have they left "+from+"?", "They have moved"
	if !f.mayBeThere() {
		question, yes = "Do you want to end their booking at "+from+" now?", "End it now"
	}
	answers := []xwidget.Option{{Value: hasMoved, Label: yes}, {Value: notYet, Label: "Not yet"}}
	f.answer = xwidget.NewRadioGroup(answers, func(xwidget.Option) { f.update() })
	f.question = xwidget.NewField(question, f.whoSees(), f.answer)
	known := min(bookings.KnownMovingDate(&f.old.Fold, &s.b.Fold, s.today()), s.today())
	f.day, f.on = s.dayField("When did they move?", "", f.old.ArrivedOn, s.today(), known)
	f.day.OnDate = func(time.Time) { f.update() }
	f.terms = xwidget.VBox(0)
	f.body = xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, "From "+from+" to "+to))
	for _, warning := range f.warnings {
		f.body.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
	}
	f.body.Objects = append(f.body.Objects, f.question, f.on, f.terms, standing.Notes(s.b.warnings.Notes))
	f.update()
	form := ui.ActForm{
		Title: "Move " + s.guest(), Verb: "Save", Cancel: "Cancel", Content: []fyne.CanvasObject{f.body}, Fields: []*xwidget.Field{f.on},
		Done: func(command.Receipt) { s.desk.Toast(f.outcome(), nil) },
	}
	form.Command = f.command
	if s.lacks().Address && s.b.room.Mine {
		s.askForAddress(&form)
	}
	form.Show(s.desk)
}

// placeOf names a room as a lead would say it.
func placeOf(b *bookings.BookingRow) string {
	if b.HostName == "" {
		return "“" + b.RoomTitle + "”"
	}
	return b.HostName + "’s home"
}

func (f *moveForm) whoSees() string {
	host := cmp.Or(f.old.HostName, "The old host")
	if f.old.People > f.s.b.People {
		return host + " will see who has left. The booking will continue for anyone else."
	}
	if !f.mayBeThere() {
		return host + " will see that the booking has ended."
	}
	return host + " will see that the stay has ended. If the guest is at risk, get them out of the house before you record the move."
}

func (f *moveForm) update() {
	f.question.SetError("")
	f.on.Hidden = !f.isStaying() || f.answer.Value() != hasMoved
	stay, next, moved := f.s.stay(), f.s.b.Fold, ui.DateIn(f.day)
	var facts []parts.Fact
	if !moved.IsZero() && f.isStaying() {
		if f.old.People == f.s.b.People {
			facts = append(facts, f.oldStay(moved))
		}
		recordsArrival := next.ArrivedOn.IsZero() && f.answer.Value() != notYet
		if recordsArrival && next.Dates.From <= moved && moved < next.Dates.To { // the rent starts when they move in
			stay = stay.Corrected(&next, core.Range{From: moved, To: next.Dates.To}, nil)
		}
	}
	rows := stay.Rows(f.s.reader())
	facts = append(facts, parts.Fact{Label: "New stay", Value: rows.Nights.From.Short() + " to " + rows.Nights.To.Short(), Detail: rows.Total.Value})
	for _, row := range rows.Payers() {
		facts = append(facts, f.s.payerFact(rows, row))
	}
	if f.mayBeThere() && !f.isStaying() && next.Dates.From < f.s.today() { // the day of the move is only asked later
		facts = []parts.Fact{{Label: "New stay", Value: "From the day they move, to " + rows.Nights.To.Short(), Detail: rows.Rent.Value}}
	}
	f.terms.Objects = []fyne.CanvasObject{parts.Rows(facts...)}
	f.body.Refresh()
}

func (f *moveForm) oldStay(moved core.Date) parts.Fact {
	slept := core.Range{From: f.old.ArrivedOn, To: min(max(moved, f.old.ArrivedOn), f.old.Dates.To)}
	_, rent := nights.SleptBy(&f.old.Fold, slept.To)
	return parts.Fact{
		Label: "Old stay", Value: "Would end on " + slept.To.Short(),
		Detail: rent.String() + " for " + plural.Of(slept.Nights(), "night"),
	}
}

func (f *moveForm) command() command.Command {
	s := f.s
	switch {
	case f.answer.Value() == "":
		f.question.SetError("Select an answer.")
		return nil
	case f.answer.Value() == hasMoved:
		move := bookings.MoveBooking{Booking: f.old.Booking, To: s.id, Finish: true}
		if f.isStaying() {
			move.On = dayIn(f.day, f.on)
		}
		return caution.Shown(move, f.warnings...)
	case f.mayBeThere() && s.can(core.ActConfirm):
		return caution.Shown(bookings.ConfirmBooking{Booking: s.id, KeepOthers: true}, f.warnings...)
	}
	return command.Batch{} // the new room is already theirs, or is held until the old booking ends
}

func (f *moveForm) outcome() string {
	switch {
	case f.answer.Value() == hasMoved:
		return "The move has been recorded."
	case !f.mayBeThere() && f.s.b.State == core.StateAccepted:
		return "The old booking has not changed. The new room is only held until " + f.s.b.Deadline.String() + "."
	}
	return "The new room is booked, and the old booking has not ended. Home will remind you to record the move."
}
