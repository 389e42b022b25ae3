package volunteers

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

func noteDraft(o *core.Offer, p *core.Pairing, event uint8) core.Draft {
	return core.Draft{Fact: &core.PairingNoted{Offer: o.ID, Pairing: p.ID, Arrival: p.Facts.Arrival, Event: event}}
}

func sealedNote(v command.View, o *core.Offer, p *core.Pairing, field core.Field, text string) core.Draft {
	d := noteDraft(o, p, core.NoteDetails)
	d.Private = SealForPairing(o, p.Facts.GuestOrg, map[core.Field]string{field: fmt.Sprintf("%-*s", core.NoteWidth, text)})
	if a, err := v.Arrival(p.Facts.Arrival); err == nil && a.Facts.Org != p.Facts.GuestOrg && field == core.FieldVolunteerPhone {
		d.Private.Seal[0].To = append(d.Private.Seal[0].To, core.Audience{Ring: core.RingLeads, Org: a.Facts.Org}) // they make her pack now
	}
	d.DeleteAfter = core.DateOf(v.Now()) + PairingKept
	return d
}

// MovedNumbersDue passes a driver's number to the trust that the guest has moved to since it was given.
func MovedNumbersDue(v command.View, o *core.Offer) (due []core.Draft, _ error) {
	for _, p := range o.Pairings {
		if o.Facts.Kind != core.OfferPickup || p.State != core.PairingAccepted || p.NotedAt.IsZero() || !members.IsResponsibleFor(v, p.Facts.GuestOrg) {
			continue
		}
		a, err := v.Arrival(p.Facts.Arrival)
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		if err != nil || a.MovedAt() <= p.NotedAt || a.MovedAt() > core.InstantOf(v.Now()) {
			continue
		}
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if told.VolunteerPhone != "" {
			due = append(due, sealedNote(v, o, p, core.FieldVolunteerPhone, told.VolunteerPhone))
		}
	}
	return due, nil
}

// PairingDetails is what the two sides of a pairing have told each other, as far as it can be read here.
type PairingDetails struct {
	Party          int       // the guest and their family. Children count as one, since their number is not recorded
	ContactBy      string    // how the guest likes to be contacted
	VolunteerPhone string    // for the pack
	WantsToMove    core.Date // when the guest said so, until a lead has followed it up

	flight string
}

// ReadPairingDetails merges entries, so that a briefing from an older version loses nothing.
func ReadPairingDetails(open func(core.Ref) (map[core.Field]string, error), refs []core.Ref) (d PairingDetails, err error) {
	all := map[core.Field]string{}
	for _, ref := range refs {
		fields, err := open(ref)
		if err != nil {
			return d, err
		}
		maps.Copy(all, fields)
	}
	text := func(f core.Field) string { return strings.TrimSpace(all[f]) }
	d = PairingDetails{Party: 1, ContactBy: text(core.FieldContactBy), flight: all[core.FieldFlight]}
	d.VolunteerPhone = written.WithoutMistyped(text(core.FieldVolunteerPhone))
	if n, err := strconv.Atoi(text(core.FieldParty)); err == nil && n > 1 && n <= core.MaxCapacity {
		d.Party = n
	}
	if n, err := strconv.ParseInt(text(core.FieldWantsMove), 10, 32); err == nil && core.Date(n).Valid() {
		d.WantsToMove = core.Date(n)
	}
	return d, nil
}

// AddVolunteerDetails adds the party and the way of contact to what a volunteer reads. shared is what they had before.
func AddVolunteerDetails(v command.View, a *core.Arrival, kind core.OfferKind, fields, shared map[core.Field]string) error {
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return err
	}
	if party := a.Facts.Unsealed(opened).Needs.Heads(1); kind == core.OfferPickup && (party > 1 || shared[core.FieldParty] != "") {
		fields[core.FieldParty] = strconv.Itoa(party)
	}
	answers, err := guests.ReadAnswers(&a.Journey, v.Opened)
	if how := answers.Texts[core.FieldContactBy]; how != "" {
		fields[core.FieldContactBy] = how
	}
	return err
}

// ContactNotesDue tells volunteers when a guest has said, since the request, how they like to be contacted.
func ContactNotesDue(v command.View, o *core.Offer) (due []core.Draft, err error) {
	for _, p := range o.Pairings {
		if p.State != core.PairingAccepted || o.Facts.Kind.OneOff() || !v.System().ActsFor(v.Actor(), p.Facts.GuestOrg, core.DateOf(v.Now())) {
			continue
		}
		a, err := v.Arrival(p.Facts.Arrival)
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		if err != nil || p.HasSeenAnswers(a) {
			continue
		}
		answers, err := guests.ReadAnswers(&a.Journey, v.Opened)
		if err != nil {
			return nil, err
		}
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if how, given := answers.Texts[core.FieldContactBy]; given && how != told.ContactBy && members.IsResponsibleFor(v, p.Facts.GuestOrg) {
			d := sealedNote(v, o, p, core.FieldContactBy, how)
			d.Fact.(*core.PairingNoted).Answers = len(a.Journey.Answers)
			due = append(due, d)
		}
	}
	return due, nil
}

func fitsPack(phone string) bool {
	digits := strings.NewReplacer(" ", "", "-", "", "(", "", ")", "", ".", "").Replace(strings.TrimPrefix(phone, "+"))
	return len(phone) <= core.NoteWidth && len(digits) >= 10 && len(digits) <= 15 && strings.Trim(digits, "0123456789") == "" &&
		written.WithoutMistyped(phone) == phone
}

// GivePhone records the volunteer's number for the guest's pack. Only the volunteer and the guest's leads can read it.
type GivePhone struct {
	Pairing core.ID
	Phone   string // empty removes it
}

// Decide implements [command.Command].
func (c GivePhone) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	phone := strings.Join(strings.Fields(c.Phone), " ")
	if phone != "" && !fitsPack(phone) {
		return nil, core.Errorf(core.Invalid, "Enter a whole phone number, like 07700 900123.").On("phone")
	}
	if was, err := ReadPairingDetails(v.Opened, p.DetailsIn()); err != nil || was.VolunteerPhone == phone {
		return nil, err
	}
	if err := refuseIfErased(v, p); err != nil && phone != "" {
		return nil, err
	}
	return []core.Draft{sealedNote(v, o, p, core.FieldVolunteerPhone, phone)}, nil
}

// refuseIfErased is for a note that would be erased with the guest's other details.
func refuseIfErased(v command.View, p *core.Pairing) error {
	if a, err := v.Arrival(p.Facts.Arrival); err == nil && a.Erased {
		return core.Errorf(core.Refused, "This has not been saved, because your colleague’s details have been erased. "+
			"Contact their recruitment lead instead.")
	}
	return nil
}

// StopHelping ends a volunteer's part without a reason, and starts the search for a replacement.
type StopHelping struct{ Pairing core.ID }

// Decide implements [command.Command].
func (c StopHelping) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if p.State == core.PairingAsked && p.ConsentAt.IsZero() {
		return AnswerPairing{Pairing: p.ID}.Decide(v)
	}
	commitment, err := commitmentOf(v, o, p)
	if err != nil {
		return nil, err
	}
	var end command.Command = TakeBackPairing{Pairing: p.ID}
	if commitment.Accepted && !o.Facts.Kind.OneOff() && commitment.Span.From <= core.InstantOf(v.Now()) {
		end = FinishPairing{Pairing: p.ID, To: core.PairingEnded} // so the help already given still counts
	}
	drafts, err := end.Decide(v)
	return append(drafts, noteDraft(o, p, core.NoteStopped)), err
}

// NoteWishToMove tells a guest's leads that the guest wants another room. It is never sealed to the guest's host, even
// one who is also a lead.
type NoteWishToMove struct {
	Pairing core.ID
	Settled bool // it has been followed up, or was a mistake
}

// Decide implements [command.Command].
func (c NoteWishToMove) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PartyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	said := core.DateOf(v.Now())
	if c.Settled {
		said = 0
	} else if p.Accepted == 0 || o.Facts.Kind == core.OfferPickup {
		return nil, core.Errorf(core.Refused, "You can only record this for someone you are supporting. "+
			"Contact your colleague’s recruitment lead instead.")
	}
	if err := refuseIfErased(v, p); err != nil && !c.Settled {
		return nil, err
	}
	hosts, err := guests.HostsOf(v, p.Facts.Arrival)
	if err != nil {
		return nil, err
	}
	to, err := readersOfWish(v, p, hosts)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(hosts, o.Facts.Volunteer) && v.System().Reachable(o.Facts.Volunteer) {
		to = append(to, core.Audience{Ring: core.RingPerson, Person: o.Facts.Volunteer})
	}
	d := sealedNote(v, o, p, core.FieldWantsMove, strconv.Itoa(int(said)))
	d.Private.Seal[0].To = to
	return []core.Draft{d}, nil
}

// Undo implements [command.Undoable].
func (c NoteWishToMove) Undo(command.Receipt) (command.Command, bool) {
	return NoteWishToMove{Pairing: c.Pairing, Settled: !c.Settled}, true
}

// readersOfWish returns the leads who do not host a pairing's guest, as far as this computer can be sure.
func readersOfWish(v command.View, p *core.Pairing, hosts []core.ID) ([]core.Audience, error) {
	why := "The only lead who could read it is also your colleague’s host."
	unsure, err := guests.LacksPlanOf(v, p.Facts.Arrival)
	if unsure {
		why = "Every lead who could read it is also a host, so one of them may be your colleague’s."
		hosts, err = guests.LeadsWhoHaveBeen(v, core.RoleHost)
	}
	to := leadsExcept(v.System(), hosts, p.Facts.GuestOrg, core.DateOf(v.Now()))
	if err == nil && len(to) == 0 {
		err = core.Errorf(core.Refused, "This has not been saved. %s Speak to your colleague’s manager or HR team instead.", why)
	}
	return to, err
}

// leadsExcept returns an organisation's leads without some people, or else the coordinators without them.
func leadsExcept(s *core.System, people []core.ID, org string, on core.Date) []core.Audience {
	var leads, coordinators []core.Audience
	for _, id := range slices.SortedFunc(maps.Keys(s.Persons), func(a, b core.ID) int { return slices.Compare(a[:], b[:]) }) {
		switch to := (core.Audience{Ring: core.RingPerson, Person: id}); {
		case slices.Contains(people, id) || !s.Reachable(id) || !members.CanLead(s, id, org, on):
		case s.StatesFor(s.Persons[id].Org, org, on):
			leads = append(leads, to)
		default:
			coordinators = append(coordinators, to)
		}
	}
	switch {
	case len(leads) == 0:
		return coordinators
	case slices.ContainsFunc(people, func(id core.ID) bool { return members.CanLead(s, id, org, on) }):
		return leads
	}
	return []core.Audience{{Ring: core.RingLeads, Org: org}}
}

// NewNumbersDue brings a volunteer's number on each match up to date, because a guest's pack has the one that they gave on
// accepting.
func NewNumbersDue(v command.View, o *core.Offer) (due []core.Draft, _ error) {
	given := slices.DeleteFunc(slices.Clone(o.Pairings), func(p *core.Pairing) bool { return p.State != core.PairingAccepted || p.NotedAt.IsZero() })
	if len(given) == 0 || !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, nil
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	contact, err := members.ContactChoicesOf(v, merges.Kept(o.Facts.Volunteer))
	given = slices.DeleteFunc(given, func(p *core.Pairing) bool { return p.NotedAt > contact.PhoneSince.Instant() })
	if err != nil || len(given) == 0 {
		return nil, err
	}
	history, err := members.ContactHistoryOf(v, contact.Person, merges.Duplicates(contact.Person)...)
	for _, p := range given {
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if phone := history.Current(told.VolunteerPhone); phone != told.VolunteerPhone && (phone == "" || fitsPack(phone)) {
			due = append(due, sealedNote(v, o, p, core.FieldVolunteerPhone, phone))
		}
	}
	return due, err
}
