package guests

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// NeedsOfHealth are the needs that make a room unusable if they are not met.
const NeedsOfHealth = core.NeedStepFree | core.NeedNoPets | core.NeedNoSmoking

// These find folded words in a note.
var (
	needWords = regexp.MustCompile(`allerg|asthma|wheelchair|stairs|step free|ground floor|mobility|disab|pregnan|smok|(women|female) only|` +
		`\b(pets?|cats?|dogs?)\b`)
	familyWords = regexp.MustCompile(`\b(wife|husband|partner|spouse|child|children|kids|baby|family of|dependants?)\b`)
	laterWords  = regexp.MustCompile(`\b(to|will) (follow|join)\b|\b(come|comes|coming|join|joins|joining|arrive|arrives|arriving) later\b`)
	wishWords   = regexp.MustCompile(`\b(needs?|requires?|prefers?|must|cannot|unable|afraid|scared|deaf|blind)\b|` +
		`phobi|crutch|epilep|diabet|(female|woman) host`)
)

var clauseEnd = regexp.MustCompile(`(?i)[,;.]|\bbut\b`)

// MentionsNeed reports whether any text is about health, pets or family.
func MentionsNeed(text string) bool {
	text = written.Fold(text)
	return needWords.MatchString(text) || familyWords.MatchString(text)
}

// readsAsNeed reports whether a line of a guest's note may rule out a room. Family who come later do not need this one.
func readsAsNeed(line string) bool {
	if all := written.Fold(line); needWords.MatchString(all) || wishWords.MatchString(all) {
		return true
	}
	return slices.ContainsFunc(clauseEnd.Split(line, -1), func(clause string) bool {
		clause = written.Fold(clause)
		return familyWords.MatchString(clause) && !laterWords.MatchString(clause)
	})
}

// OtherNeeds returns the lines of the note that placing cannot take into account: needs that an import did not
// understand, and anything else that reads like one. They keep a booking from being confirmed with a whole cohort.
// To show a lead the note, use [core.Personal.Notes].
func OtherNeeds(p core.Personal) (all []string) {
	for line := range strings.Lines(p.Note) {
		label, need, _ := strings.Cut(line, ":")
		switch written.Fold(label) {
		case "needs", "need":
		case "also recorded as", "known as", "name in the list":
			continue
		default:
			if need = line; !readsAsNeed(line) {
				continue
			}
		}
		if need = strings.Trim(need, " .\r\n"); need != "" && !slices.Contains(all, need) {
			all = append(all, need)
		}
	}
	return all
}

// NeedsQuestion returns what to ask a host before confirming: the needs that the listing does not mention, apart from those in
// [bookings.Placement.Cautions]. It may be empty. A need can reveal a religion, so this must never go into an email.
func NeedsQuestion(n core.Needs, f *core.RoomFacts) string {
	n = n.Unsaid(f) &^ core.NeedsOfSize
	for _, c := range NeedCautions {
		n &^= c.Need
	}
	if n == 0 {
		return ""
	}
	return "Ask the host first about: " + strings.ToLower(strings.Join(n.Labels(), ", ")) + ". Emails to hosts do not mention needs."
}

// NeedCautions are the needs that have a finding and a caution of their own.
var NeedCautions = []struct {
	Need  core.Needs
	Code  rooms.Findings
	Doubt string
}{
	{core.NeedStepFree, rooms.AskSteps, "The guest needs a step-free home, but this home may have steps."},
	{core.NeedNoPets, rooms.AskPets, "The guest needs a home without pets, but this home has pets or the host has not said."},
	{core.NeedNoSmoking, rooms.AskSmoking, "The guest needs a smoke-free home, but someone in this home may smoke."},
	{core.NeedWomenOnly, rooms.AskWomenOnly, "The guest asked for a women-only home, but men may live in this home."},
}

// NeedsText returns needs as they are stored in [core.FieldNeeds].
func NeedsText(n core.Needs) string { return strconv.Itoa(int(n)) }

// NeedsNow returns a guest's present needs, as far as this computer can read them.
func NeedsNow(v command.View, arrival core.ID) (core.Needs, error) {
	a, err := v.Arrival(arrival)
	if err != nil {
		return 0, err
	}
	opened, err := a.Opened(v.Opened)
	return a.Facts.Unsealed(opened).Needs, err
}

// PartyNeedsNow returns the needs of all a booking's guests, as far as this computer can read them.
func PartyNeedsNow(v command.View, b *core.Booking) (all core.Needs, err error) {
	for _, id := range b.Guests() {
		needs, err := NeedsNow(v, id)
		if command.UnlessMissing(err) != nil {
			return 0, err
		}
		all |= needs
	}
	return all, nil
}

// The answers of [core.Personal.WomensRoom]. It is empty until a lead records one.
const (
	WomensRoomYes = "yes"
	WomensRoomNo  = "no"
)
