package safety

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RemovalWarning says who last removed another person's computer, for whoever invites them again. A registrar cannot see
// the stop that may be behind it. It is empty if the person removed it themselves.
func RemovalWarning(v command.View, person core.ID) (string, error) {
	sys, me := v.System(), v.Actor().Person
	for _, r := range slices.Backward(sys.Removals()) {
		d := sys.Devices[r.Device]
		_, by := sys.StandingOf(r.Ref)
		if d == nil || d.Person != person || by.Person == person || me == person {
			continue
		}
		owner, err := nameOrSomeone(v, person)
		removed := fmt.Sprintf(" removed %s’s computer on %s.", owner, r.At.Date().Long())
		if err != nil || by.Person == me {
			return "You" + removed, err
		}
		remover, err := nameOrSomeone(v, by.Person)
		return remover + removed + " Check with " + remover + " before you send the invitation.", err
	}
	return "", nil
}

func nameOrSomeone(v command.View, person core.ID) (string, error) {
	p := v.System().Persons[person]
	if p == nil {
		return "Someone", nil
	}
	text, err := v.Text(p.Name)
	return cmp.Or(text[core.FieldName], "Someone"), err
}
