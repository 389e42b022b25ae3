package reportcmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

// Colleague finds a member by name or id; nobody for an empty text.
func Colleague(e *cli.Env, s *sqlite.Store, typed string) (id core.ID, err error) {
	members, err := s.Members(e.Ctx)
	members = slices.DeleteFunc(members, func(m query.MemberRow) bool { return !strings.EqualFold(m.Name, strings.TrimSpace(typed)) })
	switch {
	case err != nil || typed == "":
		return id, err
	case len(members) == 1:
		return members[0].Person.ID, nil
	case strings.Trim(strings.ToLower(typed), "0123456789abcdef") != "":
		return id, core.Errorf(core.Invalid, "Settle found %d members called %q. "+
			"Enter a full name or an ID from settlectl members.", len(members), cli.Clip(typed))
	}
	return e.Person(s, typed)
}
