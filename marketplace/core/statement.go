package core

import "strings"

// A statement is what an organisation, or the whole system, sets for itself: a paragraph of the pack, the steps of the
// journey. Each is one entry with its own subject and never changes. The newest for its key counts. Its text is class A.

// StatementFact is the fact of a statement.
type StatementFact interface {
	Fact
	// OwnerOrg returns the organisation's code, or "" for the whole system.
	OwnerOrg() string
	Valid(written Date) bool
}

// authorRule is a statement with its own rule for who may write it.
type authorRule interface {
	Allows(sys *System, author Actor, on Date) bool
}

// FoldStatement returns a statement's one entry, or nil where it is not in effect.
func FoldStatement(sys *System, entries []*Entry) (*Entry, []Verdict) {
	var statement *Entry
	verdicts := foldEach(sys, entries, func(e *Entry, actor Actor) (Outcome, string) {
		fact, ok := e.Fact.(StatementFact)
		rule, _ := e.Fact.(authorRule)
		switch {
		case !ok || e.Subject != SubjectOf(e.Ref):
			return Void, "misplaced"
		case !fact.Valid(e.Date()) || fact.OwnerOrg() != "" && !ValidOrgCode(fact.OwnerOrg()):
			return Void, "invalid"
		case rule != nil:
			if !rule.Allows(sys, actor, e.Date()) {
				return Void, "not_allowed"
			}
		case sys.pledgesForSelf(fact, actor, e.Date()):
		case !sys.ActsFor(actor, fact.OwnerOrg(), e.Date()) && !describesSelf(fact, actor):
			return Void, "not_allowed"
		}
		statement = e
		return Applied, ""
	})
	return statement, verdicts
}

// StatesFor reports whether owner's statements count as org's on a date. A successor and its predecessor share theirs.
func (s *System) StatesFor(owner, org string, on Date) bool {
	return owner == org || owner == s.OrgOn(org, on) || s.OrgOn(owner, on) == org
}

// validKey reports whether s is a short code of lower-case letters, digits and underscores.
func validKey(s string) bool {
	return s != "" && len(s) <= MaxShortCode && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789_") == ""
}

// WordsSet is a paragraph of the arrival pack, in FieldDescription. One without text withdraws the paragraph.
type WordsSet struct {
	Org      string `cbor:"1,keyasint,omitempty"`
	Topic    string `cbor:"2,keyasint"`
	Language string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (WordsSet) Kind() string { return "words.set" }

// Version implements [Fact].
func (WordsSet) Version() uint { return 1 }

// OwnerOrg is empty for the whole system's text.
func (f *WordsSet) OwnerOrg() string { return f.Org }

// Valid requires short codes for the topic and the language.
func (f *WordsSet) Valid(Date) bool { return validKey(f.Topic) && validKey(f.Language) }

const (
	// FloorSlack is how many days later a step of the floor may be due.
	FloorSlack = 7

	// MaxTemplateSteps includes steps that are turned off.
	MaxTemplateSteps = 150
	// MaxTitlesBytes limits the titles of all the steps together.
	MaxTitlesBytes = 16000
)

// JourneySet holds the steps in which an organisation differs from the system, or the system from [arrivals.BuiltinTemplate]. It
// replaces earlier ones for whoever lands from a date on. FieldDescription holds the titles, one a line.
type JourneySet struct {
	Org   string     `cbor:"1,keyasint,omitempty"`
	From  Date       `cbor:"2,keyasint"`
	Steps []StepRule `cbor:"3,keyasint,omitempty"`
}

// StepRule is a [arrivals.JourneyStep] without its text.
type StepRule struct {
	Key     string   `cbor:"1,keyasint"`
	Phase   Phase    `cbor:"2,keyasint"`
	Who     string   `cbor:"3,keyasint"`
	Groups  []string `cbor:"4,keyasint,omitempty"`
	If      string   `cbor:"5,keyasint,omitempty"`
	From    string   `cbor:"6,keyasint"`
	Days    int      `cbor:"7,keyasint,omitzero"`
	Floor   bool     `cbor:"8,keyasint,omitzero"`
	Off     bool     `cbor:"9,keyasint,omitzero"`
	Private bool     `cbor:"10,keyasint,omitzero"`
}

// Kind implements [Fact].
func (JourneySet) Kind() string { return "journey.set" }

// Version implements [Fact].
func (JourneySet) Version() uint { return 1 }

// OwnerOrg is empty for the whole system's steps.
func (f *JourneySet) OwnerOrg() string { return f.Org }

// Valid leaves the steps to the reader: the floor and the allowed words may differ between versions.
func (f *JourneySet) Valid(written Date) bool {
	return f.From.Valid() && f.From > written && len(f.Steps) <= MaxTemplateSteps
}

// StepsChosen is a statement that the whole system tracks the short or the full list of built-in steps.
type StepsChosen struct {
	Short bool `cbor:"1,keyasint,omitzero"`
}

// Kind implements [Fact].
func (StepsChosen) Kind() string { return "journey.chosen" }

// Version implements [Fact].
func (StepsChosen) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (f *StepsChosen) OwnerOrg() string { return "" }

// Valid is always true, because either list may be chosen.
func (f *StepsChosen) Valid(Date) bool { return true }

// HostAwaited is a statement that a lead has saved a room or offer for someone who is waiting to be added as a member.
type HostAwaited struct {
	Room       ID     `cbor:"1,keyasint"`
	Org        string `cbor:"2,keyasint"`
	Volunteers bool   `cbor:"3,keyasint,omitzero"` // they also offered other help

	Offer OfferFacts `cbor:"4,keyasint,omitzero"` // instead of a room; the person's details and its text are sealed
	Guest ID         `cbor:"5,keyasint,omitzero"` // instead of either: see [Personal.Helper]
}

// Kind implements [Fact].
func (HostAwaited) Kind() string { return "host.awaited" }

// Version implements [Fact].
func (HostAwaited) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *HostAwaited) OwnerOrg() string { return f.Org }

// Valid requires a guest, or else either a room or an offer of the same organisation, but not both.
func (f *HostAwaited) Valid(Date) bool {
	return f.Org != "" && (!f.Guest.IsZero() || f.Room.IsZero() == (f.Offer.Org == f.Org))
}

// NoticeKey identifies one thing that a person is told once. Package notice defines the kinds and causes.
type NoticeKey struct {
	Person   ID       `cbor:"1,keyasint,omitzero"` // zero for a host who is not a member
	Kind     TaskKind `cbor:"2,keyasint"`
	About    ID       `cbor:"3,keyasint"`
	Cause    int64    `cbor:"4,keyasint,omitzero"` // tells one change, landing or day from the next
	Reminder bool     `cbor:"5,keyasint,omitzero"`
}

// NoticeOutcome is how an attempt to tell somebody ended.
type NoticeOutcome uint8

// The outcomes.
const (
	NoticeMailed  NoticeOutcome = iota + 1 // the relay took the email
	NoticeRefused                          // the relay does not know the address
	NoticePhoned
)

// NoticeGiven is a statement that somebody was told. An email counts only if its author was a named node. Readers check
// that, because naming a node folds no statement again. A lead's own email is a call with an Address, so that earlier
// versions count it too.
type NoticeGiven struct {
	Key     NoticeKey     `cbor:"1,keyasint"`
	Outcome NoticeOutcome `cbor:"2,keyasint"`
	Address Ref           `cbor:"3,keyasint,omitzero"` // the entry that holds the email address

	Terms string `cbor:"-"` // that they were given. [bookings.RecordNotices] saves them as the entry's text
}

// Kind implements [Fact].
func (NoticeGiven) Kind() string { return "notice.given" }

// Version implements [Fact].
func (NoticeGiven) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (f *NoticeGiven) OwnerOrg() string { return "" }

// Valid requires a known outcome, and a key with a kind and a subject.
func (f *NoticeGiven) Valid(Date) bool {
	return validKey(string(f.Key.Kind)) && !f.Key.About.IsZero() && f.Outcome >= NoticeMailed && f.Outcome <= NoticePhoned
}

// Allows requires a lead or coordinator for a phone call, and accepts any author otherwise.
func (f *NoticeGiven) Allows(_ *System, a Actor, _ Date) bool {
	return f.Outcome != NoticePhoned || a.Roles.Has(RoleLead|RoleCoordinator)
}

// NoticeUnanswered is a statement that a lead phoned about a notice and nobody answered, or undoes such a statement.
type NoticeUnanswered struct {
	Key    NoticeKey `cbor:"1,keyasint"`
	Undoes ID        `cbor:"2,keyasint,omitzero"`
}

// Kind implements [Fact].
func (NoticeUnanswered) Kind() string { return "notice.unanswered" }

// Version implements [Fact].
func (NoticeUnanswered) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (f *NoticeUnanswered) OwnerOrg() string { return "" }

// Valid requires a key with a kind and a subject, even to undo a statement.
func (f *NoticeUnanswered) Valid(Date) bool {
	return validKey(string(f.Key.Kind)) && !f.Key.About.IsZero()
}

// Allows accepts any lead or coordinator.
func (f *NoticeUnanswered) Allows(_ *System, a Actor, _ Date) bool {
	return a.Roles.Has(RoleLead | RoleCoordinator)
}

// AddressCopied is a statement that seals a member's email address to their trust's node, and to nobody else. If Node is
// the member's own device, it seals their details to them.
type AddressCopied struct {
	Person ID       `cbor:"1,keyasint"`
	Org    string   `cbor:"2,keyasint"`
	Of     Ref      `cbor:"3,keyasint"` // the MemberContact, so that a late copy cannot bring an old address back
	Node   DeviceID `cbor:"4,keyasint"`
}

// Kind implements [Fact].
func (AddressCopied) Kind() string { return "node.address" }

// Version implements [Fact].
func (AddressCopied) Version() uint { return 1 }

// OwnerOrg returns the member's organisation.
func (f *AddressCopied) OwnerOrg() string { return f.Org }

// Valid requires the organisation and the person. It does not check Node.
func (f *AddressCopied) Valid(Date) bool {
	return f.Org != "" && !f.Person.IsZero() && f.Of.Seq <= maxSeq
}

// Allows accepts the member and anyone who acts for the organisation.
func (f *AddressCopied) Allows(sys *System, a Actor, on Date) bool {
	return a.Person == f.Person || sys.ActsFor(a, f.Org, on)
}

// These statements correct the reference data for the whole system, so only coordinators make them. They name and
// suggest, and no fold reads them: an older computer can pass over them. Their commands are in package region.

// SiteRecorded adds or corrects a workplace. Its text is the name.
type SiteRecorded struct {
	Code     string `cbor:"1,keyasint"`
	Employer string `cbor:"2,keyasint"`
	Postcode string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (SiteRecorded) Kind() string { return "site.recorded" }

// Version implements [Fact].
func (SiteRecorded) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*SiteRecorded) OwnerOrg() string { return "" }

// Valid requires a code, an employer and a postcode, but does not look them up.
func (f *SiteRecorded) Valid(Date) bool {
	return boundedCode(f.Code, MaxShortCode) && ValidOrgCode(f.Employer) && boundedCode(f.Postcode, len("SW1A 1AA"))
}

// OutcodeSet gives the rental area for new listings in an outcode.
type OutcodeSet struct {
	Outcode string `cbor:"1,keyasint"`
	Area    string `cbor:"2,keyasint,omitempty"` // empty withdraws the correction
}

// Kind implements [Fact].
func (OutcodeSet) Kind() string { return "outcode.set" }

// Version implements [Fact].
func (OutcodeSet) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*OutcodeSet) OwnerOrg() string { return "" }

// Valid requires an outcode. The area may be empty.
func (f *OutcodeSet) Valid(Date) bool {
	return boundedCode(f.Outcode, MaxOutcode) && len(f.Area) <= MaxAreaName
}

// AreaConfirmed accepts a room's rental area although its outcode suggests another. It counts until either changes.
type AreaConfirmed struct {
	Room    ID     `cbor:"1,keyasint"`
	Outcode string `cbor:"2,keyasint"`
	Area    string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (AreaConfirmed) Kind() string { return "area.confirmed" }

// Version implements [Fact].
func (AreaConfirmed) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*AreaConfirmed) OwnerOrg() string { return "" }

// Valid requires every field.
func (f *AreaConfirmed) Valid(Date) bool {
	return !f.Room.IsZero() && boundedCode(f.Outcode, MaxOutcode) && boundedCode(f.Area, MaxAreaName)
}

func boundedCode(code string, most int) bool { return code != "" && len(code) <= most }

// Switch changes a setting that is on or off.
type Switch uint8

// The positions of a Switch.
const (
	SwitchKept Switch = iota // unchanged
	SwitchOn
	SwitchOff
)

// MemberContact is a statement of how to reach a member. It names only what changed, so a list imported on one computer
// cannot undo an opt-out recorded on another. The email address and phone number are sealed to the member and their leads.
type MemberContact struct {
	Person      ID     `cbor:"1,keyasint"`
	Org         string `cbor:"2,keyasint"`
	Email       Switch `cbor:"3,keyasint,omitzero"` // on: FieldEmail holds a new one; off: removed
	Phone       Switch `cbor:"4,keyasint,omitzero"` // the same for FieldPhone
	Mail        Switch `cbor:"5,keyasint,omitzero"`
	LeadsAnswer Switch `cbor:"6,keyasint,omitzero"`
}

// Kind implements [Fact].
func (MemberContact) Kind() string { return "member.contact" }

// Version implements [Fact].
func (MemberContact) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this, as the member also may.
func (f *MemberContact) OwnerOrg() string { return f.Org }

// Valid requires the person and the organisation, even if nothing is changed.
func (f *MemberContact) Valid(Date) bool {
	return !f.Person.IsZero() && f.Org != "" && max(f.Email, f.Phone, f.Mail, f.LeadsAnswer) <= SwitchOff
}

// GuardianNamed is a statement of how to reach a Freedom to Speak Up guardian. Its text is the phone number and the hours,
// a line each. A registrar may write one without a key.
type GuardianNamed struct {
	Org    string   `cbor:"1,keyasint"`
	Person ID       `cbor:"2,keyasint"`
	Deputy bool     `cbor:"3,keyasint,omitzero"`
	Key    [32]byte `cbor:"4,keyasint,omitzero"` // X25519; only the author's computer holds the secret
	Reads  bool     `cbor:"5,keyasint,omitzero"` // new concerns may be sealed to Key
}

// Kind implements [Fact].
func (GuardianNamed) Kind() string { return "guardian.named" }

// Version implements [Fact].
func (GuardianNamed) Version() uint { return 1 }

// OwnerOrg returns the organisation that the guardian serves.
func (f *GuardianNamed) OwnerOrg() string { return f.Org }

// Valid requires a key if the guardian reads new concerns.
func (f *GuardianNamed) Valid(Date) bool {
	return f.Org != "" && !f.Person.IsZero() && (!f.Reads || f.Key != [32]byte{})
}

// Allows accepts a guardian who names themselves for their organisation, or a registrar who names another without a key.
func (f *GuardianNamed) Allows(sys *System, a Actor, on Date) bool {
	if a.Person == f.Person {
		return a.Roles.Has(RoleGuardian) && sys.StatesFor(f.Org, a.Org, on)
	}
	return a.Roles.Has(RoleRegistrar) && f.Key == [32]byte{}
}

// DirectorySet is a statement about one item of a directory. Package directory writes and reads it. Its text is the
// item's name, phone, email, website, address and times, a line each, and then its description.
type DirectorySet struct {
	Org      string `cbor:"1,keyasint,omitempty"` // empty is the whole system
	Item     ID     `cbor:"2,keyasint"`
	Category string `cbor:"3,keyasint,omitempty"` // empty withdraws all that Org has stated about the item
	Date     Date   `cbor:"4,keyasint,omitzero"`  // of an event
	Removed  bool   `cbor:"5,keyasint,omitzero"`
}

// Kind implements [Fact].
func (DirectorySet) Kind() string { return "directory.set" }

// Version implements [Fact].
func (DirectorySet) Version() uint { return 1 }

// OwnerOrg is empty for the whole system's directory.
func (f *DirectorySet) OwnerOrg() string { return f.Org }

// Valid accepts any category, so that a later version can add one.
func (f *DirectorySet) Valid(Date) bool {
	return !f.Item.IsZero() && (f.Category == "" || validKey(f.Category)) && (f.Date.IsZero() || f.Date.Valid())
}

// TaskKind says what a task asks for.
type TaskKind string
