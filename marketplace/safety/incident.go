package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Kind is the type of an incident.
type Kind string

// The types.
const (
	KindSafety    Kind = "safety"
	KindBehaviour Kind = "behaviour"
	KindHome      Kind = "home"
	KindMoney     Kind = "money"
	KindOther     Kind = "other"
)

// Kinds returns the types in the order in which they are offered.
func Kinds() []Kind { return []Kind{KindSafety, KindBehaviour, KindHome, KindMoney, KindOther} }

// Label returns the type as people read it.
func (k Kind) Label() string {
	return cmp.Or(map[Kind]string{
		KindSafety: "Safety", KindBehaviour: "Behaviour", KindHome: "The home", KindMoney: "Money",
	}[k], "Something else")
}

// originReason marks an incident, or a note, that a reason for ending a booking opened.
const originReason = "reason"

// incident is a thread as the actor may read it.
type incident struct {
	*thread
	matter
	read         []*event  // the report first
	records      []core.ID // see guestRecords
	kind         Kind
	owner        core.ID
	closed       *event // nil while it is open
	ended        bool
	mistake      string // see mistakeIn
	unrecorded   bool   // it is hidden from someone whom none of its events names
	reporterOnly bool   // the actor sees their own report and whether it is closed, and nothing more
}

func (x *incident) reporter() core.ID {
	return cmp.Or(x.read[0].fields.id(fieldReporter), x.read[0].by)
}

func (x *incident) opened() core.Instant { return x.read[0].clock.Instant() }

func (x *incident) lastEvent() core.Instant { return x.read[len(x.read)-1].clock.Instant() }

// keptUntil returns the day on which the first of its events is deleted.
func (x *incident) keptUntil() core.Date {
	return slices.MinFunc(x.read, func(a, b *event) int { return cmp.Compare(a.until, b.until) }).until
}

// incidents returns those that the actor may read, oldest first.
func (d *desk) incidents() []*incident {
	type key struct{ day core.Date } // events expire
	return cached(d, key{d.today}, func() (all []*incident) {
		for _, t := range d.threads(core.NoteIncident, core.ID{}) {
			if x := d.readIncident(t); x != nil {
				all = append(all, x)
			}
		}
		return all
	})
}

// readIncident returns as much of an incident as the actor may read, or nil.
func (d *desk) readIncident(t *thread) *incident {
	x := d.decryptIncident(t)
	if x == nil {
		return nil
	}
	if d.actsFor(d.me, t.org) && !slices.Contains(x.hidden, d.me.Person) {
		return x
	}

	// Anyone else reads only their own report. A lead who has left the role no longer reads what they wrote in it.
	report := x.read[0]
	if report.by != d.me.Person {
		return nil
	}
	wroteAsLead := x.party != d.me.Person && isStaff(d.authorOf(report.entries[0]))
	if wroteAsLead && !isStaff(d.me) {
		return nil
	}
	return &incident{thread: t, matter: x.matter, records: x.records, read: x.read[:1], kind: x.kind, ended: d.ended(t, nil), reporterOnly: true}
}

// decryptIncident returns all that this computer can open, even if it must not be shown to the actor.
func (d *desk) decryptIncident(t *thread) *incident {
	if reporter := d.authorOf(t.events[0].entries[0]); d.me.Person.IsZero() || !d.actsFor(d.me, t.org) && reporter.Person != d.me.Person {
		return nil
	}
	events := d.opened(t)
	first := slices.IndexFunc(events, func(e *event) bool { return e.fields[fieldAct] == actReport })
	if first < 0 {
		return nil
	}
	report := events[first]
	x := &incident{thread: t, matter: matterIn(t.org, report.fields), read: []*event{report}, kind: Kind(report.fields[fieldKind])}
	for _, e := range events {
		if e.fields[fieldAct] != actReport && !slices.Contains(x.hidden, e.writer) {
			x.apply(e)
		}
	}
	x.mistake = d.mistakeIn(x.read)
	d.followMerges(&x.cover)
	x.party, x.records = d.merges().Kept(x.party), d.guestRecords(x.guests)
	if d.actsFor(d.me, t.org) {
		hidden := with(x.hidden, d.missedBy(x)...)
		x.hidden, x.unrecorded = hidden, len(hidden) > len(x.hidden)
	}
	return x
}

func (x *incident) apply(e *event) {
	switch e.fields[fieldAct] {
	case actClose:
		x.closed, x.ended = e, true
	case actReopen:
		x.closed, x.ended = nil, false
	}
	x.hidden, x.owner = with(x.hidden, e.ids(fieldHidden)...), cmp.Or(e.fields.id(fieldOwner), x.owner)
	x.read = append(x.read, e)
}

func (d *desk) incident(id core.ID) (*incident, error) {
	i := slices.IndexFunc(d.incidents(), func(x *incident) bool { return x.id == id })
	if i < 0 { // the same answer for an incident that is hidden from the actor
		return nil, notHere("incident")
	}
	return d.incidents()[i], nil
}

func (d *desk) canOwn(x *incident, person core.ID) bool {
	return slices.ContainsFunc(d.ableReadersOf(x), func(r reader) bool { return r.Person == person })
}

// ownerOf returns zero if nobody has taken an incident, or if its owner can no longer read it.
func (d *desk) ownerOf(x *incident) core.ID {
	if d.canOwn(x, x.owner) {
		return x.owner
	}
	return core.ID{}
}

// Incident is a problem that someone has reported.
type Incident struct {
	ID    core.ID
	Kind  Kind
	Open  bool
	Title string // "Safety incident about Hana Host"

	Person                 core.ID // the member whom it is about, if any
	Room, Booking, Pairing core.ID
	Guests                 []core.ID
	About                  string // the name of the person or room
	Involves               string // the other side and the room, if any
	AtRisk                 bool   // see [Report]

	Text       string
	ReportedBy string
	Reported   core.Instant
	KeptUntil  core.Date
	Correction string // for the reporter, after a [CorrectIncident]
	Unread     string // for the reporter, while nobody else can read it

	// ReporterOnly is set for someone who reported it and may not read the rest. The fields below are then empty.
	ReporterOnly bool
	Owner        core.ID
	OwnerName    string
	History      []IncidentStep
	Outcome      string
	Misfiled     bool // see [CorrectIncident]
	Closed       core.Instant
	Stopped      core.ID // the person or room whom it is about, while placements with them are stopped
	Readers      []Reader
	NotShared    []Reader // they appointed themselves after it was reported: see [ShareIncident]
}

// IncidentStep is something that happened after the report.
type IncidentStep struct {
	At         core.Instant
	By         string
	What, Text string // "added a note", and the note
}

// Reader is someone who can read an incident, and so can own it.
type Reader struct {
	Person core.ID
	Name   string
}

// Incidents returns those that the actor may read: the open ones first, and then the latest first.
func Incidents(v command.View) ([]Incident, error) {
	return withDesk(v, func(d *desk) ([]Incident, error) {
		var open, closed []Incident
		for _, x := range slices.Backward(d.incidents()) {
			if x.ended {
				closed = append(closed, d.describeIncident(x))
			} else {
				open = append(open, d.describeIncident(x))
			}
		}
		return append(open, closed...), nil
	})
}

// OpenIncidentsOf returns the open incidents that involve a guest, and that the actor deals with.
func OpenIncidentsOf(v command.View, guest core.ID) ([]Incident, error) {
	return withDesk(v, func(d *desk) (all []Incident, _ error) {
		for _, x := range d.incidents() {
			if !x.ended && !x.reporterOnly && slices.Contains(x.records, guest) {
				all = append(all, d.describeIncident(x))
			}
		}
		return all, nil
	})
}

// IncidentByID fails with NotFound for an incident that the actor may not read.
func IncidentByID(v command.View, id core.ID) (Incident, error) {
	return withDesk(v, func(d *desk) (Incident, error) {
		x, err := d.incident(id)
		if err != nil {
			return Incident{}, err
		}
		return d.describeIncident(x), nil
	})
}

func (d *desk) describeIncident(x *incident) Incident {
	report := x.read[0]
	described := Incident{
		ID: x.id, Kind: x.kind, Open: !x.ended, Person: x.person, Room: x.room, Booking: x.booking,
		Pairing: x.pairing, Guests: x.guests, Text: report.fields[fieldText], ReportedBy: d.personName(x.reporter()),
		Reported: x.opened(), KeptUntil: x.keptUntil(), ReporterOnly: x.reporterOnly, AtRisk: x.atRisk,
	}
	described.About, described.Involves = d.describeMatter(&x.matter)
	described.Title = x.title(described.About)
	described.Correction = correctionWords(d.toldOfCorrection(x))
	if x.reporterOnly {
		if isHeld(report) {
			described.Unread = d.nobodyCanRead(&x.matter)
		}
		return described
	}
	if described.Owner = d.ownerOf(x); !described.Owner.IsZero() {
		described.OwnerName = d.personName(described.Owner)
	}
	if x.mistake != "" {
		described.Misfiled = true
		described.Title += " (filed by mistake)"
	}
	if x.closed != nil {
		described.Outcome, described.Closed = x.closed.fields[fieldText], x.closed.clock.Instant()
	}
	if x.about == core.SideHost && len(d.stops().about(x.place())) > 0 {
		described.Stopped = x.place()
	}
	for _, e := range x.read[1:] {
		if what := d.describeAct(e); what != "" {
			described.History = append(described.History, IncidentStep{e.clock.Instant(), d.personName(e.by), what, e.fields[fieldText]})
		}
	}
	for _, r := range d.ableReadersOf(x) {
		described.Readers = append(described.Readers, Reader{r.Person, d.personName(r.Person)})
	}
	for _, r := range d.notSharedWith(x) {
		described.NotShared = append(described.NotShared, Reader{r.Person, d.personName(r.Person)})
	}
	slices.SortStableFunc(described.Readers, func(a, b Reader) int { return cmp.Compare(a.Name, b.Name) })
	return described
}

// title never says that an incident is about a guest, who may be the person at risk.
func (x *incident) title(name string) string {
	kind := map[Kind]string{
		KindSafety: "Safety incident", KindBehaviour: "Behaviour incident", KindHome: "Housing incident", KindMoney: "Money incident",
	}[x.kind]
	if kind = cmp.Or(kind, "Incident"); x.about == core.SideGuest {
		return kind + " involving " + name
	}
	return kind + " about " + name
}

func (d *desk) describeAct(e *event) string {
	if owner := e.fields.id(fieldOwner); e.fields[fieldAct] == actTake && owner != e.by {
		return "passed the incident to " + d.personName(owner)
	}
	return map[string]string{
		actNote: "added a note", actTake: "took the incident", actClose: "closed the incident", actReopen: "reopened the incident",
	}[e.fields[fieldAct]]
}

// EndedForSafety reports whether the actor can read that a booking was ended because of a safety concern.
func (Guards) EndedForSafety(v command.View, booking core.ID) (bool, error) {
	return withDesk(v, func(d *desk) (bool, error) {
		return slices.ContainsFunc(d.incidents(), func(x *incident) bool {
			return x.booking == booking && !x.reporterOnly && x.mistake == "" &&
				slices.ContainsFunc(x.read, func(e *event) bool { return e.fields[fieldOrigin] == originReason })
		}), nil
	})
}

// hasThread reports whether an incident exists, whether or not the actor can read it.
func (d *desk) hasThread(id core.ID) bool { return len(d.listed(ListIncidents, id)) > 0 }
