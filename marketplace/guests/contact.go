package guests

import "slices"

// ContactLine is one contact detail.
type ContactLine struct{ Label, Value string }

func (l ContactLine) String() string { return l.Label + ": " + l.Value }

// Noun is what a reader calls the person.
type Noun string

// ColleagueNoun is the word for a volunteer.
const ColleagueNoun Noun = "Colleague"

// NounFor only calls someone a guest to their host.
func NounFor(isHost bool) Noun {
	if isHost {
		return "Guest"
	}
	return ColleagueNoun
}

// Lines returns the ways to contact a guest that are known. Every page and message gives a volunteer the same ones.
func (w Noun) Lines(phone, email, preferred string) []ContactLine {
	all := []ContactLine{{string(w) + "’s phone", phone}, {string(w) + "’s email", email}, {"Preferred contact", preferred}}
	return slices.DeleteFunc(all, func(l ContactLine) bool { return l.Value == "" })
}
