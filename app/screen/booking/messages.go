package booking

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// latestMessages is how many are shown. Earlier ones are folded, unless they are new.
const latestMessages = 4

// thread builds the card of the messages of both sides, with the box to write one.
func (s *screen) thread() fyne.CanvasObject {
	host, guest := s.sides()
	switch {
	case s.isOnlooker():
		return parts.Card(parts.Head("Messages", "Only the people who manage this booking can read and send messages."))
	case !host && !guest:
		return parts.Card(parts.Head("Messages", "You can read and send messages once you have confirmed that this is your room."))
	}
	readers := ""
	if len(s.b.letters) == 0 {
		readers = "Only the people who manage this booking can read its messages."
	}
	card := []fyne.CanvasObject{parts.Head("Messages", readers)}
	if !s.can(core.ActAccept) { // or else it is with the terms
		card = append(card, parts.List(parts.Fact{Label: "Note with the request", Value: s.b.Note}))
	}
	card = append(card, s.conversation()...)
	if s.b.UnreadableMessages != "" {
		card = append(card, xwidget.NewInsetText(s.b.UnreadableMessages))
	}
	if s.b.AwaitsGuest {
		card = append(card, xwidget.NewInsetText(command.WaitingForGuest))
	}
	box := xwidget.TopRow(look.Space8, xwidget.Grow(s.message), xwidget.NewButton(xwidget.Secondary, "Send", s.write))
	return parts.Card(append(card, xwidget.VBox(look.Space4, box, s.whoHears()))...)
}

func (s *screen) whoHears() fyne.CanvasObject {
	c, urgent := s.b.conversation, ""
	if s.b.Clearance.Stopped && !s.isHost() {
		return xwidget.NewText(xwidget.Strong, "This host is not available. "+command.AskBeforeContact)
	}
	if c.WithoutSettle {
		return xwidget.NewText(xwidget.Strong, c.Advice()+" Other leads can still read what you write here.")
	}
	if c.Phone != "" && (c.Phone == s.b.Phone || s.hasPlan() && c.Phone == s.b.plan.LeadPhone.Text) { // it is beside their name
		c.Phone, urgent = "", " If it is urgent, phone them."
	}
	return xwidget.NewText(xwidget.Caption, c.Advice()+urgent)
}

// showLimit counts the characters that are left, once there is a message.
func (s *screen) showLimit(string) {
	if s.message.MaxLength == 0 {
		s.message.MaxLength = members.MaxLetter
		s.page.Refresh()
	}
}

func (s *screen) conversation() []fyne.CanvasObject {
	all := s.b.letters
	first := max(0, len(all)-latestMessages)
	if i := slices.IndexFunc(all, s.isNew); i >= 0 && (s.news || i < first) {
		first = i
	}
	latest := s.letters(all[first:])
	if first == 0 {
		return latest
	}
	earlier := func() fyne.CanvasObject { return xwidget.VBox(12, s.letters(all[:first])...) }
	return slices.Insert(latest, 0, s.folds.New("messages", plural.Of(first, "earlier message"), earlier))
}

func (s *screen) isNew(l bookings.Letter) bool { return !l.Mine && !slices.Contains(s.known, l) }

func (s *screen) letters(some []bookings.Letter) (all []fyne.CanvasObject) {
	for _, l := range some {
		all = append(all, xwidget.Static(s.letter(l)))
	}
	return all
}

// letter is one message: the user's own at the right and tinted, the others' at the left.
func (s *screen) letter(l bookings.Letter) fyne.CanvasObject {
	from := l.From
	if l.Mine {
		from = "You"
	}
	if from == "" {
		from = "Someone"
	}
	ground := xwidget.NewSurface(look.ColorInset)
	left, right := float32(0), look.Space64
	if l.Mine {
		ground.Fill = look.Info.Ground()
		left, right = right, left
	}
	ground.Radius = look.CardRadius
	text := paragraph(l.Text)
	if s.isNew(l) {
		text = xwidget.Announced("New message from "+from+": "+l.Text, text)
	}
	top := xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Caption, from+", "+l.At.String())))
	if l.Mine {
		top.Add(xwidget.NewLink("Erase message", func() { s.askToErase(l) }))
	}
	return xwidget.Inset(0, right, 0, left, xwidget.Stack(ground, xwidget.Inset(8, 14, 8, 14, xwidget.VBox(0, top, text))))
}

func (s *screen) askToErase(l bookings.Letter) {
	s.desk.Ask(ui.Question{
		Title: "Erase this message?", Verb: "Erase message", Keep: "Keep message", Destructive: true,
		Body: "It will be erased from other computers when they next share changes. Someone may already have read it. You cannot undo this.",
	}, func() { s.desk.Act(members.EraseLetter{Letter: l.Ref}, "Your message has been erased.", nil) })
}

// write sends the message. The text stays in the box until it is stored.
func (s *screen) write() {
	text := s.message.Text()
	if text == "" || s.sending {
		return
	}
	s.sending = true
	s.desk.Try(bookings.WriteLetter{About: s.b.Booking, Text: text}, "Your message has been added to the booking.", func(command.Receipt) {
		s.sending = false
		if s.message.Text() == text {
			s.message.SetText("")
		}
		s.load()
	}, func(err error) {
		s.sending = false
		s.desk.Fail(err)
	})
}
