package region

import (
	"cmp"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SaveWorkplace adds or corrects a workplace. [NewWorkplace] makes it.
type SaveWorkplace struct{ Site assets.Site }

// NewWorkplace checks a workplace's name, operator and postcode. With a code it corrects that workplace.
func NewWorkplace(ref *assets.Reference, site assets.Site) (SaveWorkplace, error) {
	site.Name = strings.TrimSpace(site.Name)
	if err := checkName(site.Name); err != nil {
		return SaveWorkplace{}, err
	}
	var full bool
	if site.Postcode, full = assets.NormalisePostcode(site.Postcode); !full {
		return SaveWorkplace{}, invalid("postcode", "Enter a full postcode, like LS9 7TF.")
	}
	if _, _, ok := ref.OutcodePosition(site.Postcode); !ok {
		return SaveWorkplace{}, invalid("postcode", "Settle cannot find %s. Check the postcode, or use one from a nearby street.", site.Postcode)
	}
	if site.Code != "" {
		return SaveWorkplace{site}, nil
	}
	for _, other := range ref.SitesOf(site.Operator) {
		if written.Fold(other.Name) != written.Fold(site.Name) {
			continue
		}
		if other.Postcode != site.Postcode {
			return SaveWorkplace{}, invalid("name", "There is already a workplace called %s, with the postcode %s. "+
				"Edit that workplace, or use a different name.", other.Name, other.Postcode)
		}
		site.Code = other.Code
	}
	site.Code = cmp.Or(site.Code, unusedSiteCode(ref, site))
	return SaveWorkplace{site}, nil
}

// unusedSiteCode avoids the code of a workplace that once had this name.
func unusedSiteCode(ref *assets.Reference, site assets.Site) string {
	for seed := site.Name; ; seed += " again" {
		if _, taken := ref.Site(codeFor(site.Operator, seed)); !taken {
			return codeFor(site.Operator, seed)
		}
	}
}

// Decide implements [command.Command].
func (c SaveWorkplace) Decide(v command.View) ([]core.Draft, error) {
	if err := requireCoordinator(v, "add or change a workplace"); err != nil {
		return nil, err
	}
	if v.System().Orgs[c.Site.Operator] == nil {
		return nil, invalid("org", "Choose an employer in this system. If the employer is missing, add it first.")
	}
	return []core.Draft{c.draft()}, nil
}

func (c SaveWorkplace) draft() core.Draft {
	return core.Draft{
		Fact:    &core.SiteRecorded{Code: c.Site.Code, Employer: c.Site.Operator, Postcode: c.Site.Postcode},
		Private: core.Private{Text: map[core.Field]string{core.FieldDescription: c.Site.Name}},
	}
}

// FindWorkplaces returns the local workplaces or, with a search, all that match it. The employer's come first.
func FindWorkplaces(ref *assets.Reference, employer, search string) (found []assets.Site) {
	sites, local := ref.SitesLocalFirst(employer)
	if strings.TrimSpace(search) == "" {
		return sites[:local]
	}
	for _, s := range sites {
		town, _ := ref.OutcodeTown(s.Postcode)
		if written.Holds(written.Fold(strings.Join([]string{s.Code, s.Name, s.Postcode, town, ref.OrganisationName(s.Operator)}, " ")), search) {
			found = append(found, s)
		}
	}
	return found
}
