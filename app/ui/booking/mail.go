package booking

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/thanks"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

// mail shows a prepared request for the lead to send.
func (s *screen) mail() {
	letter := s.b.MailToHost(s.desk.Me(), s.desk.Reference(), s.now())
	if !s.b.pay.Booking.IsZero() {
		letter.Pays = strings.Join(s.b.pay.ForReader(true), " ")
	}
	link, text := notice.MailToHost(s.b.notices, letter, s.now())
	standing.WriteEmail(s.desk, "Email the host", link, text)
}

// withThanks adds the button that thanks the host. It is the next action, unless something else needs the lead.
func (s *screen) withThanks(all []fyne.CanvasObject) []fyne.CanvasObject {
	src, ok := s.data.(thanks.Source)
	isLead := s.desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)
	if !ok || !isLead || s.isOwnRoom() || s.isOnlooker() || !thanks.Hosted(&s.b.room.Room, &s.b.BookingDetail) {
		return all
	}
	thank := standing.Thank(s.desk, func(ctx context.Context) (thanks.Email, error) { return thanks.Host(ctx, src, s.id) })
	kind := xwidget.Secondary
	if len(all) == 0 && !s.mustAnswer() && !s.b.room.Clearance.Stopped {
		kind = xwidget.Primary
	}
	return append(all, xwidget.NewButton(kind, "Thank the host", thank))
}

// noticesCard shows leads what the host has been told.
func (s *screen) noticesCard() (fyne.CanvasObject, bool) {
	if len(s.b.notices) == 0 || s.b.notices[0].OfTrust || s.isHost() || s.isListedForMe() {
		return nil, false
	}
	var rows []fyne.CanvasObject
	var calls []notice.Notice
	for _, n := range s.b.notices {
		label := xwidget.Grow(xwidget.NewText(xwidget.Body, n.Label()))
		row := xwidget.VBox(look.Space4, xwidget.Row(look.Space8, label, standing.NoticeTag(&n, s.now())))
		if why := n.Explanation(s.now()); why != "" {
			row.Add(xwidget.NewText(xwidget.Muted, why))
		}
		if n.Call != "" {
			calls = append(calls, n)
		}
		rows = append(rows, row)
	}
	if len(calls) > 0 {
		rows = append(rows, s.callRow(calls))
	}
	return xwidget.NewTitledCard("Has the host been told?", xwidget.Ruled(rows...)), true
}

// callRow is the one call that covers all the notices. Their scripts repeat each other, so it shows the fullest.
func (s *screen) callRow(calls []notice.Notice) fyne.CanvasObject {
	n := slices.MaxFunc(calls, func(a, b notice.Notice) int { return len(a.ToPassOn()) - len(b.ToPassOn()) })
	row := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, n.Number()))
	if words := n.ToPassOn(); words != "" {
		row.Add(paragraph(words))
	}
	row.Add(xwidget.Flow(look.Space8, standing.CallButtons(s.desk, &n, nil)...))
	return row
}
