package core

// These statements tell hosts, volunteers and leads what they need to know about each other. No fold reads them.

// MessageSent announces a letter about a booking or pairing. It is not sealed, because the node that emails the reader can
// open neither the letter nor its subject. Readers check that its author could act for the booking.
type MessageSent struct {
	Booking ID   `cbor:"1,keyasint"`
	To      Side `cbor:"2,keyasint"`
	Letter  Ref  `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (MessageSent) Kind() string { return "message.sent" }

// Version implements [Fact].
func (MessageSent) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*MessageSent) OwnerOrg() string { return "" }

// Valid requires a booking and a letter, sent to the host's or the guest's side.
func (f *MessageSent) Valid(Date) bool {
	return !f.Booking.IsZero() && (f.To == SideHost || f.To == SideGuest) && f.Letter.Seq > 0 && f.Letter.Seq <= maxSeq
}

// Allows accepts any member, because readers check the author.
func (*MessageSent) Allows(_ *System, a Actor, _ Date) bool { return !a.Person.IsZero() }

// MessageRead records that someone has read or answered a message.
type MessageRead struct {
	Message ID   `cbor:"1,keyasint"` // the MessageSent
	Reader  ID   `cbor:"2,keyasint"`
	ForTeam bool `cbor:"3,keyasint,omitzero"` // the other leads no longer need to read it
}

// Kind implements [Fact].
func (MessageRead) Kind() string { return "message.read" }

// Version implements [Fact].
func (MessageRead) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*MessageRead) OwnerOrg() string { return "" }

// Valid requires the message and its reader.
func (f *MessageRead) Valid(Date) bool { return !f.Message.IsZero() && !f.Reader.IsZero() }

// Allows accepts only the reader, who must be a lead or coordinator to read for the team.
func (f *MessageRead) Allows(_ *System, a Actor, _ Date) bool {
	return a.Person == f.Reader && (!f.ForTeam || a.Roles.Has(RoleLead|RoleCoordinator))
}

// ContactShared seals a lead's phone number, or a guest's number and flight, to the host or volunteer of a booking or
// pairing. Leads' devices write it as a duty. Each holds one person's details, so that it is erased with that person.
// It also releases a name, flight or number to the node that emails them. About is then the id of that release.
type ContactShared struct {
	About     ID     `cbor:"1,keyasint"`
	Org       string `cbor:"2,keyasint"`          // the guest's
	Of        ID     `cbor:"3,keyasint"`          // the lead or the arrival
	Source    Ref    `cbor:"4,keyasint,omitzero"` // the entry that it copies
	Computers int    `cbor:"5,keyasint,omitzero"` // how many its reader has had, so that a new one gets a copy
}

// Kind implements [Fact].
func (ContactShared) Kind() string { return "contact.shared" }

// Version implements [Fact].
func (ContactShared) Version() uint { return 1 }

// OwnerOrg returns the guest's organisation.
func (f *ContactShared) OwnerOrg() string { return f.Org }

// Valid requires Org, About and Of. Source and Computers may be zero.
func (f *ContactShared) Valid(Date) bool {
	return f.Org != "" && !f.About.IsZero() && !f.Of.IsZero() && f.Source.Seq <= maxSeq && f.Computers >= 0
}

// LetterWritten is a message, a check-in or a concern. It is padded and sealed, so only its readers know which. It has
// a separate subject and no plain content.
type LetterWritten struct{}

func (LetterWritten) Kind() string { return "letter.written" }

func (LetterWritten) Version() uint { return 1 }
