package booking

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/notice"
)

// readPlan reads how the guests arrive, and how messages reach the other side. It must come before the messages are
// read, so that nothing counts as read without being shown.
func (s *screen) readPlan(ctx context.Context, b *pageData) (err error) {
	if source, ok := s.data.(coming.Source); ok {
		if b.plan, err = source.Plan(ctx, s.id); err != nil {
			return err
		}
	}
	if source, ok := s.data.(notice.ConversationSource); ok {
		b.conversation, err = source.Conversation(ctx, s.id)
	}
	return err
}

// addPlan adds the card of the landing, the driver and the numbers to phone.
func (s *screen) addPlan(to *fyne.Container) {
	p := &s.b.plan
	if p.State == coming.Over || p.State == coming.Cancelled {
		return
	}
	rows := xwidget.VBox(look.Space8)
	if changes := p.Changes(); len(changes) > 0 && s.isHost() {
		rows.Add(xwidget.NewBanner(xwidget.BannerWarning, "", strings.Join(changes, " ")))
	}
	for _, l := range append(p.Travel(), p.Contacts()...) {
		rows.Add(xwidget.TopRow(look.Space16, rowLabel(l.Label), xwidget.Grow(paragraph(l.Value))))
	}
	if p.Lead == s.desk.Me().Person && p.LeadPhone.Text == "" && !s.isHost() {
		rows.Add(xwidget.NewText(xwidget.Muted, "Hosts and drivers cannot phone you until you add a number to your contact details."))
	}
	to.Add(xwidget.NewTitledCard("Arrival and phone numbers", rows))
}

// markRead records that the messages have been seen, when the page is opened. One that arrives later stays unread,
// because nobody may be looking. So does one whose reading cannot be saved.
func (s *screen) markRead() {
	s.desk.Try(marketplace.ReadMessages{Booking: s.id}, "", func(marketplace.Receipt) {}, func(error) {})
}

// whoPays is shown before a host accepts.
func (s *screen) whoPays() string {
	if s.b.pay.Booking.IsZero() {
		return ""
	}
	return " " + strings.Join(s.b.pay.ForReader(s.isHost()), " ")
}

// phoneToo asks for a phone call only if there is a number.
func (s *screen) phoneToo() string {
	if c := s.b.conversation; c.Phone != "" {
		return "Please also phone " + c.Reader + " on " + c.Phone + " to let them know."
	}
	return "Please also contact the host or lead to let them know."
}
