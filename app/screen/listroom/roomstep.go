package listroom

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// roomStep describes the room. Only an organisation's room needs any of it: a title.
type roomStep struct {
	s         *screen
	languages []string

	title, description, door *xwidget.TextField
	bed, bathroom            *xwidget.Select
	features, included       *xwidget.CheckGroup
	guests                   *xwidget.NumberField
	language                 *xwidget.Lookup
	spoken, law, box         *fyne.Container

	fTitle, fDescription, fBed, fBathroom, fFeatures, fIncluded, fGuests, fLanguage, fDoor *xwidget.Field
}

func newRoomStep(s *screen) *roomStep {
	r := &roomStep{s: s, title: line(), description: xwidget.NewTextArea(4, core.MaxProse)}
	r.bed = xwidget.NewSelect("Select", []xwidget.Option{choice(core.BedSingle), choice(core.BedDouble), choice(core.BedTwin), choice(core.BedSofa)}, r.sleeps)
	r.bathroom = xwidget.NewSelect("Select", []xwidget.Option{choice(core.BathroomShared), choice(core.BathroomPrivate)}, nil)
	changed := func([]string) { s.arrange() }
	r.features = xwidget.NewCheckGroup(featureOptions(), true, changed)
	r.included = xwidget.NewCheckGroup(includedOptions(), true, changed)
	r.guests, r.door = xwidget.NewNumberField(1, 20), xwidget.NewTextArea(2, core.MaxProse)
	r.guests.OnChanged = func(string) { s.arrange() }
	r.language = xwidget.NewLookup("Add a language", r.suggest, r.add)
	r.spoken = xwidget.Flow(look.Space8)

	r.fTitle = xwidget.NewField("Title", "Enter a short name for the room, for example “Quiet double room near the hospital”.", r.title)
	r.fDescription = xwidget.NewField("Description", "Describe what makes this a good place for a new "+
		"colleague. Do not include names or the address.", r.description)
	r.fBed, r.fBathroom = xwidget.NewField("Bed", "", r.bed), xwidget.NewField("Bathroom", "", r.bathroom)
	r.fGuests, r.fFeatures = xwidget.NewField("Sleeps", "", r.guests), xwidget.NewField("Features", "", r.features)
	r.fIncluded = xwidget.NewField("What else the rent includes", "The rent cap is higher with meals.", r.included)
	r.fLanguage = xwidget.NewField("Languages spoken at home", "", r.language)
	r.fDoor = xwidget.NewField("How to get in", "This is only shared with people who can see the address.", r.door)
	r.law = xwidget.VBox(look.Space16)
	r.box = xwidget.VBox(look.Space16, listing.FieldPair(r.fBed, r.fBathroom), r.fGuests, r.fFeatures, r.law, r.fIncluded, r.fTitle,
		r.fDescription, xwidget.VBox(look.Space8, r.fLanguage, r.spoken), r.fDoor)
	return r
}

// coded is a set of choices with a name and a label each.
type coded interface {
	String() string
	Label() string
}

func choice(v coded) xwidget.Option { return xwidget.Option{Value: v.String(), Label: v.Label()} }

func featureOptions() []xwidget.Option {
	var all []xwidget.Option
	for _, f := range core.AllFeatures() {
		if !f.ExcludesMen() {
			all = append(all, xwidget.Option{Value: strings.Join(f.Names(), ","), Label: listing.FeatureLabel(f)})
		}
	}
	return all
}

// includedOptions have the bit as their value. Bills are asked about beside the rent.
func includedOptions() []xwidget.Option {
	var all []xwidget.Option
	for i, label := range listing.IncludedLabels(^core.Included(0)) {
		if 1<<i != core.IncludesBills {
			all = append(all, xwidget.Option{Value: strconv.Itoa(i), Label: label})
		}
	}
	return all
}

func (r *roomStep) content() fyne.CanvasObject { return r.box }

func (r *roomStep) fields() []*xwidget.Field {
	return []*xwidget.Field{r.fBed, r.fBathroom, r.fGuests, r.fFeatures, r.fIncluded, r.fTitle, r.fDescription, r.fLanguage, r.fDoor}
}

func (r *roomStep) named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{"title": r.fTitle, "door notes": r.fDoor, "description": r.fDescription, "guests": r.fGuests}[field]
}

// sleeps proposes how many may share the room by the bed that the host chooses.
func (r *roomStep) sleeps(o xwidget.Option) {
	for _, b := range []core.Bed{core.BedSingle, core.BedDouble, core.BedTwin, core.BedSofa} {
		if b.String() == o.Value {
			r.guests.SetValue(b.Sleeps())
			r.s.arrange()
		}
	}
}

func (r *roomStep) write(a *answers) {
	r.title.SetText(a.Title)
	r.description.SetText(a.Description)
	r.bed.SetValue(a.Bed.String())
	r.bathroom.SetValue(a.Bathroom.String())
	r.door.SetText(a.Door)
	r.features.SetValues((a.Features &^ forWomen).Names()...)
	var in []string
	for i := range 16 {
		if a.Included&(1<<i) != 0 {
			in = append(in, strconv.Itoa(i))
		}
	}
	r.included.SetValues(in...)
	r.guests.SetValue(max(1, a.Guests))
	r.languages = slices.Clone(a.Languages)
	r.showSpoken()
}

func (r *roomStep) read(a *answers) {
	a.Title, a.Description = strings.TrimSpace(r.title.Text()), strings.TrimSpace(r.description.Text())
	if a.Title == "" && a.Supply == core.SupplyHome {
		a.Title = offering.Offer{Postcode: a.Outcode}.Title(r.s.desk.Reference())
	}
	a.Bed, a.Bathroom = core.BedUnknown, core.BathroomUnknown
	for _, b := range []core.Bed{core.BedSingle, core.BedDouble, core.BedTwin, core.BedSofa} {
		if b.String() == r.bed.Value() {
			a.Bed = b
		}
	}
	for _, b := range []core.Bathroom{core.BathroomShared, core.BathroomPrivate} {
		if b.String() == r.bathroom.Value() {
			a.Bathroom = b
		}
	}
	known, err := core.ParseFeatures(strings.Join(r.features.Values(), ","))
	if err == nil {
		a.Features = known | a.Features&forWomen
	}
	a.Included &^= (2<<len(includedOptions()) - 1) &^ core.IncludesBills // keeps bits that only a newer version knows
	for _, v := range r.included.Values() {
		if bit, err := strconv.Atoi(v); err == nil {
			a.Included |= 1 << bit
		}
	}
	a.Guests, a.Door = max(1, number(r.guests)), strings.TrimSpace(r.door.Text())
	a.Languages = slices.Clone(r.languages)
}

func (r *roomStep) check(a *answers, _ validation) {
	setError(r.fTitle, a.Title == "", "Enter a title that tells this room from the others, like “Larch House, room 4”.")
	checkNumber(r.fGuests, r.guests)
}

func (r *roomStep) arrange(a *answers) {
	showLaw(r.law, rooms.LawCautions(a.lawFacts(), a.Declared.Premises, a.Lodgers, r.s.today()))
	r.fLanguage.Hidden = a.Supply != core.SupplyHome
	r.spoken.Hidden = r.fLanguage.Hidden
	if r.s.room == nil && a.Title == "" {
		r.s.openStep(stepRoom)
	}
}

// suggest offers the languages that match a text.
func (r *roomStep) suggest(typed string) []xwidget.Option {
	return listing.Languages(r.s.desk.Reference(), typed, r.languages)
}

func (r *roomStep) add(o xwidget.Option) {
	if o.Value == "" || slices.Contains(r.languages, o.Value) {
		return
	}
	r.languages = append(r.languages, o.Value)
	r.language.SetChosen(xwidget.Option{})
	r.showSpoken()
	r.s.page.Refresh()
}

func (r *roomStep) showSpoken() {
	r.spoken.Objects = listing.ChosenLanguages(r.s.desk.Reference(), r.languages, func(left []string) {
		r.languages = left
		r.showSpoken()
		r.s.page.Refresh()
	})
}
