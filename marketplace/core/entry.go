package core

import "strconv"

// Clock is a hybrid logical clock as sync/oplog defines it: Unix milliseconds in the upper 48 bits, a counter in the
// lower 16.
type Clock uint64

// Instant returns the wall time within the clock, in whole seconds.
func (c Clock) Instant() Instant { return Instant(c >> 16 / 1000) }

// LastClockOf returns the latest clock within a second.
func LastClockOf(at Instant) Clock { return Clock(at+1)*1000<<16 - 1 }

// Fact is an entry's permanent content: ids, dates, states and pence, never free text or personal data. Each kind is a
// struct whose fields carry the integer keys of its canonical CBOR encoding.
type Fact interface {
	// Kind returns the entry's kind, such as "room.listed". Kind and version together never change their meaning.
	Kind() string
	// Version returns the version of the kind, from 1.
	Version() uint
}

// Entry is one entry as a fold sees it.
type Entry struct {
	Ref     Ref
	Clock   Clock
	Subject ID
	Kind    string
	Version uint
	Fact    Fact // always a pointer, such as *RoomListed; nil when this version of Settle cannot read the kind or one of its keys
}

// Before defines the fold order: by clock, then device, then seq.
func (e *Entry) Before(o *Entry) bool {
	if e.Clock != o.Clock {
		return e.Clock < o.Clock
	}
	if c := CompareDevices(e.Ref.Device, o.Ref.Device); c != 0 {
		return c < 0
	}
	return e.Ref.Seq < o.Ref.Seq
}

// Outcome is the result of folding an entry.
type Outcome uint8

// The outcomes.
const (
	Applied    Outcome = iota // in effect
	Waiting                   // lacks a membership, its subject's birth or a policy that has not arrived yet
	Void                      // kept as evidence; it breaks a rule or lacks permission
	Unreadable                // of a kind, version or key that needs a newer Settle
)

// Verdict is a fold's outcome for one entry, with a short reason code such as "not_keeper".
type Verdict struct {
	Ref     Ref
	Outcome Outcome
	Why     string
}

// Draft is an entry that a command wants written. The store appends it to the local log.
type Draft struct {
	Subject ID   // the aggregate's id; zero for a birth, whose subject is derived from its ref
	Fact    Fact // always a pointer
	Private Private
	// DeleteAfter is the date after which the private part is deleted everywhere; zero keeps it.
	DeleteAfter Date
}

// Private is an entry's private part before it is encoded: class A text that any signed-in member of staff may read,
// and fields that are sealed for those whom they are meant for.
type Private struct {
	Text map[Field]string
	Seal []Seal
}

// Seal is a set of fields that only the audiences can open. They are encrypted before they enter an entry.
type Seal struct {
	Class  Class
	To     []Audience
	Fields map[Field]string
	// Keys, if not nil, are the only recipients: neither To nor the author's ring is added.
	Keys [][32]byte
	// Devices are recipients as well as To, for people whose second device may not have their ring's key yet.
	Devices []DeviceID
}

// Class is a class of personal data: A all signed-in staff, B the parties of that booking or pairing, C the coordinator
// or guardian, D this person's own devices.
type Class uint8

// The classes that commands seal. Class A is text, and 4 is taken by class D.
const (
	ClassB Class = 2
	ClassC Class = 3
)

// RingKind says whom a ring (a key that several devices share) is for.
type RingKind uint8

// The kinds of ring.
const (
	RingPerson      RingKind = 1 // one person's devices
	RingLeads       RingKind = 2 // the recruitment leads of one organisation
	RingRecovery    RingKind = 3 // an organisation's key on paper
	RingCoordinator RingKind = 4 // the system's coordinators
	RingGuardian    RingKind = 5 // the Freedom to Speak Up guardian of one organisation
)

// Audience names a ring by whom it is for: a person, or an organisation by its code.
type Audience struct {
	Ring   RingKind `cbor:"1,keyasint"`
	Person ID       `cbor:"2,keyasint,omitzero"`
	Org    string   `cbor:"3,keyasint,omitempty"`
}

// Field names a text or a sealed field of a private part. Numbers are never reused.
type Field uint

// The fields.
const (
	FieldTitle       Field = 1
	FieldDescription Field = 2
	FieldName        Field = 3 // of a system, an organisation or a member
	FieldNote        Field = 4
	FieldAlias       Field = 5
	FieldAddress     Field = 6
	FieldPhone       Field = 7
	FieldDoorNotes   Field = 8
	FieldGivenName   Field = 9
	FieldFamilyName  Field = 10
	FieldEmail       Field = 11
	FieldFlight      Field = 12
	FieldVouchedBy   Field = 13
	FieldGasSafety   Field = 14 // date of the last check
	FieldSmokeAlarm  Field = 15 // date tested
	FieldCOAlarm     Field = 16 // date tested
	FieldElectrical  Field = 17 // date of the last check
	FieldLetterKind  Field = 18
	FieldLetterAbout Field = 19 // the id of the booking or pairing
	FieldLetterText  Field = 20
	_                Field = 21 // a ring's secret: the number is taken
	FieldSource      Field = 22 // where a cap policy's or a record's figures come from
	FieldReference   Field = 23 // the record's id in an imported spreadsheet
	FieldHouseRules  Field = 24
	FieldOffers      Field = 25 // what a volunteer wrote of an offer
	FieldTerminal    Field = 40 // of the airport
)

// The sealed fields of a journey.
const (
	FieldContactBy  Field = 80
	FieldHelp       Field = 81 // of HelpKinds, with commas between
	FieldMotives    Field = 82
	FieldWorries    Field = 83
	FieldCompanions Field = 84
	FieldTick       Field = 85 // step, state and day of a private step
)

// The sealed fields of matching.
const (
	FieldMatchBy        Field = 100 // an answer: MatchByLanguage, MatchByOrigin or both, with a comma between
	FieldParty          Field = 101 // how many travel, if more than one
	FieldVolunteerPhone Field = 102
	FieldWantsMove      Field = 103 // the day it was said; 0 once a lead has followed it up
)

// The sealed fields of a letter about a concern. Package speakup defines their content.
const (
	FieldConcernHeader    Field = 120
	FieldConcernSignature Field = 121
	FieldConcernCopies    Field = 122
)

// The sealed fields of an arrival's taxi, and of their wish about a volunteer.
const (
	FieldTaxi          Field = 195
	FieldTaxiPhone     Field = 196
	FieldVolunteerWish Field = 197
)

// FieldSentTo is a sealed field of a [BookingWayIn]: the guests' new trusts that can read it too.
const FieldSentTo Field = 199

// FieldLastDay is a plain text of a [DirectorySet]: the last day of an event that lasts several days, as YYYY-MM-DD.
const FieldLastDay Field = 198

// FieldAgreedNights is a plain text of a host's or volunteer's yes: its first and last day, as YYYY-MM-DD/YYYY-MM-DD. It
// says what they agreed to if the request is lost.
const FieldAgreedNights Field = 300

// FieldConfidants is a plain text beside a confidence: the trust's code, then a token for each person it is sealed to.
const FieldConfidants Field = 86

// FieldPermission is how long an adult may stay: a date, or "indefinite". Any other value means time-limited
// with an unknown end.
const FieldPermission Field = 60

// FieldNameTraces is sealed in an ArrivalErased or a MemberErased. It holds short hashes of what the person was known by.
const FieldNameTraces Field = 53

// AggregateKind says which fold an entry belongs to.
type AggregateKind uint8

// The aggregates.
const (
	AggregateUnknown AggregateKind = iota
	AggregateSystem                // membership, rings, organisations, cap policy: one for the whole system
	AggregateHome
	AggregateRoom // with its calendar and bookings
	AggregateArrival
	AggregateOffer // with its pairings
	AggregateLetter
	AggregateErasure   // private parts erased on request
	AggregateStatement // what an organisation sets for itself
)

type kind struct {
	aggregate AggregateKind
	birth     bool
	fresh     func() Fact
}

func of[F any, P interface {
	*F
	Fact
}](aggregate AggregateKind, birth bool) kind {
	return kind{aggregate, birth, func() Fact { return P(new(F)) }}
}

var kinds = func() map[string]kind {
	m := map[string]kind{}
	add := func(k kind) {
		f := k.fresh()
		m[f.Kind()+"/"+strconv.FormatUint(uint64(f.Version()), 10)] = k
	}
	add(of[SystemFounded](AggregateSystem, true))
	add(of[MemberJoined](AggregateSystem, false))
	add(of[MemberInvited](AggregateSystem, false))
	add(of[MemberRoles](AggregateSystem, false))
	add(of[MemberRevoked](AggregateSystem, false))
	add(of[MemberRevokedV2](AggregateSystem, false))
	add(of[MemberUninvited](AggregateSystem, false))
	add(of[MemberUpheld](AggregateSystem, false))
	add(of[MemberDated](AggregateSystem, true))
	add(of[LogHeld](AggregateSystem, true))
	add(of[NodePlaced](AggregateSystem, true))
	add(of[LogRewritten](AggregateSystem, true))
	add(of[MemberCalled](AggregateSystem, true))
	add(of[RingMade](AggregateSystem, false))
	add(of[RingGranted](AggregateSystem, false))
	add(of[OrgRecorded](AggregateSystem, false))
	add(of[CapSet](AggregateSystem, false))
	add(of[CapServiced](AggregateSystem, false))
	add(of[MemberRenamed](AggregateSystem, false))
	add(of[RetentionSet](AggregateSystem, false))
	add(of[NodeNamed](AggregateSystem, false))
	add(of[NodeReady](AggregateSystem, false))
	add(of[NoticeGiven](AggregateStatement, true))
	add(of[NoticeUnanswered](AggregateStatement, true))
	add(of[AddressCopied](AggregateStatement, true))
	add(of[OfferLimited](AggregateOffer, false))
	add(of[HomeAdded](AggregateHome, true))
	add(of[HomeChanged](AggregateHome, false))
	add(of[HomeMoved](AggregateHome, false))
	add(of[HomeShared](AggregateHome, false))
	add(of[RoomListed](AggregateRoom, true))
	add(of[RoomChanged](AggregateRoom, false))
	add(of[RoomPriced](AggregateRoom, false))
	add(of[RoomMoved](AggregateRoom, false))
	add(of[RoomReconfirmed](AggregateRoom, false))
	add(of[RoomChecked](AggregateRoom, false))
	add(of[RoomDeclared](AggregateRoom, false))
	add(of[CommuteStated](AggregateRoom, false))
	add(of[RoomWithheld](AggregateRoom, false))
	add(of[RoomOffered](AggregateRoom, false))
	add(of[RoomClaimed](AggregateRoom, false))
	add(of[RoomRules](AggregateRoom, false))
	add(of[BookingWayIn](AggregateRoom, false))
	add(of[RoomPhotoAdded](AggregateRoom, false))
	add(of[RoomPhotoRemoved](AggregateRoom, false))
	add(of[RoomPhotosErased](AggregateRoom, false))
	add(of[RoomBlockAsked](AggregateRoom, false))
	add(of[KeeperBlocked](AggregateRoom, false))
	add(of[KeeperOpened](AggregateRoom, false))
	add(of[KeeperHanded](AggregateRoom, false))
	add(of[KeeperTaken](AggregateRoom, false))
	add(of[KeeperCovered](AggregateRoom, false))
	add(of[KeeperBegan](AggregateRoom, false))
	add(of[KeeperAdopted](AggregateRoom, false))
	add(of[BookingConflicted](AggregateRoom, false))
	add(of[BookingDrafted](AggregateRoom, false))
	add(of[BookingRequested](AggregateRoom, false))
	add(of[BookingWithdrawn](AggregateRoom, false))
	add(of[BookingDeclined](AggregateRoom, false))
	add(of[BookingConsented](AggregateRoom, false))
	add(of[KeeperAccepted](AggregateRoom, false))
	add(of[KeeperReleased](AggregateRoom, false))
	add(of[BookingConfirmed](AggregateRoom, false))
	add(of[BookingCancelled](AggregateRoom, false))
	add(of[BookingArrivedOn](AggregateRoom, false))
	add(of[BookingLeftOn](AggregateRoom, false))
	add(of[BookingNoShowed](AggregateRoom, false))
	add(of[BookingMovedTo](AggregateRoom, false))
	add(of[ChangeProposed](AggregateRoom, false))
	add(of[ChangeAnswered](AggregateRoom, false))
	add(of[KeeperChanged](AggregateRoom, false))
	add(of[RightToRentSeen](AggregateRoom, false))
	add(of[RightToRentChecked](AggregateRoom, false))
	add(of[RightToRentMisfiled](AggregateRoom, false))
	add(of[StayNoted](AggregateRoom, false))
	add(of[GuestLeft](AggregateRoom, false))
	add(of[StayUndone](AggregateRoom, false))
	add(of[ArrivalAssumed](AggregateRoom, false))
	add(of[StayCorrected](AggregateRoom, false))
	add(of[BookingRepriced](AggregateRoom, false))
	add(of[RepricingAnswered](AggregateRoom, false))
	add(of[BookingReinstated](AggregateRoom, false))
	add(of[KeeperRefusedUndo](AggregateRoom, false))
	add(of[ArrivalRecorded](AggregateArrival, true))
	add(of[ArrivalChanged](AggregateArrival, false))
	add(of[ArrivalCall](AggregateArrival, false))
	add(of[CallTurn](AggregateArrival, false))
	add(of[ArrivalClosed](AggregateArrival, false))
	add(of[ArrivalReopened](AggregateArrival, false))
	add(of[ArrivalJoined](AggregateArrival, false))
	add(of[ArrivalMoveAsked](AggregateArrival, false))
	add(of[ArrivalErased](AggregateArrival, false))
	add(of[ArrivalStep](AggregateArrival, false))
	add(of[TeamNamed](AggregateArrival, false))
	add(of[AnswersGiven](AggregateArrival, false))
	add(of[StepTicked](AggregateArrival, false))
	add(of[NextHomePlanned](AggregateArrival, false))
	add(of[JourneyCopied](AggregateArrival, false))
	add(of[JourneyRetracted](AggregateArrival, false))
	add(of[RecordEdited](AggregateUnknown, false)) // its record decides the aggregate
	add(of[PartyBriefed](AggregateUnknown, false))
	add(of[OfferMade](AggregateOffer, true))
	add(of[OfferMadeV2](AggregateOffer, true))
	add(of[ColleagueRecorded](AggregateArrival, true))
	add(of[VolunteerDescribed](AggregateStatement, true))
	add(of[MemberContact](AggregateStatement, true))
	add(of[MemberErased](AggregateStatement, true))
	add(of[MemberMerged](AggregateStatement, true))
	add(of[MovePlanned](AggregateStatement, true))
	add(of[NotMovedIn](AggregateStatement, true))
	add(of[StayAgreed](AggregateStatement, true))
	add(of[BedShared](AggregateStatement, true))
	add(of[RoomOwner](AggregateUnknown, false))
	add(of[PairingNoted](AggregateOffer, false))
	add(of[OfferChanged](AggregateOffer, false))
	add(of[OfferMoved](AggregateOffer, false))
	add(of[OfferHanded](AggregateOffer, false))
	add(of[OfferTaken](AggregateOffer, false))
	add(of[OfferCovered](AggregateOffer, false))
	add(of[OfferBegan](AggregateOffer, false))
	add(of[PairingAskedFor](AggregateOffer, false))
	add(of[PairingAnswered](AggregateOffer, false))
	add(of[PairingTakenBack](AggregateOffer, false))
	add(of[PairingRetimed](AggregateOffer, false))
	add(of[PairingReopened](AggregateOffer, false))
	add(of[PairingFinished](AggregateOffer, false))
	add(of[ContactLogged](AggregateOffer, false))
	add(of[LetterWritten](AggregateLetter, true))
	add(of[MessageSent](AggregateStatement, true))
	add(of[MessageRead](AggregateStatement, true))
	add(of[MailDomainsSet](AggregateStatement, true))
	add(of[ContactShared](AggregateStatement, true))
	add(of[GuardianNamed](AggregateStatement, true))
	add(of[PartsErased](AggregateErasure, true))
	add(of[WordsSet](AggregateStatement, true))
	add(of[JourneySet](AggregateStatement, true))
	add(of[StepsChosen](AggregateStatement, true))
	add(of[ObjectionsAccepted](AggregateStatement, true))
	add(of[HostAwaited](AggregateStatement, true))
	add(of[DirectorySet](AggregateStatement, true))
	add(of[ListImported](AggregateStatement, true))
	add(of[StayImported](AggregateStatement, true))
	add(of[PaymentDefaultSet](AggregateStatement, true))
	add(of[PaymentSet](AggregateStatement, true))
	add(of[TermsCarried](AggregateStatement, true))
	add(of[GuestPayerSet](AggregateStatement, true))
	add(of[RentExported](AggregateStatement, true))
	add(of[RentPaid](AggregateStatement, true))
	add(of[PayeePaid](AggregateStatement, true))
	add(of[RentStated](AggregateStatement, true))
	add(of[RentListed](AggregateStatement, true))
	add(of[PlanCopied](AggregateStatement, true))
	add(of[LeadsCopied](AggregateStatement, true))
	add(of[AssessmentGiven](AggregateStatement, true))
	add(of[FiguresGiven](AggregateStatement, true))
	add(of[BlocksFixed](AggregateStatement, true))
	add(of[PledgeMade](AggregateStatement, true))
	add(of[PledgeMoved](AggregateStatement, true))
	add(of[SiteRecorded](AggregateStatement, true))
	add(of[OutcodeSet](AggregateStatement, true))
	add(of[AreaConfirmed](AggregateStatement, true))
	add(of[LeadsNoted](AggregateStatement, true))
	add(of[RecordNoted](AggregateStatement, true))
	add(of[MemberChecked](AggregateStatement, true))
	add(of[ChecksSet](AggregateStatement, true))
	add(of[DetailsSaved](AggregateStatement, true))
	add(of[AccessRead](AggregateStatement, true))
	add(of[DeviceUpdated](AggregateStatement, true))
	add(of[DeviceReads](AggregateStatement, true))
	add(of[VersionSeen](AggregateStatement, true))
	add(of[KeysPassed](AggregateStatement, true))
	add(of[EntriesSigned](AggregateStatement, true))
	add(of[CopyDelivered](AggregateStatement, true))
	add(of[RecoveryChosen](AggregateStatement, true))
	add(of[MemberLeft](AggregateStatement, true))
	return m
}()

// foldEach calls apply for each entry in order, with its author, and returns the verdicts of those not in effect. It
// does not call apply for an unreadable entry, or one whose author is unknown or revoked.
func foldEach(sys *System, entries []*Entry, apply func(*Entry, Actor) (Outcome, string)) []Verdict {
	var verdicts []Verdict
	for _, e := range entries {
		outcome, why := Unreadable, "newer"
		if e.Fact != nil {
			var actor Actor
			if actor, outcome, why = sys.Author(e); outcome == Applied {
				outcome, why = apply(e, actor)
			}
		}
		if outcome != Applied {
			verdicts = append(verdicts, Verdict{e.Ref, outcome, why})
		}
	}
	return verdicts
}

// Date returns the UK date of the entry's clock.
func (e *Entry) Date() Date { return e.Clock.Instant().Date() }

// CompareEntries sorts in fold order: see [Entry.Before].
func CompareEntries(a, b *Entry) int {
	switch {
	case a.Before(b):
		return -1
	case b.Before(a):
		return 1
	}
	return 0
}
