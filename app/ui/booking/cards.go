package booking

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// rowLabel returns a fixed-width label, so that the values align.
func rowLabel(text string) fyne.CanvasObject {
	return container.NewGridWrap(fyne.NewSize(124, 22), xwidget.NewLine(xwidget.Muted, text))
}

// room builds the card of the room, with its photo.
func (s *screen) room() fyne.CanvasObject {
	parts := xwidget.VBox(look.Space8)
	if !s.b.Photo.IsZero() {
		picture := xwidget.NewPicture(s.photos, listing.PhotoKey(s.b.Photo), s.b.RoomTitle)
		picture.Proportion = 1.9
		parts.Add(picture)
	}
	parts.Add(xwidget.NewText(xwidget.Strong, s.b.RoomTitle))
	town, _ := s.desk.Reference().OutcodeTown(s.b.Outcode)
	where := s.b.Outcode
	if town != "" {
		where += ", " + town
	}
	if s.b.RoomReference != "" {
		where = s.b.RoomReference + " · " + where
	}
	parts.Add(xwidget.NewText(xwidget.Muted, where))
	parts.Add(xwidget.Row(0, xwidget.NewLink("View room details", func() { s.desk.Go(ui.ToID(ui.PageRoom, s.b.Room)) })))
	return xwidget.NewCard(parts)
}

// addressCard builds the card of address, telephone and door notes. The guest's side sees them once the booking is confirmed,
// and an explanation before.
func (s *screen) addressCard() fyne.CanvasObject {
	lines := [][2]string{{"Address", s.b.Address}, {"Phone", s.b.Phone}, {"How to get in", s.b.DoorNotes}}
	parts := xwidget.VBox(12)
	for _, l := range lines {
		if l[1] != "" {
			parts.Add(xwidget.VBox(2, xwidget.NewText(xwidget.Caption, l[0]), paragraph(l[1])))
		}
	}
	told := len(parts.Objects) > 0
	if !told && s.isOnlooker() {
		return xwidget.NewTitledCard("Address and contact details", xwidget.NewText(xwidget.Muted,
			"You cannot see these details, because you do not manage this booking."))
	}
	confirmed := !s.b.Fold.ConfirmedAt.IsZero()
	switch {
	case s.b.AwaitsAddress:
		parts.Add(xwidget.NewInsetText(marketplace.WaitingForHome))
	case s.b.Side == marketplace.SideHost && told && !confirmed:
		when := "Accepting shares these details with the guest’s leads and the coordinators. " +
			"This booking will show these details to " + s.lead() + " once it is confirmed."
		if s.isHost() {
			when += " " + standing.PhoneAlreadyShown
		}
		parts.Add(xwidget.NewText(xwidget.Caption, when))
	case told && s.b.Side == marketplace.SideHost:
		parts.Add(xwidget.NewText(xwidget.Caption, "These details have been shared with the guest’s recruitment leads and the coordinators."))
	case told:
		b := xwidget.NewIconButton(xwidget.Secondary, look.IconCopy, "Copy", func() {
			text := ""
			for _, l := range lines {
				if l[1] != "" {
					text += l[0] + ": " + l[1] + "\n"
				}
			}
			fyne.CurrentApp().Clipboard().SetContent(text)
			s.desk.Toast("The address and contact details have been copied. Keep them private.", nil)
		})
		b.Compact = true
		parts.Add(xwidget.Row(0, b))
	case confirmed && s.isHost() && !s.b.room.Facts.Lacks().Address:
		parts.Add(paragraph("Your address is not saved on this computer. Go to the Home page to enter it again."))
	case confirmed && !s.b.State.Open():
		parts.Add(xwidget.NewText(xwidget.Muted, "There is no address to show for this booking."))
	case confirmed: // missingAddress explains
	case !s.b.State.Open():
		parts.Add(xwidget.NewText(xwidget.Muted, "The address is not shown, because the booking was not confirmed."))
	default:
		parts.Add(xwidget.TopRow(look.Space8, xwidget.NewGlyph(look.IconLock, look.ColorSecondary, 20),
			xwidget.Grow(xwidget.NewText(xwidget.Muted, "The address, phone number and instructions for getting in will "+
				"appear here once the booking is confirmed."))))
	}
	parts.Objects = append(parts.Objects, s.missingAddress(confirmed)...)
	return xwidget.NewTitledCard("Address and contact details", parts)
}

// thread builds the card of the messages of both sides, with the box to write one.
func (s *screen) thread() fyne.CanvasObject {
	parts := xwidget.VBox(12)
	for _, l := range s.b.letters {
		parts.Add(s.letter(l, !l.Mine && !slices.Contains(s.known, l)))
	}
	host, guest := s.sides()
	if !host && !guest && s.isListedForMe() {
		return xwidget.NewTitledCard("Messages", xwidget.NewText(xwidget.Muted, "You can read and send messages once you "+
			"have confirmed that this is your room."))
	}
	if !host && !guest {
		return xwidget.NewTitledCard("Messages", xwidget.NewText(xwidget.Muted, "Only the people who manage this booking "+
			"can read and send messages."))
	}
	if s.b.UnreadableMessages != "" {
		parts.Add(xwidget.NewInsetText(s.b.UnreadableMessages))
	}
	if s.b.AwaitsGuest {
		parts.Add(xwidget.NewInsetText(marketplace.WaitingForGuest))
	} else if len(s.b.letters) == 0 && s.b.UnreadableMessages == "" {
		parts.Add(xwidget.NewText(xwidget.Muted, "There are no messages yet. Only the people who manage this booking can "+
			"read its messages."))
	}
	caution := xwidget.NewText(xwidget.Caption, s.b.conversation.Advice())
	if s.b.conversation.WithoutSettle {
		caution = xwidget.NewText(xwidget.Strong, s.b.conversation.Advice()+" Other leads can still read what you write here.")
	}
	send := xwidget.NewIconButton(xwidget.Secondary, look.IconMessage, "Send message", s.write)
	parts.Add(xwidget.Inset(look.Space8, 0, 0, 0, xwidget.VBox(look.Space8, s.message, caution, xwidget.Row(0, send))))
	return xwidget.NewTitledCard("Messages", parts)
}

// letter is one message: the user's own at the right and tinted, the others' at the left.
func (s *screen) letter(l marketplace.Letter, isNew bool) fyne.CanvasObject {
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
	if isNew {
		text = xwidget.Announced("New message from "+from+": "+l.Text, text)
	}
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Caption, from+", "+l.At.String()), text)
	if l.Mine {
		words.Add(xwidget.Row(0, xwidget.NewLink("Erase message", func() { s.askToErase(l) })))
	}
	return xwidget.Inset(0, right, 0, left, xwidget.Stack(ground, xwidget.Inset(10, 14, 12, 14, words)))
}

func (s *screen) askToErase(l marketplace.Letter) {
	s.desk.Ask(ui.Question{
		Title: "Erase this message?", Verb: "Erase message", Keep: "Keep message", Destructive: true,
		Body: "It will be erased from other computers when they next share changes. Someone may already have read it. You cannot undo this.",
	}, func() { s.desk.Act(marketplace.EraseLetter{Letter: l.Ref}, "Your message has been erased.", nil) })
}

// write sends the message. The text stays in the box until it is stored.
func (s *screen) write() {
	text := s.message.Text()
	if text == "" || s.sending {
		return
	}
	s.sending = true
	s.desk.Try(marketplace.WriteLetter{About: s.b.Booking, Text: text}, "Your message has been added to the booking.", func(marketplace.Receipt) {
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
