package concerns

import (
	"cmp"
	"context"
	"reflect"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
)

// conversation is the view of one concern, for its writer or a guardian.
type conversation struct {
	s  *screen
	in *speakup.Inbox
	id core.ID

	banners, messages, handOver *fyne.Container
	about                       *xwidget.Text
	box                         *xwidget.TextField
	reply                       *xwidget.Field
	closeButton                 *xwidget.Button
	addable                     []members.Guardian // what handOver offers
}

func (s *screen) showConcern(in *speakup.Inbox, first speakup.Concern) {
	box, v := s.messageBox(4)
	c := &conversation{
		s: s, in: in, id: first.ID, banners: column(), messages: column(), handOver: column(),
		about: paragraph(""), box: box, reply: xwidget.NewField("Your reply", "", box),
	}
	send := xwidget.NewButton(xwidget.Primary, "Send reply", func() { c.sendReply(s.load) })
	c.closeButton = xwidget.NewButton(xwidget.Secondary, c.closeQuestion().Verb, c.confirmClose)
	v.update = func() {
		ui.Load(s.desk.Work(), &v.latest, func(ctx context.Context) (speakup.Concern, error) { return in.Concern(ctx, c.id) }, c.draw)
	}
	c.draw(first, nil)
	title, back := "Concern", s.leaveButton("Back to concerns", s.showList)
	if in.IsWriter() {
		title, back = "Your concern", s.leaveButton("Finish and clear this page", s.finish)
	}
	s.showView(v, xwidget.NewPageHeader(title, clears, back), c.banners, withAside(
		column(xwidget.NewCard(c.messages), xwidget.NewCard(column(c.reply, xwidget.ButtonRow(send, c.closeButton)))),
		column(xwidget.NewTitledCard("About this concern", c.about), c.handOver)))
}

func (c *conversation) sendReply(then func()) {
	text := c.box.Text()
	c.s.submit(c.reply, func(ctx context.Context) error { return c.in.Reply(ctx, c.id, text) }, func() {
		c.box.SetText("")
		then()
	})
}

// closeQuestion avoids "close" for the writer, who would take it to mean leaving the page.
func (c *conversation) closeQuestion() ui.Question {
	if c.in.IsWriter() {
		return ui.Question{
			Title: "Is your concern resolved?", Verb: "Mark as resolved", Keep: "Keep it open",
			Body: "The guardian will see that you no longer need a reply. You can write to them again using the same code.",
		}
	}
	return ui.Question{
		Title: "Close this concern?", Verb: "Close concern", Keep: "Keep it open",
		Body: "The person who raised this concern will see that you have closed it. A new message will reopen it.",
	}
}

// confirmClose sends a reply that has been typed, because sending it later would open the concern again.
func (c *conversation) confirmClose() {
	closeConcern := func() {
		c.s.submit(c.reply, func(ctx context.Context) error { return c.in.Close(ctx, c.id) }, c.s.load)
	}
	q := c.closeQuestion()
	if strings.TrimSpace(c.box.Text()) == "" {
		c.s.desk.Ask(q, closeConcern)
		return
	}
	q.Body = "The reply you have typed will be sent first. " + q.Body
	c.s.desk.Ask(q, func() { c.sendReply(closeConcern) })
}

func (c *conversation) draw(concern speakup.Concern, err error) {
	defer c.s.root.Refresh()
	if err != nil {
		c.banners.Objects, c.messages.Objects = []fyne.CanvasObject{ui.Failure(err, c.s.load)}, nil
		c.about.SetContent("")
		return
	}
	writer := "Person speaking up"
	if c.in.IsWriter() {
		writer = "You"
	}
	var rows []fyne.CanvasObject
	for _, m := range concern.Messages {
		text := paragraph(m.Text)
		if m.Event {
			text.Style = xwidget.Muted
		}
		rows = append(rows, xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, cmp.Or(m.Guardian, writer)+", "+m.At.String()), text))
	}
	news := plural.Count(len(rows), "message", "messages") + ". Press Ctrl+R to read this page." // others may be listening
	c.messages.Objects, c.banners.Objects = []fyne.CanvasObject{xwidget.Announced(news, xwidget.Ruled(rows...))}, c.statusBanners(concern)
	if c.in.IsWriter() && len(concern.Proposed) > 0 {
		to := concern.Proposed[0]
		c.banners.Add(xwidget.NewBanner(xwidget.BannerInfo, "",
			"Your guardian would like to hand this concern over to "+labelOf(to)+". The new guardian cannot read it unless "+
				"you agree.",
			xwidget.NewButton(xwidget.Secondary, "Agree to share", func() { c.confirmHandOver(c.reply, to) })))
	}
	c.closeButton.Hidden = concern.State == speakup.Closed
	c.about.SetContent(strings.ReplaceAll(concern.About(c.in.IsWriter()), "\n", "\n\n"))
	c.offerHandOver(concern.Addable(c.s.guardians))
}

func (c *conversation) statusBanners(concern speakup.Concern) []fyne.CanvasObject {
	info := func(text string) []fyne.CanvasObject {
		return []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerInfo, "", text)}
	}
	switch {
	case concern.State == speakup.Closed:
		return info("This concern is closed. If you send a reply, it will be reopened.")
	case !c.in.IsWriter():
		return info(concern.NextStep() + ".")
	case len(concern.Readers) == 0:
		return info(speakup.NoReaders)
	case concern.ReplyDue == 0:
		return info("The guardian has replied.")
	}
	return append(info(speakup.IfNoReply(concern.ReplyDue, concern.Readers)), c.s.deliveryBanner(concern.LastFromWriter()))
}

func (c *conversation) isMe(g members.Guardian) bool {
	return !c.in.IsWriter() && g.Person == c.s.desk.Me().Person
}

func (c *conversation) offerHandOver(addable []members.Guardian) {
	if reflect.DeepEqual(addable, c.addable) {
		return // keeps the selection
	}
	if c.addable, c.handOver.Objects = addable, nil; len(addable) == 0 {
		return
	}
	var options []xwidget.Option
	for _, g := range addable {
		option := xwidget.Option{Value: g.Person.String(), Label: labelOf(g)}
		if c.isMe(g) {
			option.Label = "My other computers"
		}
		options = append(options, option)
	}
	choice := xwidget.NewSelect("Select a guardian", options, nil)
	field := xwidget.NewField("Share with another guardian", "", choice)
	if !c.in.IsWriter() {
		field.Label, field.Hint = "Hand over to another guardian", "Another guardian can only read this concern if the person who raised it agrees."
	}
	c.handOver.Add(xwidget.NewCard(column(field, xwidget.ButtonRow(xwidget.NewButton(xwidget.Secondary, "Continue", func() {
		if choice.Selected < 0 {
			field.SetError("Select a guardian.")
			return
		}
		c.confirmHandOver(field, addable[choice.Selected])
	})))))
}

func (c *conversation) confirmHandOver(field *xwidget.Field, to members.Guardian) {
	q := ui.Question{
		Title: "Share this concern?", Verb: "Share concern", Keep: "Cancel",
		Body: labelOf(to) + "\n" + speakup.ReadsSince(to) + "\n\nEvery message in this concern will be shared. You cannot undo this.",
	}
	if !c.in.IsWriter() && !c.isMe(to) {
		q.Title, q.Verb = "Ask permission to hand over this concern?", "Ask permission"
		q.Body = "Settle will ask the person who raised this concern whether " + to.Name + " can read it. The person will see " +
			"the question when they next enter their code."
	}
	c.s.desk.Ask(q, func() {
		c.s.submit(field, func(ctx context.Context) error { return c.in.HandOver(ctx, c.id, to) }, c.s.load)
	})
}
