package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The origins of an event that closes an incident as a mistake. Older versions see an ordinary outcome.
const (
	originMisfiled = "misfiled"
	originRefiled  = "refiled" // and there is a new incident in its place
)

// CorrectIncident records that an incident was filed on the wrong person or booking. The report stays, closed, and no
// longer counts against them unless it is reopened. No stop is lifted.
//
// If the right booking, match or person is given, the report is recorded again as a new incident, because that has
// other readers. As in [Report], it may stop placements.
type CorrectIncident struct {
	Incident                 core.ID
	Booking, Pairing, Person core.ID // at most one
	AboutGuest               bool
	Text                     string // why
	AtRisk                   bool   // as in [Report]; the first report's mark was about someone else
}

// Decide implements [command.Command].
func (c CorrectIncident) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		x, err := d.change(c.Incident)
		switch {
		case err != nil:
			return err
		case !d.isCoordinator():
			return errMayNotCorrect
		case x.mistake != "":
			return core.Errorf(core.Refused, "This incident has already been corrected. If that was wrong, reopen it first.")
		}
		why, err := checkText("reason for the correction", c.Text)
		if err != nil {
			return err
		}
		closing := fields{
			fieldAct: actClose, fieldOrigin: originMisfiled, fieldOwner: idLines(d.me.Person),
			fieldText: "Filed on the wrong person or booking. " + why,
		}
		wrong := *x // x is cached
		accused := false
		if len(ids(c.Booking, c.Pairing, c.Person)) > 0 {
			right, err := c.matter(d, x)
			if err != nil {
				return err
			}
			d.refile(x, right)
			closing[fieldOrigin], closing[fieldHidden] = originRefiled, idLines(right.hidden...)
			wrong.hidden = with(x.hidden, right.hidden...)
			wrong.guests = with(x.guests, right.guests...) // the reason may say where they are
			accused = right.about == core.SideHost && slices.Contains(right.hidden, x.reporter())
		}
		d.addEvent(&wrong, closing)
		if !accused { // nobody is told of a report about their own household
			d.tellReporter(&wrong, closing[fieldOrigin])
		}
		return nil
	})
}

var errMayNotCorrect = core.Errorf(core.NotAllowed, "Only a coordinator who is not involved can correct an incident. "+
	"Ask one of them.")

func (c CorrectIncident) matter(d *desk, x *incident) (matter, error) {
	m, err := Report{Booking: c.Booking, Pairing: c.Pairing, Person: c.Person, AboutGuest: c.AboutGuest, AtRisk: c.AtRisk}.matter(d)
	if len(m.guests) == 0 { // only the person was wrong
		m.guests, m.org = x.guests, x.thread.org
	}
	sameAgreement := !c.Person.IsZero() || m.booking == x.booking && m.pairing == x.pairing
	switch {
	case err != nil:
		return m, err
	case slices.Contains(m.hidden, d.me.Person):
		return m, errMayNotCorrect
	case sameAgreement && m.about == x.about && m.place() == x.place() && slices.Equal(m.guests, x.guests):
		return m, core.Errorf(core.Invalid, "The incident is already about them. Choose another person or booking.")
	}
	return m, nil
}

func (d *desk) refile(x *incident, m matter) {
	content := m.content(x.kind, x.read[0].fields[fieldText]+"\n\nThis was first reported on "+x.opened().Date().Long()+
		", and filed on the wrong person or booking. Any earlier notes are on that incident.")
	content[fieldReporter] = idLines(x.reporter())
	d.openIncident(core.ID{}, m, content)
}

// tellReporter drafts the only note that a host or volunteer can read about their report. It names nobody and gives no reason.
func (d *desk) tellReporter(x *incident, origin string) {
	reporter := reader{Actor: core.Actor{Person: x.reporter()}}
	for id, device := range d.sys.Devices {
		if device.Person == reporter.Person && !device.Revoked {
			reporter.devices = append(reporter.devices, id)
		}
	}
	reporter.computers = len(reporter.devices)
	others := slices.DeleteFunc(d.readersOf(x.thread), func(r reader) bool { return r.Person == reporter.Person })
	hidden := slices.DeleteFunc(slices.Clone(x.hidden), func(id core.ID) bool { return id == reporter.Person })
	fact := core.LeadsNoted{Topic: x.topic, Org: x.thread.org, Thread: x.id, Until: max(x.keptUntil(), d.keptUntil(x.thread.org))}
	d.write(fact, append([]reader{reporter}, others...), hidden, fields{fieldAct: actTell, fieldOrigin: origin})
}

// toldOfCorrection returns that note if it is for the actor, unless the incident has been reopened since.
func (d *desk) toldOfCorrection(x *incident) *event {
	for _, e := range slices.Backward(x.events) {
		switch {
		case x.reporter() != d.me.Person, factOf(e.entries[0]).Open == core.SwitchOn:
			return nil
		case e.fields[fieldAct] == actTell && e.by != d.me.Person:
			return e
		}
	}
	return nil
}

func correctionWords(told *event) string {
	const found = "A coordinator found that your report was filed on the wrong person or booking. "
	switch {
	case told == nil:
		return ""
	case told.fields[fieldOrigin] == originRefiled:
		return found + "They have filed it again, so you do not need to repeat it."
	}
	return found + "They have closed it. If you are still worried, report the problem again or speak to a coordinator."
}

// correctedReports returns the actor's own reports that were corrected recently.
func (d *desk) correctedReports() (all []Incident) {
	for _, x := range d.incidents() {
		if told := d.toldOfCorrection(x); told != nil && d.now < told.clock.Instant()+newsDays*day {
			all = append(all, d.describeIncident(x))
		}
	}
	return all
}

// mistakeIn returns the origin of a coordinator's correction that has not been undone by reopening the incident.
func (d *desk) mistakeIn(events []*event) (origin string) {
	for _, e := range events {
		switch {
		case e.fields[fieldAct] == actReopen:
			origin = ""
		case e.isCorrection() && d.hasCoordinated(e.by):
			origin = e.fields[fieldOrigin]
		}
	}
	return origin
}

func (x *incident) latestCorrection() (id core.ID) {
	for _, e := range x.read {
		if e.isCorrection() {
			id = e.id
		}
	}
	return id
}

func (e *event) isCorrection() bool {
	return e.fields[fieldAct] == actClose && (e.fields[fieldOrigin] == originMisfiled || e.fields[fieldOrigin] == originRefiled)
}

// isMisfiled reports whether answers raised an incident that was filed by mistake. Nothing links the two, except that
// one command wrote both.
func (d *desk) isMisfiled(said Answers, answered *event) bool {
	raised := func(e *event) bool {
		together := e.by == answered.by && answered.clock <= e.clock && e.clock.Instant() <= answered.clock.Instant()+1
		return together && (e.fields[fieldAct] == actReport || e.fields[fieldAct] == actNote)
	}
	return said.Safe == core.WishNo && slices.ContainsFunc(d.incidents(), func(x *incident) bool {
		return x.mistake != "" && x.booking == said.Booking && x.about == otherSide(said.From) && slices.ContainsFunc(x.read, raised)
	})
}
