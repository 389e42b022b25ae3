package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// flies is false for a host's guest with no airport, who may live in the UK already.
func (a *Agreement) flies() bool {
	return a.Room.IsZero() || slices.ContainsFunc(a.landings(), func(l Landing) bool { return l.Airport != "" })
}

func (a *Agreement) landingLabel() string {
	if a.flies() {
		return "Flight lands"
	}
	return "Arrives"
}

// besideArrival is the note for a row that already says "Arrives" and a day.
func (a *Agreement) besideArrival(day core.Date) string {
	switch {
	case a.flies() || a.Lands.IsZero():
		return a.Landing()
	case a.Lands.Date() != day || len(a.landings()) > 1:
		return "Expected " + a.landing()
	case core.MayLackTime(a.Lands):
		return "Time not known"
	}
	return "At " + a.Lands.Time().In(core.London).Format("15:04")
}

// landings returns one for each guest who is coming straight to the room, or only one if they all travel together.
func (a *Agreement) landings() []Landing {
	all := slices.DeleteFunc(slices.Clone(a.Sharers), func(l Landing) bool { return l.At.IsZero() })
	if !slices.ContainsFunc(all, func(l Landing) bool { return l.At != a.Lands || l.Airport != a.Airport }) {
		return []Landing{{a.Arrival, a.Lands, a.Airport}}
	}
	return all
}

func (a *Agreement) isToLand(now core.Instant) bool {
	return slices.ContainsFunc(a.landings(), func(l Landing) bool { return core.LandedBy(l.At) > now })
}

// eachLanding says whose landing is whose, if there are several. It only has the names in an [Introduction].
func (a *Agreement) eachLanding(word func(at core.Instant, airport string) string) string {
	all := a.landings()
	if len(all) == 1 {
		return word(all[0].At, all[0].Airport)
	}
	var parts []string
	for i, l := range all {
		who := "another guest"
		if i == 0 {
			who = "one guest"
		}
		if named := slices.IndexFunc(a.Introduction.Guests, func(g Guest) bool { return g.ID == l.Guest }); named >= 0 {
			who = cmp.Or(CleanText(a.Introduction.Guests[named].Name), who)
		}
		parts = append(parts, word(l.At, l.Airport)+" for "+who)
	}
	return strings.Join(parts, ", and ")
}

func (a *Agreement) landing() string {
	return a.eachLanding(func(at core.Instant, airport string) string {
		when := core.LandingWords(at, "2 January 2006")
		if airport != "" {
			when += " (" + CleanText(airport) + ")"
		}
		if core.MayLackTime(at) {
			when += ", time not known"
		}
		return when
	})
}
