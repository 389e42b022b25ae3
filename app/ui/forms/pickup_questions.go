package forms

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

// The answers to "Who will meet them?".
const (
	byMe        = "me"
	byColleague = "colleague"
	byVolunteer = "volunteer"
	byTaxi      = "taxi"
	byNobody    = "nobody"
)

// pickupQuestions shows only the fields of the chosen answer.
type pickupQuestions struct {
	myName  string
	who     *xwidget.RadioGroup
	choice  *xwidget.Field
	content *fyne.Container

	myPhone, name, phone, firm, firmPhone, fare pickupDetail
}

type pickupDetail struct {
	*xwidget.Field
	input *xwidget.TextField
}

func newPickupDetail(label, hint, text string) pickupDetail {
	input := xwidget.NewTextField("")
	input.MaxLength = core.MaxName
	input.SetText(text)
	return pickupDetail{xwidget.NewField(label, hint, input), input}
}

func (d pickupDetail) text() string { return strings.TrimSpace(d.input.Text()) }

func (d pickupDetail) required(ifEmpty string) string {
	if d.text() == "" {
		d.SetError(ifEmpty)
	}
	return d.text()
}

func (d pickupDetail) number() string {
	if err := pack.CheckPhone(d.text()); err != nil {
		d.SetError(core.Sentence(err))
	}
	return d.required("Enter the number that they can call from the airport")
}

func newPickupQuestions(desk ui.Desk, p core.Personal, myPhone string, withVolunteer bool) *pickupQuestions {
	myName := desk.Me().Name
	answer := pickupAnswerIn(p, myName)
	name, phone := p.Meeter()
	if answer == byMe {
		myPhone, name, phone = cmp.Or(phone, myPhone), "", ""
	}
	q := &pickupQuestions{
		myName: myName, myPhone: newPickupDetail("Your phone number on the day", "Start with +44", myPhone),
		name: newPickupDetail("Colleague’s name", "", name), phone: newPickupDetail("Colleague’s phone", "", phone),
		firm: newPickupDetail("Taxi firm", "", p.Taxi), firmPhone: newPickupDetail("Taxi phone", "", p.TaxiPhone),
		fare: newPickupDetail("Who pays", "For example, “The trust has paid. Do not pay the driver.”", p.TaxiFare),
	}
	q.who = xwidget.NewRadioGroup(pickupOptions(withVolunteer), func(xwidget.Option) {
		q.showDetails()
		if dialog := desk.Window().Canvas().Overlays().Top(); dialog != nil {
			dialog.Refresh()
		}
	})
	q.who.SetValue(answer)
	q.choice = xwidget.NewField(PickupLabel, "This is shown in their arrival pack.", q.who)
	q.content = xwidget.VBox(look.Space16)
	q.showDetails()
	return q
}

func pickupOptions(withVolunteer bool) []xwidget.Option {
	all := []xwidget.Option{{Value: byMe, Label: "Me"}, {Value: byColleague, Label: "A colleague"}}
	if withVolunteer {
		all = append(all, xwidget.Option{Value: byVolunteer, Label: "A volunteer"})
	}
	return append(all, xwidget.Option{Value: byTaxi, Label: "A taxi"}, xwidget.Option{Value: byNobody, Label: "Nobody, they will make their own way"})
}

func pickupAnswerIn(p core.Personal, myName string) string {
	switch {
	case p.TaxiWords() != "":
		return byTaxi
	case p.MakesOwnWay():
		return byNobody
	case p.MetBy == "":
		return ""
	case p.MetBy == myName:
		return byMe
	}
	return byColleague
}

func (q *pickupQuestions) showDetails() {
	pair := func(left, right pickupDetail) fyne.CanvasObject {
		return xwidget.Columns(2, 200, look.Space16, left.Field, right.Field)
	}
	q.content.Objects = []fyne.CanvasObject{q.choice}
	switch q.who.Value() {
	case byMe:
		q.content.Add(q.myPhone.Field)
	case byColleague:
		q.content.Add(pair(q.name, q.phone))
	case byVolunteer:
		q.content.Add(xwidget.NewText(xwidget.Muted, "You will choose who to ask on the next page."))
	case byTaxi:
		q.content.Add(pair(q.firm, q.firmPhone))
		q.content.Add(q.fare.Field)
	}
}

func (q *pickupQuestions) fields() []*xwidget.Field {
	return []*xwidget.Field{q.choice, q.myPhone.Field, q.name.Field, q.phone.Field, q.firm.Field, q.firmPhone.Field, q.fare.Field}
}

// focusMissingNumber moves the cursor on if a number is all that a recorded answer lacks.
func (q *pickupQuestions) focusMissingNumber() {
	number, ok := map[string]pickupDetail{byMe: q.myPhone, byColleague: q.phone, byTaxi: q.firmPhone}[q.who.Value()]
	if ok && number.text() == "" {
		number.Focus()
	}
}

// read returns the pickup, and sets an error on any field that is not ready.
func (q *pickupQuestions) read() core.Personal {
	switch q.who.Value() {
	case byMe:
		return core.Personal{MetBy: q.myName, MetByPhone: q.myPhone.number()}
	case byColleague:
		return core.Personal{MetBy: q.name.required("Enter the colleague’s name"), MetByPhone: q.phone.number()}
	case byTaxi:
		return core.Personal{Taxi: q.firm.text(), TaxiPhone: q.firmPhone.text(), TaxiFare: q.fare.text()}
	case byNobody:
		return core.Personal{MetBy: core.MetByNobody}
	}
	q.choice.SetError("Select who will meet them")
	return core.Personal{}
}
