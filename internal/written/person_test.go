package written

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestPerson(t *testing.T) {
	cases := map[string][2]string{
		"Adaeze Okafor":         {"Adaeze", "Okafor"},
		"Okafor, Adaeze":        {"Adaeze", "Okafor"},
		"OKAFOR, Adaeze":        {"Adaeze", "OKAFOR"},
		"OKAFOR Adaeze":         {"Adaeze", "OKAFOR"},
		"DELA CRUZ Jomar":       {"Jomar", "DELA CRUZ"},
		"Jomar DELA CRUZ":       {"Jomar", "DELA CRUZ"},
		"McDONALD Ewan":         {"Ewan", "McDONALD"},
		"ADAEZE OKAFOR":         {"ADAEZE", "OKAFOR"},
		"AJ Smith":              {"AJ", "Smith"},
		"LI Wei":                {"LI", "Wei"},
		"Anju Mary Kurian":      {"Anju Mary", "Kurian"},
		"KURIAN, Anju Mary":     {"Anju Mary", "KURIAN"},
		"  Ewa   Nowak ":        {"Ewa", "Nowak"},
		"Dr Ewa Nowak":          {"Ewa", "Nowak"},
		"Nowak, Dr. Ewa":        {"Ewa", "Nowak"},
		"Ewa Nowak (Ms)":        {"Ewa", "Nowak"},
		"Ewa Nowak, RN, BSc":    {"Ewa", "Nowak"},
		"Nowak, Ewa, RN":        {"Ewa", "Nowak"},
		"Suharti":               {"Suharti", ""},
		"Suharti LNU":           {"Suharti", ""},
		"FNU Ramesh":            {"Ramesh", ""},
		"Thiri .":               {"Thiri", ""},
		"LNU, Suharti":          {"Suharti", ""},
		"Suharti, -":            {"Suharti", ""},
		"Null, Ana":             {"Ana", "Null"},
		"Siobhán O’Brien-Núñez": {"Siobhán", "O’Brien-Núñez"},
		"LNU":                   {"", ""},
		"":                      {"", ""},
		"...":                   {"", ""},
	}
	for text, want := range cases {
		given, family := Person(text)
		if given != want[0] || family != want[1] {
			t.Errorf("%q: given %q, family %q, not %q and %q", text, given, family, want[0], want[1])
		}
	}
}

func TestNoName(t *testing.T) {
	for text, want := range map[string]bool{"LNU": true, "fnu": true, ".": true, "-": true, "": true, "N/A": true, "Unknown": true, "Null": false, "Na": false, "Nil": false, "Ada": false} {
		if NoName(text) != want {
			t.Errorf("NoName(%q) is %t", text, !want)
		}
	}
}

func FuzzPerson(f *testing.F) {
	for _, s := range []string{"OKAFOR, Adaeze", "Dr Ewa Nowak, RN", "LNU, Suharti", ",,,", "McDONALD Ewan", "Ad?b?y?", "9.198E+11", "gu27xx", "\xff"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		given, family := Person(text)
		if given == "" && family != "" {
			t.Fatalf("%q: the one name %q is the family name", text, family)
		}
		if folded := Fold(text); utf8.ValidString(text) && (Fold(folded) != folded || strings.Contains(folded, "  ") || folded != "" && !Holds(folded, text)) {
			t.Fatalf("%q folds to %q and then to %q", text, folded, Fold(folded))
		}
		Postcode(text)
		if got := Telephone(text); Telephone(got) != got {
			t.Errorf("the telephone %q changes when it is read again", got)
		}
		if got := SameTelephone(text); got != "" && len(got) != 9 {
			t.Errorf("%q is compared by %q", text, got)
		}
		YesNo(text)
		SpoiltNumber(text)
		SpoiltLetters(text)
		Clock(text)
	})
}
