package arrivallist

import (
	"context"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// followUps are the buttons to what a lead must do after asking: phone those who do not use Settle, and confirm beds.
type followUps struct {
	calls, confirm *xwidget.Button
	latest         ui.Latest
	shown          counts
}

type counts struct{ calls, confirm int }

func (s *screen) buildFollowUps() {
	f := &s.next
	f.calls = xwidget.NewIconButton(xwidget.Quiet, look.IconPhone, "", func() { s.desk.Go(ui.To(ui.PageCallSheet).Set("status", "phone")) })
	f.confirm = xwidget.NewIconButton(xwidget.Quiet, look.IconBed, "", func() { s.desk.Go(ui.HostsAnswers().Set("status", "confirm")) })
	f.calls.Hidden, f.confirm.Hidden = true, true
	f.calls.Compact, f.confirm.Compact = true, true
}

func (s *screen) loadFollowUps() {
	if !s.leads() {
		return
	}
	planning := s.route.Get("show") == "gaps" // the counts are slow, and nothing to do with looking someone up
	ui.Load(s.desk.Work(), &s.next.latest, func(ctx context.Context) (n counts, err error) {
		if !planning {
			return n, nil
		}
		if n.calls, err = s.data.CallsToMake(ctx); err != nil {
			return n, err
		}
		accepted, err := s.data.Bookings(ctx, bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateAccepted}})
		for _, b := range accepted {
			if b.Side == core.SideGuest {
				n.confirm++
			}
		}
		return n, err
	}, func(n counts, _ error) { // the grid reports a store that cannot be read
		f := &s.next
		if n == f.shown {
			return
		}
		f.shown = n
		f.calls.Text, f.calls.Hidden = countPeople(n.calls)+" to phone", n.calls == 0
		f.confirm.Text, f.confirm.Hidden = plural.Count(n.confirm, "bed", "beds")+" to confirm", n.confirm == 0
		s.root.Refresh()
	})
}
