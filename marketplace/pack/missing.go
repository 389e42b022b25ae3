package pack

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/report"
)

// Missing is something that a lead should know before sending a pack.
type Missing struct {
	Code  string // for programs; it never changes
	Label string // a few words for a list
	Text  string // what is missing and how to add it
	// Shared is true if it is about the trust's text, listings or the file format, not about this person's plans.
	Shared bool
}

// Missing lists what the pack cannot tell its reader yet.
func (p *Pack) Missing() (all []Missing) {
	if p.Arrival.Closed {
		return p.gaps()
	}
	return slices.Concat(p.gaps(), p.leftOutAsHosts(), p.missingRights(), p.missingText())
}

// gaps lists what makes a pack incomplete: the person's own details, and the out-of-hours number.
func (p *Pack) gaps() []Missing {
	if p.Arrival.Closed {
		return []Missing{{Code: "closed", Label: "Closed", Text: "This arrival’s record is closed. " +
			"The pack says that the plans no longer apply. The calendar file marks all their events as cancelled."}}
	}
	return slices.Concat(p.missingTravel(), p.missingBeds(), p.plansInDoubt(), p.missingPeople(), p.missingWork(), p.missingOutOfHours())
}

// OnlyInPDF reports whether a web page would not have the problem.
func (m Missing) OnlyInPDF() bool {
	return m.Code == "name" || m.Code == "symbols" || m.Code == "directory_text"
}

type missingList []Missing

func (l *missingList) add(missing bool, code, label, text string) {
	if missing {
		*l = append(*l, Missing{Code: code, Label: label, Text: text})
	}
}

func (l *missingList) addShared(missing bool, code, label, text string) {
	if missing {
		*l = append(*l, Missing{code, label, text, true})
	}
}

func (p *Pack) missingTravel() (all missingList) {
	if p.flies() && !p.hasArrived() {
		driver := p.acceptedPickup()
		all.add(!p.timed(), "landing_time", "Landing time",
			"The landing time is not known, so the pack shows only the date. Enter the landing time from their ticket.")
		all.add(driver == nil && !p.Arrival.PickupArranged, "pickup", "Pickup", p.whyNoPickup())
		all.add(driver == nil && p.Arrival.Personal.Taxi != "" && p.Arrival.Personal.TaxiPhone == "",
			"taxi_phone", "Taxi’s phone number", "The taxi firm has no phone number. Add the number to this person’s details.")
		all.add(driver != nil && driver.State == core.PairingAccepted && driver.VolunteerPhone == "",
			"driver_phone", "Driver’s phone number", "The driver has not given a phone number yet.")
		meeter, phone := p.meeter()
		all.add(meeter != "" && phone == "", "driver_phone", "Driver’s phone number", "There is no phone number for "+meeter+", who will meet them.")
	}
	all.add(!p.hasNumber(), "phone", "Contact number for delays", "There is no number for them to call if they are delayed. "+
		"Enter your phone number, or add a number for your trust to the pack text.")
	return all
}

func (p *Pack) missingBeds() (all missingList) {
	for _, nights := range p.bedless() {
		all.add(true, "bed", "Bed", p.whyNoBed(nights))
	}
	for _, s := range p.stays {
		all.add(p.address(&s) == "", "address", "Address", "The address of “"+s.RoomTitle+"” is not available on this "+
			"computer. Ask the host for the address and add it to this pack.")
		all.add(s.lacksHousehold(), "household", "Household", "The listing for “"+s.RoomTitle+"” does not say who lives there. Ask the host to add this.")
		all.add(!s.pay.Recorded(), "payer", "Who pays", "Nobody has recorded who pays the rent for “"+s.RoomTitle+
			"”. Record this on the booking, or set who usually pays at your trust.")
		all.add(s.pay.WhenIsOpen(), "payment_time", "When to pay", "Nobody has recorded when the guest needs to pay the "+
			"rent for “"+s.RoomTitle+"”.")
	}
	return all
}

// plansInDoubt warns that the pack names a room or driver that the lead has been asked to check.
func (p *Pack) plansInDoubt() (all missingList) {
	for _, g := range []command.Gap{p.Arrival.BedGap, p.Arrival.PickupGap} {
		all.add(g.Kind == core.GapMisfit || g.Cause == command.CauseArranged, "plans", g.Words(),
			"Their plans need checking ("+strings.ToLower(g.Words())+"). Deal with the task on their page before you send the pack.")
	}
	for i := 1; i < len(p.stays); i++ {
		both := p.stays[i-1].Dates.Clip(p.stays[i].Dates)
		all.add(both.Nights() > 0, "plans", "2 rooms booked", "The pack shows 2 rooms, and the rent for both, from "+
			both.String()+". End or shorten one of the bookings before you send the pack.")
	}
	return all
}

func (p *Pack) missingWork() (all missingList) {
	all.add(p.workplace() == "", "workplace", "Workplace", "The pack does not say where they will work. Add the hospital or other workplace to their details.")
	all.add(p.firstWorkingDay().IsZero(), "start", "First working day", "The pack does not show a first working day. "+
		"Enter a date on or after the day they arrive.")
	for _, e := range p.agenda() {
		all.add(!e.clashes.IsZero(), "bank_holiday", "Planned for a bank holiday",
			"“"+e.title+"” is planned for "+e.clashes.Long()+", which is a bank holiday, so the pack suggests another day. "+
				"Change the date of this step.")
	}
	return all
}

func (p *Pack) missingOutOfHours() (all missingList) {
	all.addShared(p.outOfHours().Text == "", notice.OutOfHoursTopic, "Out-of-hours number", "There is no out-of-hours phone "+
		"number for "+p.Facts.OrgName+". Guests need one if they do not feel safe, and it cannot be their host’s. Add the full number to the pack text.")
	return all
}

// missingRights is only a warning: the guest can travel with the pack as it is.
func (p *Pack) missingRights() (all missingList) {
	all.addShared(slices.ContainsFunc(p.stays, func(s stay) bool { return s.rightsUnknown() }), "housing_rights", "Housing rights",
		"The pack tells a guest to ask you about their housing rights. "+
			"To show their rights, add the type of home and which rooms are shared to the listing.")
	return all
}

func (p *Pack) missingText() (all missingList) {
	all.addShared(!slices.ContainsFunc(p.Facts.SpeakUp, func(g members.Guardian) bool { return g.Phone != "" }), "guardian", "Guardian’s phone number",
		"There is no phone number for your Freedom to Speak Up guardian. "+p.whoAddsGuardian())
	all.addShared(!slices.Equal(p.contacts, p.forPDF().contacts), "directory_text", "Directory text",
		"Some text from the directory cannot be shown in a PDF. To include it, save the pack as a web page.")
	all.addShared(p.unprintableName() != "", "name", "Name", "The name "+p.greetedAs()+" cannot be shown in a PDF, so it "+
		"is left out of the greeting. To include it, save the pack as a web page.")
	doc := p.pdfDocument()
	if warning := report.PDFWarning(doc); warning != "" && report.Unprintable(doc) == "" { // otherwise there is no PDF
		all.addShared(true, "symbols", "Symbols", warning)
	}
	translated := slices.ContainsFunc(doc.Sections, func(s report.Section) bool { return s.Language != "" })
	all.addShared(!translated && p.language() != command.English, "language", "Translation",
		"There is no pack text in "+p.ref.LanguageNames(p.Language)+" yet, so the whole pack is in English.")
	return all
}

func (p *Pack) whoAddsGuardian() string {
	if p.me.Roles.Has(core.RoleRegistrar) {
		return "Add the guardian on the Scheme details page, or their number on the Speak up page."
	}
	return "The guardian or your Settle registrar (who manages access) can add it on the Speak up page."
}
