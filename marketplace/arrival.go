package marketplace

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// ArrivalKept is the default number of days for which an arrival's names and contacts are kept. An organisation can
// change it with [SetRetention]. No law sets it.
const ArrivalKept = 730

// PersonalOf reads a [Personal] from opened fields.
func PersonalOf(fields map[Field]string) Personal {
	var p Personal
	for _, f := range p.texts() {
		*f.text = fields[f.field]
	}
	return p
}

func (p Personal) fields() (map[Field]string, error) {
	var texts []fieldText
	for _, f := range p.texts() {
		texts = append(texts, fieldText{f.name, *f.text, f.most, f.field})
	}
	fields, err := tidyAll(texts...)
	if err == nil {
		// Always present, so that readers can distinguish an empty part from one that they cannot open.
		fields[FieldGivenName] += ""
	}
	return fields, err
}

// private returns the private part of an arrival: the alias for all, the rest for the leads of its organisation.
func (f *ArrivalFacts) private(alias string, fields map[Field]string) Private {
	return Private{
		Text: map[Field]string{FieldAlias: alias},
		Seal: []Seal{{
			Class:  ClassB,
			To:     []Audience{{Ring: RingLeads, Org: f.Org}, {Ring: RingRecovery, Org: f.Org}},
			Fields: fields,
		}},
	}
}

// Alias returns the default text that everyone sees instead of a name: "Nurse, 7 December, LHR". It uses only unsealed
// facts.
func (f *ArrivalFacts) Alias() string {
	group := strings.ToUpper(f.Group)
	if len(group) > 3 { // a word, not an abbreviation
		group = group[:1] + f.Group[1:]
	}
	alias := fmt.Sprintf("%s, %s", group, f.At.Date().DayAndMonth())
	if f.Airport != "" {
		alias += ", " + f.Airport
	}
	return alias
}

func (f *ArrivalFacts) keptUntil(sys *System) Date {
	return min(f.At.Date()+Date(f.Nights+sys.Retention(f.Org)), MaxDate)
}

// ExpiredBy reports whether names and contacts that are saved with these facts are no longer kept on a day.
func (f *ArrivalFacts) ExpiredBy(sys *System, day Date) bool { return f.keptUntil(sys) < day }

const (
	groupRefugee = "refugee"
	groupOther   = "other"
)

// PlainGroup returns the staff group that is stored unsealed, and so used in reports, for a group.
func PlainGroup(group string) string {
	if group == groupRefugee {
		return groupOther
	}
	return group
}

// SealedGroup returns the staff group within opened fields; empty where it is plain.
func SealedGroup(opened map[Field]string) string {
	_, group, _ := strings.Cut(opened[FieldRoute], " ")
	return group
}

// NeedsOf returns the needs within opened fields; none where they do not parse.
func NeedsOf(opened map[Field]string) Needs {
	n, err := strconv.ParseUint(opened[FieldNeeds], 10, 16)
	if err != nil {
		return 0
	}
	return Needs(n)
}

func (n Needs) field() string { return strconv.Itoa(int(n)) }

// Unsealed returns the facts merged with their sealed values from opened.
func (f ArrivalFacts) Unsealed(opened map[Field]string) ArrivalFacts {
	f.Needs |= NeedsOf(opened)
	if codes := strings.SplitN(opened[FieldLanguages], ",", maxLanguages+1); len(f.Languages) == 0 && validLanguages(codes) {
		f.Languages = codes
	}
	route, _, _ := strings.Cut(opened[FieldRoute], " ")
	if n, err := strconv.ParseUint(route, 10, 8); err == nil {
		f.Route = cmp.Or(f.Route, Route(n))
	}
	if group := SealedGroup(opened); PlainGroup(group) == f.Group {
		f.Group = group
	}
	return f
}

// seal moves the sensitive facts into fields and returns the rest. plain and opened are the previous record. Unchanged
// values stay where they are, even unsealed: moving one would count as an edit and could undo a colleague's.
func (f ArrivalFacts) seal(fields map[Field]string, plain ArrivalFacts, opened map[Field]string) ArrivalFacts {
	was := plain.Unsealed(opened)
	for _, field := range []Field{FieldNeeds, FieldLanguages, FieldRoute} {
		if text, ok := opened[field]; ok {
			fields[field] = text
		}
	}
	if f.Needs != was.Needs {
		plain.Needs, fields[FieldNeeds] = 0, f.Needs.field()
	}
	if !slices.Equal(f.Languages, was.Languages) {
		plain.Languages, fields[FieldLanguages] = nil, strings.Join(f.Languages, ",")
	}
	if refugee := f.Group == groupRefugee; f.Route != was.Route || refugee != (was.Group == groupRefugee) {
		plain.Route, fields[FieldRoute] = RouteUnknown, strconv.Itoa(int(f.Route))
		if refugee {
			fields[FieldRoute] += " " + f.Group
		}
		if f.Route == RouteDomestic { // every computer works out who needs a pickup
			plain.Route = f.Route
		}
	}
	if f.Group != plain.Group {
		f.Group = PlainGroup(f.Group)
	}
	f.Needs, f.Languages, f.Route = plain.Needs, plain.Languages, plain.Route
	return f
}

// keepSealed fills in the sealed values wherever f equals the plain facts.
func (f *ArrivalFacts) keepSealed(plain ArrivalFacts, opened map[Field]string) {
	whole := plain.Unsealed(opened)
	f.Needs, f.Route, f.Group = rebase(whole.Needs, plain.Needs, f.Needs), rebase(whole.Route, plain.Route, f.Route), rebase(whole.Group, plain.Group, f.Group)
	if slices.Equal(f.Languages, plain.Languages) {
		f.Languages = whole.Languages
	}
}

// ArrivalFilter restricts a list of arrivals.
type ArrivalFilter struct {
	Org        string
	From, To   Date // of the arrival, To exclusive
	Within7    bool // what [Today.ArrivingIn7] counts: landing within seven days from now, for the person's organisation
	EveryOrg   bool // with Within7: not only the person's organisation
	WithoutBed bool
	Closed     bool // also closed ones
	Text       string
	Offset     int
	Limit      int
	Sort       string // "at" (default), "name", "bed", "group"
	Desc       bool

	Lead      ID     // see [Arrival.Lead]
	Manager   string // words in their manager's name
	OrManager bool   // Text also finds people by their manager's name

	NeedsBed bool // WithoutBed, but not someone who has landed and whom Home no longer counts
}

// ArrivalRow is an arrival in the cohort grid.
type ArrivalRow struct {
	Arrival   ID
	Name      string // given and family name where they may be opened, else the alias
	Alias     string
	Org       string
	Site      string
	Group     string
	Route     Route
	At        Instant
	Airport   string
	Nights    int
	Needs     Needs
	Budget    Pence
	Closed    bool
	Booking   ID // the most certain booking; zero if there is no bed
	BedState  BookingState
	BedFrom   Date // the booking's first night
	BedRoom   ID
	BedTitle  string
	Pickup    PairingState
	HasPickup bool
	HasBuddy  bool
	Buddy     PairingState
	Ref       string
	JoinedTo  ID       // see [Arrival]
	Personal  Personal // empty where this device cannot open it

	BedGap, PickupGap           Gap  // the worst that shows now; Kind is zero where none does
	BedArranged, PickupArranged bool // outside Settle, for some of the nights or for the landing
	OwnHome                     bool // so they need no bed, and have no booking

	Traceable bool // see [TraceWarning]
	Reported  bool // the reader can see an open safety incident about this guest
}

// ArrivalDetail is an arrival's page.
type ArrivalDetail struct {
	ArrivalRow
	Given, Family string
	Email, Phone  string
	Flight        string
	Terminal      string
	Note          string
	Languages     []string
	Bookings      []BookingRow
	Pairings      []PairingRow
	Mine          bool
	Erased        bool
	Tasks         []Task // one for each gap that shows now
	Arranged      []Arrangement
	Home          NextHome

	MovingTo  string // the organisation of a move that is waiting for a coordinator's computer
	MovedAway bool   // from the user's organisation

	Addresses  map[Ref]string // of the beds in Arranged, where they were entered and can be read
	BedsToBook []Range        // those that a stop delayed, which can now be booked without notice
}

// KnownArrival holds the readable values by which an import recognises an existing arrival.
type KnownArrival struct {
	Arrival  ID
	Org      string
	At       Instant
	Import   [16]byte // the key of the list that it came from; zero for none
	Closed   bool
	Reason   Reason // why it is closed
	Personal Personal
	Sealed   bool // names and contacts are here and sealed for others
	JoinedTo ID   // see [Arrival]
	Erased   bool // on request, and not by undoing an import

	traces string // see [KnownArrival.HadName]
}
