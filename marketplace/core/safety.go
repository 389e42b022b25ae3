package core

// The statements that keep guests safe. Package safety writes and reads them, and uses the sealed fields 140 to 179.
// An older version lists the kinds that it cannot read, even on a host's computer, so no kind says what it is for.

// NoteTopic says what a [LeadsNoted] is part of.
type NoteTopic uint8

// The topics.
const (
	NoteStop     NoteTopic = 1
	NoteIncident NoteTopic = 2
	NoteAnswers  NoteTopic = 3 // from a guest or host
)

// NoteReader is the start of a device's key.
type NoteReader [8]byte

// maxNoteReaders bounds the devices that one note lists.
const maxNoteReaders = 2000

// LeadsNoted is one event of a stop, an incident or a stay's answers. Whom it is about, and what happened, is sealed.
type LeadsNoted struct {
	Topic  NoteTopic `cbor:"1,keyasint"`
	Org    string    `cbor:"2,keyasint,omitempty"` // whose leads it is for, beside the coordinators; empty is all leads
	Thread ID        `cbor:"3,keyasint,omitzero"`  // zero begins one; for answers, the booking
	Of     ID        `cbor:"4,keyasint,omitzero"`  // the event that this copies for more readers or for longer
	// Readers are the devices that need no copy. They include those of the person it is about, who is given nothing.
	Readers []NoteReader `cbor:"5,keyasint,omitempty"`
	Open    Switch       `cbor:"6,keyasint,omitzero"` // off ends the thread, and on opens it again
	Until   Date         `cbor:"7,keyasint,omitzero"` // when the sealed part is deleted; zero is never
	For     DeviceID     `cbor:"8,keyasint,omitzero"` // of an order: the host's or volunteer's computer that must be sent it
}

// Kind implements [Fact].
func (LeadsNoted) Kind() string { return "leads.noted" }

// Version implements [Fact].
func (LeadsNoted) Version() uint { return 1 }

// OwnerOrg is empty for a stop, which is for all leads.
func (f *LeadsNoted) OwnerOrg() string { return f.Org }

// Valid requires an organisation for every topic but a stop, which must have none. Answers cannot begin a thread.
func (f *LeadsNoted) Valid(Date) bool {
	begins := f.Thread.IsZero()
	return f.Topic >= NoteStop && f.Topic <= NoteAnswers && (f.Topic == NoteStop) == (f.Org == "") &&
		len(f.Readers) <= maxNoteReaders && f.Open <= SwitchOff && (f.Until.IsZero() || f.Until.Valid()) &&
		(!begins || f.Topic != NoteAnswers && f.Of.IsZero() && f.Open == SwitchKept)
}

// Allows lets any member report an incident or give answers. Whether they are a party is sealed, so readers check that.
func (f *LeadsNoted) Allows(sys *System, a Actor, on Date) bool {
	switch {
	case f.Topic == NoteStop && f.Open != SwitchKept:
		return a.Roles.Has(RoleCoordinator)
	case f.Topic == NoteStop:
		return a.Roles.Has(RoleLead | RoleCoordinator)
	case f.Thread.IsZero(), f.Topic == NoteAnswers && f.Of.IsZero():
		return true
	}
	return sys.ActsFor(a, f.Org, on)
}

// MemberChecked says until when a host or volunteer is approved. A zero date means that some check is missing. The
// checks themselves are sealed. The newest counts.
type MemberChecked struct {
	Person    ID            `cbor:"1,keyasint"`
	Org       string        `cbor:"2,keyasint"`
	AnyHome   Date          `cbor:"3,keyasint,omitzero"` // as a host, if homes need no visit
	Homes     []CheckedHome `cbor:"4,keyasint,omitempty"`
	Volunteer Date          `cbor:"5,keyasint,omitzero"`
	Driver    Date          `cbor:"6,keyasint,omitzero"`
	Policy    Clock         `cbor:"7,keyasint,omitzero"` // of the ChecksSet that its author applied
}

// CheckedHome is a home in which a host is approved.
type CheckedHome struct {
	Place   ID     `cbor:"1,keyasint,omitzero"` // a home, or a room without one; zero is the first that they list
	Outcode string `cbor:"2,keyasint,omitempty"`
	Until   Date   `cbor:"3,keyasint"`
}

// maxCheckedHomes bounds the homes of one host.
const maxCheckedHomes = 200

// Kind implements [Fact].
func (MemberChecked) Kind() string { return "member.checked" }

// Version implements [Fact].
func (MemberChecked) Version() uint { return 1 }

// OwnerOrg returns the organisation for which the author must act.
func (f *MemberChecked) OwnerOrg() string { return f.Org }

// Valid requires the person and the organisation, and limits the homes. It does not check the dates.
func (f *MemberChecked) Valid(Date) bool {
	return !f.Person.IsZero() && f.Org != "" && len(f.Homes) <= maxCheckedHomes
}

// Allows accepts anyone who acts for the organisation, except the person who was checked.
func (f *MemberChecked) Allows(sys *System, a Actor, on Date) bool {
	return a.Person != f.Person && sys.ActsFor(a, f.Org, on)
}

// ChecksSet is a coordinator's choice of the checks that people need, as sets of bits that package safety defines. The
// newest counts.
type ChecksSet struct {
	Required  bool   `cbor:"1,keyasint,omitzero"` // otherwise Settle only warns
	Host      uint16 `cbor:"2,keyasint"`
	Volunteer uint16 `cbor:"3,keyasint"`
	Driver    uint16 `cbor:"4,keyasint"`
}

// Kind implements [Fact].
func (ChecksSet) Kind() string { return "checks.set" }

// Version implements [Fact].
func (ChecksSet) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*ChecksSet) OwnerOrg() string { return "" }

// Valid requires at least one check each for hosts, volunteers and drivers.
func (f *ChecksSet) Valid(Date) bool { return f.Host != 0 && f.Volunteer != 0 && f.Driver != 0 }

// DeviceUpdated shows that a lead's or coordinator's device has heard of that role. Each writes it once, as a duty.
type DeviceUpdated struct{}

// Kind implements [Fact].
func (DeviceUpdated) Kind() string { return "device.updated" }

// Version implements [Fact].
func (DeviceUpdated) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*DeviceUpdated) OwnerOrg() string { return "" }

// Valid is always true, because there are no fields.
func (*DeviceUpdated) Valid(Date) bool { return true }

// Allows accepts any author, whatever their role.
func (*DeviceUpdated) Allows(*System, Actor, Date) bool { return true }

// DeviceReads says which release its author's device has reached: 6 for 0.6.0. Releases up to 0.12.0 wrote it.
type DeviceReads struct {
	Level uint `cbor:"1,keyasint"`
}

// Kind implements [Fact].
func (DeviceReads) Kind() string { return "device.reads" }

// Version implements [Fact].
func (DeviceReads) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*DeviceReads) OwnerOrg() string { return "" }

// Valid refuses only level zero.
func (f *DeviceReads) Valid(Date) bool { return f.Level > 0 }

// Allows accepts any author, because it describes only their own device.
func (*DeviceReads) Allows(*System, Actor, Date) bool { return true }
