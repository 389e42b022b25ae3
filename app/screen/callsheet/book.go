package callsheet

import (
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// yes is what accepting a request would mean. Its row shows this beforehand.
type yes struct {
	book     command.Command // if one call can both book it and give the details
	stop     string          // or else why a host's yes only holds the nights
	wait     string          // see [phonecall.WaitWords]
	cautions caution.List
}

func readYes(v command.View, n *notice.Notice) (y yes) {
	command := n.Answer(true)
	switch {
	case n.Stage != notice.Asked || !phonecall.IsUsual(n.Agreement, v.Actor().Person):
	case n.Room.IsZero():
		y.book = command
	default:
		book := bookings.BookByPhone{Booking: n.ID}
		plan, refusal := book.Plan(v) // accepting will report it
		y.stop = plan.Stop
		y.wait = phonecall.WaitWords(plan)
		if refusal == nil && plan.Stop == "" {
			y.book, command = book, book
		}
	}
	if cautions, refusal := caution.Before(v, command); refusal == nil {
		y.cautions = cautions
	}
	return y
}

// addBooking offers the answers of a call that books. A only accepts, as it does for every request, so a slip can be undone.
func (s *screen) addBooking(all *actions, kind xwidget.ButtonKind, it *item) {
	items := []*item{it}
	all.add(kind, bookcall.SaidYes, 'b', func() { s.book(it, it.yes.book) })
	all.add(xwidget.Secondary, bookcall.SaidNo, 'd', func() { s.decline(items) })
	if it.isRoom {
		all.add(xwidget.Quiet, bookcall.AskFirst(it.guest), 'a', func() { s.accept(items) })
	}
}

// book saves at once and stays on the row, which then has what to tell them.
func (s *screen) book(it *item, cmd command.Command) {
	if s.booking {
		return
	}
	s.booking = true
	s.desk.Try(caution.Shown(cmd, it.warnings...), "", func(command.Receipt) {
		s.booking = false
		if !s.closed {
			s.finish(it, standing.RequestSaved)
			s.show()
			s.load()
			s.readResult(it)
		}
	}, func(err error) {
		s.booking = false
		s.notSaved(it, err)
	})
}

func (s *screen) readResult(it *item) {
	ui.LoadOrFail(s.desk, new(ui.Latest), func(ctx context.Context) (phonecall.Result, error) {
		if it.isRoom {
			return phonecall.AfterHost(ctx, s.data, it.id, "")
		}
		return phonecall.AfterVolunteer(ctx, s.data, it.id)
	}, func(r phonecall.Result) {
		switch {
		case r.State != phonecall.Booked:
			s.desk.Toast(r.Words, nil)
		case r.ToTell == nil:
			s.desk.Toast("It is booked. "+phonecall.NothingToTell, nil)
		}
		if r.State == phonecall.Booked && it.isRoom && !slices.Contains(s.housed, it.arrival) {
			s.housed = append(s.housed, it.arrival)
			s.packsDue = true
		}
	})
}

func (s *screen) notSaved(it *item, err error) {
	s.desk.Fail(core.Errorf(core.CodeOf(err), "The answer from %s has not been saved (%s). %s",
		it.notice.Who(), it.title(), core.Sentence(err)))
}
