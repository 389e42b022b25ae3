package firstrun

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

const offersRoom = "room"

// usualHelp is the help that the form lists. A member can offer the other types.
var usualHelp = []core.OfferKind{core.OfferPickup, core.OfferBuddy, core.OfferMentor, core.OfferTour}

// offerForm is the questions that become the email.
type offerForm struct {
	name, email, phone, postcode *xwidget.TextField
	trust                        *xwidget.Lookup
	help                         *xwidget.CheckGroup
	room                         *listing.RoomQuestions
	roomPart                     *fyne.Container

	fields  map[string]*xwidget.Field // by the names of [signup.Offer.Problems]
	summary *xwidget.ErrorSummary
}

func (o *offer) newForm() *offerForm {
	text := func() *xwidget.TextField {
		t := xwidget.NewTextField("")
		t.MaxLength = signup.MaxAnswer
		return t
	}
	f := &offerForm{
		name: text(), email: text(), phone: text(), postcode: text(), fields: map[string]*xwidget.Field{},
		trust: xwidget.NewLookup("Select your trust", o.suggestTrust, func(xwidget.Option) {}),
	}
	f.room = listing.NewRoomQuestions(o.outside.Now, signup.MaxAnswer, func() { o.postcode = f.room.Read().Postcode }, func() {})
	f.roomPart = f.room.Content(nil, nil)
	f.postcode.OnChanged = func(typed string) { o.postcode = typed }
	options := []xwidget.Option{{Value: offersRoom, Label: signup.SpareRoom}}
	for _, kind := range usualHelp {
		options = append(options, xwidget.Option{Value: kind.String(), Label: kind.Label()})
	}
	f.help = xwidget.NewCheckGroup(options, true, func([]string) {
		f.showRoom()
		o.p.scroll.Refresh()
	})
	var all []*xwidget.Field
	add := func(name, label, hint string, control xwidget.Input) {
		f.fields[name] = xwidget.NewField(label, hint, control)
		all = append(all, f.fields[name])
	}
	add("name", "Your full name", "", f.name)
	add("trust", "Your trust", "Start typing its name", f.trust)
	add("email", "Work email", "", f.email)
	add("phone", "Mobile (optional)", "", f.phone)
	add("help", "How can you help?", "Select all that apply", f.help)
	add("postcode", "Your home postcode (optional)", "", f.postcode)
	f.summary = xwidget.NewErrorSummary(append(all, f.room.Fields()...)...)
	return f
}

// suggestTrust ends with what was typed, for an employer that is not listed.
func (o *offer) suggestTrust(typed string) []xwidget.Option {
	listed := slices.DeleteFunc((&organisationPart{ref: o.p.reference}).suggest(typed), func(c xwidget.Option) bool { return c.Value == notListed })
	if typed == "" {
		return listed
	}
	return append(listed, xwidget.Option{Value: notListed, Label: typed, Note: "Use this name if your employer is not listed"})
}

func (f *offerForm) hasRoom() bool { return slices.Contains(f.help.Values(), offersRoom) }

func (f *offerForm) showRoom() {
	f.roomPart.Hidden, f.fields["postcode"].Hidden = !f.hasRoom(), f.hasRoom()
}

// ask shows the questions.
func (o *offer) ask() {
	if o.form == nil {
		o.form = o.newForm()
	}
	f := o.form
	if e, err := signup.EstimateFor(o.p.reference, o.postcode, o.today()); err == nil && f.room.Read().Week == 0 {
		if len(f.help.Values()) == 0 {
			f.help.SetValues(offersRoom)
		}
		f.room.SetRent(e.Week/100*100, 0)
	}
	f.postcode.SetText(o.postcode)
	f.room.SetPlace(f.room.Read().Street, o.postcode)
	f.showRoom()
	submit := func() {
		if given, ok := o.read(); ok {
			o.send(given)
		}
	}
	card := func(title string, fields ...fyne.CanvasObject) fyne.CanvasObject {
		return xwidget.NewTitledCard(title, xwidget.VBox(look.Space16, fields...))
	}
	at := f.fields
	o.put(1040, xwidget.NewForm(submit, xwidget.VBox(look.Space24,
		xwidget.NewTitle("Your offer"), f.summary,
		xwidget.Columns(2, 380, look.PageGap,
			card("About you", at["name"], at["trust"], xwidget.Columns(2, 200, look.Space16, at["email"], at["phone"]), at["help"]),
			card("Your home", at["postcode"], f.roomPart)),
		xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Write the email", submit),
			xwidget.NewButton(xwidget.Secondary, "Back", o.introduce)))))
	o.p.window.Canvas().Focus(f.name.FocusTarget())
}

// read checks the form and returns the offer.
func (o *offer) read() (signup.Offer, bool) {
	f := o.form
	given := signup.Offer{
		Name: f.name.Text(), Email: f.email.Text(), Phone: f.phone.Text(), Trust: f.trust.Chosen.Label,
		Postcode: f.postcode.Text(), Room: f.hasRoom(),
		Help: slices.DeleteFunc(slices.Clone(usualHelp), func(k core.OfferKind) bool { return !slices.Contains(f.help.Values(), k.String()) }),
	}
	for _, field := range f.room.Fields() {
		field.SetError("")
	}
	if given.Room {
		room := f.room.Read()
		given.Address, given.Postcode, given.Week, given.Bills = room.Street, room.Postcode, room.Week, room.Included != 0
		given.Adults, given.Children, given.From, given.Until = room.Adults, room.Children, room.From, room.Until
		f.room.Check(o.p.reference, o.today(), true)
	}
	problems := given.Problems(o.p.reference, o.today())
	if problem := problems["postcode"]; given.Room && problem != "" { // such as a home outside England
		f.room.Postcode.SetError(cmp.Or(f.room.Postcode.Error, problem))
		delete(problems, "postcode")
	}
	for name, field := range f.fields {
		field.SetError(problems[name])
	}
	return given, f.summary.Update()
}
