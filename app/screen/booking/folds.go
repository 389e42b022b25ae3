package booking

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// terms has the agreement, the price in detail, and what kind of occupier the guest is.
func (s *screen) terms() section {
	return section{title: "Agreement, price and law", build: func() fyne.CanvasObject {
		r, rows := &s.b.room, xwidget.VBox(12)
		if !r.ID.IsZero() && r.TakesLodgers() && s.b.Agreed() && s.goesAhead() && s.b.Side != core.SideNone {
			rows.Add(xwidget.Row(0, compact("Save agreement to sign", s.agreement)))
		}
		rows.Add(parts.List(s.priceFacts()...))
		if !r.ID.IsZero() {
			occupier, notice := rooms.TenureNotes(&r.Room, s.today())
			rows.Add(listing.Dated(listing.LawNotes(occupier, notice, rooms.MoneyNote(&r.Room, s.b.Week, s.today())), s.today()))
		}
		return rows
	}}
}

func (s *screen) priceFacts() (facts []parts.Fact) {
	add := func(label, value string) { facts = append(facts, parts.Fact{Label: label, Value: value}) }
	if s.b.Agreed() && s.goesAhead() {
		nights, total := nights.Expected(&s.b.Fold)
		add("Total rent", total.String()+" for "+plural.Of(nights.Nights(), "night"))
	}
	if nights, rent := nights.SleptBy(&s.b.Fold, s.today()); rent > 0 {
		add("Nights counted", plural.Of(nights, "night")+" ("+rent.String()+" in rent)")
	}
	if pay := s.b.pay; pay.Recorded() && s.goesAhead() {
		summary := pay.Summary()
		if s.isHost() {
			summary = pay.SummaryForHost()
		}
		add("Payment terms", strings.Join(summary, " "))
	}
	add("Rent from the trust so far", strings.Join(s.b.rent.Lines(), "\n"))
	if note, _ := listing.PriceNote(s.b.Week, s.b.AvgWeek); note != "" {
		add("Price check", s.b.Week.Week()+" is "+note+" of "+s.b.AvgWeek.String())
		add("Average from", s.b.AvgFrom)
	}
	add("Requested by", plural.Capital(s.lead())+", "+s.orgs.Name(s.b.GuestOrg))
	add("Host’s organisation", s.orgs.Name(s.b.HostOrg))
	return facts
}

// past is the History, which is only read when it is opened.
func (s *screen) past() section {
	return section{title: "History", build: func() fyne.CanvasObject {
		if s.history == nil {
			s.history = xwidget.VBox(0, xwidget.NewText(xwidget.Muted, "Loading…"))
			s.loadHistory()
		}
		rows := xwidget.VBox(12, s.history)
		if how := s.howAccepted(); how != "" && !s.b.Fold.ConfirmedAt.IsZero() {
			rows.Add(paragraph(how))
		}
		if s.hasNotices() && s.notices().build == nil {
			rows.Add(xwidget.NewText(xwidget.Strong, noticesTitle))
			rows.Add(s.noticeRows())
		}
		return rows
	}}
}

func (s *screen) loadHistory() {
	ui.Load(s.desk.Work(), &s.steps, s.readHistory, func(lines []history.Line, err error) {
		if err != nil {
			s.history.Objects = []fyne.CanvasObject{paragraph(core.Sentence(err)), xwidget.Row(0, compact("Try again", s.loadHistory))}
		} else {
			s.history.Objects = []fyne.CanvasObject{cards.HistoryBody(s.desk, lines)}
		}
		s.page.Refresh()
	})
}

func (s *screen) readHistory(ctx context.Context) ([]history.Line, error) {
	return history.OfBooking(ctx, s.data, s.id)
}
