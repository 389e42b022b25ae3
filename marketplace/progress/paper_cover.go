package progress

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

func (b *paper) supportTopic() topic {
	support := topic{name: "support arranged"}
	var arrivals []report.Cell
	for _, org := range b.cover.Orgs {
		arrivals = append(arrivals, b.cover.Arrivals(org))
	}
	var shown bool
	if support.why, shown = omissionOf(arrivals...); shown {
		support.sections, support.notes = withoutRowsOf(notTracked, withoutRowsOf(notDue, b.cover.supportSections())), []string{CoverNote}
		if b.exact {
			support.notes = []string{exactCoverNote}
		}
		for _, step := range CoverSteps {
			if slices.ContainsFunc(b.cover.Orgs, func(org string) bool { return b.cover.Share(org, step.Key).Cell() == notTracked }) {
				support.notes = append(support.notes, "“"+step.Label+"” has no figure, because leads are not asked to record it.")
			}
		}
	}
	return support
}

// offersTopic compares only the help that several organisations offer. The rest would be a table of gaps, so it is
// put in sentences.
func (b *paper) offersTopic() topic {
	c, offers := b.cover, topic{name: "offers of help"}
	if len(c.Kinds) == 0 {
		return offers
	}
	var common []core.OfferKind
	onlyAt := map[string][]string{}
	for _, kind := range c.Kinds {
		if orgs := c.offering(kind); len(orgs) > 1 {
			common = append(common, kind)
		} else {
			onlyAt[orgs[0]] = append(onlyAt[orgs[0]], kind.Label()+" ("+strings.ToLower(c.placesCell(orgs[0], kind).String())+")")
		}
	}
	offering := c.offering(c.Kinds...)
	if len(common) == 0 || len(offering) == 1 {
		common, onlyAt = c.Kinds, nil
	}
	offers.sections = withoutRowsOf(notOffered, c.offerSections(c.offering(common...), common))
	intro := &offers.sections[0]
	for _, org := range orgsByName(b.Progress, onlyAt) {
		intro.Paragraphs = append(intro.Paragraphs, "Only "+b.Name(org)+" offers this help: "+plural.And(onlyAt[org])+".")
	}
	if none := slices.DeleteFunc(slices.Clone(c.Orgs), func(org string) bool { return slices.Contains(offering, org) }); len(none) > 0 {
		intro.Paragraphs = append(intro.Paragraphs, "No offers at the moment from: "+b.nameList(none)+".")
	}
	offers.sections = append(offers.sections, c.loanSections(common)...)
	return offers
}

// offering returns the organisations whose volunteers offer any of some kinds of help.
func (c *Cover) offering(kinds ...core.OfferKind) []string {
	return slices.DeleteFunc(slices.Clone(c.Orgs), func(org string) bool {
		return !slices.ContainsFunc(kinds, func(kind core.OfferKind) bool { return c.placesCell(org, kind) != notOffered })
	})
}
