package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// Describe fills in the details that this computer can read, except those of the guest.
func (a *Agreement) Describe(v command.View) error {
	a.practice = v.System().Rehearsal
	if err := a.readNames(v); err != nil {
		return err
	}
	if err := a.readWhoAnswers(v); err != nil {
		return err
	}
	if err := a.readLeadContact(v); err != nil {
		return err
	}
	if err := a.readOwnContact(v); err != nil {
		return err
	}
	if a.Room.IsZero() {
		return nil
	}

	room, err := v.Room(a.Room)
	if err != nil {
		return err
	}
	a.readBooking(v, room)
	a.readHostsDuties(room, core.DateOf(v.Now()))
	return a.readListing(v, room)
}

func (a *Agreement) readNames(v command.View) error {
	names := nameReader{View: v}
	a.Name = names.ofPerson(a.Person)
	a.LeadName = names.ofPerson(a.Lead)
	a.OrgName = names.ofOrg(a.Org)
	a.LeadOrgName = names.ofOrg(a.GuestOrg)
	return names.err
}

// readWhoAnswers finds whether the user can record the answer, or whom they must ask.
func (a *Agreement) readWhoAnswers(v command.View) (err error) {
	sys, me := v.System(), v.Actor()
	today := core.DateOf(v.Now())
	isLead := me.Roles.Has(core.RoleLead)
	isTheirLead := isLead && sys.OrgOn(me.Org, today) == sys.OrgOn(a.Org, today)

	a.MayAnswer = me.Speaks(a.Org) || isTheirLead
	if isLead && !a.MayAnswer {
		a.leadsToAsk = rooms.LeadsToAsk(v, a.Org)
	}
	a.InPerson, err = members.AnswersInPerson(v, a.Person)
	return err
}

// readLeadContact finds how the host or volunteer can reach the guest's trust.
func (a *Agreement) readLeadContact(v command.View) (err error) {
	wasAgreed := a.isConfirmed() || a.Stage == Cancelled
	if wasAgreed && a.GuestOrg != "" {
		if a.howToReach, err = (leadAt{a.Lead, a.GuestOrg}).howToReach(v, a.LeadPhone); err != nil {
			return err
		}
	}

	domains, err := members.MailDomainsOf(v, a.GuestOrg)
	if len(domains.Domains) > 0 {
		a.domains = &domains
	}
	return err
}

// readOwnContact finds the number and address in the host's or volunteer's own record.
func (a *Agreement) readOwnContact(v command.View) error {
	contact, err := members.ContactOf(v, a.Person)
	if err != nil {
		return err
	}

	a.Phone = written.WithoutMistyped(contact.Phone)
	a.Email = contact.Email
	if a.MayAnswer && contact.Phone == "" {
		a.PhoneUnreadable, err = anyUnreadable(v, contact.PhoneIn)
	}
	return err
}

func (a *Agreement) readBooking(v command.View, room *core.Room) {
	a.continues = room.Continues(a.ID)
	a.addsGuest = room.AddsGuest(a.ID)
	a.reinstates = slices.ContainsFunc(room.Bookings, func(b *core.Booking) bool { return b.Corrected.ReinstatedAs == a.ID })

	b, ok := room.BookingByID(a.ID)
	if !ok {
		return
	}
	b = b.AsAgreed()
	if !a.FirstNight.On.IsZero() {
		b = bookings.WithLandings(v, b)
	}

	now := core.InstantOf(v.Now())
	a.booking = b
	a.arrived = b.ArrivedOn
	a.jobs, a.aJob = jobsOf(b)
	a.counted, a.total = nights.Counted(b, now)
	a.needsCheck = room.NeedsRightToRent(b)
	if check := bookings.RightToRentOf(room, b, now); check.Needed && !check.Seen {
		a.checkFrom = check.From
		a.checkIsOpen = check.From <= core.DateOf(v.Now())
	}
}

func (a *Agreement) readHostsDuties(room *core.Room, today core.Date) {
	a.Tenancy = rooms.TenancyWarning(room, today)
	a.takesLodgers = room.TakesLodgers()
	a.lacksSafetyDates = room.Facts.Lacks().SafetyDates
	a.needsElectrical = room.Facts.NeedsElectricalReport(room.Declared().Premises)
}

// readListing finds the room's name, and any number or address that only the listing has.
func (a *Agreement) readListing(v command.View, room *core.Room) error {
	if len(room.Sealed) > 0 {
		a.roomDetailsIn = room.Sealed[0]
	}
	words, err := room.Words(v.Text)
	if err != nil {
		return err
	}
	sealed, err := room.Opened(v.Opened)
	if err != nil {
		return err
	}

	a.RoomTitle = cmp.Or(giveaway.ReadableTitle(words[core.FieldTitle], room.Facts), "Room in "+room.Facts.Outcode)
	a.Reference = sealed[core.FieldReference]
	// An ID from an export is no help to a reader, and a private title would put the address on a call sheet.
	if _, err := core.ParseID(a.Reference); err == nil || giveaway.InReference(sealed) {
		a.Reference = ""
	}

	onlyListingHasPhone := a.Phone == "" && sealed[core.FieldPhone] != ""
	onlyListingHasEmail := a.Email == "" && sealed[core.FieldEmail] != ""
	if onlyListingHasPhone || onlyListingHasEmail {
		listed, err := rooms.HostContact(v, room, sealed)
		if err != nil {
			return err
		}
		a.Phone = cmp.Or(a.Phone, written.WithoutMistyped(listed.Phone))
		a.Email = cmp.Or(a.Email, listed.Email)
	}

	numberMayBeSealed := len(sealed) == 0 && room.Facts.Host.IsZero()
	if a.MayAnswer && !a.PhoneUnreadable && numberMayBeSealed {
		a.PhoneUnreadable, err = anyUnreadable(v, room.Sealed...)
	}
	return err
}

// nameReader keeps its first error.
type nameReader struct {
	View command.View
	err  error
}

func (r *nameReader) nameIn(ref core.Ref) string {
	text, err := r.View.Text(ref)
	r.err = cmp.Or(r.err, err)
	return text[core.FieldName]
}

func (r *nameReader) ofPerson(id core.ID) string {
	if p := r.View.System().Persons[id]; p != nil {
		return r.nameIn(p.Name)
	}
	return ""
}

func (r *nameReader) ofOrg(code string) string {
	if o := r.View.System().Orgs[code]; o != nil {
		return cmp.Or(r.nameIn(o.Name), code)
	}
	return code
}
