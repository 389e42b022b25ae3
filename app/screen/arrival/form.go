package arrival

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// form records an arrival or changes one. Its controls edit a copy of what is stored, so a value that has no control,
// or that a control cannot show in full, is kept.
type form struct {
	s        *screen
	id       core.ID // zero for a new arrival
	was      *arrivals.ArrivalSeen
	facts    core.ArrivalFacts
	personal core.Personal
	spoken   []string
	inputs   parts.FormInputs
	saving   bool                     // so that a second press does not add the person twice
	reported *arrivals.ArrivalMessage // the email about a changed flight that the user is entering

	plans firstPlans // of a new arrival

	readers []func() // copy the controls' values into facts and personal
	checks  []func() // set or clear the fields' errors
	checked []*xwidget.Field
	first   *xwidget.Field
	summary *xwidget.ErrorSummary

	refusable  map[string]*xwidget.Field // by the name that a command's error gives
	named      map[string]*xwidget.Field // those that a button can open the form at
	flightFold *xwidget.Details
	folds      []*xwidget.Details
	onlyAbroad []fyne.CanvasObject // hidden for someone who is already in the UK
}

// edit shows the form.
func (s *screen) edit(d arrivals.ArrivalDetail) { s.editWith(d, nil) }

// editAt shows the form with the cursor in one of its named fields.
func (s *screen) editAt(name string) {
	s.edit(s.detail)
	f := s.form
	if slices.Contains([]string{"airport", "taxi-phone", "start"}, name) {
		f.flightFold.SetOpen(true)
		s.root.Refresh()
		f.named["taxi-phone"].Focus() // scrolls the whole fold into view
	}
	f.first = f.named[name]
	s.Shown()
}

// editWith shows the form, with any email that reported a changed flight.
func (s *screen) editWith(d arrivals.ArrivalDetail, reported *arrivals.ArrivalMessage) {
	title, verb := "Edit details for "+name(d), "Save changes"
	if d.Arrival.IsZero() {
		title, verb = "Add an arrival", "Add arrival"
		d.Route, d.Nights = core.RouteInternational, 28
	}
	f := &form{s: s, id: d.Arrival, was: d.Seen(), reported: reported}
	if s.form != nil {
		f.inputs = s.form.inputs.Next()
	}
	f.facts, f.personal = f.was.Facts, f.was.Personal
	f.spoken = parts.RefillList(&f.inputs, f.was.Facts.Languages, func() []string { return f.spoken })
	f.named = map[string]*xwidget.Field{}
	fields := f.fields()
	f.summary = xwidget.NewErrorSummary(f.checked...)
	s.form = f
	header := xwidget.NewPageHeader(title, "Your trust’s leads and the coordinators can see these details. "+
		"Hosts and volunteers get some of them.")
	body := xwidget.VBox(look.PageGap, f.summary, fields)
	page := xwidget.NewPage(xwidget.FormColumn(formWidth, header), xwidget.FormColumn(formWidth, body))
	s.put(xwidget.NewForm(f.save, xwidget.WithButtons(page, f.buttons(verb))))
	s.Shown()
}

func (f *form) buttons(verb string) fyne.CanvasObject {
	another := xwidget.NewButton(xwidget.Secondary, "Save and add another", func() { f.saveThen(f.addAnother) })
	another.Hidden = !f.id.IsZero()
	return xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, verb, f.save), another, xwidget.NewButton(xwidget.Secondary, "Cancel", f.cancel))
}

// Shown focuses the form's first field, or the main action if the page has loaded already.
func (s *screen) Shown() {
	if s.form != nil {
		s.form.first.Focus()
	} else if s.questions == nil {
		s.focusOn(mainAction)
	}
}

const formWidth = 900

// fields lists the fields, each bound to the value that it edits. Those in a fold are built at once, so that they are
// checked and saved whether or not it is open.
func (f *form) fields() fyne.CanvasObject {
	p := &f.personal
	f.first = f.require(f.text("Given name", "", 80, &p.Given), "Enter a name", func() bool { return p.Given+p.Family != "" })
	family := f.text("Family name", "", 80, &p.Family)
	group, workplace := f.job()
	day, clock := f.landing()
	phone, email := f.text("Phone", "", 40, &p.Phone), f.email()
	f.named["workplace"], f.named["date"], f.named["time"], f.named["email"] = workplace, day, clock, email
	f.refusable = map[string]*xwidget.Field{"group": group, "site": workplace}
	f.flightFold = f.flight()
	f.onlyAbroad = append(f.onlyAbroad, f.flightFold)
	room, background := f.room(), f.background()
	f.folds = []*xwidget.Details{f.flightFold, room, background}
	dates := f.dates(day, clock) // last, because it overrules the other fields
	card := xwidget.NewCard(xwidget.VBox(look.Space16,
		pair(f.first, family), pair(group, workplace), dates, pair(phone, email),
		xwidget.NewRule(), f.flightFold, room, background))
	if f.reported == nil {
		return card
	}
	f.first = day
	f.flightFold.SetOpen(true)
	return xwidget.VBox(look.PageGap, reportedFlight(*f.reported), card)
}

// email leaves an imported text alone until it is edited, so that it cannot hold up another change.
func (f *form) email() *xwidget.Field {
	address := &f.personal.Email
	field := f.text("Email", "", 250, address)
	f.readers = append(f.readers, func() { *address = members.BareEmail(*address) })
	return f.require(field, "Enter one email address, like name@example.org", func() bool {
		_, err := members.CheckEmail(*address)
		return err == nil || *address == f.was.Personal.Email
	})
}

// pair keeps 2 inputs level, even if only one of them has an error or a long hint.
func pair(left, right fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.Columns(2, 260, look.Space16, xwidget.VBox(0, layout.NewSpacer(), left), xwidget.VBox(0, layout.NewSpacer(), right))
}

func fold(title string, rows ...fyne.CanvasObject) *xwidget.Details {
	return xwidget.NewDetails(title, xwidget.VBox(look.Space16, rows...))
}

func (f *form) room() *xwidget.Details {
	title := "Room needs"
	if f.id.IsZero() {
		title += " (" + plural.Of(f.facts.Nights, "night") + " unless you change this)"
	}
	nights, budget := f.nights(), f.budget()
	f.refusable["nights"], f.refusable["budget"] = nights, budget
	return fold(title, pair(nights, budget), f.needs(), pair(f.family(), f.womensRoom()),
		xwidget.NewField("General note", "Add any other needs. Settle shows this note to leads when they choose "+
			"a room. Do not include health, faith or immigration details", f.bind(xwidget.NewTextArea(3, 1000), &f.personal.Note)))
}

func (f *form) background() *xwidget.Details {
	return fold("Recruitment route, languages and wishes", f.route(),
		listing.LanguagesField(f.s.desk.Reference(), "Languages they speak", &f.spoken),
		f.text("Wish about a volunteer", "For example “a woman, please”. "+
			"If you enter a wish, you will need to choose their volunteers yourself. Volunteers cannot see this", 200, &f.personal.Wish))
}

func (f *form) job() (group, workplace *xwidget.Field) {
	ref, facts := f.s.desk.Reference(), &f.facts
	var groups, sites []xwidget.Option
	offered := ref.StaffGroupsByLabel()
	if current, ok := ref.StaffGroup(facts.Group); ok && !slices.Contains(offered, current) {
		offered = append(offered, current)
	}
	for _, g := range offered {
		at := len(groups)
		if g.Code == "nurse" { // most arrivals are nurses
			at = 0
		}
		groups = slices.Insert(groups, at, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	workplaces, _ := ref.SitesLocalFirst(cmp.Or(facts.Org, f.s.desk.Me().Org))
	if current, ok := ref.Workplace(facts.Site); ok && !slices.Contains(workplaces, current) {
		workplaces = slices.Insert(workplaces, 0, current) // an import gave only the postcode
	}
	for _, site := range workplaces {
		sites = append(sites, xwidget.Option{Value: site.Code, Label: site.Name, Note: site.Postcode})
	}
	group = f.choice("Staff group", "Select the closest match", "Select a staff group", groups, &facts.Group)
	workplace = f.choice("Workplace", "If it is not listed, ask your coordinator", "Select a workplace", sites, &facts.Site)
	f.require(group, "Select a staff group", func() bool { return facts.Group != "" })
	f.require(workplace, "Select where they will work", func() bool { return facts.Site != "" || !f.id.IsZero() })
	return group, workplace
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
	f.inputs.Text(input)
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
	input := xwidget.NewSelect(placeholder, options, nil)
	input.SetValue(parts.RefillValue(&f.inputs, *value, input.Value))
	f.readers = append(f.readers, func() { *value = input.Value() })
	return input
}

func (f *form) route() *xwidget.Field {
	var options []xwidget.Option
	for r := core.RouteUnknown; r <= core.RouteStudent; r++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(int(r)), Label: r.Label()})
	}
	value := strconv.Itoa(int(f.facts.Route))
	field := f.choice("Recruitment route", "This answer is encrypted", "", options, &value)
	f.readers = append(f.readers, func() {
		n, _ := strconv.Atoi(value) // every option is a number
		f.facts.Route = core.Route(n)
	})
	return field
}

func (f *form) landing() (day, clock *xwidget.Field) {
	on, at := xwidget.NewDateField(nil), xwidget.NewClockField()
	on.Now = f.s.desk.Now
	stored := f.facts.At.Time().In(core.London)
	if !f.id.IsZero() || !f.facts.At.IsZero() {
		on.SetValue(f.facts.At.Date().Time())
	}
	timed := !f.id.IsZero() && !core.MayLackTime(f.facts.At)
	if timed {
		at.SetText(stored.Format("15:04"))
	}
	f.inputs.Text(&on.TextField)
	f.inputs.Text(&at.TextField)
	var clockErr error
	f.readers = append(f.readers, func() {
		var hour, minute int
		hour, minute, clockErr = at.Value()
		switch date := ui.DateIn(on); {
		case strings.TrimSpace(at.Text()) == "":
			f.facts.At, clockErr = core.LandingOn(date), nil
		case !timed || date != f.facts.At.Date() || hour != stored.Hour() || minute != stored.Minute():
			// The fields show neither seconds nor which 01:30 is meant when the clocks go back.
			y, m, d := date.Time().Date()
			f.facts.At = core.LandingAt(time.Date(y, m, d, hour, minute, 0, 0, core.London))
		}
	})
	day = f.require(xwidget.NewField("Landing date", "For example 7 12 2026", on),
		"Enter the landing date, for example 7 12 2026", func() bool { return f.plans.inUK || !ui.DateIn(on).IsZero() })
	return day, f.require(xwidget.NewField("Landing time", "UK time if you know it, for example 06:05", at),
		"Enter the landing time, for example 06:05, or leave it blank", func() bool { return f.plans.inUK || clockErr == nil })
}

func (f *form) nights() *xwidget.Field {
	least, hint := 1, "For example 28"
	if f.id.IsZero() {
		least, hint = 0, "Enter 0 if they have their own home"
	}
	input := xwidget.NewNumberField(least, 1200)
	if f.facts.Nights > 0 {
		input.SetValue(f.facts.Nights)
	}
	f.inputs.Text(&input.TextField)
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
	f.inputs.Text(&input.TextField)
	var valid bool
	f.readers = append(f.readers, func() {
		pence, err := input.Pence()
		f.facts.Budget, valid = core.Pence(max(0, pence)), err == nil || strings.TrimSpace(input.Text()) == ""
	})
	return f.require(xwidget.NewField("Maximum rent", "Leave this blank if you do not know", input), "Enter an amount such as 110 or 110.50", func() bool { return valid })
}

func (f *form) needs() *xwidget.Field {
	var options []xwidget.Option
	for bit := core.Needs(1); bit <= core.NeedNoSmoking; bit <<= 1 {
		options = append(options, xwidget.Option{Value: bit.Names()[0], Label: bit.Labels()[0]})
	}
	input := xwidget.NewCheckGroup(options, true, nil)
	input.SetValues(f.facts.Needs.Names()...)
	f.inputs.Ticks(input)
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
	for n := 2; n <= core.MaxFamily; n++ {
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
		{Label: "Not recorded"}, {Value: guests.WomensRoomYes, Label: "Yes"}, {Value: guests.WomensRoomNo, Label: "No"},
	}
	return f.choice("Can they have a room for women?", "Some hosts only take women. If you select Yes, Settle also suggests "+
		"those rooms. This answer is optional and encrypted", "Not recorded", options, &f.personal.WomensRoom)
}

// refused shows a command's error at its field if it has one, which opens the field's fold.
func (f *form) refused(err error) {
	f.saving = false
	var refusal *core.Error
	if errors.As(err, &refusal) && f.refusable[refusal.Field] != nil {
		f.refusable[refusal.Field].SetError(core.Sentence(err))
		f.summary.Update()
	} else if err != nil {
		f.summary.Update(core.Sentence(err))
	}
}

func (f *form) cancel() { f.s.askToDiscard(f.discard) }

// askToDiscard asks first if anything was typed, because it may be out of sight.
func (s *screen) askToDiscard(discard func()) {
	unsaved := s.Leave()
	if unsaved == "" {
		discard()
		return
	}
	s.desk.Ask(ui.Question{
		Title: "Discard your changes?", Body: unsaved, Verb: "Discard changes", Keep: "Keep editing", Destructive: true,
	}, discard)
}

func (f *form) discard() {
	f.s.form = nil
	if f.id.IsZero() {
		f.s.desk.Back()
		return
	}
	f.s.load()
}

func (f *form) save() {
	f.saveThen(func(added core.ID) { f.s.desk.Go(ui.ToID(ui.PageArrival, added)) })
}

// saveThen validates the form and runs its command. It only calls next for a new arrival.
func (f *form) saveThen(next func(added core.ID)) {
	f.facts = f.was.Facts
	f.facts.Languages = f.spoken
	for _, step := range slices.Concat(f.readers, f.checks) {
		step()
	}
	if !f.summary.Update() || f.saving {
		return
	}
	f.saving = true
	s, facts, personal := f.s, f.facts, f.personal
	if f.id.IsZero() {
		s.desk.Try(f.unlessExpired(arrivals.RecordArrival{Facts: facts, Personal: personal}), "This person has been added to Arrivals.", func(r command.Receipt) {
			s.form = nil
			if len(r.Began) == 0 {
				s.desk.Go(ui.To(ui.PageArrivals))
				return
			}
			f.plans.ownHome = facts.Nights == 0
			added := r.Began[len(r.Began)-1]
			next(added) // even if the plans fail, so that nobody adds the person twice
			f.plans.save(s.desk, added)
		}, f.refused)
		return
	}
	change, saved := f.withFollowUp(arrivals.ChangeArrival{Arrival: f.id, Facts: facts, Personal: &personal, Was: f.was})
	s.desk.Try(f.unlessExpired(f.withFirstDay(f.withResidence(change))), saved, func(command.Receipt) {
		s.form = nil
		s.load()
		if facts.At != f.was.Facts.At {
			ui.CallAboutDates(s.desk, s.firstBooking(), func() {})
		}
	}, f.refused)
}
