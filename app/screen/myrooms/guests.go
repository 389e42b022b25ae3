package myrooms

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// How many of a host's bookings are shown. The page Bookings has them all.
const (
	comingShown = 10
	pastShown   = 3
)

var (
	comingStates = []core.BookingState{
		core.StateAccepted, core.StateConfirmed, core.StateArrived, core.StateConflict,
	}
	pastStates = []core.BookingState{core.StateCompleted, core.StateEndedEarly, core.StateMoved}
)

// stay is a guest who is coming or staying.
type stay struct {
	bookings.BookingRow
	plan  coming.Plan
	pay   payment.Stay
	terms payment.Rows
	fold  core.Booking // only read while a change is proposed
}

// ownRooms returns filters for the bookings in the user's own rooms. A lead's "mine" would include their guests'.
func ownRooms(me command.Me, rooms []rooms.RoomRow) (all []bookings.BookingFilter) {
	if cards.OwnPageIsHome(me) {
		return []bookings.BookingFilter{{Mine: true}}
	}
	for _, r := range rooms {
		if !r.Host.IsZero() && r.Host == me.Person {
			all = append(all, bookings.BookingFilter{Room: r.Room})
		}
	}
	return all
}

// readGuests reads the stays to come with the soonest first, and the latest past ones.
func (m *listData) readGuests(ctx context.Context, data Data, me command.Me, today core.Date) error {
	var open, past []bookings.BookingRow
	for _, f := range ownRooms(me, m.rooms) {
		elsewhere := func(b bookings.BookingRow) bool { return f.Mine && b.Side != core.SideHost }
		f.States, f.Limit = pastStates, pastShown
		before, err := data.Bookings(ctx, f)
		if err != nil {
			return err
		}
		f.States, f.Sort, f.Limit = comingStates, "dates", comingShown
		next, err := data.Bookings(ctx, f)
		if err != nil {
			return err
		}
		open = append(open, slices.DeleteFunc(next, elsewhere)...)
		past = append(past, slices.DeleteFunc(before, elsewhere)...)
	}
	past, stillBooked, err := withholdDepartures(ctx, data, past, today)
	if err != nil {
		return err
	}
	open = append(open, stillBooked...)
	slices.SortStableFunc(open, func(a, b bookings.BookingRow) int { return cmp.Compare(a.Dates.From, b.Dates.From) })
	slices.SortStableFunc(past, func(a, b bookings.BookingRow) int { return cmp.Compare(b.Dates.From, a.Dates.From) })
	m.past = past[:min(len(past), pastShown)]
	for _, b := range open[:min(len(open), comingShown)] {
		one, err := readStay(ctx, data, b)
		if err != nil {
			return err
		}
		m.stays = append(m.stays, one)
	}
	return nil
}

// withholdDepartures takes out the past stays whose early end no lead has told the host of. Each keeps its card until its
// booked leaving date.
func withholdDepartures(ctx context.Context, data Data, ended []bookings.BookingRow, today core.Date) (
	past, stillBooked []bookings.BookingRow, err error,
) {
	for _, b := range ended {
		var plan coming.Plan
		if b.LeftOn < b.Dates.To {
			if plan, err = data.Plan(ctx, b.Booking); err != nil {
				return nil, nil, err
			}
		}
		switch {
		case plan.Untold == nil:
			past = append(past, b)
		case b.Dates.To >= today:
			b.State, b.LeftOn = core.StateArrived, 0
			stillBooked = append(stillBooked, b)
		}
	}
	return past, stillBooked, nil
}

func readStay(ctx context.Context, data Data, b bookings.BookingRow) (s stay, err error) {
	s.BookingRow = b
	if s.plan, err = data.Plan(ctx, b.Booking); err != nil {
		return s, err
	}
	if s.pay, err = data.WhoPays(ctx, b.Booking); err != nil {
		return s, err
	}
	s.terms = s.pay.Rows(payment.ToHost)
	if was := s.plan.Untold; was != nil {
		s.terms, s.Sharers, s.People = was.Terms, plural.And(was.Names), len(was.Names)
	}
	if b.HasChange {
		detail, err := data.BookingDetail(ctx, b.Booking)
		s.fold = detail.Fold
		return s, err
	}
	return s, nil
}

// termRows gives a host the dates and money. The booking's page and its dialogs have the terms in full.
func termRows(terms payment.Rows) fyne.CanvasObject {
	return parts.Rows(parts.FactsOfTerms(terms.AtAGlance()...)...)
}

func (s *hosting) addStays(p *cards.OwnPage, m listData) {
	for _, b := range m.stays {
		if p.HasTask(b.Booking, command.TaskConflict) {
			continue
		}
		p.Cover(cards.PlanTasks, b.Booking)
		s.addChange(p, b)
		if m.money.wasPaidBy(b.GuestOrg) {
			b.plan.ToDo = slices.DeleteFunc(slices.Clone(b.plan.ToDo), coming.Line.AsksForBankDetails)
		}
		switch card, now := s.stayCard(p, b, m.rooms), core.InstantOf(s.desk.Now()); {
		case b.plan.IsClose(now):
			p.Soon = append(p.Soon, card)
		case len(b.plan.Changes()) > 0:
			p.Tasks = append(p.Tasks, card)
		default:
			p.People = append(p.People, card)
		}
	}
}

func (s *hosting) stayCard(p *cards.OwnPage, b stay, listed []rooms.RoomRow) fyne.CanvasObject {
	report := xwidget.NewButton(xwidget.Quiet, "Report a problem", func() {
		forms.ReportProblem(s.desk, s.data, safety.Report{Booking: b.Booking}, nil)
	})
	var notes []string
	if len(listed) > 1 {
		notes = append(notes, b.RoomTitle)
	}
	if b.State == core.StateAccepted {
		notes = append(notes, "Waiting for the lead to confirm")
	}
	if b.Dates.To < core.DateOf(s.desk.Now()) {
		notes = append(notes, "Was due to leave on "+cards.ShortDay(s.desk.Now(), b.terms.Nights.To))
	}
	if b.HasChange && !p.HasTask(b.Booking, command.TaskAnswerChange) {
		notes = append(notes, "A change has been proposed")
	}
	suspended := slices.ContainsFunc(listed, func(r rooms.RoomRow) bool { return r.Room == b.Room && r.State == core.RoomSuspended })
	view := buttonTo(s.desk, xwidget.Quiet, "View booking", ui.ToID(ui.PageBooking, b.Booking))
	return parts.Card(parts.Head(b.title(s.desk.Now(), suspended), strings.Join(notes, " · "), report, view),
		cards.WarningBanner(b.plan.Changes()...), termRows(b.terms), parts.Sentences(cards.PlanFacts(b.details()...)...))
}

// title only says that someone is coming or staying while nothing puts that in doubt.
func (b *stay) title(now time.Time, suspended bool) string {
	who, is, day := cmp.Or(b.Sharers, standing.GuestName(b.BookingRow)), " is", core.DateOf(now)
	if b.People > 1 {
		is = " are"
	}
	switch {
	case b.State == core.StateConflict:
		return "Double booking for " + who
	case b.State == core.StateArrived && b.Dates.To >= day:
		return who + is + " staying"
	case b.State != core.StateConfirmed || suspended || b.plan.InDoubt():
	case b.plan.IsClose(core.InstantOf(now)):
		if first := b.plan.FirstToCome(); len(first.Guests) == 1 && b.People > 1 {
			who, is = first.Names(), " is"
		}
		return who + is + " coming " + b.plan.When(day)
	case b.plan.Day() >= day:
		return who + is + " coming to stay"
	}
	return "Booking for " + who
}

func (b *stay) details() []coming.Line {
	switch {
	case b.plan.ID.IsZero():
		return nil
	case b.State == core.StateArrived: // a guest's number goes when they leave, which would show an untold departure
		isOnlyAdvice := func(l coming.Line) bool { return !l.AsksForBankDetails() } // which the booking's page still gives
		toDo := slices.DeleteFunc(slices.Clone(b.plan.ToDo), isOnlyAdvice)
		return slices.Concat(b.plan.CorrectedNames(), []coming.Line{b.plan.LeadLine()}, toDo)
	}
	return slices.Concat(b.plan.Travel(), b.plan.Contacts(), b.plan.ToDo)
}

func (s *hosting) pastGuests(past []bookings.BookingRow) fyne.CanvasObject {
	rows := xwidget.VBox(look.Space8)
	for _, b := range past {
		name := xwidget.NewLink(standing.GuestName(b), func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
		nights := listing.Dates(bookings.ShownDates(b))
		if bookings.ShownNights(b) == 0 {
			nights = "Did not stay"
		}
		rows.Add(xwidget.VBox(0, name, xwidget.NewText(xwidget.Caption, nights)))
	}
	if len(past) == 0 {
		rows.Add(xwidget.NewText(xwidget.Muted, "You have no past guests."))
	}
	all := buttonTo(s.desk, xwidget.Secondary, "View all bookings", ui.To(ui.PageBookings).Set("view", "list").Set("state", "any").Set("whose", "mine"))
	all.Compact = true
	rows.Add(xwidget.Row(0, all))
	return rows
}
