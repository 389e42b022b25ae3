package progress

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// weakness is the kinds of support at one organisation that have the same low figure.
type weakness struct {
	org    string
	labels []string
	share  Share
}

// weaknesses returns the weakest first, going only by what is printed.
func (c *Cover) weaknesses() (all []weakness) {
	for _, org := range c.Orgs {
		for _, step := range CoverSteps {
			share := c.Share(org, step.Key)
			same := slices.IndexFunc(all, func(w weakness) bool { return w.org == org && w.share.Cell() == share.Cell() })
			if same >= 0 {
				all[same].labels = append(all[same].labels, step.Label)
			} else if share.isLow() {
				all = append(all, weakness{org, []string{step.Label}, share})
			}
		}
	}
	slices.SortStableFunc(all, c.weakerFirst)
	return all
}

func (c *Cover) weakerFirst(x, y weakness) int {
	return cmp.Or(c.lowSteps(y.org)-c.lowSteps(x.org), cmp.Compare(x.share.atMost(), y.share.atMost()))
}

// lowSteps counts the steps on which an organisation's support is low.
func (c *Cover) lowSteps(org string) int {
	return len(slices.DeleteFunc(slices.Clone(CoverSteps), func(step Choice) bool { return !c.Share(org, step.Key).isLow() }))
}

// orgsWith returns the organisations that have any such share, by name.
func (c *Cover) orgsWith(is func(Share) bool) []string {
	return slices.DeleteFunc(slices.Clone(c.Orgs), func(org string) bool {
		return !slices.ContainsFunc(CoverSteps, func(step Choice) bool { return is(c.Share(org, step.Key)) })
	})
}

// supportRisk names the organisations whose support is low in the period, and then any others that are low over a year.
func (b *paper) supportRisk() risk {
	r, doubt := risk{topic: "Support", major: true, subject: "support for arrivals"}, "."
	if len(b.unclearOrgs()) > 0 { // or a better trust would seem to be the worst
		doubt = ", and a hidden figure could be lower."
	}
	orgs := b.cover.orgsWith(Share.isLow)
	if len(orgs) > 0 {
		r.facts = append(r.facts, "Recorded support is low at "+b.withLowSteps(orgs)+doubt)
		doubt = "."
	}
	// A quarter has so few arrivals that it can hide the weakest trust.
	isNamed := func(org string) bool { return slices.Contains(orgs, org) }
	if others := slices.DeleteFunc(b.year.orgsWith(Share.isLow), isNamed); len(others) > 0 {
		lastDay := b.periods.now.To - 1
		r.facts = append(r.facts, "Over the 12 months to "+lastDay.Long()+", recorded support is low at "+b.allNames(others)+doubt)
	}
	return r
}

// unclearOrgs returns the organisations with an unclear share in the period or its year, and any others that are given.
func (b *paper) unclearOrgs(others ...string) []string {
	orgs := map[string]bool{}
	for _, org := range slices.Concat(b.cover.orgsWith(Share.isUnclear), b.year.orgsWith(Share.isUnclear), others) {
		orgs[org] = true
	}
	return orgsByName(b.Progress, orgs)
}

// withLowSteps names organisations, starting with the one that is low on most steps.
func (b *paper) withLowSteps(orgs []string) string {
	mostFirst := func(x, y string) int { return b.cover.lowSteps(y) - b.cover.lowSteps(x) }
	var names []string
	for _, org := range slices.SortedStableFunc(slices.Values(orgs), mostFirst) {
		names = append(names, b.Name(org)+" ("+plural.Of(b.cover.lowSteps(org), "step")+")")
	}
	return plural.And(names)
}

// hiddenRisk stops a star, or silence, being read as good news. It does not depend on what is hidden.
func (b *paper) hiddenRisk() risk {
	r := risk{topic: "Not known"}
	orgs := b.unclearOrgs(b.cover.orgsWith(func(s Share) bool { return !s.exact && isSmall(s.due) })...)
	switch {
	case b.exact && isSmall(b.arrivals()):
		r.facts = append(r.facts, "Too few people arrived to show whether everyone had a bed. Ask the scheme’s lead in private.")
	case b.exact && len(orgs) > 0:
		r.facts = append(r.facts, "There are too few people to show confirmed beds at "+b.allNames(orgs)+".")
	case isSmall(b.arrivals()):
		orgs = b.unclearOrgs()
		r.facts = append(r.facts, "So few people arrived that some risks cannot be shown without "+
			"identifying someone. Ask the scheme’s lead about beds, right to rent checks and support.")
	}
	if len(orgs) > 0 && !b.exact {
		r.facts = append(r.facts, "There are too few people to show some support at "+b.allNames(orgs)+", so it could be low.")
	}
	if len(b.unclearOrgs()) > 0 {
		r.assured = append(r.assured, "support is given where its figures are hidden")
	}
	if s := b.safety; isSmall(s.now.Stayed) && !b.exact {
		r.add("There were too few guests"+b.only(s.org)+" to say whether every host was approved.", hostsChecked)
	}
	if b.exact && isPositive(b.periods.now.ledger.NightsIn(nights.SupplyNotRecorded)) {
		r.add("Some imported stays have no known room or host, so Settle cannot say whether their hosts were approved.", hostsChecked)
	}
	if b.cover.hasUnknown() {
		r.facts = append(r.facts, unknownPickups)
	}
	return r
}

// weakestSections gives each organisation's weakest support before any organisation's second weakest.
func (b *paper) weakestSections() []report.Section {
	var first, further []weakness
	for _, w := range b.cover.weaknesses() {
		if slices.ContainsFunc(first, func(other weakness) bool { return other.org == w.org }) {
			further = append(further, w)
		} else {
			first = append(first, w)
		}
	}
	all := slices.Concat(first, further)
	if len(all) == 0 {
		return nil
	}
	shown := all[:min(len(all), maxRows)]
	slices.SortStableFunc(shown, b.cover.weakerFirst)
	t := tableOf(report.AlignLeft, "Support", "Where", "Arranged for")
	t.Shares = []float64{1.1, 1.2, 1}
	for _, w := range shown {
		t.Rows = append(t.Rows, append(textCells(firstFew(w.labels), b.Name(w.org)), report.Rated(w.share.Cell().String(), report.Amber)))
	}
	intro := "Some support may have been given but not recorded."
	if len(shown) < len(all) {
		intro += " More low figures are under “" + supportHeading + "”."
	}
	return []report.Section{{Heading: "Where support is weakest", Paragraphs: []string{intro}, Table: t}}
}

// firstFew keeps a list short enough for a cell of the front page.
func firstFew(names []string) string {
	if len(names) <= maxNames+1 {
		return strings.Join(names, ", ")
	}
	return strings.Join(names[:maxNames], ", ") + " and " + plural.Number(len(names)-maxNames) + " more"
}
