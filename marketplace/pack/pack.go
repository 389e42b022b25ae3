package pack

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Source is the queries that a pack is read from.
type Source interface {
	directory.Source
	payment.StaySource
	safety.Source
	query.ReferenceSource
	Me(ctx context.Context) (command.Me, error)
	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)
	Journey(ctx context.Context, id core.ID) (arrivals.Journey, error)
	PackFacts(ctx context.Context, arrival core.ID, org string) (arrivals.PackFacts, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	Contact(ctx context.Context, person core.ID) (members.ContactDetails, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
}

// Pack is one newcomer's pack at one moment.
type Pack struct {
	Language string // of the trust's paragraphs; empty is English
	Large    bool   // 18 point
	Phone    string // of the person who makes it; left out if [CheckPhone] refuses it
	// Noon says that a landing without a time is at 12:00. Older versions stored both in the same way.
	Noon bool
	// Addresses holds what the lead typed for [Pack.WithoutAddress], by booking.
	Addresses map[core.ID]string

	Arrival arrivals.ArrivalDetail
	Journey arrivals.Journey
	Facts   arrivals.PackFacts

	stays     []stay // confirmed, in the order of their nights
	worship   []volunteers.OfferRow
	me        command.Me
	ref       *assets.Reference
	directory *directory.Directory // nil until the contacts have been read
	made      time.Time

	stopped      []core.ID      // people
	avoided      []core.ID      // see [safety.AvoidedMembers]
	stoppedStays []stay         // left out of stays
	ended        []payment.Rows // of stays that she left early
	earlier      []stay         // bookings that have ended, but that one of the stays continues

	hosts       hostList
	withdrawn   []Topic // whose text would send the guest to a host
	helpOffered []arrivals.MessageTopic

	leadPhone      string // from the contact details of the responsible lead
	leadPhoneSince core.Clock

	contacts []directory.Item
	source   Source // for photos, which are only read when they are shown

	forEveryone bool // it is a [SupportPage], so there is no arrival
}

type stay struct {
	bookings.BookingDetail
	booked  core.Range // what a reply is checked against; Dates is the whole stay
	room    rooms.RoomDetail
	pay     payment.Stay
	picture *report.Picture
}

func (s *stay) provides(run arrivals.Run) bool {
	return run.Bed != nil && run.Bed.Booking == s.Booking
}

const maxWorship = 20

// Read gathers a pack for one of the arrival's leads or a coordinator.
func Read(ctx context.Context, from Source, arrival core.ID, now time.Time) (*Pack, error) {
	p, err := readWithoutPhotos(ctx, from, arrival, now)
	if err != nil {
		return nil, err
	}
	return p.withPhotos(ctx)
}

func readWithoutPhotos(ctx context.Context, from Source, arrival core.ID, now time.Time) (*Pack, error) {
	p, err := readPlans(ctx, from, arrival, now)
	if err != nil {
		return nil, err
	}
	if err = p.readEnded(ctx, from); err != nil {
		return nil, err
	}
	return p, p.readHelp(ctx, from)
}

// readHelp reads who the guest can turn to.
func (p *Pack) readHelp(ctx context.Context, from Source) (err error) {
	if err = p.readContacts(ctx, from); err != nil {
		return err
	}

	near := volunteers.OfferFilter{Kind: new(core.OfferWorship), OpenOnly: true, Limit: maxWorship}
	if len(p.stays) > 0 {
		near.Outcode = p.stays[0].Outcode
	}
	if p.worship, err = from.Offers(ctx, near); err != nil {
		return err
	}
	p.worship = slices.DeleteFunc(p.worship, func(o volunteers.OfferRow) bool { return o.Clearance.Stopped })

	if err = p.readHosts(ctx, from); err != nil {
		return err
	}
	return p.readHelpOffered(ctx, from)
}

// readPlans reads the part of a pack that is about its person.
func readPlans(ctx context.Context, from Source, arrival core.ID, now time.Time) (_ *Pack, err error) {
	p := &Pack{made: now.In(core.London), source: from}
	if p.ref, err = from.Reference(ctx); err != nil {
		return nil, err
	}
	if p.me, err = from.Me(ctx); err != nil {
		return nil, err
	}
	// The journey comes first. If the plan changes between the queries, the tick says "changed", not the reverse.
	if p.Journey, err = from.Journey(ctx, arrival); err != nil {
		return nil, err
	}
	if !p.Journey.Leads {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can create this pack. "+
			"Ask one of them.", command.OrgLabel(p.Journey.Org))
	}
	if p.Arrival, err = from.ArrivalDetail(ctx, arrival); err != nil {
		return nil, err
	}
	if p.Facts, err = from.PackFacts(ctx, arrival, p.Arrival.Org); err != nil {
		return nil, err
	}
	for _, b := range p.Arrival.Bookings {
		if !p.Journey.CountsOn(b.Booking) || b.State != core.StateConfirmed && b.State != core.StateArrived {
			continue
		}
		s, err := readStay(ctx, from, b, arrival, p.movesOn(b))
		if err != nil {
			return nil, err
		}
		switch plan := p.Journey.Plan(); {
		case !slices.ContainsFunc(plan.OpenBeds(), func(x arrivals.JourneyBed) bool { return x.Booking == b.Booking }):
			p.stoppedStays = append(p.stoppedStays, s)
		case !plan.LeftForGood(b.Booking, b.Dates.To).IsZero(): // see readEnded
		case slices.ContainsFunc(plan.Runs(), s.provides):
			p.stays = append(p.stays, s)
		}
	}
	slices.SortFunc(p.stays, func(a, b stay) int { return cmp.Compare(a.Dates.From, b.Dates.From) })
	err = p.readStopped(ctx, from)
	if err == nil {
		err = p.readLeadPhone(ctx, from)
	}
	p.dropMistypedNumbers()
	return p, err
}

// movesOn returns the day of a confirmed move that replaces the rest of a booking, or zero.
func (p *Pack) movesOn(b bookings.BookingRow) core.Date {
	g := p.Arrival.BedGap
	confirmed := slices.ContainsFunc(p.Arrival.Bookings, func(next bookings.BookingRow) bool {
		return next.State == core.StateConfirmed && next.Dates.From == g.Nights.From
	})
	if !g.Moving || !confirmed || b.Dates.From >= g.Nights.From || b.Dates.To != g.Nights.To {
		return 0
	}
	return g.Nights.From
}

// readStay ends the stay on the day of a move, if there is one, because no rent is owed after that.
func readStay(ctx context.Context, from Source, b bookings.BookingRow, guest core.ID, move core.Date) (s stay, err error) {
	if s.BookingDetail, err = from.BookingDetail(ctx, b.Booking); err != nil {
		return s, err
	}
	if s.room, err = from.RoomDetail(ctx, b.Room); err != nil {
		return s, err
	}
	s.makeReadable()
	if s.State == core.StateDraft { // it will be requested on the listing's present terms
		s.Week, s.Fold.Week, s.Fold.Included = s.room.Week, s.room.Week, s.room.Facts.Included
		s.Total = nights.TotalRent(&s.Fold)
	}
	if s.booked = s.Dates; !move.IsZero() {
		s.Dates.To, s.Fold.Dates.To = move, move
		s.Total = nights.TotalRent(&s.Fold)
	}
	s.pay, err = payment.ReadStay(ctx, from, &s.BookingDetail)
	s.pay = s.pay.For(guest)
	s.Dates = s.WholeStay()
	return s, err
}

// FileName returns a name without extension that names nobody and differs between people on one flight.
func (p *Pack) FileName() string {
	return "arrival-pack-" + p.Arrival.At.Date().String() + "-" + p.Arrival.Arrival.String()[:fileIDLength]
}

const fileIDLength = 6

// WithoutAddress returns the confirmed stays whose address Settle lacks, as it does for imported rooms.
func (p *Pack) WithoutAddress() (all []bookings.BookingRow) {
	for _, s := range p.stays {
		if s.Address == "" {
			all = append(all, s.BookingRow)
		}
	}
	return all
}

func (p *Pack) address(s *stay) string {
	return cmp.Or(s.Address, strings.TrimSpace(p.Addresses[s.Booking]))
}

// NoPDF returns what a PDF cannot set: the language, or a word in quotes. It is empty where a PDF will do.
func (p *Pack) NoPDF() string {
	for _, s := range p.forPDF().Document().Sections {
		switch word := report.Unprintable(report.Report{Title: greeting, Sections: []report.Section{s}}); {
		case word != "" && s.Language != "":
			return p.ref.LanguageNames(s.Language)
		case word != "":
			return fmt.Sprintf("“%.16s”", word)
		}
	}
	return ""
}

// WritePDF writes the document as a PDF; ask [Pack.NoPDF] first. [Pack.Missing] reports what it cannot show.
func (p *Pack) WritePDF(w io.Writer) error { return report.WritePDF(w, p.pdfDocument()) }

func (p *Pack) pdfDocument() report.Report {
	doc := p.forPDF().Document()
	if p.unprintableName() != "" {
		doc.Title = greeting
	}
	return doc
}

// greetedAs returns the whole name. An import may have guessed which part is the given name, and does not record that.
func (p *Pack) greetedAs() string { return join(" ", p.Arrival.Given, p.Arrival.Family) }

// unprintableName returns the name in the greeting if a PDF cannot show it.
func (p *Pack) unprintableName() string {
	if report.Unprintable(report.Report{Title: greeting + " " + p.greetedAs()}) == "" {
		return ""
	}
	return p.greetedAs()
}

// WriteHTML writes the document as a guide for a phone. It needs no network, and has buttons that email the team.
func (p *Pack) WriteHTML(w io.Writer) error { return report.WriteHTML(w, p.compose(true)) }

func (p *Pack) language() string { return cmp.Or(p.Language, command.English) }

// written returns the trust's text on a topic.
func (p *Pack) written(topic string) []command.Paragraph {
	all := p.Facts.Words.For(p.Arrival.Org, topic, p.language())
	if !isForNumber(topic) {
		return all
	}
	for i, w := range all {
		all[i].Text = written.WithoutMistyped(w.Text)
		if all[i].Text != w.Text && !written.DialableNumber.MatchString(all[i].Text) {
			return nil
		}
	}
	return all
}

// flies returns false for somebody who lives in the UK already.
func (p *Pack) flies() bool { return !p.Journey.InUK && p.Journey.Step("pickup_arranged") != nil }

func (p *Pack) ifFlying(words string) string {
	if p.Journey.InUK {
		return ""
	}
	return words
}

// MayLackTime reports whether the landing time may be one that an import assumed. See [Pack.Noon].
func (p *Pack) MayLackTime() bool { return p.flies() && core.MayLackTime(p.Arrival.At) }

func (p *Pack) timed() bool { return p.Noon || !p.MayLackTime() }

// workplace returns the name and postcode of the place of work, or "".
func (p *Pack) workplace() string {
	site, _ := p.ref.Workplace(p.Arrival.Site)
	return join(", ", site.Name, site.Postcode)
}

// firstWorkingDay returns zero if none is recorded, or the flight has moved past it.
func (p *Pack) firstWorkingDay() core.Date {
	start := p.Journey.Days[core.DayStart]
	if start < p.Arrival.At.Date() && p.flies() {
		return 0
	}
	return start
}

// helpers returns the volunteers whom the pack names.
func (p *Pack) helpers() []volunteers.PairingRow {
	return slices.DeleteFunc(p.agreedHelpers(), func(h volunteers.PairingRow) bool {
		return p.isStopped(h) || p.isAvoided(h) || !p.Journey.Plan().Helps(h.Pairing)
	})
}

// isAway reports whether a driver has said that they are away on the day of the pickup.
func (p *Pack) isAway(h volunteers.PairingRow) bool {
	return p.Arrival.PickupGap.Cause == command.CauseAway && p.Arrival.PickupGap.About == h.Pairing
}

// agreedHelpers returns the volunteers who said yes and can be counted on. Worship is never personal in a pack.
func (p *Pack) agreedHelpers() []volunteers.PairingRow {
	return slices.DeleteFunc(slices.Clone(p.Arrival.Pairings), func(h volunteers.PairingRow) bool {
		agreed := h.State == core.PairingAccepted || h.State == core.PairingDone
		missed := h.Kind.OneOff() && h.Kind != core.OfferPickup && h.At < core.LandsFrom(p.Arrival.At) // the flight moved past it
		return !agreed || missed || h.Kind == core.OfferWorship || !p.Journey.CountsOn(h.Pairing)
	})
}

// acceptedPickup chooses between 2 drivers as the journey does, so that cancelling the one in the pack puts it out of date.
func (p *Pack) acceptedPickup() (driver *volunteers.PairingRow) {
	for _, h := range p.helpers() {
		if h.Kind != core.OfferPickup {
			continue
		}
		if driver == nil || h.Pairing == p.Journey.Tick(core.StepPack, core.StepDone, 0).Told.Pickup {
			driver = &h
		}
	}
	return driver
}

// bedless returns the nights to come that have neither a confirmed bed nor another arrangement.
func (p *Pack) bedless() (all []core.Range) {
	for _, run := range p.Journey.Plan().Runs() {
		nights := core.Range{From: max(run.Nights.From, p.Journey.Today), To: run.Nights.To}
		unconfirmed := run.Bed != nil && run.Bed.State == core.StateAccepted
		switch last := len(all) - 1; {
		case nights.Nights() <= 0, run.HasBed() && !unconfirmed:
		case last >= 0 && all[last].To == nights.From:
			all[last].To = nights.To
		default:
			all = append(all, nights)
		}
	}
	return all
}

// elsewhere returns the beds that are arranged outside Settle.
func (p *Pack) elsewhere() (all []core.Arrangement) {
	for _, run := range p.Journey.Plan().Runs() {
		if p.isElsewhere(run) && run.Nights.To > guests.NightOf(p.Arrival.At) {
			all = append(all, core.Arrangement{Gap: core.GapBed, Days: run.Nights, Said: run.Outside.Said})
		}
	}
	return all
}

// readLeadPhone reads the lead's own number, for an arrival who has not been given another.
func (p *Pack) readLeadPhone(ctx context.Context, from Source) error {
	lead := p.Journey.Team[core.TeamLead]
	if lead.Person.IsZero() || lead.Contact != "" || lead.Gone {
		return nil
	}
	contact, err := from.Contact(ctx, lead.Person)
	if code := core.CodeOf(err); code == core.NotAllowed || code == core.NotFound {
		return nil
	}
	contact = contact.AsLead()
	p.leadPhone, p.leadPhoneSince = contact.Phone, contact.PhoneSince
	return err
}

// SavedPhone returns the number from the user's contact details that the pack gives while Phone is empty, if any.
func (p *Pack) SavedPhone() string {
	if !p.userIsLead() {
		return ""
	}
	return p.leadPhone
}

func (p *Pack) hasNumber() bool { return p.numbers() != nil || p.written("phone") != nil }

var teamRoles = [...]string{core.TeamLead: "recruitment lead", core.TeamPastoral: "pastoral support contact"}

// contact is someone to call for help. The person who made the pack may have no role.
type contact struct {
	report.Call
	role string
}

func (c contact) hasPhone() bool { return written.DialableNumber.MatchString(c.Contact) }

// numbers returns who to call, a line each.
func (p *Pack) numbers() (all []string) {
	for _, c := range p.team() {
		line := c.Who + ": " + c.Contact
		if c.role != "" {
			line += " (" + c.role + ")"
		}
		all = append(all, line)
	}
	return all
}

// team returns who to call, with the recruitment lead first.
func (p *Pack) team() (all []contact) {
	for role, m := range p.Journey.Team[:core.TeamManager] {
		if core.TeamRole(role) == core.TeamLead {
			m = p.lead()
		}
		if m.Contact != "" && p.canContact(m) {
			all = append(all, contact{report.Call{Who: m.Name, Contact: m.Contact}, teamRoles[role]})
		}
	}
	phone := p.typedPhone()
	isListed := slices.ContainsFunc(all, func(c contact) bool { return strings.Contains(c.Contact, phone) })
	if phone != "" && !isListed && p.canContact(core.TeamMember{Person: p.me.Person, Name: p.me.Name, Contact: phone}) {
		all = append(all, contact{Call: report.Call{Who: p.me.Name, Contact: phone}})
	}
	return all
}
