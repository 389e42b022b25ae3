package intake

import (
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestNeedsAsPeopleWriteThem(t *testing.T) {
	for text, want := range map[string][2]string{ // the needs, and what is kept for the lead
		"allergic to cats; no pets":         {"no-pets", ""},
		"Severe cat allergy":                {"no-pets", "Severe cat allergy"},
		"pet-free home":                     {"no-pets", ""},
		"scared of dogs":                    {"no-pets", ""},
		"allergic to cats and nuts":         {"no-pets", "allergic to cats and nuts"},
		"no pet allergies":                  {"", ""},
		"not allergic to cats":              {"", ""},
		"has a cat":                         {"", "has a cat"},
		"asthma, non-smoking home":          {"no-smoking", "asthma"},
		"no pets or smoking":                {"no-pets no-smoking", ""},
		"smoker":                            {"", "smoker"},
		"women-only household preferred":    {"women-only", ""},
		"arrives with partner and 1 child":  {"couple children", ""},
		"husband and three children":        {"couple children sleeps-5", ""},
		"1 son and 1 daughter":              {"children sleeps-3", ""},
		"2 adults, 2 kids":                  {"children sleeps-4", ""},
		"2 No. of children":                 {"children sleeps-3", ""},
		"family of 4":                       {"sleeps-4", ""},
		"1 dependant":                       {"sleeps-2", ""},
		"family of 8":                       {"sleeps-6", "room for 8 people"},
		"child aged 5":                      {"children", "child aged 5"},
		"2 children stay at home":           {"", "2 children stay at home"},
		"no partner or children":            {"", ""},
		"halal kitchen and near the mosque": {"halal-kitchen", "halal kitchen and near the mosque"},
		"no stairs":                         {"step-free", ""},
	} {
		found, unknown := needs(text)
		names := found.Names()
		if found != found.WithFamily(0) {
			names = append(names, "sleeps-"+strconv.Itoa(found.Heads(1)))
		}
		expect.Equal(t, [2]string{strings.Join(names, " "), strings.Join(unknown, "|")}, want, text)

		again, unknown := needs(strings.Join(found.Labels(), ", ")) // as an export writes them
		expect.Equal(t, again, found, text)
		expect.Len(t, unknown, 0, text)
	}
}
