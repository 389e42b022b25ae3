package written

import "testing"

func TestFold(t *testing.T) {
	cases := map[string]string{
		"José Núñez": "jose nunez", "Jose\u0301 Nu\u0301n\u0303ez": "jose nunez", "O’Brien": "obrien", "O'Brien": "obrien", "O`Brien": "obrien",
		"Núñez-Gómez": "nunez gomez", "Søren Łukasz Groß Đặng Æsa": "soren lukasz gross dang aesa", "Nguyễn Thị Hằng": "nguyen thi hang",
		"Adébáyọ̀ Ọ̀kọ́nkwọ̀": "adebayo okonkwo", "Rent (£ pcm)": "rent gbp pcm", "Surrey & Sussex": "surrey and sussex", "Surrey&Sussex": "surrey and sussex",
		"Ashford and St. Peter’s Hospitals": "ashford and st peters hospitals", "rent_week_gbp": "rent week gbp", "  A\u00a0 B  ": "a b", "İstanbul": "istanbul",
		"अनीता": "अनीता", "محمّد": "محمد", "Андрей": "андреи", "": "", "…": "",
	}
	for text, want := range cases {
		if got := Fold(text); got != want {
			t.Errorf("%q: %q, not %q", text, got, want)
		}
	}
}

func TestHolds(t *testing.T) {
	cases := []struct {
		text, search string
		want         bool
	}{
		{"José Núñez", "Jose Nunez", true},
		{"José Núñez", "nunez jos", true},
		{"Siobhán O’Brien", "Obrien", true},
		{"Siobhán O’Brien", "o'brien", true},
		{"Siobhán O Brien", "obrien", true},
		{"Adaeze Okafor", "Okafor Adaeze", true},
		{"Adaeze Okafor", "Okafor, Adaeze", true},
		{"Adaeze Okafor", "kafo", true},
		{"K. P. Anju", "KP Anju", true},
		{"Jack Price", "KP", false},
		{"Abdul Rahman", "abdulrahman", true},
		{"Adaeze Okafor", "Okafor Anju", false},
		{"Adaeze Okafor", "eo", false},
		{"Adaeze Okafor", " ", true},
		{"Adaeze Okafor", "%", false},
	}
	for _, c := range cases {
		if got := Holds(Fold(c.text), c.search); got != c.want {
			t.Errorf("%q in %q: %t", c.search, c.text, got)
		}
	}
}
