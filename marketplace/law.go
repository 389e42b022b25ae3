package marketplace

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
)

// RuleOn returns the rule of assets/reference/uk_rules.csv that is in force on a day. Commands, queries and texts read
// rules. Folds must not, because devices of different versions must compute the same state.
func RuleOn(key string, on Date) assets.Rule { return assets.MustRule(key, on.Time()) }

// afterRule adds a rule's period, in months or years, to a date.
func afterRule(from Date, key string) Date {
	rule := RuleOn(key, from)
	if rule.Unit == "years" {
		rule.Number *= 12
	}
	return from.addMonths(int(rule.Number))
}

// RuleText returns the sentences of some rules. A page or document that shows any gives the [StaleNote] once.
func RuleText(today Date, keys ...string) string {
	var sentences []string
	for _, key := range keys {
		sentences = append(sentences, RuleOn(key, today).String())
	}
	return strings.TrimSuffix(strings.Join(sentences, " "), ".") + "."
}

// StaleNote warns that one of the rules was last checked before the present tax year; it is empty where none was.
// Without keys, it covers every rule.
func StaleNote(today Date, keys ...string) string {
	oldest, subject := today, "This information"
	for _, key := range keys {
		oldest = min(oldest, DateOf(RuleOn(key, today).Checked))
	}
	if len(keys) == 0 {
		subject = "The legal information here"
		for _, rule := range RulesInForce(today) {
			oldest = min(oldest, DateOf(rule.Checked))
		}
	}
	if oldest >= taxYearOf(today).From {
		return ""
	}
	return subject + " was last checked on " + oldest.Long() + ", before this tax year, and may be out of date."
}

// RulesInForce returns the version of each rule that is in force on a day.
func RulesInForce(on Date) []assets.Rule {
	return slices.DeleteFunc(assets.Rules(), func(r assets.Rule) bool { return !r.From.Equal(RuleOn(r.Key, on).From) })
}

// RuleSource says where a rule comes from and when it was checked.
func RuleSource(today Date, key string) string {
	rule := RuleOn(key, today)
	checked := cmp.Or(StaleNote(today, key), "Checked on "+DateOf(rule.Checked).Long()+".")
	return "Source: " + rule.Source + " (" + rule.Confidence + "). " + checked
}

// LawNote is a piece of legal information with a heading.
type LawNote struct {
	Title, Text string
}

// ruleNote returns a note under the heading of its first rule.
func ruleNote(today Date, keys ...string) LawNote {
	return LawNote{RuleOn(keys[0], today).About, RuleText(today, keys...)}
}

// Tenure says what kind of occupier a guest of the room is, and how the stay ends.
func (r *Room) Tenure(today Date) (occupier, notice LawNote) {
	supply, p, shared := r.Facts.Supply, r.Declared().Premises, r.Facts.Shared
	ends := func(keys ...string) LawNote { return LawNote{"Notice", RuleText(today, keys...)} }
	switch {
	case p == Annexe || p == SecondHome:
		return ruleNote(today, "occupier_tenant"), ends("notice_tenant", "tenancy_statement")
	case p == StudentHall || p == LetOnLicence:
		return ruleNote(today, "occupier_licence"), ends("notice_fixed")
	case supply != SupplyHome:
		return ruleNote(today, "occupier_staff"), ends("notice_tenant", "tenancy_statement")
	case p == ConvertedFlat || shared == SharedNo:
		occupier, notice = ruleNote(today, "occupier_basic"), ends("notice_fixed", "notice_basic")
	case shared == SharedYes:
		occupier, notice = ruleNote(today, "occupier_excluded"), ends("notice_fixed", "notice_excluded")
	default:
		occupier = LawNote{"The host has not said which rooms are shared", "Ask the host which rooms are shared. " + RuleText(today, "occupier_excluded", "occupier_basic")}
		notice = ends("notice_fixed")
		notice.Text += " After that, the notice period depends on which rooms are shared. The host has not entered this yet."
	}
	if p == PremisesUnknown {
		if shared != SharedUnknown {
			occupier.Title += ", if it is the host’s main home"
		}
		occupier.Text += " The host has not said whether this is their main home. " + RuleText(today, "occupier_tenant")
		notice.Text += " These notice rules do not apply if the guest is an assured tenant."
	}
	return occupier, notice
}

// TakesLodgers returns false where a guest may be a tenant, or stays on an organisation's own agreement.
func (r *Room) TakesLodgers() bool {
	p := r.Declared().Premises
	return r.Facts.Supply == SupplyHome && p != Annexe && p != SecondHome
}

// ProbablyTenancy reports whether [Room.Tenure] treats a guest as an assured tenant.
func (r *Room) ProbablyTenancy() bool {
	p := r.Declared().Premises
	return !r.TakesLodgers() && p != StudentHall && p != LetOnLicence
}

// TenancyWarning is for the host and the lead, until a booking is confirmed. It is empty unless [Room.ProbablyTenancy].
func (r *Room) TenancyWarning(today Date) string {
	if !r.ProbablyTenancy() {
		return ""
	}
	return "The guest will probably be an assured tenant, so the stay will not end automatically on its last day. " +
		"The host and the recruitment lead should get advice before the booking is confirmed. " +
		RuleText(today, "tenancy_statement")
}

// MoneyNote says what a guest at a weekly rent may be asked to pay.
func (r *Room) MoneyNote(week Pence, today Date) LawNote {
	keys := []string{"fees", "rent_book", "deposit_scheme_for_tenant"}
	if r.Declared().Premises == MainHome {
		keys[2] = "deposit_scheme_for_lodger"
	}
	most := week * Pence(RuleOn("deposit_cap", today).Number)
	return LawNote{"Deposit and fees", "For this stay, the deposit can be " + most.String() + " at most. " + RuleText(today, keys...)}
}

// IsHMO reports whether so many lodgers make an owner's home a house in multiple occupation.
func IsHMO(lodgers int, on Date) bool { return int64(lodgers) > RuleOn("hmo_lodgers_max", on).Number }

// Cautions returns what a host must know because of what the listing says. lodgers is the most that the home takes.
func (f *RoomFacts) Cautions(p Premises, lodgers int, today Date) []LawNote {
	var notes []LawNote
	add := func(applies bool, keys ...string) {
		if applies {
			notes = append(notes, ruleNote(today, keys...))
		}
	}
	home, apart := f.Supply == SupplyHome, p == Annexe || p == SecondHome
	add(apart, "occupier_tenant", "notice_tenant", "tenancy_statement", "rent_a_room_requires")
	add(p == ConvertedFlat, "occupier_basic", "rent_a_room_flats")
	add(p == LetOnTenancy, "notice_tenant", "tenancy_statement")
	add(home && IsHMO(cmp.Or(lodgers, f.Guests), today), "hmo")
	add(int64(f.Guests) > RuleOn("room_sharers_max", today).Number, "overcrowding")
	add(f.Features.ExcludesMen() && (!home || apart || f.Shared == SharedNo), "women_only")
	return notes
}

// Label returns the premises in words.
func (p Premises) Label() string { return premisesWords[p.known()].label }

// ParsePremises returns the premises of a code; PremisesUnknown for any other text.
func ParsePremises(code string) Premises {
	for p, w := range premisesWords {
		if w.code == code {
			return Premises(p)
		}
	}
	return PremisesUnknown
}

// RentARoom reports whether rent from a person's room counts under Rent a Room. A home counts until its host says that
// it is not the main one.
func (p Premises) RentARoom() bool { return p == MainHome || p == PremisesUnknown }

// PremisesOn returns what the room was part of on a day.
func (r *Room) PremisesOn(on Date) Premises {
	for _, d := range slices.Backward(r.Declarations) {
		if d.Since <= on {
			return d.Premises
		}
	}
	return PremisesUnknown
}

// drafts drafts the declaration if it differs from the current one.
func (d Declaration) drafts(room ID, current Declaration) []Draft {
	if d == current {
		return nil
	}
	return []Draft{{Fact: &RoomDeclared{Room: room, Declaration: d}}}
}

// Undeclared lists what the host has yet to declare.
func (r *Room) Undeclared() []string {
	var missing []string
	if r.Declared().Premises == PremisesUnknown {
		missing = append(missing, "The type of home")
	}
	if r.Facts.Supply == SupplyHome && !r.Declared().Consents {
		missing = append(missing, "Confirmation that any lender, freeholder or landlord has given permission, and that the "+
			"insurer has been told")
	}
	return missing
}
