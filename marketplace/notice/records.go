package notice

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
)

// Records is the store. An agreement is a booking or pairing. Entries are oldest first.
type Records interface {
	command.Lookups
	agreementRecords
	guestRecords
	logRecords
	changeRecords

	Rent() *payment.Desk
	// Affairs returns the people and organisations that the user acts for.
	Affairs() *core.Affairs
	// Device is this computer.
	Device() core.DeviceID
	Upgrades() Upgrades
	// UsualLeadPhone returns the number that the user last gave for packs.
	UsualLeadPhone() string

	RoomTitle(room core.ID) string
	// HasOtherRoom reports whether a member hosts or owns any other.
	HasOtherRoom(host, room core.ID) bool
	IsStopped(room core.ID) bool
	// HostChores returns what some organisations' hosts have to do soon, whether or not they have been reminded.
	HostChores(orgs []string) []Chore
	// UnreadSince returns everyone's unread messages, oldest first.
	UnreadSince(core.Instant) []command.UnreadMessage
}

type agreementRecords interface {
	// BookingRows and PairingRows return at least those that have news in a scope, in the order in which they were asked for.
	BookingRows(*Scope) []BookingRow
	PairingRows(*Scope) []PairingRow
	// BookingsOfHost returns a member's bookings that are not over, and that end on or after a day. PairingsOfVolunteer
	// returns those that are asked for or accepted.
	BookingsOfHost(host core.ID, endingFrom core.Date) []BookingRow
	PairingsOfVolunteer(volunteer core.ID) []PairingRow
	// ImminentBookings and ImminentPickups return at least the confirmed ones that start today or tomorrow, for the hosts
	// and drivers of some organisations.
	ImminentBookings(orgs []string) []BookingRow
	ImminentPickups(orgs []string) []PairingRow

	BookingsOfGuest(guest core.ID) []GuestsBooking
	PairingsOfOffer(offer core.ID) []OffersPairing
	// PickupsOf returns every request for a guest's pickup, newest first.
	PickupsOf(guest core.ID) []PickupRow
	// LedBy returns the current stays and matches that a lead asked for, or whose guest is hers.
	LedBy(lead core.ID) []LedAgreement

	BookingRow(booking core.ID) bookings.BookingRow
	// OpenCalls returns the calls that have not found a bed, by arrival.
	OpenCalls() map[core.ID][]bookings.CallStatus
	// RequestOf returns the entry that asked for an agreement, or the latest that briefed its volunteer.
	RequestOf(agreement core.ID) core.Ref
	// IsRuledOut reports whether an agreement no longer suits its guest, and a lead has yet to decide whether it goes ahead.
	IsRuledOut(agreement, guest core.ID) bool
	// FirstNight is zero unless the guests land late. It reads their records as they were then, or as they are for zero.
	FirstNight(booking core.ID, booked core.Range, lands core.Instant, then core.Clock) bookings.FirstNight
	// Destination names the town that a driver goes to.
	Destination(pairing, guest core.ID) string
	FillMeeting(*volunteers.PairingRow)
	PairingDetails(pairing, guest core.ID) volunteers.PairingDetails

	// OwnPlanCopy is nil unless the user has to rely on a lead's copy of a guest's other plans.
	OwnPlanCopy(agreement, guest core.ID) *core.PlanCopied
	// LeadsCopy opens the copy of the lead's number that was made for a plan. The number may have been removed.
	LeadsCopy(*coming.Plan) (phone string, isCorrected bool)
	// SharedContact opens the copy of someone's details that was made from source. isWaiting means that there is one, which
	// this computer cannot open yet.
	SharedContact(about, of core.ID, source core.Ref) (fields map[core.Field]string, isWaiting bool)
	// SharedAt returns when the first such copy was made, or zero.
	SharedAt(about, of core.ID, source core.Ref) core.Instant
}

type guestRecords interface {
	// PartyOf returns the guests who are still on a booking, in their order. ExpectedGuests also takes a pairing, and leaves
	// out anyone whose record is closed.
	PartyOf(booking core.ID) []GuestRow
	ExpectedGuests(agreement core.ID) []ExpectedGuest
	Guest(guest core.ID) GuestRow

	GuestName(agreement, guest core.ID) string
	// Personal returns a guest's sealed details, if the user can read them. It takes her record's last entry.
	Personal(last core.Ref) map[core.Field]string
	// ArrivalAsOf folds a guest's earlier entries. It is nil if there were none.
	ArrivalAsOf(guest core.ID, then core.Clock) *core.Arrival
	// PlannedArrival only has the fields that a guest's gaps depend on.
	PlannedArrival(guest core.ID) *core.Arrival
	// PublicPlan has her beds as every full computer has them, so it shows no stop.
	PublicPlan(guest core.ID) *arrivals.GuestPlan
	// OnlyStartsWork reports whether a landing is only the first working day of someone who is in the UK already.
	OnlyStartsWork(guest core.ID, lands core.Instant) bool
	// TieOf returns the host or volunteer of an agreement.
	TieOf(agreement core.ID) (_ guests.Tie, found bool)
	// IsHidden reports whether the user is kept from a guest, and so sees her as she was before the stop.
	IsHidden(guest core.ID) bool
}

type logRecords interface {
	// EntriesOf returns all that some records' folds read, and AppliedSince those of one that count.
	EntriesOf(records []core.ID) []*core.Entry
	AppliedSince(record core.ID, since core.Instant) []*core.Entry
	// TeamChanges returns at least the entries that name someone in a guest's team.
	TeamChanges(guest core.ID) []*core.Entry
	// ClocksOf returns the first and last of the entries that answer or end an agreement. LastChange is that of a guest's record.
	ClocksOf(agreement core.ID) (first, last core.Clock)
	LastChange(guest core.ID) core.Clock
	ClockOf(entry core.Ref) core.Clock
	IsErased(entry core.Ref) bool

	// NoticeLog returns every call and email about some records, whoever recorded it.
	NoticeLog(about ...core.ID) []LoggedNotice
	// RefusersOf returns the computers that have recorded that a relay does not know the address in an entry.
	RefusersOf(address core.Ref) []core.DeviceID
	// FirstEmail returns when anyone at the user's trust was first emailed, if they have been.
	FirstEmail() (_ core.Instant, found bool)
	// LateCancellations returns when the hosts of some reinstated bookings were told of the cancellation that had been undone.
	LateCancellations(bookings []core.ID) map[core.ID]core.Instant
	// LandingsGiven returns what an agreement's confirmation or request said of each landing that had changed by then.
	LandingsGiven(agreement core.ID) []GivenLanding

	Tracker() *computer.Tracker
	// Holds reports whether another computer is known to have all of some entries.
	Holds(computer core.DeviceID, entries []core.Ref) bool
	// WrittenAt returns the entries of one second that are about any of these.
	WrittenAt(core.Instant, Subjects) []core.Ref
}

// changeRecords narrow the search for news that leaves no mark on an agreement's own row.
type changeRecords interface {
	// StaysWithNewTerms returns those whose payer may have changed since a time, with when each was accepted.
	StaysWithNewTerms(since core.Instant) map[core.ID]core.Instant
	// NewDefaults returns the statements of who usually pays.
	NewDefaults(since core.Instant) []*core.Entry
	// FinishedStays returns those that began on or after a day and were asked for before a time, with when each was accepted.
	FinishedStays(from core.Date, askedBefore core.Instant) map[core.ID]core.Instant
	// Entered returns when a record was first saved.
	Entered(record core.ID) core.Instant
	// StatedRents returns the copies about stays that have not finished.
	StatedRents() []*core.Entry
	// UnsettledStays returns those whose nights or money may have changed since a time, and when. That includes the guests'
	// later stays. repriced has the stays whose payers are known to have changed.
	UnsettledStays(since core.Instant, repriced map[core.ID]core.Instant) map[core.ID]core.Instant

	// EditedGuests returns the guests of the user's current stays whose records changed after a time, and after the request.
	// only is a booking, or zero for all of them.
	EditedGuests(only core.ID, since core.Instant) []EditedGuest
	// EditedLeads returns the leads and coordinators whose contact details have changed since a time. EditedMembers returns
	// the members of some organisations whose details have, once the node had a copy of their address.
	EditedLeads(since core.Instant) []core.ID
	EditedMembers(orgs []string, since core.Instant) []core.ID
	// EditedHelpers returns the stays and matches of the user's landed guests whose host or volunteer has sent new details.
	EditedHelpers() []EditedHelper
}

// Upgrades says when this computer stopped using each version that gave less news. It is zero in a newer folder, so that a
// new lead has the news that others left untold.
type Upgrades struct {
	News       core.Instant // 0.8.0
	Departures core.Instant // 0.9.0
	Calls      core.Instant // 0.10.0
	Promises   core.Instant // 0.11.0
	Happened   core.Instant // 0.12.0
}

// Subjects are the records whose entries can be behind a piece of news. Any may be zero.
type Subjects struct {
	Agreement  core.ID // its room or offer
	Guest      core.ID
	RoomsOf    core.ID // every room that is booked for this guest
	Statements []core.Fact
}
