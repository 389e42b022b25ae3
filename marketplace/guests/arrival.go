package guests

import (
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// PersonalOf reads a [core.Personal] from opened fields.
func PersonalOf(fields map[core.Field]string) core.Personal {
	var p core.Personal
	for _, f := range p.Texts() {
		*f.Text = fields[f.Field]
	}
	return p
}

// Fields checks a guest's details, and returns them as fields to seal.
func Fields(p core.Personal) (map[core.Field]string, error) {
	var texts []command.FieldText
	for _, f := range p.Texts() {
		texts = append(texts, command.FieldText{f.Name, *f.Text, f.Most, f.Field})
	}
	fields, err := command.TidyAll(texts...)
	if err == nil {
		// Always present, so that readers can distinguish an empty part from one that they cannot open.
		fields[core.FieldGivenName] += ""
	}
	return fields, err
}

// Private returns the private part of an arrival: the alias for all, the rest for the leads of its organisation.
func Private(f *core.ArrivalFacts, alias string, fields map[core.Field]string) core.Private {
	return core.Private{
		Text: map[core.Field]string{core.FieldAlias: alias},
		Seal: []core.Seal{{
			Class:  core.ClassB,
			To:     []core.Audience{{Ring: core.RingLeads, Org: f.Org}, {Ring: core.RingRecovery, Org: f.Org}},
			Fields: fields,
		}},
	}
}

// Field returns needs as they are stored in [core.FieldNeeds].
func Field(n core.Needs) string { return strconv.Itoa(int(n)) }

// Seal moves the sensitive facts into fields and returns the rest. plain and opened are the previous record. Unchanged
// values stay where they are, even unsealed: moving one would count as an edit and could undo a colleague's.
func Seal(f core.ArrivalFacts, fields map[core.Field]string, plain core.ArrivalFacts, opened map[core.Field]string) core.ArrivalFacts {
	was := plain.Unsealed(opened)
	for _, field := range []core.Field{core.FieldNeeds, core.FieldLanguages, core.FieldRoute} {
		if text, ok := opened[field]; ok {
			fields[field] = text
		}
	}
	if f.Needs != was.Needs {
		plain.Needs, fields[core.FieldNeeds] = 0, Field(f.Needs)
	}
	if !slices.Equal(f.Languages, was.Languages) {
		plain.Languages, fields[core.FieldLanguages] = nil, strings.Join(f.Languages, ",")
	}
	if refugee := f.Group == core.GroupRefugee; f.Route != was.Route || refugee != (was.Group == core.GroupRefugee) {
		plain.Route, fields[core.FieldRoute] = core.RouteUnknown, strconv.Itoa(int(f.Route))
		if refugee {
			fields[core.FieldRoute] += " " + f.Group
		}
		if f.Route == core.RouteDomestic { // every computer works out who needs a pickup
			plain.Route = f.Route
		}
	}
	if f.Group != plain.Group {
		f.Group = core.PlainGroup(f.Group)
	}
	f.Needs, f.Languages, f.Route = plain.Needs, plain.Languages, plain.Route
	return f
}

// KeepSealed fills in the sealed values wherever f equals the plain facts.
func KeepSealed(f *core.ArrivalFacts, plain core.ArrivalFacts, opened map[core.Field]string) {
	whole := plain.Unsealed(opened)
	f.Needs, f.Route, f.Group = core.Rebase(whole.Needs, plain.Needs, f.Needs), core.Rebase(whole.Route, plain.Route, f.Route), core.Rebase(whole.Group, plain.Group, f.Group)
	if slices.Equal(f.Languages, plain.Languages) {
		f.Languages = whole.Languages
	}
}

// ArrivalFilter restricts a list of arrivals.
type ArrivalFilter struct {
	Org        string
	From, To   core.Date // of the arrival, To exclusive
	Within7    bool      // what [query.Today.ArrivingIn7] counts: landing within seven days from now, for the person's organisation
	EveryOrg   bool      // with Within7: not only the person's organisation
	WithoutBed bool
	Closed     bool // also closed ones
	Text       string
	Offset     int
	Limit      int
	Sort       string // "at" (default), "name", "bed", "group"
	Desc       bool

	Lead      core.ID // see [core.Arrival.Lead]
	Manager   string  // words in their manager's name
	OrManager bool    // Text also finds people by their manager's name

	NeedsBed bool // WithoutBed, but not someone who has landed and whom Home no longer counts
}

// ArrivalRow is an arrival in the cohort grid.
type ArrivalRow struct {
	Arrival   core.ID
	Name      string // given and family name where they may be opened, else the alias
	Alias     string
	Org       string
	Site      string
	Group     string
	Route     core.Route
	At        core.Instant
	Airport   string
	Nights    int
	Needs     core.Needs
	Budget    core.Pence
	Closed    bool
	Booking   core.ID // the most certain booking; zero if there is no bed
	BedState  core.BookingState
	BedFrom   core.Date // the booking's first night
	BedRoom   core.ID
	BedTitle  string
	Pickup    core.PairingState
	HasPickup bool
	HasBuddy  bool
	Buddy     core.PairingState
	Ref       string
	JoinedTo  core.ID       // see [core.Arrival]
	Personal  core.Personal // empty where this device cannot open it

	BedGap, PickupGap           command.Gap // the worst that shows now; Kind is zero where none does
	BedArranged, PickupArranged bool        // outside Settle, for some of the nights or for the landing
	OwnHome                     bool        // so they need no bed, and have no booking

	Traceable bool // see [bookings.TraceWarning]
	Reported  bool // the reader can see an open safety incident about this guest
}
