package marketplace

import (
	"cmp"
	"regexp"
	"strings"

	"settle.example/settle/marketplace/written"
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

// RemoveTaxi returns the command that removes the details of an arrival's taxi, or of whoever else was to meet them.
func RemoveTaxi(arrival ID) Command {
	return EditPersonal{arrival, func(p *Personal) { p.SetPickup(Personal{}) }}
}

// SetPickup replaces the taxi, and whoever else was to meet them, with those in from.
func (p *Personal) SetPickup(from Personal) {
	p.Taxi, p.TaxiPhone, p.TaxiFare = from.Taxi, from.TaxiPhone, from.TaxiFare
	p.MetBy, p.MetByPhone = from.MetBy, from.MetByPhone
}

// WithoutMistyped returns the details without any number that cannot be right.
func (p Personal) WithoutMistyped() Personal {
	p.Phone = written.WithoutMistypedAbroad(p.Phone)
	p.TaxiPhone, p.MetByPhone = written.WithoutMistyped(p.TaxiPhone), written.WithoutMistyped(p.MetByPhone)
	p.BuddyPhone, p.MentorPhone = written.WithoutMistyped(p.BuddyPhone), written.WithoutMistyped(p.MentorPhone)
	return p
}

func (p Personal) checkNumbers(saved Personal) error {
	if written.WithoutMistypedAbroad(p.Phone) == p.Phone {
		saved.Phone = p.Phone
	}
	return cmp.Or(CheckNumbers("phone", p.Phone, saved.Phone), CheckNumbers("taxi_phone", p.TaxiPhone, saved.TaxiPhone),
		CheckNumbers("met_by_phone", p.MetByPhone, saved.MetByPhone),
		CheckNumbers("helper_phone", p.BuddyPhone, saved.BuddyPhone), CheckNumbers("helper_phone", p.MentorPhone, saved.MentorPhone))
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

// MeeterHasLeft reports whether the colleague who is to meet them has left, or may be someone who is stopped. Only a name
// is recorded, so nobody has left while any member has that name.
func (a *Arrival) MeeterHasLeft(v View) (left bool, _ error) {
	if !a.ArrangedFor(GapPickup) || LandedBy(a.Facts.At) < InstantOf(v.Now()) {
		return false, nil
	}
	opened, err := a.Opened(v.Opened)
	personal := PersonalOf(opened)
	name, phone := personal.Meeter()
	if err != nil || name == "" {
		return false, err
	}
	if alike, err := v.Index().Safeguards().Resembles(v, name, phone); err != nil || len(alike) > 0 {
		return err == nil, err
	}
	for _, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return false, err
		}
		if written.Fold(text[FieldName]) != written.Fold(name) {
			continue
		}
		if left = v.System().HasLeft(p.ID, 0); !left {
			break
		}
	}
	return left, nil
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
