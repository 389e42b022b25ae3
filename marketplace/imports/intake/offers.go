package intake

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/volunteers"
)

// OfferOptions say how a table of offers is read. Volunteer is needed.
type OfferOptions struct {
	Mapping Mapping // nil: found by Understand
	Answers
	// Source distinguishes this list's references from those of other lists. The default is each row's organisation.
	Source string
	// Volunteer finds a member by name and organisation. Its error is shown to the user. See Volunteers.
	Volunteer func(name, org string) (core.ID, error)
	// Airport reports whether a three-letter code exists. If it is nil, any code is accepted.
	Airport func(code string) bool
	// AirportNamed returns the code of an airport by its code or what people call it.
	AirportNamed func(text string) (code string, ok bool)
	// Trust returns the code of an organisation by its code or what people call it; where it is nil what is written is the code.
	Trust func(text string) (code string, ok bool)
	// Language returns the code of a language by its code or English name; where it is nil what is written is the code.
	Language func(name string) (code string, ok bool)

	members *memberIndex

	// These are set for the export of a sign-up form.
	fromForm bool
	expected map[string]imports.ImportPerson
	awaited  map[string]imports.ImportPerson
	people   *Reading // of the same form, as a list of people
	primary  map[int]core.OfferKind
	allHelp  bool // each row has all the help that its volunteer offers
}

// wordsOf returns the folded words of a name in alphabetical order: "Okafor, Adaeze" is Adaeze Okafor.
func wordsOf(name string) string {
	words := strings.Fields(written.Fold(name))
	slices.Sort(words)
	return strings.Join(words, " ")
}

// volunteerFinder finds members by name, or else by a former name, ignoring case, accents and word order.
func volunteerFinder(members []query.MemberRow) func(name, org string) (core.ID, error) {
	type who struct{ name, org string }
	known, former := map[who][]core.ID{}, map[who][]core.ID{}
	for i := range members {
		m := &members[i]
		w := who{wordsOf(m.Name), m.Person.Org}
		known[w] = append(known[w], m.Person.ID)
		for _, name := range m.FormerNames {
			w.name = wordsOf(name)
			former[w] = slices.Compact(append(former[w], m.Person.ID))
		}
	}
	return func(name, org string) (core.ID, error) {
		w := who{wordsOf(name), org}
		switch ids := firstFound(known[w], former[w]); len(ids) {
		case 0:
			return core.ID{}, invalid("There is no member called %q at %s. Import this list as “hosts and "+
				"volunteers” first, then import it again to add the offers.", spreadsheet.Short(name), spreadsheet.Short(org))
		case 1:
			return ids[0], nil
		default:
			return core.ID{}, invalid("%d people at %s are called %q. Add a column of email addresses to show which "+
				"person you mean.", len(ids), spreadsheet.Short(org), spreadsheet.Short(name))
		}
	}
}

// PlanOffers plans an import of offers with a dry run, and changes nothing.
func PlanOffers(ctx context.Context, store Store, t *Table, o OfferOptions) (*Plan, error) {
	read, err := readingFor(t, OfferColumns, o.Mapping, o.Answers)
	if err != nil {
		return nil, err
	}
	if o.members, err = indexMembers(ctx, store); err != nil {
		return nil, err
	}
	if o.fromForm = o.fromForm || read.says("email"); o.fromForm {
		if column, ok := read.Mapping["kind"]; ok && read.all["kind"] == "" {
			o.allHelp, o.primary, t = asksForAllHelp(t, column), primaryKinds(t, column), oneOfferARow(t, column)
		}
	}
	own, err := ownRecords(ctx, store, t, read, command.View.Offer)
	if err != nil {
		return nil, err
	}
	p, latest := newPlan(t, read, OfferColumns), latestTicks{}
	p.AnswerIDs, p.isOwnExport = o.fromForm && read.numbersRows(t), len(own) > 0
	err = p.gather(ctx, store, "offer", func(source *Row) (*reader, command.Command, [16]byte) {
		r := &offerReader{newReader(t, read, OfferColumns, source), o}
		c := r.offer()
		if offer := own[source.Line]; offer != nil {
			if c.Offer = offer.ID; offer.State == core.OfferClosed {
				r.leftOut = noLongerOffered
			}
		}
		latest.add(r, &c.Facts)
		return &r.reader, c, c.Facts.Import
	})
	if err == nil {
		err = p.closeUnticked(ctx, store, latest)
	}
	if err != nil {
		return nil, err
	}
	return p, nil
}

type offerReader struct {
	reader
	o OfferOptions
}

func (r *offerReader) offer() imports.ImportOffer {
	org := r.org("trust_ods", r.o.Org, r.o.Trust)
	volunteer, theirOrg := r.volunteer(r.o.members.orgOf(&r.reader, r.volunteerName(), org))
	if r.person = r.volunteerName(); r.o.fromForm && r.reason == "" && r.leftOut == "" {
		r.noteAnswerer(volunteer, theirOrg)
	}
	kind := r.kind()
	f := core.OfferFacts{
		Kind: kind, Org: theirOrg, Volunteer: volunteer, Days: r.days(), Capacity: r.capacity(kind),
		Languages: r.languages(), Outcodes: r.outcodes(), Airports: r.airports(),
		Import: r.referenceKey(core.AggregateOffer, r.o.Source, org, r.text("ref")),
	}
	f.From, f.Until = r.dates("until")
	if r.o.fromForm {
		r.signUp(&f)
	}
	note := strings.TrimSpace(r.texts("note"))
	title := r.title()
	if kind := r.text("kind"); volunteers.IsConfidentialHelp(kind) || volunteers.IsConfidentialHelp(title) {
		r.warn(useDirectory, spreadsheet.Short(cmp.Or(title, kind)))
		if mayBePersonal(kind) {
			kind = "Confidential help"
		}
		if !volunteers.IsConfidentialHelp(title) {
			title = strings.TrimSuffix(kind+": "+title, ": ")
		}
	}
	if typed := title + "\n" + note; guests.HideContacts(typed) != typed { // here too, so that a row is compared with what was saved
		title, note = guests.HideContacts(title), guests.HideContacts(note)
		r.warn("Settle has left phone numbers and email addresses out of this offer, because leads at every trust can read it.")
	}
	awaited, waits := r.o.awaited[r.who(volunteer, org)]
	if waits {
		r.warn("Saving this offer gives your coordinator a task to add %s. You do not need to forward the email.", spreadsheet.Short(awaited.Name))
	}
	return imports.ImportOffer{Facts: f, Title: title, Note: note, Awaited: awaited}
}

const useDirectory = "“%s” is confidential help, but a match is stored on every lead’s computer. " +
	"Add it to the Directory so that people can get in touch themselves."

// kindWords maps keywords to kinds of offer, in addition to the kinds' names and labels.
var kindWords = []struct {
	word string
	kind core.OfferKind
}{
	{"pickup", core.OfferPickup},
	{"pick up", core.OfferPickup},
	{"airport", core.OfferPickup},
	{"lift", core.OfferPickup},
	{"buddy", core.OfferBuddy},
	{"mentor", core.OfferMentor},
	{"coach", core.OfferCoach},
	{"tour", core.OfferTour},
	{"bank", core.OfferBank},
	{"gp", core.OfferGP},
	{"doctor", core.OfferGP},
	{"sim", core.OfferSIM},
	{"school", core.OfferSchool},
	{"worship", core.OfferWorship},
	{"church", core.OfferWorship},
	{"mosque", core.OfferWorship},
	{"transport", core.OfferTransport},
	{"bus", core.OfferTransport},
	{"dialect", core.OfferDialect},
	{"other", core.OfferOther},
	{"something else", core.OfferOther},
	{"ni", core.OfferNI},
	{"nino", core.OfferNI},
	{"national insurance", core.OfferNI},
	{"shop", core.OfferShopping},
	{"shopping", core.OfferShopping},
	{"family", core.OfferFamily},
	{"families", core.OfferFamily},
	{"key", core.OfferKeys},
	{"first evening", core.OfferKeys},
	{"kit", core.OfferKit},
	{"starter pack", core.OfferKit},
	{"exam", core.OfferExam},
	{"osce", core.OfferExam},
	{"plab", core.OfferExam},
	{"housing", core.OfferHousing},
	{"finding a home", core.OfferHousing},
	{"finding a flat", core.OfferHousing},
	{"finding a house", core.OfferHousing},
	{"flat hunt", core.OfferHousing},
	{"house hunt", core.OfferHousing},
}

// helpNames finds kindWords, with "airport pickups" as one name.
var helpNames = func() *regexp.Regexp {
	var all []string
	for _, w := range kindWords {
		all = append(all, w.word)
	}
	return regexp.MustCompile(`\b(airport )?(` + strings.Join(all, "|") + `)(s|ing)?\b`)
}()

// offerKind returns the kind of help that a text offers.
func offerKind(s string) (core.OfferKind, bool) {
	if kind, ok := kindNamed(s); !ok {
		return kind, false
	}
	said, _ := withoutDenied(s, helpNames)
	return kindNamed(said)
}

// kindNamed returns the first kind of help that a text names, even to refuse it.
func kindNamed(s string) (core.OfferKind, bool) {
	said := " " + written.Fold(s) + " "
	for _, w := range kindWords {
		if strings.Contains(said, " "+w.word+" ") || strings.Contains(said, " "+w.word+"s ") || strings.Contains(said, " "+w.word+"ing ") {
			return w.kind, true
		}
	}
	if showsAround.MatchString(said) {
		return core.OfferTour, true
	}
	return core.OfferOther, false
}

func (r *offerReader) kind() core.OfferKind {
	s := r.needed("kind")
	if kind, ok := offerKind(s); ok {
		for _, part := range listed(s) {
			if other, ok := offerKind(part); ok && other != kind {
				r.warn("“%s” lists more than one type of help. Settle has only used “%s”. "+
					"Add a separate row for each of the others.", spreadsheet.Short(s), kind.Label())
				break
			}
		}
		return kind
	}
	if isWelcomeEvent(s) {
		return core.OfferTour
	}
	if namesOtherHelp(s) {
		r.warn("Settle has recorded “%s” as “%s”. Leads at every trust can read the title of an offer.", s, core.OfferOther.Label())
		return core.OfferOther
	}
	var names []string
	for _, k := range core.OfferKinds() {
		names = append(names, k.String())
	}
	if volunteers.IsConfidentialHelp(s) {
		r.fail("kind", useDirectory, spreadsheet.Short(s))
	} else if s != "" {
		r.fail("kind", "%q is not a type of help that Settle recognises. Use one of these: %s.", spreadsheet.Short(s), strings.Join(names, ", "))
	}
	return core.OfferOther
}

func (r *offerReader) volunteerName() string {
	return cmp.Or(strings.TrimSpace(r.text("volunteer:given")+" "+r.text("volunteer:family")), r.text("volunteer"))
}

// volunteer returns the row's member and their organisation.
func (r *offerReader) volunteer(org string) (core.ID, string) {
	name := r.volunteerName()
	given, family := written.Person(name)
	if r.leftOut = r.o.members.whyErased(given+" "+family, org, r.memberEmail()); r.leftOut != "" {
		return core.ID{}, org
	}
	if r.o.fromForm {
		if id, theirs, ok := r.byEmail(given+" "+family, org); ok {
			return id, theirs
		}
	}
	if name == "" {
		r.needed("volunteer")
	}
	if name == "" || org == "" {
		return core.ID{}, org
	}
	id, err := r.o.Volunteer(name, org)
	if err != nil { // without a title such as Dr
		if plain, wrong := r.o.Volunteer(given+" "+family, org); wrong == nil {
			return plain, org
		}
	}
	if err != nil {
		r.fail("volunteer", "%s", core.Sentence(err))
	}
	return id, org
}

func (r *offerReader) languages() []string {
	var codes []string
	for _, name := range listed(r.text("languages")) {
		code, ok := strings.ToLower(name), true
		if r.o.Language != nil {
			code, ok = r.o.Language(name)
		}
		if !ok {
			r.fail("languages", "Settle does not recognise the language %q. Enter a name or code, like “Malayalam” or "+
				"“ml”, or leave the cell empty.", spreadsheet.Short(name))
		}
		codes = append(codes, code)
	}
	return codes
}

func (r *offerReader) outcodes() []string {
	var codes []string
	for _, s := range listed(r.filledIn("outcodes")) {
		out, ok := outcodeIn(s)
		if !ok {
			r.fail("outcodes", "%q is not a postcode. Enter the first part of each postcode, like GU1, GU2.", spreadsheet.Short(s))
			return nil
		}
		codes = append(codes, out)
	}
	return codes
}

func (r *offerReader) airports() []string {
	var codes []string
	for _, s := range listed(r.filledIn("airports")) {
		code := strings.ToUpper(s)
		if r.o.AirportNamed != nil {
			if named, ok := r.o.AirportNamed(s); ok {
				code = named
			}
		}
		if len(code) != 3 || r.o.Airport != nil && !r.o.Airport(code) {
			r.fail("airports", "Settle does not recognise the airport %q. Enter its 3-letter code, such as LHR.", spreadsheet.Short(s))
		}
		codes = append(codes, code)
	}
	return codes
}

// weekdays are the prefixes of the days' names.
var weekdays = []string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}

// days reads "Mon, Wed", "Monday to Friday", "weekends" or "any day"; none is any.
func (r *offerReader) days() core.Weekdays {
	said := r.text("days")
	all, unknown := daysListed(said)
	if unknown != "" {
		r.fail("days", "%q is not a day of the week. Enter days like “Mon, Wed” or “Mon to Fri”. "+
			"Leave the cell empty if any day is suitable.", spreadsheet.Short(unknown))
	}
	if hasWord(foldedWords(said), timesOfDay) {
		r.warn("Settle has only used the days in “%s”. An offer does not have a time of day.", spreadsheet.Short(said))
	}
	if all == 0x7f {
		return 0 // any
	}
	return all
}

// daysListed returns the days in a cell, or the first part of it that names none.
func daysListed(cell string) (all core.Weekdays, unknown string) {
	for _, part := range strings.FieldsFunc(cell, func(c rune) bool { return strings.ContainsRune(",;/|&\n", c) }) {
		days, ok := daysIn(written.Fold(through.Replace(part)))
		if !ok {
			return 0, part
		}
		all |= days
	}
	return all, ""
}

var timesOfDay = wordSet("morning afternoon evening daytime")

var through = strings.NewReplacer("-", " to ", "–", " to ")

func daysIn(said string) (all core.Weekdays, ok bool) {
	switch strings.TrimSuffix(said, "s") {
	case "any", "any day", "any time", "anytime", "every day", "all", "all day", "always", "daily", "flexible", "whenever":
		return 0x7f, true
	case "working day":
		return 0x1f, true
	}
	first, toward := -1, false
	for word := range strings.FieldsSeq(said) {
		if word == "to" || word == "until" {
			toward = true
			continue
		}
		switch singular := strings.TrimSuffix(word, "s"); {
		case word == "and", timesOfDay[singular] && all != 0: // "Evenings and weekends" means more than weekends
			continue
		case singular == "weekday":
			all |= 0x1f
			continue
		case singular == "weekend":
			all |= 0x60
			continue
		}
		day := -1
		for i, w := range weekdays {
			if strings.HasPrefix(word, w) && !strings.HasPrefix(word, "month") {
				day = i
			}
		}
		if day < 0 {
			return 0, false
		}
		all |= 1 << day
		if toward && first >= 0 {
			for i := first; i != day; i = (i + 1) % len(weekdays) {
				all |= 1 << i
			}
		}
		first, toward = day, false
	}
	return all, all != 0 && !toward
}
