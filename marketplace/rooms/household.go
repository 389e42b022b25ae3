package rooms

import (
	"regexp"
	"slices"
	"strings"
)

// Notes say, in the host's words, who shares the home and when the room is free. They are one line each.
// Every member's computer has them unencrypted, like a room's description.
type Notes struct {
	Pets         string
	Residents    string // without names
	Availability string // what a calendar cannot say, such as "term time only"
}

// Stored returns the notes as one text.
func (n Notes) Stored() string {
	return strings.TrimRight(n.Pets+"\n"+n.Residents+"\n"+n.Availability, "\n")
}

// FromStored reverses [Notes.Stored].
func FromStored(text string) (n Notes) {
	n.Pets, text, _ = strings.Cut(text, "\n")
	n.Residents, text, _ = strings.Cut(text, "\n")
	n.Availability, _, _ = strings.Cut(text, "\n")
	return n
}

// Company says which people and pets a guest would live with. It may be empty.
func (n Notes) Company() string {
	return strings.TrimSpace(sentence("Who lives there: ", n.Residents) + " " + sentence("Pets: ", n.Pets))
}

// When says when the room is free. It may be empty.
func (n Notes) When() string { return sentence("When the room is free: ", n.Availability) }

func sentence(label, words string) string {
	if words == "" {
		return ""
	}
	return label + strings.TrimRight(words, ".") + "."
}

var (
	animals = regexp.MustCompile(`(?i)\b(pet|animal|dog|cat|fur)s?\b`)
	pet     = regexp.MustCompile(`(?i)\b(dog|pupp(y|ie)|labrador|spaniel|terrier|cat|kitten|rabbit|hamster|(guinea )?pig|gerbil|rat|ferret|` +
		`(gold)?fish|bird|budgie|parrot|chicken|hen|tortoise|snake|lizard|reptile|horse)s?\b`)
	denial  = regexp.MustCompile(`(?i)\b(no|not|none|died|allergic|allowed|welcome)\b`)
	anyWord = regexp.MustCompile(`[\pL\d]+`)
	noPets  = regexp.MustCompile(`(?i)^(no|none|nil|0|no pets|no animals)\.?$`)

	impersonal = strings.Fields(`i me my myself we us our her his their the a an and with plus of just only all both no on own
		one two three four five six is are am m live lives living alone there here at home in weekends holidays sometimes
		host hosts owner couple family married single retired working young older elderly teenage grown up aged age ages year years old
		adult adults man men woman women lady ladies male males female females f husband wife partner spouse boyfriend girlfriend
		child children kid kids baby toddler teenager teenagers teen teens son sons daughter daughters boy boys girl girls twins
		mother father mum dad parent parents sister brother grandmother grandfather grandson granddaughter friend other another
		lodger lodgers student students housemate housemates nurse nurses doctor doctors staff mixed
		yes small large big friendly quiet indoor outdoor outside tropical guinea guide`)
)

// MentionsAnimals reports whether a note about a guest may be a reason to prefer a home without pets.
func MentionsAnimals(note string) bool { return animals.MatchString(note) }

// SaysNoPets reports whether the answer about pets is that there are none.
func (n Notes) SaysNoPets() bool { return noPets.MatchString(strings.TrimSpace(n.Pets)) }

// NamesNobody reports whether some words from a private list can be published as who lives in a home.
func NamesNobody(text string) bool {
	words := anyWord.FindAllString(strings.ToLower(text), -1)
	return !slices.ContainsFunc(words, func(word string) bool {
		isAgeOrCount := len(word) <= 2 && strings.Trim(word, "0123456789") == ""
		return !isAgeOrCount && !pet.MatchString(word) && !slices.Contains(impersonal, word)
	})
}

// PetsIn returns what can be published from a private list's answer about pets. If the answer says more than which
// animals there are, it gives only the animals. It is empty if it mentions none.
func PetsIn(answer string) string {
	switch {
	case denial.MatchString(answer) && pet.MatchString(answer): // "No, but a dog stays at weekends"
		return "Possibly, so ask the host"
	case denial.MatchString(answer):
		return ""
	case NamesNobody(answer):
		return answer
	}
	return strings.Join(pet.FindAllString(answer, -1), ", ")
}
