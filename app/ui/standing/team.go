package standing

import (
	"slices"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
)

// Candidates returns who can be named for a role of an organisation's newcomer, its own people first. Values are ids.
func Candidates(ref *assets.Reference, members []query.MemberRow, role core.TeamRole, org string) []xwidget.Option {
	var own, others []xwidget.Option
	for _, m := range slices.SortedFunc(slices.Values(members), func(x, y query.MemberRow) int { return strings.Compare(x.Name, y.Name) }) {
		p := m.Person
		o := xwidget.Option{Value: p.ID.String(), Label: m.Name}
		switch {
		case p.Roles == 0, role == core.TeamLead && !p.Roles.Has(core.RoleLead|core.RoleCoordinator):
		case p.Org == org:
			own = append(own, o)
		default:
			o.Note = assets.Short(ref.OrganisationName(p.Org))
			others = append(others, o)
		}
	}
	return append(own, others...)
}
