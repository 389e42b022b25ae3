package volunteering

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// accept accepts a request. A driver is first asked for a phone number.
func (s *screen) accept(g group) {
	if g[0].Kind != core.OfferPickup {
		s.acceptEach(g, 0, "", func() {}, s.desk.Fail)
		return
	}
	phone, field := s.phoneField(g)
	ui.ActForm{
		Title: "Accept this pickup?", Verb: "Accept pickup", Body: g.title() + ".",
		Content: []fyne.CanvasObject{parts.Facts(append([]parts.Fact{s.timing(g[0])}, s.flight(g)...)...), field},
		Run: func(done func(command.Receipt), failed func(error)) {
			s.acceptEach(g, 0, phone.Text(), func() { done(command.Receipt{}) }, failed)
		},
	}.Show(s.desk)
}

// acceptEach accepts g[next:] one at a time. In a Batch, each would be checked without the seats that the others take.
// It calls refused only if nothing was saved.
func (s *screen) acceptEach(g group, next int, phone string, saved func(), refused func(error)) {
	if next == len(g) {
		saved()
		s.desk.Toast("Thank you. The request has been accepted.", nil)
		s.reload()
		return
	}
	leftOut := phone == "" && g[next].Kind == core.OfferPickup
	accept := volunteers.AcceptPairing{Pairing: g[next].Pairing, Phone: phone, NoPhone: leftOut}
	if p := g[next]; !p.Lands.IsZero() && isOwn(s.desk.Me(), p) { // a lead may be recording an answer to the old time
		accept.Lands, accept.Airport = p.Lands, p.Airport
	}
	s.desk.Try(accept, "",
		func(command.Receipt) { s.acceptEach(g, next+1, phone, saved, refused) },
		func(err error) {
			if next == 0 {
				refused(err)
				return
			}
			saved()
			s.desk.Fail(core.Errorf(core.CodeOf(err), "You have accepted the request for %s, but not for %s. %s",
				g[:next].names(), g[next:].names(), core.Sentence(err)))
			s.reload()
		})
}

func (s *screen) phoneField(g group) (*xwidget.TextField, *xwidget.Field) {
	number := g.driverPhone()
	if w := s.got.workload; w != nil {
		number = cmp.Or(number, w.Phone)
	}
	phone := xwidget.NewTextField("")
	phone.MaxLength = 32
	phone.SetText(number)
	return phone, xwidget.NewField(s.youOr("Your", s.got.name+"’s")+" phone number (optional)",
		"This number appears in the arrival pack, so that the person being picked up can call from the airport. "+
			"Their recruitment leads and the coordinators can also see it.", phone)
}

func (s *screen) givePhone(g group) {
	phone, field := s.phoneField(g)
	ui.ActForm{
		Title: "Phone number for the arrival pack", Body: g.title() + ".", Verb: "Save", Toast: "Your change has been saved.",
		Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			return g.command(func(id core.ID) command.Command {
				return volunteers.GivePhone{Pairing: id, Phone: phone.Text()}
			})
		},
	}.Show(s.desk)
}

func (s *screen) decline(g group) {
	s.desk.Ask(ui.Question{
		Title: "Decline this request?", Body: g.title() + ". You do not need to give a reason.", Verb: "Decline request", Keep: "Go back",
	}, func() {
		s.act(g.command(func(id core.ID) command.Command { return volunteers.AnswerPairing{Pairing: id} }),
			"The request has been declined. Thank you for answering.")
	})
}
