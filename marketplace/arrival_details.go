package marketplace

import (
	"regexp"
	"strings"
)

// EditPersonal changes some of an arrival's personal details, and keeps the rest.
type EditPersonal struct {
	Arrival ID
	Edit    func(*Personal)
}

// Decide implements [Command].
func (c EditPersonal) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	next := PersonalOf(opened)
	if c.Edit(&next); next == PersonalOf(opened) {
		return nil, nil
	}
	if _, readable := opened[FieldGivenName]; !readable || a.Erased {
		return nil, Errorf(Invalid, "You cannot change this person’s details. They have been erased, or only the leads at %s "+
			"can see them.", OrgLabel(a.Facts.Org))
	}
	return ChangeArrival{Arrival: a.ID, Facts: a.Facts.Unsealed(opened), Personal: &next}.Decide(v)
}

// RemoveTaxi returns the command that removes the details of an arrival's taxi.
func RemoveTaxi(arrival ID) Command {
	return EditPersonal{arrival, func(p *Personal) { p.Taxi, p.TaxiPhone, p.TaxiFare = "", "", "" }}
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
