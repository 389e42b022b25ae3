package rooms

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AfterRule adds a rule's period, in months or years, to a date.
func AfterRule(from core.Date, key string) core.Date {
	rule := command.RuleOn(key, from)
	if rule.Unit == "years" {
		rule.Number *= 12
	}
	return addMonths(from, int(rule.Number))
}

// RuleText returns the sentences of some rules. A page or document that shows any gives the [StaleRuleNote] once.
func RuleText(today core.Date, keys ...string) string {
	var sentences []string
	for _, key := range keys {
		sentences = append(sentences, command.RuleOn(key, today).String())
	}
	return strings.TrimSuffix(strings.Join(sentences, " "), ".") + "."
}

// StaleRuleNote warns that one of the rules was last checked before the present tax year; it is empty where none was.
// Without keys, it covers every rule.
func StaleRuleNote(today core.Date, keys ...string) string {
	oldest, subject := today, "This information"
	for _, key := range keys {
		oldest = min(oldest, core.DateOf(command.RuleOn(key, today).Checked))
	}
	if len(keys) == 0 {
		subject = "The legal information here"
		for _, rule := range RulesInForce(today) {
			oldest = min(oldest, core.DateOf(rule.Checked))
		}
	}
	if oldest >= TaxYearOf(today).From {
		return ""
	}
	return subject + " was last checked on " + oldest.Long() + ", before this tax year, and may be out of date."
}

// RulesInForce returns the version of each rule that is in force on a day.
func RulesInForce(on core.Date) []assets.Rule {
	return slices.DeleteFunc(assets.Rules(), func(r assets.Rule) bool { return !r.From.Equal(command.RuleOn(r.Key, on).From) })
}

// RuleSource says where a rule comes from and when it was checked.
func RuleSource(today core.Date, key string) string {
	rule := command.RuleOn(key, today)
	checked := cmp.Or(StaleRuleNote(today, key), "Checked on "+core.DateOf(rule.Checked).Long()+".")
	return "Source: " + rule.Source + " (" + rule.Confidence + "). " + checked
}

// LawNote is a piece of legal information with a heading.
type LawNote struct {
	Title, Text string
}

// ruleNote returns a note under the heading of its first rule.
func ruleNote(today core.Date, keys ...string) LawNote {
	return LawNote{command.RuleOn(keys[0], today).About, RuleText(today, keys...)}
}

// TenureNotes says what kind of occupier a guest of the room is, and how the stay ends.
func TenureNotes(r *core.Room, today core.Date) (occupier, notice LawNote) {
	supply, p, shared := r.Facts.Supply, r.Declared().Premises, r.Facts.Shared
	ends := func(keys ...string) LawNote { return LawNote{"Notice", RuleText(today, keys...)} }
	switch {
	case p == core.Annexe || p == core.SecondHome:
		return ruleNote(today, "occupier_tenant"), ends("notice_tenant", "tenancy_statement")
	case p == core.StudentHall || p == core.LetOnLicence:
		return ruleNote(today, "occupier_licence"), ends("notice_fixed")
	case supply != core.SupplyHome:
		return ruleNote(today, "occupier_staff"), ends("notice_tenant", "tenancy_statement")
	case p == core.ConvertedFlat || shared == core.SharedNo:
		occupier, notice = ruleNote(today, "occupier_basic"), ends("notice_fixed", "notice_basic")
	case shared == core.SharedYes:
		occupier, notice = ruleNote(today, "occupier_excluded"), ends("notice_fixed", "notice_excluded")
	default:
		occupier = LawNote{"The host has not said which rooms are shared", "Ask the host which rooms are shared. " + RuleText(today, "occupier_excluded", "occupier_basic")}
		notice = ends("notice_fixed")
		notice.Text += " After that, the notice period depends on which rooms are shared. The host has not entered this yet."
	}
	if p == core.PremisesUnknown {
		if shared != core.SharedUnknown {
			occupier.Title += ", if it is the host’s main home"
		}
		occupier.Text += " The host has not said whether this is their main home. " + RuleText(today, "occupier_tenant")
		notice.Text += " These notice rules do not apply if the guest is an assured tenant."
	}
	return occupier, notice
}

// TenancyWarning is for the host and the lead, until a booking is confirmed. It is empty unless [core.Room.ProbablyTenancy].
func TenancyWarning(r *core.Room, today core.Date) string {
	if !r.ProbablyTenancy() {
		return ""
	}
	return "The guest will probably be an assured tenant, so the stay will not end automatically on its last day. " +
		"The host and the recruitment lead should get advice before the booking is confirmed. " +
		RuleText(today, "tenancy_statement")
}

// MoneyNote says what a guest at a weekly rent may be asked to pay.
func MoneyNote(r *core.Room, week core.Pence, today core.Date) LawNote {
	keys := []string{"fees", "rent_book", "deposit_scheme_for_tenant"}
	if r.Declared().Premises == core.MainHome {
		keys[2] = "deposit_scheme_for_lodger"
	}
	most := week * core.Pence(command.RuleOn("deposit_cap", today).Number)
	return LawNote{"Deposit and fees", "For this stay, the deposit can be " + most.String() + " at most. " + RuleText(today, keys...)}
}

// IsHMO reports whether so many lodgers make an owner's home a house in multiple occupation.
func IsHMO(lodgers int, on core.Date) bool {
	return int64(lodgers) > command.RuleOn("hmo_lodgers_max", on).Number
}

// LawCautions returns what a host must know because of what the listing says. lodgers is the most that the home takes.
func LawCautions(f *core.RoomFacts, p core.Premises, lodgers int, today core.Date) []LawNote {
	var notes []LawNote
	add := func(applies bool, keys ...string) {
		if applies {
			notes = append(notes, ruleNote(today, keys...))
		}
	}
	home, apart := f.Supply == core.SupplyHome, p == core.Annexe || p == core.SecondHome
	add(apart, "occupier_tenant", "notice_tenant", "tenancy_statement", "rent_a_room_requires")
	add(p == core.ConvertedFlat, "occupier_basic", "rent_a_room_flats")
	add(p == core.LetOnTenancy, "notice_tenant", "tenancy_statement")
	add(home && IsHMO(cmp.Or(lodgers, f.Guests), today), "hmo")
	add(int64(f.Guests) > command.RuleOn("room_sharers_max", today).Number, "overcrowding")
	add(f.Features.ExcludesMen() && (!home || apart || f.Shared == core.SharedNo), "women_only")
	return notes
}

// ParsePremises returns the premises of a code; PremisesUnknown for any other text.
func ParsePremises(code string) core.Premises {
	for p, w := range core.PremisesWords {
		if w.Code == code {
			return core.Premises(p)
		}
	}
	return core.PremisesUnknown
}

// declarationDrafts drafts the declaration if it differs from the current one.
func declarationDrafts(d core.Declaration, room core.ID, current core.Declaration) []core.Draft {
	if d == current {
		return nil
	}
	return []core.Draft{{Fact: &core.RoomDeclared{Room: room, Declaration: d}}}
}

// TaxYearOf returns the tax year of a date.
func TaxYearOf(d core.Date) core.Range {
	starts, y := command.RuleOn("tax_year_starts", d), d.Time().Year()
	if d < core.DateOf(starts.In(y)) {
		y--
	}
	return core.Range{From: core.DateOf(starts.In(y)), To: core.DateOf(starts.In(y + 1))}
}
