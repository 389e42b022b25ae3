package booking

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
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

// addEmails adds the request or the thanks. Thanking is the next action, unless something else needs the lead.
func (s *screen) addEmails(t *toolbar) {
	if s.b.State == core.StateRequested && s.b.Fold.Consent.IsZero() && !s.isHost() && !s.isOnlooker() && !s.b.Clearance.Stopped {
		t.add(len(t.shown) == 0, "Email the host", s.mail)
	}
	isLead := s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
	if !isLead || s.isOwnRoom() || s.isOnlooker() || !thanks.Hosted(&s.b.room.Room, &s.b.BookingDetail) {
		return
	}
	thank := forms.Thank(s.desk, func(ctx context.Context) (thanks.Email, error) { return thanks.Host(ctx, s.data, s.id) })
	if len(t.shown) == 0 && !s.mustAnswer() && !s.b.room.Clearance.Stopped {
		t.main("Thank the host", thank)
	} else {
		t.add(false, "Thank the host", thank)
	}
}

const noticesTitle = "Has the host been told?"

// hasNotices reports whether the user is a lead who can see what the host has been told.
func (s *screen) hasNotices() bool {
	return len(s.b.notices) > 0 && !s.b.notices[0].OfTrust && !s.isHost() && !s.isListedForMe()
}

// notices are a card while the host needs a call or has to answer. Once the guest has arrived, they are history.
func (s *screen) notices() section {
	urgent := s.b.State == core.StateRequested || s.b.HasChange ||
		slices.ContainsFunc(s.b.notices, func(n notice.Notice) bool { return n.Call != "" })
	if !s.hasNotices() || !urgent && !s.b.ArrivedOn.IsZero() {
		return section{}
	}
	return section{title: noticesTitle, urgent: urgent, build: s.noticeRows}
}

func (s *screen) noticeRows() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	var calls []notice.Notice
	for _, n := range s.b.notices {
		row := xwidget.VBox(look.Space4, parts.Line(paragraph(n.Label()), standing.NoticeTag(&n, s.now())))
		if why := n.Explanation(s.now()); why != "" {
			row.Add(xwidget.NewText(xwidget.Muted, why))
		}
		if n.Call != "" {
			calls = append(calls, n)
		}
		rows = append(rows, row)
	}
	for _, call := range notice.CallSheet(calls) {
		rows = append(rows, s.callRow(call))
	}
	return xwidget.Ruled(rows...)
}

// callRow is the one call that covers all the notices, as on the Requests page.
func (s *screen) callRow(n notice.Notice) fyne.CanvasObject {
	row := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, n.Number()), bookcall.Script(n.Script(s.now())))
	row.Add(xwidget.Flow(look.Space8, standing.CallButtons(s.desk, &n, nil)...))
	return row
}
