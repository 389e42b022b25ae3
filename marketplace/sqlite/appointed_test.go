package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func (h *placement) shareWith(more ...*sqlite.Store) {
	for range 2 {
		for _, s := range more {
			even(h.t, h.coordinator, s)
		}
		h.share()
	}
}

func (h *placement) confides(field m.Field, text string) {
	do(h.t, h.lead, m.RecordAnswers{Arrival: h.guest, Texts: map[m.Field]string{field: text}})
}

func (h *placement) answer(s *sqlite.Store, field m.Field) string {
	return sure(s.Journey(h.t.Context(), h.guest)).Answers.Texts[field]
}

func TestWhoAppointsThemselvesGetsNoEarlierConfidences(t *testing.T) {
	asLead := func(h *placement, s *sqlite.Store) m.Command {
		return m.ChangeRoles{Person: person(h.t, s), Org: "RXX", Roles: m.RoleRegistrar | m.RoleLead}
	}
	asPastoral := func(h *placement, s *sqlite.Store) m.Command {
		return m.NameTeam{Arrival: h.guest, Role: m.TeamPastoral, Person: person(h.t, s)}
	}
	for name, c := range map[string]struct {
		roles     m.Roles
		appoint   func(*placement, *sqlite.Store)
		automatic bool
	}{
		"names herself pastoral":   {m.RoleCoordinator, func(h *placement, s *sqlite.Store) { do(h.t, s, asPastoral(h, s)) }, false},
		"makes himself a lead":     {m.RoleRegistrar, func(h *placement, s *sqlite.Store) { do(h.t, s, asLead(h, s)) }, false},
		"moves himself to a trust": {m.RoleRegistrar | m.RoleLead, func(h *placement, s *sqlite.Store) { do(h.t, s, asLead(h, s)) }, false},
		"names himself pastoral, then gives up the role": {m.RoleRegistrar, func(h *placement, s *sqlite.Store) {
			do(h.t, s, asLead(h, s))
			do(h.t, s, asPastoral(h, s))
			do(h.t, s, m.ChangeRoles{Person: person(h.t, s), Org: "RTP", Roles: m.RoleRegistrar})
		}, false},
		"is made a lead by his second identity": {m.RoleRegistrar, func(h *placement, s *sqlite.Store) {
			second := invite(h.t, s, h.c, h.t.TempDir(), "Sam Second", "RTP", m.RoleRegistrar)
			even(h.t, s, second)
			do(h.t, second, asLead(h, s))
			even(h.t, s, second)
		}, false},
		"is made a lead by someone else": {m.RoleRegistrar, func(h *placement, s *sqlite.Store) { do(h.t, h.coordinator, asLead(h, s)) }, true},
		"is named pastoral by the lead":  {m.RoleCoordinator, func(h *placement, s *sqlite.Store) { do(h.t, h.lead, asPastoral(h, s)) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			h := newPlacement(t, m.RoleHost)
			s := h.join("Reg Access", "RTP", c.roles)
			h.confides(m.FieldWorries, "Owes money")
			h.shareWith(s)
			c.appoint(h, s)
			h.shareWith(s)
			next := h.join("Nia New", "RXX", m.RoleLead) // the copy for her must not reach him
			h.shareWith(next, s)
			expect.Equal(t, h.answer(next, m.FieldWorries), "Owes money")
			notShared := sure(h.lead.Journey(t.Context(), h.guest)).NotShared
			if !c.automatic {
				expect.Equal(t, h.answer(s, m.FieldWorries), "")
				expect.Equal(t, notShared, []m.TeamMember{{Named: true, Person: person(t, s), Name: "Reg Access"}})
				_, err := s.Do(t.Context(), m.ShareConfidences{Arrival: h.guest, With: person(t, s)})
				expect.Equal(t, m.CodeOf(err), m.NotAllowed)
				do(t, h.lead, m.ShareConfidences{Arrival: h.guest, With: person(t, s)})
				h.shareWith(s)
			}
			expect.Equal(t, h.answer(s, m.FieldWorries), "Owes money")
			expect.Len(t, sure(h.lead.Journey(t.Context(), h.guest)).NotShared, 0)
		})
	}
}

func TestWhoAppointsThemselvesGetsStopsButNoEarlierIncident(t *testing.T) {
	h := newPlacement(t, m.RoleHost)
	reg := h.join("Reg Access", "RTP", m.RoleRegistrar)
	h.feelsUnsafe()
	h.shareWith(reg)
	do(t, reg, m.ChangeRoles{Person: person(t, reg), Org: "RXX", Roles: m.RoleRegistrar | m.RoleLead})
	h.shareWith(reg)
	id := h.incidents(h.lead)[0].ID
	do(t, h.lead, safety.CloseIncident{Incident: id, Outcome: "She has moved"}) // which seals it all again
	h.confides(m.FieldMotives, "Her sister lives here")
	h.shareWith(reg)
	expect.Len(t, h.incidents(reg), 0)
	expect.Len(t, sure(safety.Read(t.Context(), reg, safety.FeedbackOn, h.booking)).Given, 0)
	expect.Equal(t, h.finds(reg), false, "the stop")
	expect.Equal(t, h.answer(reg, m.FieldMotives), "Her sister lives here", "a later confidence")
	expect.Equal(t, h.incidents(h.lead)[0].NotShared, []safety.Reader{{Person: person(t, reg), Name: "Reg Access"}})

	_, err := h.lead.Do(t.Context(), safety.ShareIncident{Incident: id, With: person(t, h.host)})
	expect.Equal(t, m.CodeOf(err), m.Refused)
	do(t, h.lead, safety.ShareIncident{Incident: id, With: person(t, reg)})
	h.shareWith(reg)
	expect.Equal(t, h.incidents(reg)[0].Outcome, "She has moved")
	expect.Len(t, h.incidents(h.lead)[0].NotShared, 0)
}
