package offer

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/volunteers"
)

// form makes an offer for each kind of help that is ticked, or changes one offer.
type form struct {
	s       *screen
	was     *volunteers.OfferDetail // nil for a new one
	touched bool
	inputs  parts.FormInputs // of an offer that is being changed
	saving  bool             // so that a second press does not make the offer twice
	picked  []core.OfferKind // in the order of choices

	volunteer *volunteerChoice
	newcomer  imports.ImportPerson // as last read
	abroad    *backgroundChoice
	kinds     []*xwidget.CheckBox
	errands   *fyne.Container
	what      *xwidget.Text
	title     *xwidget.TextField
	places    *xwidget.TextField
	airports  *airportChoice
	days      [7]*xwidget.CheckBox
	capacity  *xwidget.NumberField
	seats     *xwidget.NumberField
	from      *xwidget.DateField
	until     *xwidget.DateField
	language  *xwidget.Lookup
	languages []string
	spoken    *fyne.Container
	note      *xwidget.TextField

	contact       *listing.ContactFields
	contactBox    *fyne.Container
	contactLoaded bool

	fTitle, fPlaces, fCapacity, fSeats, fFrom, fUntil, fLanguage, fNote *xwidget.Field
	summary                                                             *xwidget.ErrorSummary
	page                                                                *fyne.Container
}

// edit shows the form, for a new offer or with what one says.
func (s *screen) edit(d *volunteers.OfferDetail) {
	f := &form{s: s, was: d}
	if s.form != nil {
		f.inputs = s.form.inputs.Next()
	}
	s.form = f
	f.build()
	title, line, verb := "Offer help", "You can pause or close an offer at any time", "Save offer"
	first := xwidget.VBox(look.Space8, f.volunteer.field, f.volunteer.newFields, xwidget.NewText(xwidget.Strong, "Select every type of help that you would like to offer"), f.kindBoxes(), f.what)
	if d != nil {
		title, line, verb = "Edit “"+d.Title+"”", d.Facts.Kind.Label()+" · Your changes will not affect help that has "+
			"already been agreed", "Save changes"
		first.Hide()
	}
	f.fill()
	questions := xwidget.VBox(look.Space16, first, f.airports.box,
		xwidget.Columns(2, 280, look.Space16, xwidget.VBox(look.Space16, f.fSeats, f.fCapacity, f.fTitle), f.fNote), f.contactBox, f.folds())
	body := xwidget.NewForm(f.save, xwidget.VBox(look.Space16, f.summary, xwidget.NewCard(questions)))
	buttons := xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, verb, f.save), xwidget.NewButton(xwidget.Secondary, "Cancel", f.cancel))
	f.page = xwidget.WithButtons(xwidget.NewPage(xwidget.NewPageHeader(title, line), body), buttons)
	s.put(f.page)
	s.Shown()
	if d == nil {
		f.volunteer.load(s.desk, s.data, f.refresh)
		f.abroad.load(s.desk, s.data, f.refresh)
		f.loadContact()
	}
}

// folds holds the questions that most volunteers can skip. They start open when an offer is edited.
func (f *form) folds() fyne.CanvasObject {
	week := xwidget.Flow(look.Space16)
	for _, c := range f.days {
		week.Add(c)
	}
	days := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, "Days (optional)"),
		xwidget.NewText(xwidget.Muted, "If you can help on any day, you do not need to select any"), week)
	more := xwidget.NewDetails("Days, places, languages and background (optional)", xwidget.VBox(look.Space24,
		days, xwidget.Columns(2, 280, look.Space16, f.fFrom, f.fUntil), f.fPlaces,
		xwidget.VBox(look.Space8, f.fLanguage, f.spoken), f.abroad.field))
	if f.was != nil {
		more.SetOpen(true)
		return more
	}
	return xwidget.VBox(look.Space8, more, xwidget.NewDetails("Offering faith or wellbeing support", xwidget.NewText(xwidget.Muted, directoryNote)))
}

// Shown focuses the form's first field.
func (s *screen) Shown() {
	f := s.form
	if f == nil {
		return
	}
	var begin fyne.Focusable = f.kinds[0]
	if f.was != nil {
		begin = f.title.FocusTarget()
	}
	s.desk.Window().Canvas().Focus(begin)
}

func (f *form) touch() { f.touched = true }

func (f *form) build() {
	now := f.s.desk.Now
	f.abroad = newBackgroundChoice()
	f.volunteer = newVolunteerChoice(f.s.route.Get("volunteer"), func() {
		f.touch()
		f.refresh()
	})
	f.what = xwidget.NewText(xwidget.Body, "")
	for i := range f.days {
		f.days[i] = xwidget.NewCheckBox(time.Weekday((i + 1) % 7).String()[:3], func(bool) { f.touch() })
	}
	f.title, f.places = xwidget.NewTextField(""), xwidget.NewTextField("")
	f.title.MaxLength, f.places.MaxLength = 80, 600
	f.note = xwidget.NewTextArea(2, 1000)
	for _, t := range []*xwidget.TextField{f.title, f.places, f.note} {
		t.OnChanged = func(string) { f.touch() }
	}
	f.airports = newAirportChoice(f.s.desk.Reference(), f.touch)
	f.capacity = xwidget.NewNumberField(1, 100)
	f.capacity.OnChanged = func(string) { f.touch() }
	f.seats = xwidget.NewNumberField(1, 100)
	f.seats.OnChanged = f.capacity.OnChanged
	f.contact = listing.NewContactFields("Your trust uses this if a request is urgent.")
	f.contact.Phone.Label, f.contact.Email.Label = "Phone (optional)", "Email (optional)"
	f.contactBox = xwidget.Columns(2, 280, look.Space16, f.contact.Phone, f.contact.Email)
	f.from = xwidget.NewDateField(func(time.Time) { f.touch() })
	f.until = xwidget.NewDateField(func(time.Time) { f.touch() })
	f.from.Ahead, f.until.Ahead = true, true
	f.from.Now, f.until.Now = now, now
	f.language = xwidget.NewLookup("Add a language", f.suggest, f.add)
	f.spoken = xwidget.Flow(look.Space8)

	f.fTitle = xwidget.NewField("Title (optional)", titleHint(core.OfferOther), f.title)
	f.fPlaces = xwidget.NewField("Postcode areas (optional)", "Enter the first part of each postcode, for example LS1, LS2. "+
		"Leave this blank if you can go anywhere.", f.places)
	f.fCapacity = xwidget.NewField("Maximum number of people at a time", "This limit applies to each type of help", f.capacity)
	f.fSeats = xwidget.NewField("Number of passenger seats", "Leave room for luggage. People on the same flight may share the car.", f.seats)
	f.fFrom = xwidget.NewField("First day (optional)", "For example 7 12 2026", f.from)
	f.fUntil = xwidget.NewField("Last day (optional)", "For example 31 3 2027", f.until)
	f.fLanguage = xwidget.NewField("Languages you speak (optional)", "", f.language)
	f.fNote = xwidget.NewField("Other information (optional)", "The people who run the scheme can read this, so phone numbers and email addresses are removed. "+
		"For a tour, event or errand, include where to meet. We will pass this on.", f.note)
	f.summary = xwidget.NewErrorSummary(f.volunteer.field, f.volunteer.fName, f.volunteer.contact.Phone, f.volunteer.contact.Email,
		f.fSeats, f.fCapacity, f.fTitle, f.fNote, f.contact.Email, f.fFrom, f.fUntil, f.fPlaces)
}

// fill shows the stored values, or the defaults.
func (f *form) fill() {
	f.capacity.SetValue(1)
	f.seats.SetValue(1)
	f.languages = []string{"en"}
	if d := f.was; d != nil {
		o := d.Facts
		f.picked = []core.OfferKind{o.Kind}
		if d.Title != o.Kind.Label() {
			f.title.SetText(d.Title)
		}
		f.note.SetText(d.Note)
		f.places.SetText(strings.Join(o.Outcodes, ", "))
		f.airports.show(parts.RefillList(&f.inputs, o.Airports, func() []string { return f.airports.ticks.Values() }))
		for i, c := range f.days {
			c.SetChecked(parts.RefillValue(&f.inputs, o.Days&(1<<i) != 0, func() bool { return c.Checked }))
		}
		f.capacity.SetValue(o.Capacity)
		f.seats.SetValue(o.Capacity)
		for field, date := range map[*xwidget.DateField]core.Date{f.from: o.From, f.until: o.Until} {
			if !date.IsZero() {
				field.SetValue(date.Time())
			}
		}
		f.languages = append([]string{}, parts.RefillList(&f.inputs, o.Languages, func() []string { return f.languages })...)
		for _, field := range []*xwidget.TextField{
			f.title, f.note, f.places, &f.capacity.TextField, &f.seats.TextField, &f.from.TextField, &f.until.TextField,
		} {
			f.inputs.Text(field)
		}
	} else if k, err := core.ParseOfferKind(f.s.route.Get("kind")); err == nil {
		f.pick(k, true)
	}
	f.askWhatIsNeeded()
	f.showSpoken()
	f.touched = false
}

func (f *form) cancel() {
	if !f.touched {
		f.discard()
		return
	}
	f.s.desk.Ask(ui.Question{
		Title: "Discard your changes?", Body: f.s.Leave(), Verb: "Discard changes", Keep: "Keep editing", Destructive: true,
	}, f.discard)
}

func (f *form) discard() {
	f.s.form = nil
	if f.was == nil {
		f.s.desk.Back()
		return
	}
	f.s.load()
}

// save validates the form and runs its command.
func (f *form) save() {
	facts, ok := f.read()
	if !ok || f.saving {
		return
	}
	f.saving = true
	s := f.s
	failed := func(err error) {
		f.saving = false
		f.summary.Update(core.Sentence(err))
	}
	title, note := strings.TrimSpace(f.title.Text()), strings.TrimSpace(f.note.Text())
	if f.was == nil {
		made := f.abroad.before(f.offers(facts, title, note), s.desk.Me().Person)
		toast := choose(len(f.picked) > 1, "Thank you. The offers have been saved.", "Thank you. The offer has been saved.")
		if f.awaitsCoordinator() {
			toast += " A coordinator will get a task to add " + f.newcomer.Name + "."
		}
		s.desk.Try(made, toast, f.showSaved, failed)
		return
	}
	if title == "" {
		title = f.was.Facts.Kind.Label() // an empty title would keep the stored one
	}
	s.desk.Try(volunteers.ChangeOffer{Offer: f.was.Offer, Facts: f.factsFor(f.was.Facts.Kind, facts), Title: title, Note: &note, Was: &f.was.OfferRow}, "Your changes have been saved.", func(command.Receipt) {
		s.form = nil
		s.load()
	}, failed)
}

// read returns the values that all kinds share, and whether the whole form is valid.
func (f *form) read() (core.OfferFacts, bool) {
	facts := core.OfferFacts{Languages: f.languages}
	if f.was != nil {
		facts.Volunteer, facts.Org = f.was.Facts.Volunteer, f.was.Facts.Org
	} else {
		facts.Volunteer, facts.Org = f.volunteer.read()
		f.newcomer = f.volunteer.newcomer(f.s.desk.Me().Org)
	}
	for i, c := range f.days {
		if c.Checked {
			facts.Days |= 1 << i
		}
	}
	_, errCount := f.capacity.Value()
	f.fCapacity.SetError(sentence(errCount != nil && !f.fCapacity.Hidden, "Enter how many people you can help, from 1 to 100"))
	_, errSeats := f.seats.Value()
	f.fSeats.SetError(sentence(errSeats != nil && !f.fSeats.Hidden, "Enter the number of passenger seats, from 1 to 100"))
	if f.contact.Email.SetError(""); !f.contactBox.Hidden {
		f.contact.Check()
	}
	facts.From, facts.Until = dateIn(f.from, f.fFrom), dateIn(f.until, f.fUntil)
	if f.fUntil.Error == "" {
		f.fUntil.SetError(sentence(!facts.Until.IsZero() && facts.Until < max(facts.From, core.DateOf(f.s.desk.Now())),
			"The last day must be today or later, and cannot be before the first day"))
	}
	wrong := ""
	facts.Outcodes, wrong = f.outcodes()
	f.fPlaces.SetError(sentence(wrong != "", "“"+wrong+"” is not the first part of a postcode. "+
		"Enter only the first part, for example GU1."))
	var others []string
	if len(f.picked) == 0 {
		others = append(others, "Select the type of help you would like to offer")
	}
	return facts, f.summary.Update(others...)
}

func sentence(wrong bool, s string) string {
	if wrong {
		return s
	}
	return ""
}

// dateIn returns the day in a field, zero where it is empty; what is wrong shows at the field.
func dateIn(d *xwidget.DateField, field *xwidget.Field) core.Date {
	if strings.TrimSpace(d.Text()) == "" {
		field.SetError("")
		return 0
	}
	t, err := d.Value()
	if !field.Check(err) || t.IsZero() {
		return 0
	}
	return core.NewDate(t.Year(), t.Month(), t.Day())
}

// wholePostcode captures the first part of a postcode.
var wholePostcode = regexp.MustCompile(`\b([A-Z]{1,2}[0-9][A-Z0-9]?) *[0-9][A-Z]{2}\b`)

// outcodes parses the list of outcodes, keeping only the first part of a whole postcode. wrong is the first invalid one.
func (f *form) outcodes() (codes []string, wrong string) {
	typed := wholePostcode.ReplaceAllString(strings.ToUpper(f.places.Text()), "$1")
	for _, c := range strings.FieldsFunc(typed, func(r rune) bool { return r == ',' || r == ';' || r == ' ' || r == '\n' }) {
		if !outcode(c) {
			return nil, c
		}
		if !slices.Contains(codes, c) {
			codes = append(codes, c)
		}
	}
	return codes, ""
}

// outcode reports whether a text has the shape of the first half of a postcode: one or two letters, a digit, perhaps
// another digit or letter.
func outcode(s string) bool {
	letters := 0
	for letters < len(s) && s[letters] >= 'A' && s[letters] <= 'Z' {
		letters++
	}
	rest := s[letters:]
	if letters < 1 || letters > 2 || len(rest) < 1 || len(rest) > 2 || rest[0] < '0' || rest[0] > '9' {
		return false
	}
	return len(rest) == 1 || rest[1] >= '0' && rest[1] <= '9' || rest[1] >= 'A' && rest[1] <= 'Z'
}
