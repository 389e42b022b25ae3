package listing_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestPriceNote(t *testing.T) {
	for _, tc := range []struct {
		name          string
		week, average core.Pence
		want          string
		tone          look.Tone
	}{
		{"under", 11871, 13079, "£12 below the area average", look.Success},
		{"a few pence under", 13040, 13079, "about the area average", look.Neutral},
		{"over", 14000, 13079, "£9 above the area average", look.Danger},
		{"thousands", 100, 200100, "£2,000 below the area average", look.Success},
		{"no average", 10000, 0, "", look.Neutral},
		{"no rent", 0, 13079, "", look.Neutral},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got, tone := listing.PriceNote(tc.week, tc.average); got != tc.want || tone != tc.tone {
				t.Errorf("says %q in %v, want %q in %v", got, tone, tc.want, tc.tone)
			}
		})
	}
}

func TestHousehold(t *testing.T) {
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		h    core.Household
		want string
	}{
		{core.Household{}, ""},
		{core.Household{Adults: 1}, "1 adult"},
		{core.Household{Adults: 2, Children: 1, Languages: []string{"en", "ml", "xx"}}, "2 adults and 1 child, who speak English and Malayalam"},
		{core.Household{Adults: 1, Languages: []string{"pl"}}, "1 adult, who speaks Polish"},
		{core.Household{Languages: []string{"pl"}}, "Speaks Polish"},
	} {
		expect.Equal(t, listing.Household(tc.h, ref), tc.want, tc.h)
	}
}

func TestWords(t *testing.T) {
	if got := plural.And([]string{"a", "b", "c"}); got != "a, b and c" {
		t.Error(got)
	}
	for label, want := range map[string]string{"Own bathroom": "own bathroom", "Wi-Fi": "Wi-Fi", "TV": "TV", "": ""} {
		if got := listing.Lower(label); got != want {
			t.Errorf("%q inside a sentence is %q", label, got)
		}
	}
	terms := listing.Terms(core.RoomFacts{MinNights: 7, MaxNights: 90, NoticeDays: 1, GapDays: 2, Guests: 2})
	if len(terms) != 4 || terms[0] != "Stays of 7 to 90 nights" || terms[1] != "Must be requested at least 1 day in advance" {
		t.Errorf("terms %q", terms)
	}
	if got := listing.IncludedLabels(core.IncludesBills | core.IncludesLaundry); len(got) != 2 || got[1] != "Laundry" {
		t.Errorf("included %q", got)
	}
}
