package storetest

import (
	"testing"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// Scheme is a new system with a coordinator at RA2, and a lead at RXX who cannot add members.
type Scheme struct {
	World
	Coordinator, Lead *Computer
}

// NewScheme sets one up.
func NewScheme(t *testing.T, now time.Time) *Scheme {
	t.Helper()
	s := &Scheme{World: World{T: t, Now: now, Tick: time.Second}}
	f := markettest.Founding(marketplace.DateOf(now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.Coordinator = s.Add(sqlite.Found(t.Context(), t.TempDir(), founding, s.Options()))
	s.Lead = s.Invite(s.Coordinator, marketplace.InvitePerson{Name: "Megan Price", Org: "RXX", Roles: marketplace.RoleLead})
	return s
}

// As returns a computer's user, and a way to run and share their commands, for a desk.
func (s *Scheme) As(c *Computer) (marketplace.Me, func(marketplace.Command) (marketplace.Receipt, error)) {
	return marketplace.Me{Actor: c.Actor}, func(command marketplace.Command) (marketplace.Receipt, error) {
		defer s.Share()
		s.Now = s.Now.Add(s.Tick)
		return c.Do(s.T.Context(), command)
	}
}
