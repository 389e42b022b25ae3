package marketplace

import "cmp"

// Bounds on how long an organisation keeps its arrivals' details, in days.
const (
	MinRetention = 30
	MaxRetention = 3660
)

// RetentionSet says how long an organisation keeps the sealed details of its arrivals. It is attached to the system.
type RetentionSet struct {
	System ID     `cbor:"1,keyasint"`
	Org    string `cbor:"2,keyasint"`
	Days   int    `cbor:"3,keyasint"`
}

// Record implements [Attached].
func (f *RetentionSet) Record() ID { return f.System }

// Kind implements [Fact].
func (RetentionSet) Kind() string { return "org.retention_set" }

// Version implements [Fact].
func (RetentionSet) Version() uint { return 1 }

// Retention is how many days after the nights wanted an organisation keeps an arrival's details.
func (s *System) Retention(org string) int { return cmp.Or(s.retention[org], ArrivalKept) }

func (s *System) setRetention(actor Actor, m *RetentionSet) (Outcome, string) {
	switch {
	case !actor.Speaks(m.Org):
		return Void, "not_allowed"
	case !validOrgCode(m.Org), m.Days < MinRetention, m.Days > MaxRetention:
		return Void, "invalid"
	}
	if s.retention == nil {
		s.retention = map[string]int{}
	}
	s.retention[m.Org] = m.Days
	return Applied, ""
}

// SetRetention sets how long an organisation keeps its arrivals' details, by its own schedule. What is written already
// keeps its date.
type SetRetention struct {
	Org  string
	Days int
}

// Decide implements [Command].
func (c SetRetention) Decide(v View) ([]Draft, error) {
	sys := v.System()
	switch err := sys.knownOrg(c.Org); {
	case err != nil:
		return nil, err
	case !v.Actor().Speaks(c.Org):
		return nil, Errorf(NotAllowed, "Only a lead of %s or a coordinator says how long it keeps details. Ask one of them.", c.Org)
	case c.Days < MinRetention || c.Days > MaxRetention:
		return nil, Errorf(Invalid, "Give the days for which details are kept, from %d to %s.", MinRetention, thousands(MaxRetention)).On("days")
	case c.Days == sys.Retention(c.Org):
		return nil, nil
	}
	return []Draft{{Fact: &RetentionSet{System: sys.ID, Org: c.Org, Days: c.Days}}}, nil
}
