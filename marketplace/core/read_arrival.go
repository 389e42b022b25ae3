package core

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Alias returns the default text that everyone sees instead of a name: "Nurse, 7 December, LHR". It uses only unsealed
// facts.
func (f *ArrivalFacts) Alias() string {
	group := strings.ToUpper(f.Group)
	if len(group) > 3 { // a word, not an abbreviation
		group = group[:1] + f.Group[1:]
	}
	alias := fmt.Sprintf("%s, %s", group, f.At.Date().DayAndMonth())
	if f.Airport != "" {
		alias += ", " + f.Airport
	}
	return alias
}

// KeptUntil returns the last day on which the arrival's names and contacts are kept.
func (f *ArrivalFacts) KeptUntil(sys *System) Date {
	return min(f.At.Date()+Date(f.Nights+sys.Retention(f.Org)), MaxDate)
}

// ExpiredBy reports whether names and contacts that are saved with these facts are no longer kept on a day.
func (f *ArrivalFacts) ExpiredBy(sys *System, day Date) bool { return f.KeptUntil(sys) < day }

const (
	GroupRefugee = "refugee"
	GroupOther   = "other"
)

// PlainGroup returns the staff group that is stored unsealed, and so used in reports, for a group.
func PlainGroup(group string) string {
	if group == GroupRefugee {
		return GroupOther
	}
	return group
}

// SealedGroup returns the staff group within opened fields; empty where it is plain.
func SealedGroup(opened map[Field]string) string {
	_, group, _ := strings.Cut(opened[FieldRoute], " ")
	return group
}

// NeedsOf returns the needs within opened fields; none where they do not parse.
func NeedsOf(opened map[Field]string) Needs {
	n, err := strconv.ParseUint(opened[FieldNeeds], 10, 16)
	if err != nil {
		return 0
	}
	return Needs(n)
}

// Unsealed returns the facts merged with their sealed values from opened.
func (f ArrivalFacts) Unsealed(opened map[Field]string) ArrivalFacts {
	f.Needs |= NeedsOf(opened)
	if codes := strings.SplitN(opened[FieldLanguages], ",", MaxLanguages+1); len(f.Languages) == 0 && ValidLanguages(codes) {
		f.Languages = codes
	}
	route, _, _ := strings.Cut(opened[FieldRoute], " ")
	if n, err := strconv.ParseUint(route, 10, 8); err == nil {
		f.Route = cmp.Or(f.Route, Route(n))
	}
	if group := SealedGroup(opened); PlainGroup(group) == f.Group {
		f.Group = group
	}
	return f
}

// Label describes it for the user.
func (a Arrangement) Label() string {
	switch a.Gap {
	case GapBed:
		return "A bed has been arranged from " + a.Days.String()
	case GapPickup:
		return "Travel from the airport has been arranged for " + a.Days.From.Long()
	default:
		return "The booking dates are correct for a flight landing on " + a.Days.From.Long()
	}
}

// ArrangedFor reports whether an arrangement covers a kind of gap for the current landing.
func (a *Arrival) ArrangedFor(kind GapKind) bool {
	days := a.DaysOf(kind)
	return slices.ContainsFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == kind && x.Days.Overlaps(days) })
}

// OutdatesTaxi reports whether the landing has changed since transport was last arranged outside Settle.
func (a *Arrival) OutdatesTaxi() bool {
	return !a.TaxiDay().IsZero() && (!a.ArrangedFor(GapPickup) || a.TaxiSince < max(a.LandsSince, a.AirportSince))
}

// TaxiDay returns the day of the landing that such transport was last arranged for, or zero.
func (a *Arrival) TaxiDay() (day Date) {
	for _, x := range a.Arranged {
		if x.Gap == GapPickup {
			day = x.Days.From
		}
	}
	return day
}

func (a *Arrival) DaysOf(kind GapKind) Range {
	if kind == GapBed {
		return a.Facts.Wanted()
	}
	return Range{a.Facts.At.Date(), a.Facts.At.Date() + 1}
}

// ArrangedAddresses returns the addresses of the beds that were arranged outside Settle, by [Arrangement.Said].
func (a *Arrival) ArrangedAddresses(open func(Ref) (map[Field]string, error)) (all map[Ref]string, _ error) {
	for _, x := range a.Arranged {
		fields, err := open(x.Said)
		if err != nil {
			return nil, err
		}
		if all == nil {
			all = map[Ref]string{}
		}
		all[x.Said] = fields[FieldAddress]
	}
	return all, nil
}

// AliasIn returns the entry whose text holds the alias.
func (a *Arrival) AliasIn() Ref { return heldIn(a.Last, a.Apart, FieldAlias) }

// Opened returns the arrival's readable sealed fields, merged from the entries that hold them.
func (a *Arrival) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return GatherFields(a.Last, a.Apart, open)
}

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

// Over returns p with its empty fields taken from old.
func (p Personal) Over(old Personal) Personal {
	stored := old.Texts()
	for i, f := range p.Texts() {
		*f.Text = cmp.Or(*f.Text, *stored[i].Text)
	}
	return p
}

// WasMerged reports whether the record has been merged into another, or another into it.
func (a *Arrival) WasMerged() bool { return !a.JoinedTo.IsZero() || len(a.Absorbed) > 0 }

// Leaving is stored as ticks, which older versions pass over. The day is plain, so that every computer can count it.
const (
	LeftKey            = "left_the_trust"
	LeftReasonKey      = "left_the_trust_because"
	FieldLeavingReason = Field(222)
)

// LeftOn returns the day on which they left their trust. It is zero if that is not recorded, or they never arrived.
func (a *Arrival) LeftOn() (on Date) {
	if !a.Closed || a.Reason != ReasonLeft {
		return 0
	}
	for _, t := range a.Journey.Ticks {
		if t.Fact.Step == LeftKey && t.Fact.On >= a.Facts.At.Date() {
			on = t.Fact.On
		}
	}
	return on
}

// MovedAt returns when the arrival last changed organisation, or zero.
func (a *Arrival) MovedAt() Instant { return a.OrgSince }

// WasAt reports whether the arrival was moved away from an organisation and has not come back.
func (a *Arrival) WasAt(org string) bool {
	return org != a.Facts.Org && slices.ContainsFunc(a.Former, func(f FormerOrg) bool { return f.Org == org })
}

// AwaitsSharing reports whether some answers or private steps are still only for a former organisation's leads.
func (a *Arrival) AwaitsSharing() bool {
	return len(a.Journey.Uncopied(CopyReader{Org: a.Facts.Org}, 0)) > 0
}

// UsualNights is the stay of an arrival for whom no number of nights is recorded.
const UsualNights = 28

// Stay returns the nights to book for the arrival: those wanted, or the usual number.
func (f *ArrivalFacts) Stay() Range {
	stay := f.Wanted()
	if f.Nights == 0 {
		stay.To = stay.From + UsualNights
	}
	return stay
}

// Due returns when they come.
func (a *Arrival) Due() Due {
	return Due{a.ID, a.Facts.At, a.ArrangedFor(GapAstray), a.OnlyStartsWork()}
}

// LeftFor reports whether a guest moved into a room during the arrangement. One that starts on or after the day on which
// that room was stopped is where they went instead.
func (a Arrangement) LeftFor(arrived, stopped Date) bool {
	return a.Days.From <= arrived && arrived < a.Days.To && a.Days.From < stopped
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

// Days of a journey that are no steps. [arrivals.TickStep] sets them with [StepPlanned].
const (
	DayStart        = "start"        // the first working day
	DayRegistration = "registration" // with the professional regulator
	DayChildren     = "children"     // their arrival
	DayHeard        = "heard"        // lead or pastoral person last heard from the newcomer
	DayAway         = "away"         // no contact is expected until then
)

// PackSent returns when the pack was last marked as sent. It is zero if it has not been, or if that was undone.
func (a *Arrival) PackSent() Clock {
	for _, t := range slices.Backward(a.Journey.Ticks) {
		if t.Fact.Step != StepPack {
			continue
		}
		if t.Fact.State == StepDone {
			return t.Clock
		}
		break
	}
	return 0
}

// PackWarning says that a pack may have gone to the wrong email address, if one is replaced before the stay is over.
// The pack still counts as sent, because a journey cannot tell a corrected address from a first one.
func (a *Arrival) PackWarning(was, is string, today Date) string {
	over := a.Closed || today > a.Facts.At.Date()+Date(a.Facts.Nights)
	if a.PackSent() == 0 || over || was == "" || strings.EqualFold(was, is) {
		return ""
	}
	return "Their arrival pack has already been marked as sent. If it went to " + was + ", they may not have received it. " +
		"Check with them, or send the pack again."
}

// Lead returns the named recruitment lead, or who recorded the arrival.
func (a *Arrival) Lead() ID {
	if named := a.Journey.Team[TeamLead]; !named.Ref.IsZero() {
		return named.Fact.Person
	}
	return a.By
}

// NextHome returns the plan for after their stay.
func (a *Arrival) NextHome() NextHome { return a.Journey.Home }

// OpenedBy is [Arrival.Opened], or for the pastoral person the copy that they were given.
func (a *Arrival) OpenedBy(actor Actor, open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	fields, err := a.Opened(open)
	if _, named := fields[FieldGivenName]; named || err != nil || actor.Roles == 0 || actor.Person != a.Pastoral() {
		return fields, err
	}
	return a.Journey.Read(open, Ref{})
}

// AppointedByAnother reports whether someone else made a confidant a lead at the arrival's trust, or its pastoral person.
func (a *Arrival) AppointedByAnother(sys *System, person ID, on Date) bool {
	isLead := func(who Actor) bool { return sys.IsLeadAt(who, a.Facts.Org, on) }
	p := sys.Persons[person]
	return p != nil && isLead(Actor{Org: p.Org, Roles: p.Roles}) && !sys.AppointedThemselves(person, isLead) ||
		person == a.Pastoral() && !a.Journey.SelfNamed(sys, on)
}

// StepInUK is the tick that marks someone as already in the UK. It is plain, so that reports can leave out their pickup
// without reading their route. Older versions pass over it.
const StepInUK = "already_in_uk"

// InUK reports whether this new colleague already lives here, so that [ArrivalFacts.At] is their first working day or first
// night. Recording an airport overrules it.
func (a *Arrival) InUK() bool {
	return a.Facts.Airport == "" && slices.ContainsFunc(a.Journey.Ticks, func(t Signed[StepTicked]) bool {
		return t.Fact.Step == StepInUK && t.Fact.State == StepDone
	})
}

// OnlyStartsWork reports whether [ArrivalFacts.At] is a first working day, which says nothing about when they move in.
func (a *Arrival) OnlyStartsWork() bool {
	return a.InUK() && slices.ContainsFunc(a.Journey.Ticks, func(t Signed[StepTicked]) bool {
		return t.Fact.Step == DayStart && t.Fact.On == a.Facts.At.Date()
	})
}

// BillKey starts the ticks that follow a sent pack's, and have its bills. Older versions pass over them.
const BillKey = "pack_bill_"

// HasSentBill reports whether the last pack recorded what the guest pays. None from before 0.12.0 did.
func (a *Arrival) HasSentBill() bool { return a.Journey.AfterPack(BillKey) != nil }

// HomeDuring returns those of some nights that the guest's recorded home provides. If a lead seeks a room long after the
// guest moved in, that record is probably out of date.
func (a *Arrival) HomeDuring(nights Range) Range {
	h := a.Housing
	if h.From.IsZero() || nights.From >= max(h.From, a.Facts.Stay().To, h.LostFrom+UsualNights) {
		return Range{}
	}
	return Some(nights.Clip(Range{h.From, MaxDate}))
}

// HasOwnHome reports whether they have their own home in place of any bed arranged outside Settle.
func (a *Arrival) HasOwnHome(open func(Ref) (map[Field]string, error)) (bool, error) {
	from := a.Housing.From
	needsNone := a.NextHome().State == HomeNotNeeded && (a.Facts.wantsNightsAfter(from) || slices.ContainsFunc(a.Arranged, a.StandsForHome))
	if !needsNone && cmp.Or(from, MaxDate) > a.Facts.Wanted().From {
		return false, nil
	}
	addresses, err := a.ArrangedAddresses(open)
	return !slices.ContainsFunc(a.Arranged, func(x Arrangement) bool {
		return x.Gap == GapBed && (!a.StandsForHome(x) || addresses[x.Said] != "")
	}), err
}

// ElsewhereFrom returns the day on which the guest moves on for good, to their own home or a bed outside Settle, or zero.
func (a *Arrival) ElsewhereFrom() (from Date) {
	from = a.Housing.From
	for _, x := range a.Arranged {
		if wanted := a.Facts.Wanted(); x.Gap == GapBed && x.Days.From > wanted.From && x.Days.To >= wanted.To {
			from = min(cmp.Or(from, MaxDate), x.Days.From)
		}
	}
	return from
}

// HideConcerns is [Room.HideConcerns] for an arrival.
func (a *Arrival) HideConcerns(sys *System, reader Actor, on Date) {
	if !sys.mayKnowConcerns(reader, a.Facts.Org, ID{}, on) {
		a.Reason = a.Reason.Plain()
	}
}

// StepPack is the step that sending the arrival pack ticks.
const StepPack = "pack_sent"
