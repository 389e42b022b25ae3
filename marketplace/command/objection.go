package command

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
)

// OtherObjectionKey is the key of any finding that has no other.
const OtherObjectionKey = "other"

// UnacceptedObjections leaves out what a lead has accepted, at the trust that made the agreement or at a guest's present one. The
// gravest objection comes first.
func UnacceptedObjections(v View, agreement core.ID, agreedBy string, guests []core.ID, all []Objection) ([]Objection, error) {
	if len(all) == 0 {
		return all, nil
	}
	statements, err := v.Statements(core.ObjectionsAccepted{}.Kind())
	for _, s := range statements {
		f, ok := s.Fact.(*core.ObjectionsAccepted)
		if ok && f.About == agreement && slices.Contains(AgreementTrusts(v, agreedBy, guests), f.Org) {
			all = slices.DeleteFunc(all, func(o Objection) bool { return slices.Contains(f.Keys, o.Key) && o.Arose <= s.Clock.Instant() })
		}
	}
	if i := slices.IndexFunc(all, func(o Objection) bool { return o.Cause.RulesOut() }); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	return all, err
}

// AgreementTrusts returns agreedBy and the organisation of each guest it can read, including repeats.
func AgreementTrusts(v View, agreedBy string, guests []core.ID) []string {
	all := []string{agreedBy}
	for _, id := range guests {
		if a, err := v.Arrival(id); err == nil {
			all = append(all, a.Facts.Org)
		}
	}
	return all
}

// AcceptObjections drafts a lead's decision to go ahead. giver is the host or volunteer, who may also be a lead.
func AcceptObjections(v View, agreement, giver core.ID, trusts []string, objections []Objection) ([]core.Draft, error) {
	i := slices.IndexFunc(trusts, func(org string) bool { return v.System().ActsFor(v.Actor(), org, core.DateOf(v.Now())) })
	if i < 0 {
		return nil, MayState(v.System(), v.Actor(), trusts[0], core.DateOf(v.Now()))
	}
	if len(objections) == 0 {
		return nil, nil
	}
	fact := &core.ObjectionsAccepted{Org: trusts[i], About: agreement}
	for _, o := range objections {
		if o.Cause == CauseUnapproved && giver == v.Actor().Person {
			return nil, core.Errorf(core.NotAllowed, "You cannot decide this, because it is about your own approval. Ask another lead or a coordinator.")
		}
		fact.Keys = append(fact.Keys, o.Key)
	}
	return []core.Draft{{Fact: fact}}, nil
}

// Objection is something that would now count against an agreed booking or pairing, and that its lead has not accepted.
type Objection struct {
	Cause GapCause
	Words string // may be empty

	Key   string       // stored when the lead accepts it; it changes if there is something new to accept
	Arose core.Instant // if the key cannot say, because it is not encrypted
}

// Objection returns a missing approval as an objection. role is "host" or "volunteer".
func (c Clearance) Objection(role string) Objection {
	o := Objection{Cause: CauseChanged, Words: c.Unapproved, Key: fmt.Sprint("approval ", int64(c.ApprovedUntil), c.Required)}
	if !c.ApprovedUntil.IsZero() {
		o.Words = "The " + role + "’s approval has ended."
	}
	if c.Required {
		o.Cause = CauseUnapproved
	}
	return o
}
