package marketplace

import (
	"cmp"
	"slices"
	"strings"
)

// RenameMember corrects a member's name everywhere. Stops and imports still know them by their former names.
type RenameMember struct {
	Person ID // zero is oneself
	Name   string
}

// Decide implements [Command].
func (c RenameMember) Decide(v View) ([]Draft, error) {
	sys, actor := v.System(), v.Actor()
	p := sys.Persons[cmp.Or(c.Person, actor.Person)]
	if p == nil {
		return nil, errNoSuchMember
	}
	if p.ID != actor.Person && !actor.manages() && (p.present || !sys.actsFor(actor, p.Org, DateOf(v.Now()))) {
		return nil, Errorf(NotAllowed, "You cannot change this person’s name. "+
			"Ask them, a coordinator or your Settle registrar (who manages access) to do it.").On("name")
	}
	name, err := needed("name", c.Name, MaxName)
	if err != nil {
		return nil, err
	}
	was, err := v.Text(p.Name)
	if err != nil || was[FieldName] == name {
		return nil, err
	}
	if strings.EqualFold(name, AlwaysOnName) || strings.EqualFold(was[FieldName], AlwaysOnName) {
		return nil, Errorf(Invalid, "Settle uses the name “%s” to recognise a computer. Choose another person or name.", AlwaysOnName).On("name")
	}
	return []Draft{{Fact: &MemberRenamed{System: sys.ID, Person: p.ID}, Private: Private{Text: map[Field]string{FieldName: name}}}}, nil
}

// FormerNames returns the names that a member has had before, oldest first. text is [View.Text].
func (p *Person) FormerNames(text func(Ref) (map[Field]string, error)) (names []string, _ error) {
	for _, ref := range p.formerNames {
		fields, err := text(ref)
		if err != nil {
			return nil, err
		}
		if name := fields[FieldName]; name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names, nil
}
