package marketplace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// SwitchTo returns SwitchOn or SwitchOff.
func SwitchTo(on bool) Switch {
	if on {
		return SwitchOn
	}
	return SwitchOff
}

// ContactDetails is how to reach a member.
type ContactDetails struct {
	Person           ID
	Email, Phone     string  // empty if there is none, it was erased, or this computer may not read it
	EmailIn, PhoneIn Ref     // the entries that hold them; zero if there is none. Every computer knows these
	EmailAt          Instant // when the email address last changed
	PhoneSince       Clock   // of the last change to the phone number
	MailOff          bool    // they asked for no emails
	LeadsAnswer      bool    // their leads may answer for them; the default for somebody without a computer
	Asked            bool    // LeadsAnswer is an answer, not the default
	SharesAddress    bool    // they said yes themselves, so their home address is sealed to their leads too
	OwnChoice        bool    // they gave the answer themselves, so nobody else can change it
	Waiting          bool    // they are the user's own, and Email or Phone has not reached this computer
	PhoneBeforeLead  bool    // they became a lead later, and have not saved the number since
}

// AsLead returns the details that may be passed on as a lead's. A number given as a host or volunteer may be private.
func (d ContactDetails) AsLead() ContactDetails {
	if d.PhoneBeforeLead {
		d.Phone, d.PhoneIn, d.PhoneSince = "", Ref{}, 0
	}
	return d
}

// leadRoles are those whose phone number goes to arrivals, their hosts and their drivers.
const leadRoles = RoleLead | RoleCoordinator

// gavePhoneBeforeLeading reports whether a lead's number may date from a time when they were not one. Terms only
// place a person's own entries, so a number that a colleague entered for a former host does not count either.
func (p *Person) gavePhoneBeforeLeading(in Ref, own bool) bool {
	if !p.Roles.Has(leadRoles) || !slices.ContainsFunc(p.Terms, func(t Term) bool { return !t.Roles.Has(leadRoles) }) {
		return false
	}
	_, then := p.at(in)
	return !own || !then.Has(leadRoles)
}

func (d ContactDetails) phoneRemoved() bool { return d.PhoneIn.IsZero() && d.PhoneSince != 0 }

// Mail reports whether the member has an email address and accepts emails.
func (d ContactDetails) Mail() bool { return !d.EmailIn.IsZero() && !d.MailOff }

// ContactChoicesOf is [ContactOf] without Email and Phone. It decrypts nothing.
func ContactChoicesOf(v View, person ID) (ContactDetails, error) {
	return replayContact(v, person, func(*Entry) (bool, error) { return true, nil })
}

// replayContact applies those of a member's statements that count and that wanted selects.
func replayContact(v View, person ID, wanted func(*Entry) (bool, error)) (ContactDetails, error) {
	sys := v.System()
	p := sys.Persons[person]
	d := ContactDetails{Person: person, LeadsAnswer: p != nil && !p.present}
	if p == nil {
		return d, nil
	}
	all, err := v.Index().Contacts(person)
	for _, e := range all {
		f, ok := e.Fact.(*MemberContact)
		writer := sys.Devices[e.Ref.Device]
		// Skip what leads of another organisation wrote. The fold cannot, because people change organisation.
		if !ok || writer == nil || writer.Person != person && !sys.workedFor(p, f.Org, e, DateOf(v.Now())) {
			continue
		}
		if yes, err := wanted(e); err != nil {
			return d, err
		} else if yes {
			d.apply(e, f, writer.Person == person)
		}
	}
	d.PhoneBeforeLead = !d.PhoneIn.IsZero() && p.gavePhoneBeforeLeading(d.PhoneIn, sys.Devices[d.PhoneIn.Device].Person == person)
	return d, err
}

// workedFor reports whether a member works for an organisation, or still did when an entry was written.
func (s *System) workedFor(p *Person, org string, e *Entry, today Date) bool {
	if s.statesFor(org, p.Org, today) {
		return true
	}
	terms := p.Terms
	for _, r := range s.removals { // each change of roles ends one term
		if r.Person != p.ID || len(terms) == 0 {
			continue
		}
		if e.Clock.Instant() <= r.At && s.statesFor(org, terms[0].Org, today) {
			return true
		}
		terms = terms[1:]
	}
	return false
}

func (d *ContactDetails) apply(e *Entry, f *MemberContact, own bool) {
	holder := [SwitchOff + 1]Ref{SwitchOn: e.Ref}
	if f.Email != SwitchKept {
		d.EmailIn, d.EmailAt = holder[f.Email], e.Clock.Instant()
	}
	if f.Phone != SwitchKept {
		d.PhoneIn, d.PhoneSince = holder[f.Phone], e.Clock
	}
	if f.Mail != SwitchKept {
		d.MailOff = f.Mail == SwitchOff
	}
	if f.LeadsAnswer != SwitchKept && (own || !d.OwnChoice) { // an older version lets a lead write over their choice
		d.LeadsAnswer, d.Asked, d.OwnChoice = f.LeadsAnswer == SwitchOn, true, own
		d.SharesAddress = d.LeadsAnswer && own
	}
}

// ContactOf returns how to reach a member, as far as this computer may read it.
func ContactOf(v View, person ID) (ContactDetails, error) {
	d, err := ContactChoicesOf(v, person)
	if err == nil {
		err = d.open(v)
	}
	return d, err
}

func (d *ContactDetails) open(v View) (err error) {
	var fields map[Field]string
	if !d.EmailIn.IsZero() {
		fields, err = openContact(v, d.Person, d.EmailIn)
		d.Email = fields[FieldEmail]
	}
	if err == nil && !d.PhoneIn.IsZero() {
		if d.PhoneIn != d.EmailIn {
			fields, err = openContact(v, d.Person, d.PhoneIn)
		}
		d.Phone = fields[FieldPhone]
	}
	if err == nil && d.Email == "" {
		d.Waiting, err = awaits(v, d.EmailIn)
	}
	if err == nil && d.Phone == "" && !d.Waiting {
		d.Waiting, err = awaits(v, d.PhoneIn)
	}
	return err
}

// emailAddress matches the plain form of RFC 5322, without quotes, comments or a display name.
var emailAddress = regexp.MustCompile(`^[\w#$&'*+/=?^{}~-]+(\.[\w#$&'*+/=?^{}~-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$`)

var namedAddress = regexp.MustCompile(`^([^<>\r\n]*)<([^<>\s]+@[^<>\s]+)>[; ]*$`)

// BareEmail returns the address in "Nora Field <nora@example.org>", as Outlook copies it. Any other text, such as a
// list of addresses, is only trimmed.
func BareEmail(text string) string {
	text = strings.TrimSpace(text)
	parts := namedAddress.FindStringSubmatch(text)
	if parts == nil {
		return text
	}
	name, address := strings.ToLower(parts[1]), parts[2]
	if strings.Contains(strings.ReplaceAll(name, strings.ToLower(address), ""), "@") {
		return text
	}
	return address
}

// CheckEmail takes spaces and any display name off an email address, and checks that it is exactly one. Empty is allowed.
func CheckEmail(text string) (string, error) {
	text = BareEmail(text)
	if text != "" && (len(text) > MaxName || !emailAddress.MatchString(text)) {
		return "", Errorf(Invalid, "Enter one email address in the correct format, like name@example.org.").On("email")
	}
	return text, nil
}

// SetContact changes how a member is reached. They or a lead of their organisation may do it. Once the member
// has chosen LeadsAnswer themselves, only they may change it.
type SetContact struct {
	Person            ID      // zero is oneself
	Email, Phone      *string // nil keeps it, and empty removes it
	Mail, LeadsAnswer Switch
}

// Decide implements [Command].
func (c SetContact) Decide(v View) ([]Draft, error) {
	p, err := managedMember(v, cmp.Or(c.Person, v.Actor().Person))
	if err != nil {
		return nil, err
	}
	was, err := ContactOf(v, p.ID)
	if err != nil {
		return nil, err
	}
	own := p.ID == v.Actor().Person
	if was.Asked && c.LeadsAnswer == SwitchTo(was.LeadsAnswer) && (!own || was.OwnChoice) {
		c.LeadsAnswer = SwitchKept
	}
	if !own && was.OwnChoice && c.LeadsAnswer != SwitchKept {
		return nil, Errorf(NotAllowed, "This person has chosen who answers their requests, and only they can change that. "+
			"Ask them to change it in their contact details. While they have no computer, you can still record their answers.").
			On("leads_answer")
	}
	if err := CheckNumbers("phone", *cmp.Or(c.Phone, &was.Phone), was.Phone); err != nil {
		return nil, err
	}
	if own && was.PhoneBeforeLead {
		was.Phone = "" // so that the same number is saved again, as a lead's
	}
	drafts, err := c.drafts(p.Org, was)
	if err != nil || !own || c.LeadsAnswer == SwitchKept {
		return drafts, err
	}
	resealed, err := resealHomes(v, c.LeadsAnswer == SwitchOn)
	return append(drafts, resealed...), err
}

// drafts writes what differs from was.
func (c SetContact) drafts(org string, was ContactDetails) ([]Draft, error) {
	fact := MemberContact{Person: was.Person, Org: org, LeadsAnswer: c.LeadsAnswer}
	if c.Mail != SwitchTo(!was.MailOff) {
		fact.Mail = c.Mail
	}
	fields := map[Field]string{}
	change := func(field Field, next, current string, in Ref) Switch {
		if next == current && (next != "" || in.IsZero()) {
			return SwitchKept
		}
		if next != "" {
			fields[field] = next
		}
		return SwitchTo(next != "")
	}
	if c.Email != nil {
		email, err := CheckEmail(*c.Email)
		if err != nil {
			return nil, err
		}
		fact.Email = change(FieldEmail, email, was.Email, was.EmailIn)
	}
	if c.Phone != nil {
		phone, err := tidy("phone", *c.Phone, MaxName)
		if err != nil {
			return nil, err
		}
		fact.Phone = change(FieldPhone, phone, was.Phone, was.PhoneIn)
	}
	if fact == (MemberContact{Person: was.Person, Org: org}) {
		return nil, nil
	}
	d := Draft{Fact: &fact}
	if len(fields) > 0 {
		to := []Audience{{Ring: RingPerson, Person: was.Person}, {Ring: RingLeads, Org: org}}
		d.Private.Seal = []Seal{{Class: ClassB, To: to, Fields: fields}}
	}
	return []Draft{d}, nil
}

var errNoSuchMember = Errorf(NotFound, "This person is not a member of this system. Check the list of people.")

// managedMember returns a member if the actor is that person or acts for their organisation.
func managedMember(v View, person ID) (*Person, error) {
	p := v.System().Persons[person]
	switch {
	case p == nil:
		return nil, errNoSuchMember
	case p.ID != v.Actor().Person && !v.System().actsFor(v.Actor(), p.Org, DateOf(v.Now())):
		return nil, Errorf(NotAllowed, "Only this person, a lead at %s or a coordinator can do this. Ask one of them.", OrgLabel(p.Org))
	}
	return p, nil
}
