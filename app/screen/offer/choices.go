package offer

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// choice is the description of a kind of offer.
type choice struct {
	kind core.OfferKind
	what string
}

// choices lists the kinds in the order in which arrivals need them.
var choices = []choice{
	{core.OfferPickup, "Meet someone at the airport and take them to their new home."},
	{core.OfferBuddy, "Get in touch with someone once a week for their first 12 weeks, in a way " +
		"that suits you both."},
	{core.OfferKeys, "Meet someone at their new home, hand over the keys and help on their first evening."},
	{core.OfferKit, "Bring essentials for the first few days, such as bedding and food."},
	{core.OfferShopping, "Go with someone on their first shopping trip."},
	{core.OfferTour, "Show one person or a group around town, or run a welcome event."},
	{core.OfferTransport, "Explain local buses and trains, and practise travelling to work together."},
	{core.OfferSIM, "Help someone choose a UK SIM card and phone plan."},
	{core.OfferBank, "Help someone gather their documents and open a bank account."},
	{core.OfferGP, "Help someone register with a GP surgery."},
	{core.OfferNI, "Help someone apply for a National Insurance number."},
	{core.OfferSchool, "Help a family apply for a school place."},
	{core.OfferFamily, "Keep in touch with a family while they settle in."},
	{core.OfferDialect, "Meet regularly to help someone practise local expressions and the " +
		"words staff use on the ward."},
	{core.OfferExam, "Meet regularly to help someone prepare for a professional or English language exam."},
	{core.OfferHousing, "Help someone look for a home to rent, and go to viewings with them."},
	{core.OfferMentor, "Meet every few weeks to share your experience of working in the NHS."},
	{core.OfferCoach, "Meet regularly to help someone plan the next step in their career."},
	{core.OfferWorship, "Show someone the way to a place of worship. " +
		"Recruitment leads and coordinators can see that you are giving this help."},
	{core.OfferOther, "Offer another type of ongoing help. Describe it in the “Title” box below."},
}

const directoryNote = "Places of worship, psychological support and wellbeing coaching are listed in the Directory, so " +
	"people can get in touch privately. Settle never suggests volunteers for this type of support. " +
	"If you offer it, ask a recruitment lead to add you to the Directory."

// errands share one box until it is ticked. Their own boxes then appear, so that any of them can be left out.
var errands = []core.OfferKind{
	core.OfferShopping, core.OfferTransport, core.OfferSIM,
	core.OfferBank, core.OfferGP, core.OfferNI,
}

// kindBoxes returns the kinds to choose from.
func (f *form) kindBoxes() fyne.CanvasObject {
	all := xwidget.Columns(4, 224, 0)
	f.errands = xwidget.Columns(4, 224, 0)
	f.errands.Hide()
	everyErrand := xwidget.NewCheckBox("First-week errands", func(on bool) {
		f.touch()
		for _, kind := range errands {
			f.pick(kind, on)
		}
	})
	for _, c := range choices {
		if c.kind == errands[0] {
			all.Add(everyErrand)
		}
		box := xwidget.NewCheckBox(c.kind.Label(), func(on bool) {
			f.touch()
			f.pick(c.kind, on)
		})
		box.Hidden = c.kind == core.OfferWorship && f.s.route.Get("kind") != c.kind.String() // see directoryNote
		f.kinds = append(f.kinds, box)
		if slices.Contains(errands, c.kind) {
			f.errands.Add(box)
		} else {
			all.Add(box)
		}
	}
	return xwidget.VBox(0, all, f.errands)
}

func titleHint(kind core.OfferKind) string {
	if kind == core.OfferPickup {
		return "For example, “A lift from Heathrow, with room for 2 suitcases”"
	}
	return "Recruitment leads see this when they choose a volunteer"
}

// refresh lays the page out again, if it is built.
func (f *form) refresh() {
	f.abroad.showFor(f.volunteer.isMe())
	f.contactBox.Hidden = !f.contactLoaded || !f.volunteer.isMe()
	if f.page != nil {
		f.page.Refresh()
	}
}

// suggest offers the languages that match a text.
func (f *form) suggest(typed string) []xwidget.Option {
	return listing.Languages(f.s.desk.Reference(), typed, f.languages)
}

func (f *form) add(o xwidget.Option) {
	if o.Value == "" || slices.Contains(f.languages, o.Value) {
		return
	}
	f.touch()
	f.languages = append(f.languages, o.Value)
	f.language.SetChosen(xwidget.Option{})
	f.showSpoken()
}

func (f *form) showSpoken() {
	f.spoken.Objects = listing.ChosenLanguages(f.s.desk.Reference(), f.languages, func(left []string) {
		f.touch()
		f.languages = left
		f.showSpoken()
	})
	f.refresh()
}
