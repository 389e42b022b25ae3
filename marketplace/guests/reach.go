package guests

import "slices"

// Line is one contact detail.
type Line struct{ Label, Value string }

func (l Line) String() string { return l.Label + ": " + l.Value }

// Who is what a reader calls the person.
type Who string

// Colleague is the word for a volunteer.
const Colleague Who = "Colleague"

// For only calls someone a guest to their host.
func For(isHost bool) Who {
	if isHost {
		return "Guest"
	}
	return Colleague
}

// Lines returns the ways to contact a guest that are known. Every page and message gives a volunteer the same ones.
func (w Who) Lines(phone, email, preferred string) []Line {
	all := []Line{{string(w) + "’s phone", phone}, {string(w) + "’s email", email}, {"Preferred contact", preferred}}
	return slices.DeleteFunc(all, func(l Line) bool { return l.Value == "" })
}
