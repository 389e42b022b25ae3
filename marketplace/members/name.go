package members

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RenameMember corrects a member's name everywhere. Stops and imports still know them by their former names.
type RenameMember struct {
	Person core.ID // zero is oneself
	Name   string
}

// Decide implements [command.Command].
func (c RenameMember) Decide(v command.View) ([]core.Draft, error) {
	sys, actor := v.System(), v.Actor()
	p := sys.Persons[cmp.Or(c.Person, actor.Person)]
	if p == nil {
		return nil, errNoSuchMember
	}
	if p.ID != actor.Person && !actor.Manages() && (p.Present || !sys.ActsFor(actor, p.Org, core.DateOf(v.Now()))) {
		return nil, core.Errorf(core.NotAllowed, "You cannot change this person’s name. "+
			"Ask them, a coordinator or your Settle registrar (who manages access) to do it.").On("name")
	}
	name, err := command.TidyRequired("name", c.Name, core.MaxName)
	if err != nil {
		return nil, err
	}
	was, err := v.Text(p.Name)
	if err != nil || was[core.FieldName] == name {
		return nil, err
	}
	if strings.EqualFold(name, core.AlwaysOnName) || strings.EqualFold(was[core.FieldName], core.AlwaysOnName) {
		return nil, core.Errorf(core.Invalid, "Settle uses the name “%s” to recognise a computer. Choose another person or name.", core.AlwaysOnName).On("name")
	}
	return []core.Draft{{Fact: &core.MemberRenamed{System: sys.ID, Person: p.ID}, Private: core.Private{Text: map[core.Field]string{core.FieldName: name}}}}, nil
}
