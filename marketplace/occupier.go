package marketplace

import "cmp"

// LawNote is something that the law says, under a heading.
type LawNote struct {
	Title, Text string
}

// ruleNote is a note under the heading of its first rule.
func ruleNote(today Date, keys ...string) LawNote {
	return LawNote{RuleOn(keys[0], today).About, RuleText(today, keys...)}
}

// Tenure says what kind of occupier a guest of the room is, and how the stay ends.
func (r *Room) Tenure(today Date) (occupier, notice LawNote) {
	return tenure(r.Facts.Supply, r.Declared().Premises, r.Facts.Shared, today)
}

func tenure(supply Supply, p Premises, shared Shared, today Date) (occupier, notice LawNote) {
	ends := func(keys ...string) LawNote { return LawNote{"Notice", RuleText(today, keys...)} }
	switch {
	case p == Annexe || p == SecondHome:
		return ruleNote(today, "occupier_tenant"), ends("notice_tenant")
	case p == StudentHall || p == LetOnLicence:
		return ruleNote(today, "occupier_licence"), ends("notice_fixed")
	case supply != SupplyHome:
		return ruleNote(today, "occupier_staff"), ends("notice_tenant")
	case p == ConvertedFlat || shared == SharedNo:
		occupier, notice = ruleNote(today, "occupier_basic"), ends("notice_fixed", "notice_basic")
	case shared == SharedYes:
		occupier, notice = ruleNote(today, "occupier_excluded"), ends("notice_fixed", "notice_excluded")
	default:
		occupier = LawNote{"Shared space not said yet", "Ask the host before you confirm. " + RuleText(today, "occupier_excluded", "occupier_basic")}
		notice = ends("notice_fixed")
		notice.Text += " Notice after that depends on the shared space, which the host has not said yet."
	}
	if p == PremisesUnknown {
		if shared != SharedUnknown {
			occupier.Title += ", if it is the host’s main home"
		}
		occupier.Text += " The host has not said which home this is. " + RuleText(today, "occupier_tenant")
		notice.Text += " That does not hold for an assured tenant."
	}
	return occupier, notice
}

// OccupierNote is the occupier of [Room.Tenure] for a room in the host's main home.
func OccupierNote(s Shared) (title, text string) {
	occupier, _ := tenure(SupplyHome, MainHome, s, MinDate)
	return occupier.Title, occupier.Text
}

// NoticeNote is the notice of [Room.Tenure] for a room in the host's main home.
func NoticeNote(s Shared) string {
	_, notice := tenure(SupplyHome, MainHome, s, MinDate)
	return notice.Text
}

// TakesLodgers is false where a guest may be a tenant, or stays on an organisation's own agreement.
func (r *Room) TakesLodgers() bool {
	p := r.Declared().Premises
	return r.Facts.Supply == SupplyHome && p != Annexe && p != SecondHome
}

// MoneyNote says what a guest at a weekly rent may be asked to pay.
func (r *Room) MoneyNote(week Pence, today Date) LawNote {
	keys := []string{"fees", "rent_book", "deposit_scheme_for_tenant"}
	if r.Declared().Premises == MainHome {
		keys[2] = "deposit_scheme_for_lodger"
	}
	most := week * Pence(RuleOn("deposit_cap", today).Number)
	return LawNote{"Deposit and fees", "Here a deposit is " + most.String() + " at most. " + RuleText(today, keys...)}
}

// IsHMO tells whether so many lodgers make an owner's home a house in multiple occupation.
func IsHMO(lodgers int, on Date) bool { return int64(lodgers) > RuleOn("hmo_lodgers_max", on).Number }

// Cautions is what a host must know because of what the listing says. lodgers is the most that the home takes.
func (f *RoomFacts) Cautions(p Premises, lodgers int, today Date) []LawNote {
	var notes []LawNote
	add := func(applies bool, keys ...string) {
		if applies {
			notes = append(notes, ruleNote(today, keys...))
		}
	}
	home, apart := f.Supply == SupplyHome, p == Annexe || p == SecondHome
	add(apart, "occupier_tenant", "notice_tenant", "rent_a_room_requires")
	add(p == ConvertedFlat, "occupier_basic", "rent_a_room_flats")
	add(p == LetOnTenancy, "notice_tenant")
	add(home && IsHMO(cmp.Or(lodgers, f.Guests), today), "hmo")
	add(int64(f.Guests) > RuleOn("room_sharers_max", today).Number, "overcrowding")
	add(f.Features.Has(WomenOnly) && (!home || apart || f.Shared == SharedNo), "women_only")
	return notes
}
