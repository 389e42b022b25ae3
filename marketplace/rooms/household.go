package rooms

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// HouseholdNotes say, in the host's words, who shares the home and when the room is free. They are one line each.
// Every full computer has them unencrypted, like a room's description.
type HouseholdNotes struct {
	Pets         string
	Residents    string // without names
	Availability string // what a calendar cannot say, such as "term time only"
}

// Stored returns the notes as one text.
func (n HouseholdNotes) Stored() string {
	return strings.TrimRight(n.Pets+"\n"+n.Residents+"\n"+n.Availability, "\n")
}

// HouseholdFromStored reverses [HouseholdNotes.Stored].
func HouseholdFromStored(text string) (n HouseholdNotes) {
	n.Pets, text, _ = strings.Cut(text, "\n")
	n.Residents, text, _ = strings.Cut(text, "\n")
	n.Availability, _, _ = strings.Cut(text, "\n")
	return n
}

// Company says which people and pets a guest would live with. It may be empty.
func (n HouseholdNotes) Company() string {
	return strings.TrimSpace(labelledSentence("Who lives there: ", n.Residents) + " " + labelledSentence("Pets: ", n.Pets))
}

// When says when the room is free. It may be empty.
func (n HouseholdNotes) When() string {
	return labelledSentence("When the room is free: ", n.Availability)
}

func labelledSentence(label, words string) string {
	if words == "" {
		return ""
	}
	return label + strings.TrimRight(words, ".") + "."
}

var (
	animalWords = regexp.MustCompile(`(?i)\b(pet|animal|dog|pupp(y|ie)|cat|kitten|rabbit|bird|feather|fur)s?\b|asthma`)
	allergy     = regexp.MustCompile(`(?i)allerg`)
	notAnAnimal = regexp.MustCompile(`(?i)\b((pea)?nut|(sea)?food|(shell)?fish|egg|dairy|milk|gluten|wheat|soya?|sesame|penicillin|latex)s?\b`)
	petKinds    = regexp.MustCompile(`(?i)\b(dog|pupp(y|ie)|labrador|spaniel|terrier|cat|kitten|rabbit|hamster|(guinea )?pig|gerbil|rat|ferret|` +
		`(gold)?fish|bird|budgie|parrot|chicken|hen|tortoise|snake|lizard|reptile|horse)s?\b`)
	petDenial = regexp.MustCompile(`(?i)\b(no|not|none|died|allergic|allowed|welcome)\b`)
	anyWord   = regexp.MustCompile(`[\pL\d]+`)
	noPets    = regexp.MustCompile(`(?i)^(no|none|nil|0|no pets|no animals)\.?$`)

	impersonalWords = strings.Fields(`i me my myself we us our her his their the a an and with plus of just only all both no on own
		one two three four five six is are am m live lives living alone there here at home in weekends holidays sometimes
		host hosts owner couple family married single retired working young older elderly teenage grown up aged age ages year years old
		adult adults man men woman women lady ladies male males female females f husband wife partner spouse boyfriend girlfriend
		child children kid kids baby toddler teenager teenagers teen teens son sons daughter daughters boy boys girl girls twins
		mother father mum dad parent parents sister brother grandmother grandfather grandson granddaughter friend other another
		lodger lodgers student students housemate housemates nurse nurses doctor doctors staff mixed
		yes small large big friendly quiet indoor outdoor outside tropical guinea guide`)
)

// MayMindPets reports whether a note about a guest may be a reason to prefer a home without pets. An allergy is one,
// unless its line names another cause.
func MayMindPets(note string) bool {
	for line := range strings.Lines(note) {
		isUnexplainedAllergy := allergy.MatchString(line) && !notAnAnimal.MatchString(line)
		if isUnexplainedAllergy || animalWords.MatchString(line) {
			return true
		}
	}
	return false
}

// SaysNoPets reports whether the answer about pets is that there are none.
func (n HouseholdNotes) SaysNoPets() bool { return noPets.MatchString(strings.TrimSpace(n.Pets)) }

// NamesNobody reports whether some words from a private list can be published as who lives in a home.
func NamesNobody(text string) bool {
	words := anyWord.FindAllString(strings.ToLower(text), -1)
	return !slices.ContainsFunc(words, func(word string) bool {
		isAgeOrCount := len(word) <= 2 && strings.Trim(word, "0123456789") == ""
		return !isAgeOrCount && !petKinds.MatchString(word) && !slices.Contains(impersonalWords, word)
	})
}

// PublishablePets returns what can be published from a private list's answer about pets. If the answer says more than which
// animals there are, it gives only the animals. It is empty if it mentions none.
func PublishablePets(answer string) string {
	switch {
	case petDenial.MatchString(answer) && petKinds.MatchString(answer): // "No, but a dog stays at weekends"
		return "Possibly, so ask the host"
	case petDenial.MatchString(answer):
		return ""
	case NamesNobody(answer):
		return answer
	}
	return strings.Join(petKinds.FindAllString(answer, -1), ", ")
}

// HouseholdIn reads a room's [core.FieldHousehold]. An older version can tick "No pets" without seeing that text.
func HouseholdIn(text string, has core.Features) HouseholdNotes {
	notes := HouseholdFromStored(text)
	if has.Has(core.NoPets) {
		notes.Pets = ""
	}
	return notes
}

// ReadHousehold returns what the listing says about pets, people and when the room is free.
func ReadHousehold(v command.View, r *core.Room) (HouseholdNotes, error) {
	text, err := v.Text(r.HouseholdEntry())
	return HouseholdIn(text[core.FieldHousehold], r.Facts.Features), err
}

// reconcilePets keeps the words and the feature "No pets" from contradicting each other. New words win.
func (w *RoomWords) reconcilePets(f *core.RoomFacts, before string) {
	switch {
	case w.SaysNoPets():
		w.Pets, f.Features = "", f.Features|core.NoPets
	case strings.TrimSpace(w.Pets) != "" && w.Pets != before:
		f.Features &^= core.NoPets
	case f.Features.Has(core.NoPets):
		w.Pets = ""
	}
}

// householdText checks the notes, and returns them as they are stored.
func householdText(n HouseholdNotes) (_ string, err error) {
	if n.Pets, err = command.Tidy("answer about pets", n.Pets, core.MaxName); err != nil {
		return "", err
	}
	if n.Residents, err = command.Tidy("answer about who lives there", n.Residents, core.MaxName); err != nil {
		return "", err
	}
	n.Availability, err = command.Tidy("answer about when the room is free", n.Availability, core.MaxName)
	return n.Stored(), err
}
