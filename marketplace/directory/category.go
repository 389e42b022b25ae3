package directory

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// Category is the code of a part of the directory.
type Category string

// The categories.
const (
	Event     Category = "event"
	Wellbeing Category = "wellbeing"
	Coaching  Category = "coaching"
	Service   Category = "service"
	Network   Category = "network"
	Community Category = "community"
	Union     Category = "union"
	Landlord  Category = "landlord"
	Worship   Category = "worship"
)

// Categories returns all of them, in the order of the directory.
func Categories() []Category {
	return []Category{Event, Wellbeing, Coaching, Service, Network, Community, Union, Landlord, Worship}
}

type categoryText struct {
	category Category
	label    string
	words    string // other names, folded
}

// categoryTexts has the most specific first: a "counselling service" is psychological support.
var categoryTexts = []categoryText{
	{Event, "Welcome events", "event"},
	{Network, "Staff networks", "network,forum"},
	{Coaching, "Wellbeing coaching", "wellbeing coaching,well being coaching,wellbeing coach,confidential coaching"},
	{Wellbeing, "Psychological support", "wellbeing,well being,psychological,psychology,counselling,mental health"},
	{Worship, "Places of worship", "worship,faith,religion,church,mosque,temple,gurdwara,synagogue,chaplaincy"},
	{Union, "Unions and professional bodies", "trade union,professional body,professional bodies,professional association"},
	{Landlord, "Landlords and letting agents", "landlord,letting,estate agent"},
	{Service, "Services and advice", "service,advice,helpline"},
	{Community, "Community and diaspora groups", "community,communities,diaspora"},
}

// Label returns the category's heading.
func (c Category) Label() string {
	if i := slices.IndexFunc(categoryTexts, func(t categoryText) bool { return t.category == c }); i >= 0 {
		return categoryTexts[i].label
	}
	return "Other" // from a newer version
}

// Advice returns what readers should know before they use anything in the category. It may be empty.
func (c Category) Advice() string {
	switch c {
	case Wellbeing, Coaching, Worship:
		return "Contact these services directly. You do not need to tell anyone, and we do not record who contacts them."
	case Landlord:
		return "We do not check these homes, and the rent cap does not apply to them."
	default:
		return ""
	}
}

// ParseCategory reads a code, a heading or a usual name such as "Trade unions".
func ParseCategory(text string) (Category, bool) {
	said := " " + written.Fold(text) + " "
	for _, t := range categoryTexts {
		if strings.TrimSuffix(strings.TrimSpace(said), "s") == string(t.category) {
			return t.category, true
		}
		for word := range strings.SplitSeq(t.words, ",") {
			for _, ending := range []string{" ", "s ", "es "} {
				if strings.Contains(said, " "+word+ending) && !strings.Contains(said, " non "+word+ending) {
					return t.category, true
				}
			}
		}
	}
	return "", false
}
