package core

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
)

// SideOf returns the person's main side of a booking. The host is on the host's side. Anyone else who may act for both
// sides is on the guest's.
func (r *Room) SideOf(sys *System, b *Booking, a Actor, on Date) Side {
	host, guest := r.Sides(sys, b, a, on)
	switch {
	case host && r.Facts.Host == a.Person:
		return SideHost
	case guest:
		return SideGuest
	case host:
		return SideHost
	}
	return SideNone
}

// AlsoNoted returns another guest's booking, and a night counted for it that was also noted for b. It may be nil.
func (r *Room) AlsoNoted(b *Booking) (*Booking, Date) {
	if b.Noted == nil {
		return nil, 0
	}
	for _, other := range r.Bookings {
		for _, taken := range b.Noted.Taken {
			if both := other.Stay(nil).Clip(taken); both.Nights() > 0 && !slices.Equal(other.Facts.People, b.Facts.People) {
				return other, both.From
			}
		}
	}
	return nil, 0
}

// NightsToBlock returns the nights to block when a request is declined because its dates are not available. There are
// none if the calendar already explains that, as when the host prefers another request.
func (r *Room) NightsToBlock(request *Booking, now Instant) []Range {
	explains := func(x Busy) bool { return x.Booking != request.ID && r.WithGap(x.Range).Overlaps(request.Dates) }
	if slices.ContainsFunc(r.Busy(now), explains) {
		return nil
	}
	return request.Dates.Without(Range{MinDate, now.Date()})
}

// ActionsFor returns what the person may do with the booking now, on whichever side they are.
func (r *Room) ActionsFor(sys *System, b *Booking, a Actor, now Instant) []BookingAction {
	host, guest := r.Sides(sys, b, a, now.Date())
	var can []BookingAction
	if host {
		can = b.Actions(now, SideHost)
	}
	if guest {
		for _, act := range b.Actions(now, SideGuest) {
			if !slices.Contains(can, act) {
				can = append(can, act)
			}
		}
	}
	if c, open := b.OpenChange(now); open && r.RequestBehind(c) != nil {
		waits := r.RequestBehind(c).State == StateRequested
		can = slices.DeleteFunc(can, func(act BookingAction) bool { return act == ActAgree || act == ActRefuse && waits })
	}
	return can
}

// BelongsTo reports whether an organisation answers for the room itself, so that it has nobody to ask.
func (f *RoomFacts) BelongsTo(org string) bool { return f.OfOrganisation() && f.HostOrg == org }

// AlternativeSearch asks for rooms that are free for what is left of the booking's nights, near its room; ok is false
// where nothing is left.
func (r *Room) AlternativeSearch(b *Booking, today Date) (s RoomSearch, ok bool) {
	dates := Range{max(b.Dates.From, today), b.Dates.To}
	if dates.Nights() <= 0 {
		return RoomSearch{}, false
	}
	return RoomSearch{
		Dates: dates, Near: true, Lat: float64(r.Facts.Cell.Lat) / 100, Lon: float64(r.Facts.Cell.Lon) / 100,
		Guests: len(b.Guests()), For: b.Guests(), Suggest: true, Limit: 100,
	}, true
}

// OfOrganisation reports whether a university or trust lets the room. A host can state any supply, so that is not enough.
func (f *RoomFacts) OfOrganisation() bool { return f.Supply != SupplyHome && f.Host.IsZero() }

// Reprice reports whether the listing's rent is over the cap in force on a date.
func (r *Room) Reprice(sys *System, on Date) bool {
	policy, ok := sys.CapOn(on)
	return ok && policy.Forbids(r.Week, &r.Facts)
}

// Thousands formats a count with separators: 1,204.
func Thousands(n int) string { return plural.Number(n) }

// ReinstatedUntil returns until when another booking has taken this one's place, so that its end is no news. It may be zero.
func (r *Room) ReinstatedUntil(b *Booking) Instant {
	if b.Corrected.ReinstatedAs.IsZero() {
		return 0
	}
	switch next, ok := r.BookingByID(b.Corrected.ReinstatedAs); {
	case !ok, next.IsCalledOff() && next.AcceptedAt.IsZero():
		return 0
	default:
		return cmp.Or(next.Lapses(), StartOf(MaxDate))
	}
}

// RentOn returns the rent at which the room was listed on a night. Before its listing, that is the rent of its first day.
func (r *Room) RentOn(night Date) Pence {
	for i, day := range slices.Backward(r.pricedOn) {
		if day <= max(night, r.pricedOn[0]) {
			return r.Prices[i]
		}
	}
	return r.Week
}

// StartOf returns the instant at which a date begins in the United Kingdom.
func StartOf(d Date) Instant { return LondonTime(d, 0) }

// ChangedSince reports whether the room's size or features have changed since a lead chose it for a booking.
func (r *Room) ChangedSince(b *Booking) bool { return !reflect.DeepEqual(b.Fit, r.Fit()) }

// HouseholdEntry returns the entry whose private part holds the room's [FieldHousehold].
func (r *Room) HouseholdEntry() Ref { return heldIn(r.Text, r.Merged.Value().Apart, FieldHousehold) }

// ImportKey returns the key that identifies an imported record: the first 16 bytes of SHA-256("settle/import/1" ‖
// aggregate ‖ source ‖ 0 ‖ ref). aggregate is one byte for the kind of record, source names where the records come
// from, and ref is the record's id there.
func ImportKey(of AggregateKind, source, ref string) [16]byte {
	h := sha256.New()
	h.Write([]byte("settle/import/1"))
	h.Write([]byte{byte(of)})
	h.Write([]byte(source))
	h.Write([]byte{0})
	h.Write([]byte(ref))
	return [16]byte(h.Sum(nil))
}

// WaitsFor is whose turn it is.
type WaitsFor uint8

// The turns.
const (
	WaitsForNobody WaitsFor = iota
	WaitsForHost            // to accept or decline
	WaitsForKeeper          // to hold or free nights, which is automatic
	WaitsForGuest           // to confirm
)

// WaitsFor returns whose turn it is with a booking of the room now.
func (r *Room) WaitsFor(sys *System, b *Booking, now Instant) WaitsFor {
	switch b.StateAt(now) {
	case StateRequested:
		if b.Answered() || r.Instant.On && r.InstantInner(sys, b, now) {
			return WaitsForKeeper
		}
		return WaitsForHost
	case StateAccepted:
		return WaitsForGuest
	default:
	}
	if _, due := b.ReleaseDue(); due {
		return WaitsForKeeper
	}
	if b.AwaitsCalendar() && b.Held.Nights() > 0 {
		return WaitsForKeeper
	}
	return WaitsForNobody
}

// TakesLodgers returns false where a guest may be a tenant, or stays on an organisation's own agreement.
func (r *Room) TakesLodgers() bool {
	p := r.Declared().Premises
	return r.Facts.Supply == SupplyHome && p != Annexe && p != SecondHome
}

// ProbablyTenancy reports whether [rooms.Tenure] treats a guest as an assured tenant.
func (r *Room) ProbablyTenancy() bool {
	p := r.Declared().Premises
	return !r.TakesLodgers() && p != StudentHall && p != LetOnLicence
}

// Label returns the premises in words.
func (p Premises) Label() string { return PremisesWords[p.known()].label }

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

// Continues reports whether a booking is another trust's request to take over one of the room's stays.
func (r *Room) Continues(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.Promised() && b.IsTakenOverBy(&request.Facts) })
}

// RentToContinue returns the rent for a request that continues a booking. Only a rent that has been listed can be
// requested, so any discount is proposed again once the host has accepted.
func (r *Room) RentToContinue(old *Booking) Pence {
	if _, listed := r.CapOf(old.Week); listed {
		return old.Week
	}
	return old.Facts.Week
}

// plainSteps maps how a private reason ends a [Step] to how its plain code does.
var plainSteps = func() (pairs [][2]string) {
	for private, plain := range privateReasons {
		pairs = append(pairs, [2]string{because(private), because(plain)})
	}
	return pairs
}()

// hidePrivateReasons leaves private reasons only to those on the host's side and on each guest's.
func (r *Room) hidePrivateReasons(sys *System, a Actor, on Date) {
	if !a.Person.IsZero() && (a.Person == r.HostPerson() || sys.ActsFor(a, r.Facts.HostOrg, on)) {
		return
	}
	r.Reason.hide()
	for _, b := range r.Bookings {
		if sys.ActsFor(a, b.Facts.GuestOrg, on) {
			continue
		}
		b.Reason.hide()
		for i, step := range b.Trail {
			for _, pair := range plainSteps {
				if start, found := strings.CutSuffix(step.What, pair[0]); found {
					b.Trail[i].What = start + pair[1]
				}
			}
		}
	}
}

// NeedsRightToRent returns false for a student hall, and for a room that an employer provides to its own staff. A
// university's room is taken for a hall until it says otherwise.
func (r *Room) NeedsRightToRent(b *Booking) bool {
	if p := r.Declared().Premises; r.Facts.Supply == SupplyUniversity && (p == StudentHall || p == PremisesUnknown) {
		return false
	}
	return r.Facts.Supply == SupplyHome || r.Facts.HostOrg != b.Facts.GuestOrg
}

// Capacity returns how many people may share the room.
func (f *RoomFacts) Capacity() int { return max(1, f.Guests) }

// Free reports whether no night in dates is blocked or held for a booking.
func (r *Room) Free(dates Range) bool { return r.FreeBut(dates, ID{}) }

// FreeBut is Free, leaving the nights held for one booking out.
func (r *Room) FreeBut(dates Range, except ID) bool {
	if slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.ID != except && OverlapsAny(b.Unheld(), dates) }) {
		return false
	}
	for _, b := range r.Blocks {
		if b.Overlaps(dates) {
			return false
		}
	}
	for _, b := range r.Bookings {
		if b.ID != except && b.Held.Nights() > 0 && b.Held.Overlaps(dates) {
			return false
		}
	}
	return true
}

// BookingByID returns the room's booking of that id.
func (r *Room) BookingByID(id ID) (*Booking, bool) {
	for _, b := range r.Bookings {
		if b.ID == id {
			return b, true
		}
	}
	return nil, false
}

// IncludedNames are in the order of the bits of Included.
var IncludedNames = []string{"bills", "council tax", "internet", "linen", "cleaning", "breakfast", "meals", "laundry"}

// Names lists what a rent includes.
func (in Included) Names() []string {
	var names []string
	for i, name := range IncludedNames {
		if in&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// Busy is a range of nights that is taken or asked for.
type Busy struct {
	Range
	Booking ID // zero: blocked
	State   BookingState
	Who     string // if this device may read it
}

// NoLodgerLimit is the limit of a home that leads manage, if nobody has given one. Version 0.1.0 reads it as a limit.
const NoLodgerLimit = MaxLodgers

// Limited reports whether the home has a limit on lodgers.
func (f *HomeAdded) Limited() bool { return !f.Host.IsZero() || f.LodgerLimit != NoLodgerLimit }

// RoomLacks is what a room still needs before a guest moves in.
type RoomLacks struct {
	Address, SafetyDates bool
}

// Lacks returns what the room still needs. Every computer knows this, without reading the details.
func (f *RoomFacts) Lacks() RoomLacks {
	return RoomLacks{Address: f.Home.IsZero(), SafetyDates: f.Guards&SafetyDated == 0}
}

// Warning says what to know before confirming a booking. It is empty if nothing is missing.
func (l RoomLacks) Warning() string {
	switch {
	case l.Address && l.SafetyDates:
		return "This room has no address and no safety check dates. The guest will not know where to go until the address is entered."
	case l.Address:
		return "This room has no address. The guest will not know where to go until it is entered."
	case l.SafetyDates:
		return "This room has no safety check dates, or only some. Ask the host about their gas check, alarms and any " +
			"electrical check before the guest moves in."
	}
	return ""
}

// AwaitedRoomKey is the import key of a room that a lead has typed in for a host who is not yet a member.
func AwaitedRoomKey(room ID) [16]byte { return ImportKey(AggregateRoom, "host awaited", room.String()) }

// WaitsForHost reports whether such a room must stay out of searches, because no stop can apply to it yet.
func (r *Room) WaitsForHost() bool {
	return r.HostPerson().IsZero() && r.Facts.Import == AwaitedRoomKey(r.ID)
}

// horizon is how many days ahead FreeFrom searches.
const horizon = 730

// Busy returns every range of nights of the room that is blocked, held for a booking or asked for, in order.
func (r *Room) Busy(now Instant) []Busy {
	var busy []Busy
	for _, b := range r.Blocks {
		busy = append(busy, Busy{Range: b.Range})
	}
	for _, b := range r.Bookings {
		for _, nights := range b.Unheld() {
			busy = append(busy, Busy{Range: nights, Booking: b.ID, State: b.StateAt(now)})
		}
		switch state := b.StateAt(now); {
		case b.Held.Nights() > 0:
			busy = append(busy, Busy{Range: b.Held, Booking: b.ID, State: state})
		case state == StateRequested || state == StateConflict:
			busy = append(busy, Busy{Range: b.Dates, Booking: b.ID, State: state})
		}
	}
	slices.SortStableFunc(busy, func(a, b Busy) int {
		return cmp.Or(compareRanges(a.Range, b.Range), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return busy
}

// Taken returns every range of nights that is blocked or held, joined.
func (r *Room) Taken() []Range {
	var taken []Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		taken = append(taken, b.Held)
	}
	return JoinRanges(taken)
}

// FreeRanges returns the ranges of nights within dates that nothing blocks or holds, in order.
func (r *Room) FreeRanges(within Range) []Range {
	if within.Nights() <= 0 {
		return nil
	}
	return SubtractRanges([]Range{within}, r.Taken())
}

// FreeFrom returns the first date, from today, on which the room is free for that many nights and for its minimum stay.
// ok is false if there is none within two years.
func (r *Room) FreeFrom(today Date, nights int) (from Date, ok bool) {
	for _, free := range r.FreeRanges(Range{today, today + horizon}) {
		if free.Nights() >= max(1, nights, r.Facts.MinNights) {
			return free.From, true
		}
	}
	return 0, false
}

// Words returns the room's title, description and house rules, put together from the entries that hold them.
func (r *Room) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return GatherFields(r.Text, r.Merged.Value().Apart, text)
}

// ClaimDue returns the keeper's answer to a claim: the nights are held where they are free.
func (r *Room) ClaimDue(b *Booking) (Fact, bool) {
	if b.State != StateRequested || b.Claim.IsZero() || b.Waits {
		return nil, false
	}
	if r.FreeBut(b.Facts.Dates, b.ID) {
		return &KeeperAdopted{Booking: b.ID, Accepted: b.Claim, Dates: b.Facts.Dates}, true
	}
	return &BookingConflicted{Booking: b.ID, Accepted: b.Claim}, true
}

// InstantInner reports whether the rules in force cover a request now.
func (r *Room) InstantInner(sys *System, b *Booking, now Instant) bool {
	rules, today := &r.Instant, now.Date()
	switch {
	case b.State != StateRequested || b.StateAt(now) != StateRequested || !b.Consent.IsZero() || b.Waits:
		return false
	case !rules.allow(b.Facts.Dates), b.Facts.Dates.From < today+Date(rules.NoticeDays), b.Facts.Dates.From < today:
		return false
	case rules.For == InstantOwn && sys.OrgOn(b.Facts.GuestOrg, today) != sys.OrgOn(r.Facts.HostOrg, today):
		return false
	case b.Facts.Week != r.Week: // the rent has changed since it was asked for
		return false
	}
	return r.freeAround(b)
}

// Around returns the dates with the rules' gap on both sides.
func (i *InstantRules) Around(dates Range) Range {
	return Range{dates.From - Date(i.GapDays), dates.To + Date(i.GapDays)}
}

// freeAround reports whether the rules' gap to other guests is kept.
func (r *Room) freeAround(b *Booking) bool {
	wide := r.Instant.Around(b.Facts.Dates)
	for _, o := range r.Bookings {
		if o != b && o.Held.Nights() > 0 && o.Held.Overlaps(wide) {
			return false
		}
	}
	return true
}

// Label describes the rules: "At once for guests of the host’s organisation, 7 to 28 nights, 14 days of notice".
func (f RoomRules) Label() string {
	if !f.On {
		return "The host accepts or declines each request"
	}
	said := "Requests are accepted automatically for guests from the host’s organisation"
	if f.For == InstantAny {
		said = "Requests are accepted automatically for guests from any organisation"
	}
	switch {
	case f.MinNights > 0 && f.MaxNights > 0:
		said += ", for stays of " + Thousands(f.MinNights) + " to " + Count(f.MaxNights, "night")
	case f.MinNights > 0:
		said += ", for stays of " + Count(f.MinNights, "night") + " or more"
	case f.MaxNights > 0:
		said += ", for stays of up to " + Count(f.MaxNights, "night")
	}
	if f.NoticeDays > 0 {
		said += ", if requested at least " + Count(f.NoticeDays, "day") + " in advance"
	}
	if f.GapDays > 0 {
		said += ", with " + Count(f.GapDays, "day") + " between guests"
	}
	return said
}

// AwaitsRent reports whether a room was imported without a rent, and needs nothing else to be published.
func (r *Room) AwaitsRent() bool {
	return r.State == RoomDraft && r.Week == 0 && r.Facts.Host.IsZero() && r.Facts.Import != [16]byte{} && r.Facts.Ready() &&
		!r.WaitsForHost()
}

// ChecksOver reports whether a safety check of the room has run out.
func (r *Room) ChecksOver(today Date) bool { return !r.CheckedUntil.IsZero() && today > r.CheckedUntil }

// HostPerson returns whose room it is: its host, or else the owner for whom leads manage it. It may be zero.
func (r *Room) HostPerson() ID { return cmp.Or(r.Facts.Host, r.Owner) }

// HasFormerHost reports whether the room has passed from one host to another.
func (r *Room) HasFormerHost() bool { return len(r.formerHosts) > 0 }

// HostAt is [Room.HostPerson] at an earlier time. The first host who was named counts from the start.
func (r *Room) HostAt(then Clock) ID {
	for _, former := range r.formerHosts {
		if then < former.until {
			return former.person
		}
	}
	return r.HostPerson()
}

// NeedsElectricalReport reports whether the law asks for an electrician's report: see the rule electrical_report.
func (f *RoomFacts) NeedsElectricalReport(p Premises) bool {
	return p != StudentHall && (f.Supply != SupplyHome || f.Shared != SharedYes || p == ConvertedFlat)
}

// Opened returns the listing's readable sealed fields. Each change seals only the edited fields, so it merges all
// changes; the latest value of each field wins.
func (r *Room) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	all := map[Field]string{}
	for _, ref := range r.Sealed {
		fields, err := open(ref)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, fields)
	}
	return all, nil
}

// HideConcerns removes the safety reasons and private reasons that the actor may not know of from a freshly folded room.
// It also hides moves from the host.
func (r *Room) HideConcerns(sys *System, a Actor, on Date) {
	r.hidePrivateReasons(sys, a, on)
	if r.Reason == ReasonSafety && !sys.mayKnowConcerns(a, r.Facts.HostOrg, r.HostPerson(), on) {
		r.Reason = ReasonOther
	}
	for _, b := range r.Bookings {
		if !a.Person.IsZero() && a.Person == r.HostPerson() {
			b.hideMove()
		}
		if _, given := b.SafetyStep(); !given && b.Reason != ReasonSafety ||
			sys.mayKnowConcerns(a, b.Facts.GuestOrg, r.HostPerson(), on) {
			continue
		}
		if b.Reason == ReasonSafety {
			b.Reason = ReasonOther
		}
		for i := range b.Trail {
			b.Trail[i].What = strings.TrimSuffix(b.Trail[i].What, becauseUnsafe)
		}
	}
}

// MayShareBedWith reports whether two listings came from different records of one host, and are in the same postcode
// area. Settle cannot tell whether they are one bed.
func (r *Room) MayShareBedWith(other *Room) bool {
	host := r.HostPerson()
	return host == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode &&
		cmp.Or(r.FirstOwner, host) != cmp.Or(other.FirstOwner, host)
}

// BookedFrom returns the nights that each of the room's bookings holds, from a day on.
func (r *Room) BookedFrom(now Instant) (nights []Range) {
	for _, b := range r.Bookings {
		if held := b.Held.Clip(Range{now.Date(), MaxDate}); held.Nights() > 0 && b.StateAt(now).Open() {
			nights = append(nights, held)
		}
	}
	return nights
}

// RoomSearch asks for free rooms. Zero fields do not restrict.
type RoomSearch struct {
	Dates    Range
	Near     bool
	Lat, Lon float64
	WithinKM float64
	MaxWeek  Pence
	Features Features
	Bathroom Bathroom
	Supply   []Supply
	HostOrg  string
	Guests   int
	Limit    int // 50 when zero, at most 500

	// For is the arrivals who need the room. Each result then has the findings for them.
	For []ID
	// Suggest leaves out the rooms that Settle never suggests, and puts those with the least doubt first.
	Suggest bool
	// Workplace is the code of the site to give journeys to, if the search is not For anyone.
	Workplace string
	// ShortNotice adds, after the others, the rooms that only fail on their host's notice period.
	ShortNotice bool
}

// WithGap adds the days that the host keeps free before and after a stay.
func (r *Room) WithGap(nights Range) Range {
	return Range{nights.From - Date(r.Facts.GapDays), nights.To + Date(r.Facts.GapDays)}
}

// HostRest is the least number of days for which a host is not proposed after they said no because of illness or repairs.
const HostRest = 28

// HostAwayUntil returns the day before which no stay with this host should be proposed, or zero. That is the end of a
// stay that they gave up because of illness or repairs. It lapses when they accept a guest or confirm the listing.
func (r *Room) HostAwayUntil() (until Date) {
	for _, b := range r.Bookings {
		back := func(later *Booking) bool { return later.AcceptedAt > b.EndedAt }
		if b.Reason.IsHosts() && r.ConfirmedOn <= b.EndedAt.Date() && !slices.ContainsFunc(r.Bookings, back) {
			until = max(until, b.Dates.To, b.EndedAt.Date()+HostRest)
		}
	}
	return until
}

// SharingRentWarning says that adding a guest to a booking interrupts its discount. It is empty if the rent stays.
func (r *Room) SharingRentWarning(b *Booking) string {
	listed := r.RentToContinue(b)
	if listed <= b.Week {
		return ""
	}
	return "The shared booking will start at the listed rent of " + listed.Week() + ", not the agreed " + b.Week.Week() + ". " +
		"After the host accepts, Settle will ask them to agree the lower rent again. Until they do, each night costs the listed rent."
}

// StaysOn reports whether a booking's guests keep the room when it ends. The next booking may add a guest.
func (r *Room) StaysOn(b *Booking) bool {
	return slices.ContainsFunc(r.Bookings, func(next *Booking) bool {
		if next.Dates.From != b.Dates.To {
			return false
		}
		restOfStay := next.State.In(StateConfirmed, StateArrived) && b.LeftOn == b.Dates.To && slices.Equal(next.Guests(), b.Guests())
		return restOfStay || next.State.In(StateAccepted, StateConfirmed) && b.IsJoinedBy(&next.Facts)
	})
}

// AddsGuest reports whether a booking is a request to fill a free bed in one of the room's stays.
func (r *Room) AddsGuest(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.CanBeJoinedBy(&request.Facts) })
}

// RequestBehind returns the request to add a guest that a change is part of, or nil. Such a change has no answer of its own.
func (r *Room) RequestBehind(c *BookingChange) *Booking {
	if i := slices.IndexFunc(r.Bookings, c.MakesWayFor); i >= 0 {
		return r.Bookings[i]
	}
	return nil
}
