package people

import (
	"slices"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// role is a role with its words.
type role struct {
	role        core.Roles
	label, does string
}

var roles = []role{
	{core.RoleHost, "Host", "offers rooms in their home"},
	{core.RoleVolunteer, "Volunteer", "offers help, such as an airport pickup, a tour or support as a buddy"},
	{core.RoleLead, "Recruitment lead", "books beds for colleagues joining their organisation from overseas"},
	{core.RoleCoordinator, "Coordinator", "is responsible for the whole system and sets the rent cap"},
	{core.RoleRegistrar, "Registrar", "manages access to Settle by adding people and changing roles"},
	{core.RoleGuardian, "Guardian", "is a Freedom to Speak Up guardian, who reads and answers concerns"},
	{core.RoleAlwaysOn, "Always-on computer", "has a computer that manages calendars and passes changes on"},
}

// rolesToChoose returns the roles that suit a person, and any others that are held.
func rolesToChoose(held core.Roles) []role {
	return slices.DeleteFunc(slices.Clone(roles), func(r role) bool { return r.role == core.RoleAlwaysOn && !held.Has(r.role) })
}

// rolesText is roles in everyday form: "Host, recruitment lead".
func rolesText(held core.Roles) string {
	var words []string
	for _, r := range roles {
		if held.Has(r.role) {
			if len(words) > 0 {
				words = append(words, strings.ToLower(r.label))
			} else {
				words = append(words, r.label)
			}
		}
	}
	if len(words) == 0 {
		return "No role"
	}
	return strings.Join(words, ", ")
}

// holdsCopy is chosen instead of a role, to list everyone who has a copy of the records.
const holdsCopy = "copy"

// roleOptions returns the roles to look for.
func roleOptions() []xwidget.Option {
	options := []xwidget.Option{{Value: "", Label: "All roles"}}
	for _, r := range rolesToChoose(0) {
		options = append(options, xwidget.Option{Value: r.role.String(), Label: r.label})
	}
	return append(options, xwidget.Option{Value: holdsCopy, Label: "Holds a copy"})
}

// newRoleGroup is boxes for the roles, those ticked that are held.
func newRoleGroup(held core.Roles) *xwidget.CheckGroup {
	var options []xwidget.Option
	for _, r := range rolesToChoose(held) {
		options = append(options, xwidget.Option{Value: r.role.String(), Label: r.label, Note: r.does})
	}
	g := xwidget.NewCheckGroup(options, false, nil)
	g.SetValues(held.Names()...)
	return g
}

// rolesIn returns the roles that are ticked.
func rolesIn(g *xwidget.CheckGroup) core.Roles {
	held, err := core.ParseRoles(strings.Join(g.Values(), ","))
	if err != nil {
		return 0 // none is ticked
	}
	return held
}
