package arrival

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// form records an arrival or changes one. Its controls edit a copy of what is stored, so a value that has no control,
// or that a control cannot show in full, is kept.
type form struct {
	s        *screen
	id       marketplace.ID // zero for a new arrival
	was      *marketplace.ArrivalSeen
	facts    marketplace.ArrivalFacts
	personal marketplace.Personal
	spoken   []string
	touched  bool
	reported *marketplace.ArrivalMessage // the email about a changed flight that the user is entering

	plans firstPlans // of a new arrival

	readers []func() // copy the controls' values into facts and personal
	checks  []func() // set or clear the fields' errors
	checked []*xwidget.Field
	first   *xwidget.Field
	summary *xwidget.ErrorSummary
}

// edit shows the form.
func (s *screen) edit(d marketplace.ArrivalDetail) { s.editWith(d, nil) }

// editWith shows the form, with any email that reported a changed flight.
func (s *screen) editWith(d marketplace.ArrivalDetail, reported *marketplace.ArrivalMessage) {
	title, verb := "Edit details for "+name(d), "Save changes"
	if d.Arrival.IsZero() {
		title, verb = "Add an arrival", "Add arrival"
		d.Route, d.Nights = marketplace.RouteInternational, 28
	}
	f := &form{s: s, id: d.Arrival, was: d.Seen(), reported: reported}
	f.facts, f.personal, f.spoken = f.was.Facts, f.was.Personal, f.was.Facts.Languages
	cards := f.cards()
	f.summary, f.touched = xwidget.NewErrorSummary(f.checked...), false
	s.form = f
	buttons := xwidget.Row(look.Space16, xwidget.NewButton(xwidget.Primary, verb, f.save), xwidget.NewButton(xwidget.Secondary, "Cancel", f.cancel))
	s.put(xwidget.NewPage(
		xwidget.NewPageHeader(title, "Your trust’s leads and the coordinators can see these details."),
		xwidget.NewForm(f.save, xwidget.FormColumn(720, xwidget.VBox(look.PageGap, f.summary, cards, buttons)))))
	s.Shown()
}

// Shown focuses the form's first field, or the main action if the page has loaded already.
func (s *screen) Shown() {
	if s.form != nil {
		s.form.first.Focus()
	} else if target := s.targets[mainAction]; target != nil && s.questions == nil {
		s.desk.Window().Canvas().Focus(target)
	}
}

// cards lists the fields, each bound to the value that it edits.
func (f *form) cards() fyne.CanvasObject {
	ref, facts, p := f.s.desk.Reference(), &f.facts, &f.personal
	var groups, sites []xwidget.Option
	offered := ref.StaffGroupsByLabel()
	if current, ok := ref.StaffGroup(facts.Group); ok && !slices.Contains(offered, current) {
		offered = append(offered, current)
	}
	for _, g := range offered {
		groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	workplaces, _ := ref.SitesLocalFirst(cmp.Or(facts.Org, f.s.desk.Me().Org))
	if current, ok := ref.Workplace(facts.Site); ok && !slices.Contains(workplaces, current) {
		workplaces = slices.Insert(workplaces, 0, current) // an import gave only the postcode
	}
	for _, site := range workplaces {
		sites = append(sites, xwidget.Option{Value: site.Code, Label: site.Name, Note: site.Postcode})
	}
	airport, terminal := f.airport()
	pair := func(fields ...fyne.CanvasObject) fyne.CanvasObject {
		return xwidget.Columns(2, 280, look.Space16, fields...)
	}
	card := func(title string, rows ...fyne.CanvasObject) fyne.CanvasObject {
		return xwidget.NewTitledCard(title, xwidget.VBox(look.Space24, rows...))
	}
	f.first = f.require(f.text("Given name", "", 80, &p.Given), "Enter a name", func() bool { return p.Given+p.Family != "" })
	personal := card("Personal details",
		pair(f.first, f.text("Family name", "", 80, &p.Family)),
		pair(f.require(f.choice("Staff group", "", "Select a staff group", groups, &facts.Group),
			"Select a staff group", func() bool { return facts.Group != "" }), f.route()))
	day, clock := f.landing()
	travel := card("Travel and workplace",
		pair(day, clock),
		pair(airport, f.text("Flight number", "Leave this blank if you do not know it", 20, &p.Flight)),
		pair(terminal,
			f.require(f.choice("Workplace", "If the workplace is not listed, ask your coordinator to add it", "Select a workplace", sites, &facts.Site),
				"Select where they will work", func() bool { return facts.Site != "" || !f.id.IsZero() })),
		pair(f.text("Taxi firm", "This is shown in their arrival pack", 80, &p.Taxi),
			f.text("Taxi phone", "The number they can call from the airport", 40, &p.TaxiPhone)),
		f.askFirstPlans())
	top := xwidget.VBox(look.PageGap, personal, travel)
	if f.reported != nil {
		f.first, top = day, xwidget.VBox(look.PageGap, reportedFlight(*f.reported), travel, personal)
	}
	return xwidget.VBox(look.PageGap, top,
		card("Accommodation", pair(f.nights(), f.budget()), f.needs(), pair(f.family(), f.womensRoom())),
		card("Contact details",
			pair(f.text("Phone", "", 40, &p.Phone), f.text("Email", "", 120, &p.Email)),
			listing.LanguagesField(ref, "Languages they speak", &f.spoken),
			f.text("Wish about a volunteer", "For example “a woman, please”. "+
				"If you enter a wish, you will need to choose their volunteers yourself. Volunteers cannot see this", 200, &p.Wish),
			xwidget.NewField("Other needs", "Settle shows these to leads when they choose "+
				"a room. Do not include health, faith or immigration details", f.bind(xwidget.NewTextArea(3, 1000), &p.Note))))
}

// require makes saving fail with a message at the field unless valid returns true.
func (f *form) require(field *xwidget.Field, message string, valid func() bool) *xwidget.Field {
	f.checked = append(f.checked, field)
	f.checks = append(f.checks, func() {
		if valid() {
			field.SetError("")
		} else {
			field.SetError(message)
		}
	})
	return field
}

func (f *form) text(label, hint string, maxLength int, value *string) *xwidget.Field {
	input := xwidget.NewTextField("")
	input.MaxLength = maxLength
	return xwidget.NewField(label, hint, f.bind(input, value))
}

func (f *form) bind(input *xwidget.TextField, value *string) *xwidget.TextField {
	input.MaxLength = max(input.MaxLength, utf8.RuneCountInString(*value)) // an import allows longer texts
	input.SetText(*value)
	input.OnChanged = func(string) { f.touched = true }
	f.readers = append(f.readers, func() { *value = strings.TrimSpace(input.Text()) })
	return input
}

func (f *form) choice(label, hint, placeholder string, options []xwidget.Option, value *string) *xwidget.Field {
	return xwidget.NewField(label, hint, f.selection(placeholder, options, value))
}

// selection binds a select. A stored code that this computer's reference data lack becomes an option.
func (f *form) selection(placeholder string, options []xwidget.Option, value *string) *xwidget.Select {
	if *value != "" && !slices.ContainsFunc(options, func(o xwidget.Option) bool { return o.Value == *value }) {
		options = append(options, xwidget.Option{Value: *value, Label: *value})
	}
	input := xwidget.NewSelect(placeholder, options, func(xwidget.Option) { f.touched = true })
	input.SetValue(*value)
	f.readers = append(f.readers, func() { *value = input.Value() })
	return input
}

func (f *form) route() *xwidget.Field {
	var options []xwidget.Option
	for r := marketplace.RouteUnknown; r <= marketplace.RouteStudent; r++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(int(r)), Label: r.Label()})
	}
	value := strconv.Itoa(int(f.facts.Route))
	field := f.choice("Recruitment route", "This answer is encrypted", "", options, &value)
	f.readers = append(f.readers, func() {
		n, _ := strconv.Atoi(value) // every option is a number
		f.facts.Route = marketplace.Route(n)
	})
	return field
}

func (f *form) landing() (day, clock *xwidget.Field) {
	on, at := xwidget.NewDateField(func(time.Time) { f.touched = true }), xwidget.NewClockField()
	at.OnChanged = func(string) { f.touched = true }
	stored := f.facts.At.Time().In(marketplace.London)
	if !f.id.IsZero() {
		on.SetValue(f.facts.At.Date().Time())
	}
	timed := !f.id.IsZero() && !marketplace.MayLackTime(f.facts.At)
	if timed {
		at.SetText(stored.Format("15:04"))
	}
	var clockErr error
	f.readers = append(f.readers, func() {
		var hour, minute int
		hour, minute, clockErr = at.Value()
		switch date := ui.DateIn(on); {
		case strings.TrimSpace(at.Text()) == "":
			f.facts.At, clockErr = marketplace.LandingOn(date), nil
		case !timed || date != f.facts.At.Date() || hour != stored.Hour() || minute != stored.Minute():
			// The fields show neither seconds nor which 01:30 is meant when the clocks go back.
			y, m, d := date.Time().Date()
			f.facts.At = marketplace.LandingAt(time.Date(y, m, d, hour, minute, 0, 0, marketplace.London))
		}
	})
	day = f.require(xwidget.NewField("Landing date", "For example 7 12 2026", on),
		"Enter the landing date, for example 7 12 2026", func() bool { return !ui.DateIn(on).IsZero() })
	return day, f.require(xwidget.NewField("Landing time", "UK time if you know it, for example 06:05", at),
		"Enter the landing time, for example 06:05, or leave it blank", func() bool { return clockErr == nil })
}

func (f *form) nights() *xwidget.Field {
	least, hint := 1, ""
	if f.id.IsZero() {
		least, hint = 0, "Enter 0 if they have their own home"
	}
	input := xwidget.NewNumberField(least, 1200)
	if f.facts.Nights > 0 {
		input.SetValue(f.facts.Nights)
	}
	var err error
	f.readers = append(f.readers, func() { f.facts.Nights, err = input.Value() })
	return f.require(xwidget.NewField("Nights needed", hint, input), "Enter how many nights they need, from 1 to 1,200", func() bool {
		return err == nil && input.Text() != "" && f.facts.Nights >= least || f.was.Facts.Nights == 0 && input.Text() == ""
	})
}

func (f *form) budget() *xwidget.Field {
	input := xwidget.NewMoneyField("a week")
	if f.facts.Budget > 0 {
		input.SetPence(int64(f.facts.Budget))
	}
	var valid bool
	f.readers = append(f.readers, func() {
		pence, err := input.Pence()
		f.facts.Budget, valid = marketplace.Pence(max(0, pence)), err == nil || strings.TrimSpace(input.Text()) == ""
	})
	return f.require(xwidget.NewField("Maximum rent", "Leave this blank if you do not know", input), "Enter an amount such as 110 or 110.50", func() bool { return valid })
}

func (f *form) needs() *xwidget.Field {
	var options []xwidget.Option
	for bit := marketplace.Needs(1); bit <= marketplace.NeedNoSmoking; bit <<= 1 {
		options = append(options, xwidget.Option{Value: bit.Names()[0], Label: bit.Labels()[0]})
	}
	input := xwidget.NewCheckGroup(options, true, func([]string) { f.touched = true })
	input.SetValues(f.facts.Needs.Names()...)
	f.readers = append(f.readers, func() {
		for i, o := range options {
			f.facts.Needs &^= 1 << i
			if slices.Contains(input.Values(), o.Value) {
				f.facts.Needs |= 1 << i
			}
		}
	})
	return xwidget.NewField("What do they need from a room?", "These needs can reveal someone’s faith or health, so only "+
		"tick them with the person’s clear consent. The needs are encrypted. "+
		"Your trust’s leads, the coordinators and the person giving pastoral support can see them. "+
		"So can the host of each room you request, or the leads who manage it. "+
		"If you change the needs after sending a request, the host will not be told. "+
		"You will need to message the host from the booking.", input)
}

// family follows needs, because partner and children count towards the number.
func (f *form) family() *xwidget.Field {
	options := []xwidget.Option{{Value: "0", Label: "Work out automatically"}}
	for n := 2; n <= marketplace.MaxFamily; n++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(n), Label: strconv.Itoa(n) + " people"})
	}
	value := "0"
	if needs := f.facts.Needs; needs != needs.WithFamily(0) {
		value = strconv.Itoa(needs.Heads(1))
	}
	field := f.choice("How many people need a bed?", "Select the total number, including children. "+
		"If you do not select a number, Settle counts all their children as 1 person", "", options, &value)
	f.readers = append(f.readers, func() {
		n, _ := strconv.Atoi(value) // every option is a number
		f.facts.Needs = f.facts.Needs.WithFamily(n)
	})
	return field
}

func (f *form) womensRoom() *xwidget.Field {
	options := []xwidget.Option{
		{Label: "Not recorded"}, {Value: marketplace.WomensRoomYes, Label: "Yes"}, {Value: marketplace.WomensRoomNo, Label: "No"},
	}
	return f.choice("Can they have a room for women?", "Some hosts only take women. If you select Yes, Settle also suggests "+
		"those rooms. This answer is optional and encrypted", "Not recorded", options, &f.personal.WomensRoom)
}

func (f *form) changed() bool { return f.touched || !slices.Equal(f.spoken, f.was.Facts.Languages) }

func (f *form) cancel() {
	f.s.form = nil
	if f.id.IsZero() {
		f.s.desk.Back()
		return
	}
	f.s.load()
}

// save validates the form and runs its command.
func (f *form) save() {
	f.facts = f.was.Facts
	f.facts.Languages = f.spoken
	for _, step := range slices.Concat(f.readers, f.checks) {
		step()
	}
	if !f.summary.Update() {
		return
	}
	s, facts, personal := f.s, f.facts, f.personal
	failed := func(err error) {
		if err != nil {
			f.summary.Update(marketplace.Sentence(err))
		}
	}
	if f.id.IsZero() {
		s.desk.Try(marketplace.RecordArrival{Facts: facts, Personal: personal}, "This person has been added to Arrivals.", func(r marketplace.Receipt) {
			s.form = nil
			if len(r.Began) == 0 {
				s.desk.Go(ui.To(ui.PageArrivals))
				return
			}
			f.plans.ownHome = facts.Nights == 0
			f.plans.saveAndOpen(s.desk, r.Began[len(r.Began)-1])
		}, failed)
		return
	}
	change, saved := f.withFollowUp(marketplace.ChangeArrival{Arrival: f.id, Facts: facts, Personal: &personal, Was: f.was})
	s.desk.Try(change, saved, func(marketplace.Receipt) {
		s.form = nil
		s.load()
	}, failed)
}
