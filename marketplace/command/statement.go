package command

import "settle.example/settle/marketplace/core"

// Statement is a statement in effect, with its text. The text is empty while it has not arrived.
type Statement struct {
	*core.Entry
	Text    string
	LastDay string // see [core.FieldLastDay]
}

// StatementsFor checks that the actor may make a statement, and returns those of its kind so far.
func StatementsFor(v View, f core.StatementFact) ([]Statement, error) {
	if err := MayState(v.System(), v.Actor(), f.OwnerOrg(), core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	return v.Statements(f.Kind())
}

// MayState refuses an actor who may not make statements for an organisation, or for the whole system if org is empty.
func MayState(s *core.System, a core.Actor, org string, on core.Date) error {
	who := "a coordinator"
	if org != "" {
		if err := CheckOrg(s, org); err != nil {
			return err
		}
		who = "a lead at " + OrgLabel(org) + " or a coordinator"
	}
	if !s.ActsFor(a, org, on) {
		return core.Errorf(core.NotAllowed, "Only %s can change this. Ask them to make the change.", who)
	}
	return nil
}

// StatementDraft drafts a statement with its text, which may be empty.
func StatementDraft(fact core.StatementFact, text string) []core.Draft {
	d := core.Draft{Fact: fact}
	if text != "" {
		d.Private.Text = map[core.Field]string{core.FieldDescription: text}
	}
	return []core.Draft{d}
}
