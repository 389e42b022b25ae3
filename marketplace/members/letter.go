package members

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MaxLetter is the length of a message in characters.
const MaxLetter = 4000

// LetterKept is how long a message is kept, in days.
const LetterKept = 366

// EraseLetter erases one of the user's own messages on every computer.
type EraseLetter struct{ Letter core.Ref }

// Decide implements [command.Command].
func (c EraseLetter) Decide(v command.View) ([]core.Draft, error) {
	fields, err := v.Opened(c.Letter)
	if err != nil {
		return nil, err
	}
	if fields[core.FieldLetterKind] != LetterMessage || !v.System().AuthoredOrNames(v.Actor().Person, c.Letter) {
		return nil, core.Errorf(core.NotAllowed, "You can only erase your own messages. If this one is still shown, ask its writer to erase it.")
	}
	return []core.Draft{{Fact: &core.PartsErased{Refs: []core.Ref{c.Letter}}}}, nil
}

// LetterMessage is the kind, within the seal, of a message between the two sides.
const LetterMessage = "message"

// MailRequest is what a message to a host who rarely opens Settle says of a request. It holds nothing personal of the
// guest: mail is not sealed.
type MailRequest struct {
	To       string // the host's address; empty leaves it to the sender's mail program
	Host     string // the host's name; may be empty
	Room     string // its title
	Group    string // the display name of the guest's staff group: "a registered nurse"
	People   int
	Dates    core.Range
	Week     core.Pence
	Deadline core.Instant
	Lead     string // who asks
	LeadOrg  string
	HostOnly bool   // the host answers in person, so the lead cannot offer to record the answer
	Pays     string // who pays, in sentences; may be empty

	OthersRecord bool // the lead cannot record the answer, but those at the host's trust can
}

// WithArticle turns "Registered nurse" into "a registered nurse". It leaves an abbreviation in capitals.
func WithArticle(label string) string {
	if len(label) > 1 && unicode.IsLower(rune(label[1])) {
		label = strings.ToLower(label[:1]) + label[1:]
	}
	if strings.IndexAny(label, "aeiouAEIOU") == 0 {
		return "an " + label
	}
	return "a " + label
}

// MailtoRequest returns a mailto link (RFC 6068) with a ready message that asks the host to answer a request.
func MailtoRequest(m MailRequest) string {
	subject := fmt.Sprintf("Can you host a guest from %s?", m.Dates.From.Long())
	return email.Link(m.To, subject, m.Text())
}

// Text returns the body of the message, for copying.
func (m MailRequest) Text() string {
	return written.InOrder(email.Plain(strings.Join(m.lines(), "\n")))
}

func (m MailRequest) lines() []string {
	greeting := "Hello,"
	if m.Host != "" {
		greeting = "Hello " + m.Host + ","
	}
	guest := m.Group
	if guest == "" {
		guest = "a colleague"
	}
	if m.People > 1 {
		guest += " and " + core.Count(m.People-1, "other guest")
	}
	how := "Open Settle and select Accept or Decline."
	switch {
	case m.HostOnly:
	case m.OthersRecord:
		how += " You can also ask a recruitment lead at your trust to record your answer."
	default:
		how += " You can also reply to this message or phone me, and I will record your answer."
	}
	return []string{
		greeting, "",
		strings.TrimSpace(fmt.Sprintf("Can %s stay in your room “%s” from %s (%s)? The rent would be %s. %s",
			guest, m.Room, m.Dates, core.Count(m.Dates.Nights(), "night"), m.Week.Week(), m.Pays)), "",
		fmt.Sprintf("Please answer by %s. %s", m.Deadline, how), "",
		"The guest will only get your address after you accept and we confirm the booking.", "",
		"Thank you", m.Lead, m.LeadOrg,
	}
}

// GroupInMail reports whether mail may name a staff group. It may name neither a sealed group nor its placeholder.
func GroupInMail(group string) bool { return core.PlainGroup(group) != core.GroupOther }

// Inherits reports whether this device replaces a revoked keeper of the same person and has its whole log.
func Inherits(v command.View, keeper core.DeviceID) bool {
	d := v.System().Devices[keeper]
	return d != nil && d.Revoked && d.Person == v.Actor().Person && v.System().Replacement(d.Person) == v.Actor().Device &&
		v.Complete(core.Ref{Device: keeper, Seq: d.LastGood})
}

// Leads reports whether the actor is responsible for an organisation's newcomers.
func Leads(v command.View, org string) bool {
	return v.System().ActsFor(v.Actor(), org, core.DateOf(v.Now())) && slices.Contains(AffairsOf(v).Orgs, org)
}

// ListedByHost reports whether the room began on its host's computer, as their own.
func ListedByHost(r *core.Room, sys *core.System) bool {
	if len(r.Sealed) == 0 || !r.ClaimedOn.IsZero() {
		return false
	}
	lister := sys.Devices[r.Sealed[0].Device]
	return lister != nil && lister.Person == r.Facts.Host
}

// MayReplaceDetails reports whether a new copy would lose nothing, such as the lead's note. Either this computer can read
// the last one, or that was erased and the guest's details have been entered again.
func MayReplaceDetails(v command.View, p *core.Pairing, a *core.Arrival, shared map[core.Field]string) (bool, error) {
	if len(shared) > 0 || a.Erased || a.Changes <= p.Brief.Changes {
		return len(shared) > 0, nil
	}
	return v.Index().WasErased(p.NamesIn())
}

// ForVolunteer returns what a volunteer reads of the arrival, with the lead's note to them.
func ForVolunteer(v command.View, a *core.Arrival, note string) (fields map[core.Field]string, readable bool, err error) {
	opened, err := a.Opened(v.Opened)
	_, readable = opened[core.FieldGivenName]
	fields = map[core.Field]string{core.FieldGivenName: opened[core.FieldGivenName]}
	for _, f := range []core.Field{core.FieldFamilyName, core.FieldEmail, core.FieldPhone, core.FieldFlight, core.FieldTerminal} {
		if opened[f] != "" {
			fields[f] = opened[f]
		}
	}
	if note != "" {
		fields[core.FieldNote] = note
	}
	return fields, readable, err
}

// Sealed seals fields to the volunteer and the guest's leads.
func Sealed(o *core.Offer, guestOrg string, fields map[core.Field]string) core.Private {
	return core.Private{Seal: []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingPerson, Person: o.Facts.Volunteer}, {Ring: core.RingLeads, Org: guestOrg}}, Fields: fields}}}
}

// BriefedBy reports whether the actor's computer sends the volunteer new details. Once the guest has moved to another
// trust, only a coordinator can both read them and write to the pairing.
func BriefedBy(v command.View, p *core.Pairing) bool {
	if own := Leads(v, p.Facts.GuestOrg); own || !v.Actor().Roles.Has(core.RoleCoordinator) {
		return own
	}
	a, err := v.Arrival(p.Facts.Arrival)
	return err == nil && a.Facts.Org != p.Facts.GuestOrg
}

// IsNews reports whether a volunteer's copy of a guest's details is out of date. A driver without Settle is phoned about
// each new copy, and is only given the email address of a guest with no phone number.
func IsNews(v command.View, o *core.Offer, shared, fields map[core.Field]string) bool {
	if o.Facts.Kind == core.OfferPickup && !v.System().Reachable(o.Facts.Volunteer) && fields[core.FieldPhone] != "" {
		shared, fields = maps.Clone(shared), maps.Clone(fields)
		for _, f := range []core.Field{core.FieldEmail, core.FieldContactBy} {
			delete(shared, f)
			delete(fields, f)
		}
	}
	return !maps.Equal(shared, fields)
}
