// Package region fits Settle to one part of England: a system's employers, its workplaces and the rental areas of its
// postcodes. The program carries all of England, and the log says what is local and what was corrected.
package region

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// LocalOf gathers what a system has recorded. The statements are oldest first, and policy is nil without a cap.
func LocalOf(orgs []members.OrgRow, statements []command.Statement, policy *core.Cap) assets.Local {
	local := assets.Local{Outcodes: map[string]string{}}
	for _, o := range orgs {
		local.Organisations = append(local.Organisations,
			assets.Organisation{Code: o.Code, Name: o.NameText, From: dayOf(o.ValidFrom), Until: dayOf(o.ValidTo)})
	}
	for _, s := range statements {
		switch fact := s.Fact.(type) {
		case *core.SiteRecorded:
			local.Sites = append(local.Sites, assets.Site{Code: fact.Code, Name: s.Text, Operator: fact.Employer, Postcode: fact.Postcode})
		case *core.OutcodeSet:
			local.Outcodes[fact.Outcode] = fact.Area
		}
	}
	if policy != nil {
		local.CapAreas = slices.Sorted(maps.Keys(policy.Areas))
	}
	return local
}

func dayOf(d core.Date) time.Time {
	if d.IsZero() {
		return time.Time{}
	}
	return d.Time()
}

// dateOf leaves out a day that an entry cannot hold: many trusts are older than [core.MinDate].
func dateOf(day time.Time) core.Date {
	if day.Before(core.MinDate.Time()) {
		return 0
	}
	return core.NewDate(day.Date())
}

func requireCoordinator(v command.View, action string) error {
	if v.Actor().Roles.Has(core.RoleCoordinator) {
		return nil
	}
	return core.Errorf(core.NotAllowed, "Only a coordinator can %s. Ask your coordinator to do it.", action)
}

func invalid(field, format string, args ...any) error {
	return core.Errorf(core.Invalid, format, args...).On(field)
}

func checkName(name string) error {
	switch {
	case written.Fold(name) == "":
		return invalid("name", "Enter a name.")
	case !utf8.ValidString(name), strings.ContainsFunc(name, unicode.IsControl), utf8.RuneCountInString(name) > core.MaxName:
		return invalid("name", "The name must be on one line and have %d characters or fewer.", core.MaxName)
	}
	return nil
}

// codeFor derives a code from a name, so that two coordinators who add the same thing offline make one record. The hyphen
// keeps it apart from ODS codes.
func codeFor(prefix, name string) string {
	sum := sha256.Sum256([]byte(written.Fold(name)))
	return fmt.Sprintf("%s-%X", prefix, sum[:3])
}
