package listroom

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// livingStep asks what helps a lead to choose the right guest. Every answer is optional.
type livingStep struct {
	room            *core.Room
	journey         *listing.CommuteQuestion
	residents, when *xwidget.TextField
	box             *fyne.Container

	fResidents, fWhen *xwidget.Field
}

func newLivingStep(s *screen) *livingStep {
	l := &livingStep{room: &core.Room{}, residents: line(), when: line()}
	if s.room != nil {
		l.room = &s.room.Room
	}
	l.journey = listing.NewCommuteQuestion(s.desk, l.room, "")
	l.fResidents = xwidget.NewField("Who lives there", "For example, “A woman and her teenage son”. Do not include names.", l.residents)
	l.fWhen = xwidget.NewField("When the room is free", "For example, “Term time only”. "+
		"To stop requests for certain nights, block them in the room’s calendar.", l.when)
	l.box = xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, rooms.CommuteQuestion),
		listing.FieldPair(l.journey.Workplace, l.journey.Way), l.journey.Minutes, l.fResidents, l.fWhen)
	return l
}

func (l *livingStep) content() fyne.CanvasObject { return l.box }

func (l *livingStep) fields() []*xwidget.Field {
	return append(l.journey.Fields(), l.fResidents, l.fWhen)
}

func (l *livingStep) named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{"workplace": l.journey.Workplace, "minutes": l.journey.Minutes}[field]
}

func (l *livingStep) write(a *answers) {
	l.residents.SetText(a.Household.Residents)
	l.when.SetText(a.Household.Availability)
	if a.Commute.Site != "" {
		l.journey.Write(a.Commute)
	}
}

func (l *livingStep) read(a *answers) {
	a.Household.Residents, a.Household.Availability = strings.TrimSpace(l.residents.Text()), strings.TrimSpace(l.when.Text())
	a.Commute = l.journey.Read()
	if rooms.CommuteAnswer(a.Commute) == rooms.CommuteTo(l.room, a.Commute.Site) {
		a.Commute = core.Commute{}
	}
}

func (l *livingStep) check(*answers, validation) { l.journey.Check() }

func (l *livingStep) arrange(*answers) {}
