package core

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// SetPickup replaces the taxi, and whoever else was to meet them, with those in from.
func (p *Personal) SetPickup(from Personal) {
	p.Taxi, p.TaxiPhone, p.TaxiFare = from.Taxi, from.TaxiPhone, from.TaxiFare
	p.MetBy, p.MetByPhone = from.MetBy, from.MetByPhone
}

// MetByNobody is the MetBy of someone who makes their own way from the airport.
const MetByNobody = "nobody"

// Meeter returns the colleague who will meet them, if there is one. A taxi overrules a colleague, because an earlier
// version can add the taxi but cannot remove the name.
func (p *Personal) Meeter() (name, phone string) {
	if p.MetBy == "" || p.TaxiWords() != "" || p.MakesOwnWay() {
		return "", ""
	}
	return p.MetBy, p.MetByPhone
}

// Collector returns the name and number of the colleague or taxi firm that is to collect them, as far as they are known.
func (p *Personal) Collector() (name, phone string) {
	if name, phone = p.Meeter(); name != "" {
		return name, phone
	}
	return p.Taxi, p.TaxiPhone
}

// MakesOwnWay reports whether a lead has recorded that nobody needs to meet them.
func (p *Personal) MakesOwnWay() bool {
	return p.TaxiWords() == "" && strings.EqualFold(p.MetBy, MetByNobody)
}

// MeeterWords returns the name and number of [Personal.Meeter], or says that they make their own way.
func (p *Personal) MeeterWords() string {
	if p.MakesOwnWay() {
		return "Nobody (making their own way)"
	}
	name, phone := p.Meeter()
	return strings.Trim(name+", "+phone, ", ")
}

// TaxiWords returns the taxi's firm and number, as far as they are known.
func (p *Personal) TaxiWords() string { return strings.Trim(p.Taxi+", "+p.TaxiPhone, ", ") }

const sexes = `wom[ae]n|females?|lady|ladies|m[ae]n|males?|same[ -](?:sex|gender)`

var (
	namesHelper = regexp.MustCompile(`(?i)\b(budd(y|ies)|volunteers?|drivers?|mentors?|coach|befriender|pick[ -]?up|` +
		`(met|collected|picked up|driven) by|to (meet|collect|drive))\b`)
	namesQuality = regexp.MustCompile(`(?i)\b(` + sexes + `|muslim|christian|catholic|hindu|sikh|jewish|buddhist|faith|` +
		`speaks|speaking|prefer(s|red|ably)?)\b`)
	// onlySex matches "a woman, please". Among someone's needs that may be about a volunteer, so a lead should see it.
	onlySex = regexp.MustCompile(`(?i)^((would )?(prefers?|likes?|wants?) )?(an? )?(` + sexes + `)[ ,]*(please|preferred|if possible)?[.!]?$`)
)

// IsVolunteerWish reports whether some words say what sort of volunteer someone would like: "female buddy please".
func IsVolunteerWish(words string) bool {
	return namesHelper.MatchString(words) && namesQuality.MatchString(words) || onlySex.MatchString(strings.TrimSpace(words))
}

// VolunteerWish returns what someone has asked for in a volunteer, in the words that were recorded. If no wish was
// entered, it looks in the note, where imports keep the needs that they do not understand.
func (p *Personal) VolunteerWish() string {
	if p.Wish != "" {
		return p.Wish
	}
	var found []string
	for line := range strings.Lines(p.Note) {
		if line = strings.TrimSpace(strings.TrimPrefix(line, "Needs:")); IsVolunteerWish(line) {
			found = append(found, line)
		}
	}
	return strings.Join(found, "; ")
}

// Helper returns the buddy or mentor whom a lead has named. They are in no pack, and are told nothing.
func (p *Personal) Helper(kind OfferKind) (name, phone string) {
	if kind == OfferMentor {
		return p.Mentor, p.MentorPhone
	}
	return p.Buddy, p.BuddyPhone
}

// SetHelper replaces [Personal.Helper].
func (p *Personal) SetHelper(kind OfferKind, name, phone string) {
	if kind == OfferMentor {
		p.Mentor, p.MentorPhone = name, phone
	} else {
		p.Buddy, p.BuddyPhone = name, phone
	}
}

// FilledFrom returns p with its empty fields taken from old.
func (p Personal) FilledFrom(old Personal) Personal {
	stored := old.Texts()
	for i, f := range p.Texts() {
		*f.Text = cmp.Or(*f.Text, *stored[i].Text)
	}
	return p
}

// Notes returns each line of the note, to be quoted to a lead who is choosing a room.
func (p Personal) Notes() (all []string) {
	for line := range strings.Lines(p.Note) {
		line = strings.Trim(strings.TrimPrefix(line, "Needs:"), " .\r\n")
		if line != "" && !slices.Contains(all, line) {
			all = append(all, line)
		}
	}
	return all
}
