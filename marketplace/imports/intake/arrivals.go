package intake

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/volunteers/match"
)

// ArrivalOptions configure an import of arrivals. StaffGroup is required. A value that the other functions do not find,
// or for which they are nil, is kept in the sealed note.
type ArrivalOptions struct {
	Mapping Mapping // nil: found by Understand
	Answers
	// Source distinguishes this list's references from those of other lists. The default is each row's organisation.
	Source string
	// StaffGroup returns the code and label of the staff group that a profession belongs to.
	StaffGroup func(profession string) (code, label string)
	// Trust returns the code of an organisation by its code or what people call it.
	Trust func(text string) (code string, ok bool)
	// Site returns the code of a site by its postcode or what people call it.
	Site    func(text string) (code string, ok bool)
	names   *names   // set by ArrivalsBy; it knows which sites are an employer's
	tracker *Tracker // if the rows are its guests
	// Airport reports whether a three-letter code exists. If it is nil, any code is accepted.
	Airport func(code string) bool
	// AirportNamed returns the code of an airport by its code or what people call it.
	AirportNamed func(text string) (code string, ok bool)
	// Language returns the code of a language by its code or English name.
	Language func(name string) (code string, ok bool)
}

// PlanArrivals plans an import of arrivals with a dry run, and changes nothing. Names, contacts and unrecognised values are
// sealed to the leads of the arrival's organisation.
func PlanArrivals(ctx context.Context, store Store, t *Table, o ArrivalOptions) (*Plan, error) {
	read, err := readingFor(t, ArrivalColumns, o.Mapping, o.Answers)
	if err != nil {
		return nil, err
	}
	if err := read.checkNames(t, o.Mapping != nil || o.Columns["name"] != ""); err != nil {
		return nil, err
	}
	if !read.says("profession") {
		read.Title, _ = titleJob(t, o.StaffGroup)
	}
	p := newPlan(t, read, ArrivalColumns)
	if o.tracker != nil {
		p.partOf = reimport.Tracker
	} else if t.NamesPlaces() {
		p.caution("This list also says where people are staying, which an import of arrivals leaves out. " +
			"Import stays too, or import the file as your tracker (settlectl import tracker).")
	}
	if !read.says("profession") && read.Title == "" {
		p.Remarks = append(p.Remarks, Remark{Text: "Settle cannot find a profession column. " +
			"Select the column, or enter one profession for all rows."})
	}
	if !read.hasNames() {
		p.Remarks = append(p.Remarks, Remark{Text: "Settle cannot find people’s names in this list. " +
			"If the list has names, select the column that contains them."})
	}
	recorded := &recordedLandings{load: func() ([]amend.KnownArrival, error) { return store.KnownArrivals(ctx) }}
	takeOff := slices.IndexFunc(t.Header, takeOffHeading.MatchString)
	var people staff
	if slices.ContainsFunc(journeyColumns, func(c Column) bool { return read.says(c.Field) }) {
		var members memberLists
		if _, err := store.Do(ctx, &members); err != nil {
			return nil, err
		}
		people = members.staff()
	}
	colleagues := map[string]bool{} // by organisation and name
	err = inspect(ctx, store, func(v command.View) error {
		sys, today := v.System(), core.DateOf(v.Now())
		p.hasExpired = func(f *core.ArrivalFacts) bool { return f.ExpiredBy(sys, today) }
		all, err := match.Colleagues(v, "")
		for i := range all {
			colleagues[identity(all[i].Name, all[i].Org, "")] = true
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	own, err := ownRecords(ctx, store, t, read, command.View.Arrival)
	if err != nil {
		return nil, err
	}
	p.isOwnExport = len(own) > 0
	twice := arrivalsTwice{t.stampColumn(true) >= 0, map[string]*listedArrival{}}
	readerOf := func(source *Row) *arrivalReader {
		return &arrivalReader{reader: newReader(t, read, ArrivalColumns, source), o: o, staff: people, recorded: recorded, takeOff: takeOff}
	}
	err = p.gather(ctx, store, "arrival", func(source *Row) (*reader, command.Command, [16]byte) {
		r := readerOf(source)
		c := r.arrival()
		if o.tracker != nil {
			o.tracker.completeArrival(source.tracked, &c)
		}
		if name := nameOf(&c.Personal); colleagues[identity(name, c.Facts.Org, "")] {
			r.warn("%s is also under “Colleagues” on the Volunteers page. If this is the same person, remove the colleague. "+
				"That ends their matches, so ask the same volunteers again for the arrival.", spreadsheet.Short(name))
		}
		twice.add(&r.reader, &c)
		return &r.reader, c, c.Facts.Import
	})
	if err == nil {
		err = p.planReminders(ctx, store, p.setbacks(readerOf))
	}
	if err := cmp.Or(err, recorded.err); err != nil {
		return nil, err
	}
	return p, nil
}

// arrivalReader reads one row and gathers what it does not understand.
type arrivalReader struct {
	reader
	o        ArrivalOptions
	staff    staff // zero if the list has none of journeyColumns
	recorded *recordedLandings
	takeOff  int  // the column with the time of departure, or -1
	noBed    bool // the length of stay is 0
}

func (r *arrivalReader) arrival() imports.ImportArrival {
	ref, org := r.text("ref"), r.org("trust_ods", r.o.Org, r.o.Trust)
	group, label := r.group()
	who, key := r.personal(ref), r.key(org, ref)
	at, timed := r.startInUK(), false
	inUK := !at.IsZero()
	if !inUK {
		at, timed = r.landing(&who, org, key)
	}
	f := core.ArrivalFacts{
		Org: org, Site: r.site(org), Group: group, Route: r.route(group), At: at, Airport: r.airport(),
		Nights: r.stay(at), Languages: r.languages(), Import: key,
	}
	if f.Route <= core.RouteInternational && livesHere(r.text("arrival_airport")) {
		f.Route = core.RouteDomestic
	}
	f.Budget = r.budget()
	var unknown []string
	f.Needs, unknown = needs(r.wanted())
	for _, n := range unknown {
		if core.IsVolunteerWish(n) {
			r.kept = append(r.kept, storedLabel(r.columns, "need")+": "+n) // see Personal.VolunteerWish
		} else {
			r.keep("need", n)
		}
	}
	journey := r.journey(org, at.Date()) // it may add to the note
	r.nameBuddy(&who)
	if r.noBed {
		journey = cmp.Or(journey, &arrivals.ImportedJourney{})
		journey.OwnHome = true
	}
	if inUK || saysInUK(r.text) && f.Route != core.RouteDomestic {
		journey = cmp.Or(journey, &arrivals.ImportedJourney{})
		journey.InUK = true
		arrivals.DropFlight(&f, &who)
	}
	who.Note = r.note(who.Given)
	r.readPayer()
	return imports.ImportArrival{Facts: f, Alias: alias(label, &f), Personal: who, DayOnly: !timed, Journey: journey}
}

// key returns the import key of a row's reference. It is zero without a reference, or if the references only number the
// rows of a list with names, because the next list reuses those numbers.
func (r *arrivalReader) key(org, ref string) [16]byte {
	if r.read.rows && r.named() {
		return [16]byte{}
	}
	return r.referenceKey(core.AggregateArrival, r.o.Source, org, ref)
}

// wanted returns the row's text about needs. A yes or a number means the need in the heading: "Children?".
func (r *arrivalReader) wanted() string {
	var all []string
	for n := 1; ; n++ {
		key := keyOf("need", strconv.Itoa(n))
		if n == 1 {
			key = "need"
		}
		said := r.count(key)
		if i, ok := r.m[key]; ok && i < len(r.t.Header) && r.read.all[key] == "" {
			_, err := strconv.Atoi(said)
			if yes, ok := written.YesNo(said); ok && !yes {
				said = ""
			} else if ok || err == nil {
				said += " " + unbracketed(r.t.Header[i])
			} else if heading := written.Fold(r.t.Header[i]); heading == "allergies" || heading == "allergy" {
				said = asAllergies(said)
			}
		} else if !ok && n > 1 {
			return strings.Join(all, "\n")
		}
		all = append(all, said)
	}
}

// asAllergies turns "cats, nuts" into "allergic to cats" and "allergic to nuts".
func asAllergies(said string) string {
	all := listed(said)
	for i, what := range all {
		if _, understood := readNeed(what, new(family)); !understood && !strings.Contains(written.Fold(what), "allerg") {
			all[i] = "allergic to " + what
		}
	}
	return strings.Join(all, "\n")
}

// named reports whether the list has names or addresses of people.
func (r *arrivalReader) named() bool {
	return slices.ContainsFunc([]string{"name", "given_name", "family_name", "email"}, r.read.says)
}

// group returns the staff group of the row's profession, or of that in the title of the list.
func (r *arrivalReader) group() (code, label string) {
	said := r.text("profession")
	switch {
	case said != "":
	case r.read.Title != "":
		said = r.read.Title
	case r.read.says("profession") && r.row.tracked == nil:
		r.needed("profession")
	}
	code, label = r.o.StaffGroup(said)
	if code == assets.OtherStaff && said != "" && !strings.EqualFold(said, label) && !strings.EqualFold(said, code) {
		r.warn("The list gives the profession as “%s”. Settle has used “%s”. "+
			"Anyone who already has a profession in Settle keeps it.", spreadsheet.Short(said), label)
	}
	if plain := core.PlainGroup(code); plain != code {
		_, label = r.o.StaffGroup(plain) // the label goes into the alias, which everybody reads
	}
	return code, label
}

// terminalIn finds the terminal in "Heathrow T5", "LHR Terminal 3" and "Gatwick North".
var terminalIn = regexp.MustCompile(`(?i)\b(?:t|terminal) ?([1-5])\b|\b(north|south)\b`)

// terminal returns the terminal from its column, or else from the airport's cell.
func (r *arrivalReader) terminal() string {
	said := r.text("terminal")
	if found := terminalIn.FindStringSubmatch(cmp.Or(said, r.text("arrival_airport"))); found != nil {
		return found[1] + found[2]
	}
	return said
}

func (r *arrivalReader) personal(ref string) core.Personal {
	p := core.Personal{
		Email: r.usableEmail(r.email()),
		Phone: r.guestPhone(), Flight: r.flight(), Terminal: r.terminal(), Reference: ref,
	}
	r.details(&p)
	p.Given, p.Family = r.names()
	if p.Given+p.Family == "" && r.read.hasNames() {
		r.warn("This row has no name. Add the name when you know it.")
	}
	return p
}

// names puts a name together from its columns, without repeating a part that two of them have.
func (r *reader) names() (given, family string) {
	given, family = r.name("given_name"), r.name("family_name")
	if full := r.name("name"); full != "" && (given == "" || family == "") {
		if r.format("name").familyFirst && !strings.ContainsAny(full, ",/") && !startsInCapitals(full) {
			full = strings.Replace(full, " ", ", ", 1)
		}
		first, last := written.Person(full)
		if rest, ok := strings.CutSuffix(first+" "+last, " "+family); ok && family != "" {
			first = rest
		}
		if given == "" || last != "" && !strings.Contains(given, last) {
			given, family = first, cmp.Or(family, last)
		}
	}
	if strings.EqualFold(r.heading("given_name"), "name") {
		given = strings.TrimSuffix(given, " "+family)
	}
	if more := r.name("given_name:more"); more != "" && !strings.EqualFold(more, "no") && !strings.Contains(" "+given+" ", " "+more+" ") {
		given = strings.TrimSpace(given + " " + more)
	}
	return given, family
}

// startsInCapitals reports whether capitals mark the family name, as in "DELA CRUZ Jomar".
func startsInCapitals(name string) bool {
	first, _, _ := strings.Cut(name, " ")
	return first == strings.ToUpper(first) && name != strings.ToUpper(name)
}

// note returns the row's notes, followed by the values that were not understood.
func (r *arrivalReader) note(given string) string {
	if known := r.name("given_name:known"); known != "" && !strings.EqualFold(known, given) {
		r.kept = append(r.kept, "Known as: "+known)
	}
	if note := r.texts("note"); note != "" {
		if mentionsNewLanding(note) {
			r.warn("The note “%s” may affect the landing date. Settle does not use dates from notes, so check the landing date.", spreadsheet.Short(note))
		}
		r.kept = append([]string{note}, r.kept...)
	}
	return strings.Join(r.kept, "\n")
}

// howToSave advises how to save a file without losing data.
const howToSave = "Ask for a new copy of the list, with this column formatted as text and saved as .xlsx or “CSV UTF-8”."

// name returns a name as written, or "" for a placeholder such as LNU.
func (r *reader) name(field string) string {
	s := r.text(field)
	if written.NoName(s) {
		return ""
	}
	if name, remark := cutRemark(s); remark != "" && (field == "name" || isRemark(remark)) {
		r.warn("The list gives the name as “%s”. Settle has used “%s” and added the rest to the notes.", spreadsheet.Short(s), spreadsheet.Short(name))
		s, r.kept = name, append(r.kept, "Name in the list: "+s)
	} else if moreThanAName(s) {
		r.warn("Check the name “%s”. Enter only one person’s name in each row, and put any other details in the notes.", spreadsheet.Short(s))
	}
	if written.SpoiltLetters(s) {
		r.warn("Some letters in “%s” were lost when the file was saved. %s", spreadsheet.Short(s), howToSave)
	}
	return s
}

// budget returns the person's weekly budget. An unreadable one does not reject the row.
func (r *arrivalReader) budget() core.Pence {
	if r.answer("budget_week") == "" {
		return 0
	}
	trial := r.reader
	pence, ok := trial.money("budget_week")
	if ok {
		r.remarks = trial.remarks
	} else {
		r.keep("budget_week", r.text("budget_week"))
	}
	return pence
}

// stay returns the nights that are wanted, as a length or up to the last day. A day before the landing is that of the flight.
func (r *arrivalReader) stay(at core.Instant) int {
	from := at.Date()
	if s := r.answer("nights_wanted"); s != "" {
		unit, known := r.unit("nights_wanted")
		length := wholeNumber(r.count("nights_wanted"))
		n, ok := written.Nights(length, unit, from.Time())
		if _, isLength := written.Nights(length, unit, time.Time{}); ok && !isLength && !strings.Contains(s, "(") {
			// A spreadsheet turns 4-6 weeks into 04-Jun.
			if ok = unit == written.Unsaid || unit == written.Night || s[0] > '9'; ok {
				r.warn("The length of stay “%s” looks like a date. Settle has used it as the leaving date, so the stay is "+
					"%d nights.", spreadsheet.Short(s), n)
			}
		}
		if ok && known && n >= 0 && n <= unlimitedNights {
			if n == 0 {
				r.noBed = true
				r.warn("The length of stay is 0, so a new arrival is recorded as having their own home. Settle will not ask for a bed. " +
					"For someone who is already in Settle, select “More”, then “Has their own home” on their page.")
			} else if unit == written.Unsaid && strings.Trim(s, "0123456789") == "" {
				r.warn("Settle has assumed that the length of stay “%s” is a number of nights.", s)
			}
			return n
		}
		r.keep("nights_wanted", strings.TrimSpace(s+" "+r.text("nights_wanted:unit")))
	}
	const key = LeavingDate
	if r.answer(key) == "" || !at.Valid() {
		return 0
	}
	trial := r.reader // its failure must not refuse the row
	last, ok := trial.moment(key, (from - 7).Time())
	nights := int(last.date() - from)
	if includesLastNight(r.heading(key)) {
		nights++
	}
	if !ok || nights < 0 || nights > unlimitedNights {
		r.keep("nights_wanted", r.text(key))
		return 0
	}
	return nights
}

var inTheUK = regexp.MustCompile(`^(n a |none )?(already )?((lives |living |based )?in (the )?(uk|country)|uk (based|resident))( already)?$`)

func livesHere(cell string) bool { return inTheUK.MatchString(written.Fold(cell)) }

func (r *arrivalReader) airport() string {
	said := r.text("arrival_airport")
	if livesHere(said) {
		return ""
	}
	s := strings.ToUpper(said)
	if s == "" || r.o.Airport == nil && len(s) == 3 || r.o.Airport != nil && r.o.Airport(s) {
		return s
	}
	if r.o.AirportNamed != nil {
		if code, ok := r.o.AirportNamed(said); ok {
			return code
		}
	}
	r.keep("arrival_airport", said)
	return ""
}

func (r *arrivalReader) languages() []string {
	var codes []string
	for _, name := range listed(r.text("languages")) {
		if r.o.Language != nil {
			if code, ok := r.o.Language(name); ok {
				if !slices.Contains(codes, code) {
					codes = append(codes, code)
				}
				continue
			}
		}
		r.keep("languages", name)
	}
	return codes
}

// routeWords maps keywords to routes. Some staff groups imply a route too.
var routeWords = []struct {
	word  string
	route core.Route
}{
	{"refugee", core.RouteRefugee},
	{"medical support worker", core.RouteMSW},
	{"msw", core.RouteMSW},
	{"return", core.RouteReturning},
	{"student", core.RouteStudent},
	{"domestic", core.RouteDomestic},
	{"within the uk", core.RouteDomestic},
	{"international", core.RouteInternational},
	{"overseas", core.RouteInternational},
}

var (
	refugeeWords = regexp.MustCompile(`\b(refugee|asylum seeker)s?\b`)
	routeNames   = regexp.MustCompile(`\b(refugee|medical support worker|msw|return|student|domestic|within the uk|international|overseas)\w*`)
)

func (r *arrivalReader) route(group string) core.Route {
	if affirms(cmp.Or(r.text("profession"), r.read.Title), refugeeWords) {
		return core.RouteRefugee
	}
	text := r.text("route")
	if livesHere(text) {
		return core.RouteDomestic
	}
	said, denied := withoutDenied(text, routeNames)
	if said == "" && !denied {
		said = group
	}
	for _, w := range routeWords {
		if strings.Contains(said, w.word) {
			return w.route
		}
	}
	if text != "" {
		r.keep("route", text)
	}
	return core.RouteUnknown
}

// alias returns what everyone sees instead of a name: "Nurse, 7 December, LHR".
func alias(label string, f *core.ArrivalFacts) string {
	if label == "" || !f.At.Valid() {
		return ""
	}
	s := label + ", " + f.At.Date().DayAndMonth()
	if f.Airport != "" {
		s += ", " + f.Airport
	}
	return s
}
