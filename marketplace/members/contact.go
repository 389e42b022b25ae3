package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SwitchTo returns SwitchOn or SwitchOff.
func SwitchTo(on bool) core.Switch {
	if on {
		return core.SwitchOn
	}
	return core.SwitchOff
}

// ContactDetails is how to reach a member.
type ContactDetails struct {
	Person           core.ID
	Email, Phone     string       // empty if there is none, it was erased, or this computer may not read it
	EmailIn, PhoneIn core.Ref     // the entries that hold them; zero if there is none. Every computer knows these
	EmailAt          core.Instant // when the email address last changed
	PhoneSince       core.Clock   // of the last change to the phone number
	MailOff          bool         // they asked for no emails
	LeadsAnswer      bool         // their leads may answer for them; the default for somebody without a computer
	Asked            bool         // LeadsAnswer is an answer, not the default
	SharesAddress    bool         // they said yes themselves, so their home address is sealed to their leads too
	OwnChoice        bool         // they gave the answer themselves, so nobody else can change it
	Waiting          bool         // they are the user's own, and Email or Phone has not reached this computer
	PhoneBeforeLead  bool         // they became a lead later, and have not saved the number since
}

// AsLead returns the details that may be passed on as a lead's. A number given as a host or volunteer may be private.
func (d ContactDetails) AsLead() ContactDetails {
	if d.PhoneBeforeLead {
		d.Phone, d.PhoneIn, d.PhoneSince = "", core.Ref{}, 0
	}
	return d
}

// LeadRoles are those whose phone number goes to arrivals, their hosts and their drivers.
const LeadRoles = core.RoleLead | core.RoleCoordinator

// gavePhoneBeforeLeading reports whether a lead's number may date from a time when they were not one. Terms only
// place a person's own entries, so a number that a colleague entered for a former host does not count either.
func gavePhoneBeforeLeading(p *core.Person, in core.Ref, own bool) bool {
	if !p.Roles.Has(LeadRoles) || !slices.ContainsFunc(p.Terms, func(t core.Term) bool { return !t.Roles.Has(LeadRoles) }) {
		return false
	}
	_, then := p.At(in)
	return !own || !then.Has(LeadRoles)
}

// PhoneRemoved reports whether the latest statement about the phone number removed it.
func (d ContactDetails) PhoneRemoved() bool { return d.PhoneIn.IsZero() && d.PhoneSince != 0 }

// Mail reports whether the member has an email address and accepts emails.
func (d ContactDetails) Mail() bool { return !d.EmailIn.IsZero() && !d.MailOff }

// ContactChoicesOf is [ContactOf] without Email and Phone. It decrypts nothing.
func ContactChoicesOf(v command.View, person core.ID) (ContactDetails, error) {
	return ReplayContact(v, person, func(*core.Entry) (bool, error) { return true, nil })
}

// ReplayContact applies those of a member's statements that count and that wanted selects.
func ReplayContact(v command.View, person core.ID, wanted func(*core.Entry) (bool, error)) (ContactDetails, error) {
	sys := v.System()
	p := sys.Persons[person]
	d := ContactDetails{Person: person, LeadsAnswer: p != nil && !p.Present}
	if p == nil {
		return d, nil
	}
	all, err := v.Index().Contacts(person)
	for _, e := range all {
		f, ok := e.Fact.(*core.MemberContact)
		writer := sys.Devices[e.Ref.Device]
		// Skip what leads of another organisation wrote. The fold cannot, because people change organisation.
		if !ok || writer == nil || writer.Person != person && !sys.WorkedFor(p, f.Org, e, core.DateOf(v.Now())) {
			continue
		}
		if yes, err := wanted(e); err != nil {
			return d, err
		} else if yes {
			d.Apply(e, f, writer.Person == person)
		}
	}
	d.PhoneBeforeLead = !d.PhoneIn.IsZero() && gavePhoneBeforeLeading(p, d.PhoneIn, sys.Devices[d.PhoneIn.Device].Person == person)
	return d, err
}

// Apply adds one statement to the details. own means that the member made it.
func (d *ContactDetails) Apply(e *core.Entry, f *core.MemberContact, own bool) {
	holder := [core.SwitchOff + 1]core.Ref{core.SwitchOn: e.Ref}
	if f.Email != core.SwitchKept {
		d.EmailIn, d.EmailAt = holder[f.Email], e.Clock.Instant()
	}
	if f.Phone != core.SwitchKept {
		d.PhoneIn, d.PhoneSince = holder[f.Phone], e.Clock
	}
	if f.Mail != core.SwitchKept {
		d.MailOff = f.Mail == core.SwitchOff
	}
	if f.LeadsAnswer != core.SwitchKept && (own || !d.OwnChoice) { // an older version lets a lead write over their choice
		d.LeadsAnswer, d.Asked, d.OwnChoice = f.LeadsAnswer == core.SwitchOn, true, own
		d.SharesAddress = d.LeadsAnswer && own
	}
}

// ContactOf returns how to reach a member, as far as this computer may read it.
func ContactOf(v command.View, person core.ID) (ContactDetails, error) {
	d, err := ContactChoicesOf(v, person)
	if err == nil {
		err = d.Open(v)
	}
	return d, err
}

// Open decrypts Email and Phone, as far as this computer can.
func (d *ContactDetails) Open(v command.View) (err error) {
	var fields map[core.Field]string
	if !d.EmailIn.IsZero() {
		fields, err = openContact(v, d.Person, d.EmailIn)
		d.Email = fields[core.FieldEmail]
	}
	if err == nil && !d.PhoneIn.IsZero() {
		if d.PhoneIn != d.EmailIn {
			fields, err = openContact(v, d.Person, d.PhoneIn)
		}
		d.Phone = fields[core.FieldPhone]
	}
	if err == nil && d.Email == "" {
		d.Waiting, err = command.Awaits(v, d.EmailIn)
	}
	if err == nil && d.Phone == "" && !d.Waiting {
		d.Waiting, err = command.Awaits(v, d.PhoneIn)
	}
	return err
}

var errNoSuchMember = core.Errorf(core.NotFound, "This person is not a member of this system. Check the list of people.")

// ManagedMember returns a member if the actor is that person or acts for their organisation.
func ManagedMember(v command.View, person core.ID) (*core.Person, error) {
	p := v.System().Persons[person]
	switch {
	case p == nil:
		return nil, errNoSuchMember
	case p.ID != v.Actor().Person && !v.System().ActsFor(v.Actor(), p.Org, core.DateOf(v.Now())):
		return nil, core.Errorf(core.NotAllowed, "Only this person, a lead at %s or a coordinator can do this. Ask one of them.", command.OrgLabel(p.Org))
	}
	return p, nil
}

// ContactCopiesOf returns the copies of a statement that were made for the member's active devices.
func ContactCopiesOf(v command.View, p *core.Person, history []*core.Entry, of core.Ref) (copies []core.Ref) {
	sys := v.System()
	for _, e := range history {
		f, ok := e.Fact.(*core.AddressCopied)
		if !ok || f.Of != of || !sys.StatesFor(f.Org, p.Org, core.DateOf(v.Now())) {
			continue
		}
		if d := sys.Devices[f.Node]; d != nil && d.Person == p.ID && !d.Revoked {
			copies = append(copies, e.Ref)
		}
	}
	return copies
}

// openContact reads a statement of a member's details or, on their own device, a copy of it.
func openContact(v command.View, person core.ID, in core.Ref) (map[core.Field]string, error) {
	fields, err := v.Opened(in)
	if err != nil || len(fields) > 0 || person != v.Actor().Person {
		return fields, err
	}
	history, err := v.Index().Contacts(person)
	for _, ref := range ContactCopiesOf(v, v.System().Persons[person], history, in) {
		if fields, err = v.Opened(ref); err != nil || len(fields) > 0 {
			break
		}
	}
	return fields, err
}

// A host or volunteer can choose to answer every request themselves. The folds cannot enforce that, because older
// computers must agree about who has a bed. So commands refuse a lead's answer, and the host's computers withhold the
// address from a booking that a lead accepted all the same.

// KeepsAnswers reports whether the member has said themselves that their leads must not answer for them.
func (d ContactDetails) KeepsAnswers() bool { return d.OwnChoice && !d.LeadsAnswer }
