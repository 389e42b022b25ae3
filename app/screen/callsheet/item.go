package callsheet

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// contact is who a row is about: a host, a volunteer, a trust with its own rooms, or an arrival who has nobody to ask.
type contact struct {
	key                 contactKey
	name, number, email string
	viaLeads            bool    // number only says who can phone them
	canDial             bool    // number is a number, rather than why there is none
	person              core.ID // zero unless they are a member
}

type contactKey struct {
	id     core.ID
	org    string
	driver string // who has no record
}

func contactOf(a *notice.Agreement) contact {
	c := contact{contactKey{id: cmp.Or(a.Person, a.Room, a.ID)}, a.Who(), a.Number(), a.Email, a.OthersPhone(), a.Phone != "", a.Person}
	if a.OfTrust {
		c.key, c.number, c.person = contactKey{org: a.Org}, a.Phone, core.ID{}
	} else if a.Name == "" {
		c.name = strings.ToUpper(c.name[:1]) + c.name[1:]
	}
	return c
}

// item is one booking, pairing or search in a row.
type item struct {
	contact
	id, arrival core.ID // id is zero for a search
	isRoom      bool
	guest, what string
	status      standing.Request
	why         string // the lead has to contact them, in a few words
	outing      waiting.OutingKey
	due         core.Instant
	lines       []string
	facts       []payment.Row // if there are any, the pane shows them instead of the first line
	warnings    []string
	private     []string // about its people; warnings may repeat them
	notes       []string // that colleagues wrote about them
	yes         yes
	unsaved     string // the answer that is waiting to be saved
	words       string // what a search looks in

	notice   *notice.Notice  // if it needs a call or an answer
	isOwn    bool            // the user is the host or volunteer who has to answer
	isNews   bool            // it has been confirmed or changed recently
	isAgreed bool            // the host or volunteer has accepted
	cover    command.Way     // if it is waiting for a colleague's computer
	stillGo  command.Command // if the user can record that the driver agrees to a new landing
	bed      *bed
	search   *match.Search
}

func (it *item) title() string {
	return it.what + " for " + cmp.Or(it.guest, "a new colleague")
}

func (it *item) tag() (look.Tone, string) {
	if it.status == standing.RequestUnsaved {
		return standing.Tone(it.status), it.unsaved + " (saving)"
	}
	if it.status >= standing.RequestWaiting { // the lead has nothing to do
		return look.Neutral, standing.Word(it.status)
	}
	return standing.Tag(it.status)
}

func (it *item) canAnswer() bool {
	return it.notice != nil && it.notice.NeedsAnswer() && it.notice.MayRecordAnswer()
}

func (it *item) needsCall() bool { return it.notice != nil && it.notice.Call != "" }

func (it *item) canConfirm() bool {
	return it.bed != nil && it.bed.State == bookings.CallAccepted && it.bed.refusal == nil
}

// lister turns records into items, one for each booking or pairing.
type lister struct {
	now   time.Time
	me    core.ID
	items []*item
	byID  map[core.ID]*item
}

func itemsOf(r records, me core.ID, now time.Time) []*item {
	l := lister{now: now, me: me, byID: map[core.ID]*item{}}
	sheet := notice.CallSheet(r.notices)
	for i := range sheet {
		l.addNotice(&sheet[i])
	}
	l.addHeldUp(r.heldUp)
	for i := range r.beds {
		l.addBed(&r.beds[i])
	}
	for i := range r.pairings {
		l.addPairing(&r.pairings[i])
	}
	for i := range r.outdated {
		l.addOutdatedPickup(&r.outdated[i])
	}
	for i := range r.searches {
		l.addSearch(&r.searches[i])
	}
	for i := range slices.Backward(r.notices) {
		n := &r.notices[i]
		if l.addNews(n); n.StillGo() != nil && n.MayRecordAnswer() && !n.Stopped {
			l.byID[n.ID].stillGo = n.StillGo()
		}
	}
	l.addDeclined(r.declined)
	for _, it := range l.items {
		it.yes = r.ifYes[it.id]
		it.lines = append(it.lines, it.yes.stop, it.yes.wait)
		it.warnings = append(it.warnings, it.yes.cautions.Warnings().Sentences(caution.Read)...)
		it.private = r.private[it.id].Warnings().Sentences(caution.Read)
		it.notes = slices.Concat(it.notes, r.private[it.id].Notes(), it.yes.cautions.Notes())
		if it.needsCall() && it.notice.LeftEarly {
			it.private = append([]string{it.notice.Call}, it.private...)
		}
		it.lines = slices.DeleteFunc(it.lines, func(s string) bool { return s == "" })
		it.warnings = slices.DeleteFunc(it.warnings, func(s string) bool { return s == "" })
		own := []string{it.name, it.number, it.email, it.role(), it.title(), it.id.String()[:10]}
		it.words = written.Fold(strings.Join(append(own, it.lines...), " "))
	}
	return l.items
}

func (l *lister) add(it *item) *item {
	if l.items = append(l.items, it); !it.id.IsZero() {
		l.byID[it.id] = it
	}
	return it
}

func itemOf(n *notice.Notice, status standing.Request) *item {
	it := &item{contact: contactOf(n.Agreement), id: n.ID, arrival: n.Arrival, isRoom: !n.Room.IsZero(), guest: n.Guest, what: "Room", status: status}
	if !it.isRoom {
		it.what, it.outing = n.Help.Label(), waiting.OutingKeyOf(n.Help, n.Offer, n.Meeting)
	}
	return it
}

func (l *lister) addNotice(n *notice.Notice) {
	it, now := l.add(itemOf(n, standing.RequestWaiting)), core.InstantOf(l.now)
	it.notice, it.due, it.lines = n, n.Due, []string{n.Summary(), noticeWords(n, now)}
	it.isOwn = n.NeedsAnswer() && !n.Person.IsZero() && n.Person == l.me
	switch {
	case it.isOwn:
		it.status, it.lines[1] = standing.RequestToAnswer, "This request is for you. Please answer by "+n.Due.String()+"."
		if n.Note != "" {
			it.lines = append(it.lines, standing.LeadsNote+n.Note)
		}
	case n.Call != "" && n.ForCoordinator:
		it.status = standing.RequestToFollowUp
	case n.NeedsCall():
		it.status = standing.RequestToPhone
	case n.OfTrust && n.MayAnswer:
		it.status = standing.RequestToAnswer
	}
	it.why = n.Why()
	if it.status == standing.RequestToAnswer {
		it.why = "Needs your answer"
	}
}

func noticeWords(n *notice.Notice, now core.Instant) (text string) {
	if n.Stage == notice.Cancelled && n.Others > 0 { // the summary has just said that the trip goes ahead
		text = cmp.Or(n.Guest, "One person") + " no longer needs this help. "
	}
	if n.NeedsAnswer() && n.Due > now {
		text += "Answer needed by " + n.Due.String() + ". "
	}
	if n.NeedsAnswer() && n.InPerson {
		text += "They have chosen to answer requests themselves, so ask them to open Settle. "
	} else if n.NeedsAnswer() && n.UsesSettle && !n.Contact.LeadsAnswer {
		text += "They usually answer in Settle. "
	}
	if who := n.WhoRecords(); who != "" && n.NeedsAnswer() && !n.UsesSettle {
		text += who + " "
	}
	if n.Call == "" && !n.OfTrust {
		text += n.Status(now) + ". "
	}
	why := n.Explanation(now)
	if n.LeftEarly { // the reason for the call has a banner
		why = strings.Replace(why, n.Call, "", 1)
	}
	return strings.TrimSpace(text + why)
}

// addNews adds whether someone has been told of a confirmation or change that needs no call.
func (l *lister) addNews(n *notice.Notice) {
	it := l.byID[n.ID]
	if !n.Current || n.NeedsAnswer() || it != nil && (it.notice != nil || it.isNews) {
		return
	}
	if it == nil {
		it = l.add(itemOf(n, standing.RequestNews))
	}
	if c := contactOf(n.Agreement); it.number == "" { // a pairing does not come with the volunteer's details
		it.number, it.email, it.viaLeads, it.canDial = c.number, c.email, c.viaLeads, c.canDial
	}
	it.isNews, it.lines = true, append(it.lines, n.Summary(), noticeWords(n, core.InstantOf(l.now)))
}

var bedStatuses = map[bookings.CallState]standing.Request{
	bookings.CallRanOut: standing.RequestNeedsRoom, bookings.CallAsking: standing.RequestWaiting,
	bookings.CallAccepted: standing.RequestReady, bookings.CallBooked: standing.RequestConfirmed,
}

func (l *lister) addBed(b *bed) {
	it := l.byID[b.Booking]
	switch {
	case b.State == bookings.CallStopped: // if the guest still needs a bed, the Arrivals page says so
		return
	case b.State == bookings.CallAsking && it != nil:
		it.bed, it.lines, it.warnings = b, append(it.lines, b.Words), append(it.warnings, b.Clearance.Unapproved)
		return
	case b.host == nil:
		it = l.add(&item{contact: contact{key: contactKey{id: b.Arrival}, name: b.Name}, status: standing.RequestOver})
		it.lines = []string{b.Nights.String() + ".", b.Words}
	case it == nil:
		it = l.add(&item{contact: contactOf(b.host), id: b.Booking, status: standing.RequestOver})
		it.lines = []string{"“" + b.RoomTitle + "”, " + b.Nights.String() + ", " + b.week.Week() + "."}
		it.facts = []payment.Row{{Label: "Room", Value: b.RoomTitle}, {Label: "Dates", Value: b.Nights.String()}, {Label: "Rent", Value: b.week.Week()}}
	}
	it.bed, it.arrival, it.isRoom, it.guest, it.what = b, b.Arrival, true, b.Name, "Room"
	it.isAgreed = b.State == bookings.CallAccepted || b.State == bookings.CallBooked
	status, due := bedStatuses[b.State], core.InstantOf(b.Nights.From.Time())
	switch {
	case b.State == bookings.CallAccepted:
		it.warnings, due = b.cautions.Warnings().Sentences(caution.Read), b.confirmBy
		it.notes = b.cautions.Notes()
		if b.refusal != nil {
			it.warnings = slices.Insert(it.warnings, 0, core.Sentence(b.refusal))
		}
		if b.refusal != nil || len(b.cautions.Sentences(caution.Acknowledge)) > 0 {
			status = standing.RequestToCheck
		}
		if !due.IsZero() {
			it.lines = append(it.lines, "The host has accepted. Confirm the booking by "+due.String()+".")
		}
	case b.State == bookings.CallBooked && b.Clearance.Stopped:
		status, it.warnings = standing.RequestUnavailable, []string{command.NotAvailable}
	case b.State == bookings.CallBooked && b.Lacks.Address:
		status, it.warnings = standing.RequestToFollowUp, []string{b.Lacks.Warning()}
		it.why = cmp.Or(it.why, "Address is missing")
	}
	if status < it.status {
		if it.isUnanswered() && !it.due.IsZero() { // a proposed change has its own deadline
			due = min(cmp.Or(due, it.due), it.due)
		}
		it.status, it.due = status, due
	}
}

func itemOfPairing(p *volunteers.PairingRow, status standing.Request) *item {
	return &item{
		contact: contact{key: contactKey{id: cmp.Or(p.VolunteerID, p.Pairing)}, name: cmp.Or(p.Volunteer, "The volunteer"), person: p.VolunteerID},
		id:      p.Pairing, arrival: p.Arrival, guest: p.Guest, what: p.Kind.Label(), status: status, outing: waiting.OutingKeyOf(p.Kind, p.Offer, p.At),
	}
}

func (l *lister) addPairing(p *volunteers.PairingRow) {
	it := l.byID[p.Pairing]
	if it == nil {
		it = l.add(itemOfPairing(p, standing.RequestOver))
		it.lines = []string{l.timing(p)}
	}
	if p.Kind == core.OfferPickup && p.Flight != "" {
		it.lines = append(it.lines, strings.TrimSpace("Flight "+p.Flight+" "+p.Airport)+".")
	}
	status := standing.RequestAccepted
	why, followUps := l.followUps(p)
	if !it.needsCall() {
		it.why = cmp.Or(why, it.why)
	}
	switch {
	case p.Clearance.Stopped:
		status = standing.RequestUnavailable
	case p.Consented:
		status = standing.RequestUnsettled
		it.offerCover(p.Cover)
	case p.State == core.PairingAsked && p.WithoutSettle && it.canAnswer() && !isEmailed(it.notice):
		status = standing.RequestToAnswer
	case len(followUps) > 0:
		status = standing.RequestToFollowUp
	case p.State == core.PairingAsked:
		status = standing.RequestWaiting
	}
	it.warnings, it.isAgreed = append(followUps, p.Clearance.Warning()), p.State == core.PairingAccepted
	if it.status = min(it.status, status); !standing.HelpIsPast(p, l.now) { // or it would hide a deadline that is still to come
		it.due = cmp.Or(it.due, min(p.At, cmp.Or(p.Lands, p.At)))
	}
}

// isEmailed includes an email that is about to be sent. If that takes too long, the notice asks for a call.
func isEmailed(n *notice.Notice) bool { return n.State == notice.Mailed || n.State == notice.Waiting }

func (l *lister) timing(p *volunteers.PairingRow) string {
	switch {
	case !p.Lands.IsZero(): // the warning has the new time
		return ""
	case p.Kind.OneOff():
		return p.Kind.When(p.At) + "."
	case p.Begins.IsZero():
		return ""
	case p.Begins > core.DateOf(l.now):
		return "Starts on " + p.Begins.Long() + "."
	}
	return "Started on " + p.Begins.Long() + "."
}

// followUps also names the last of them, which matters most.
func (l *lister) followUps(p *volunteers.PairingRow) (why string, all []string) {
	if standing.HelpIsPast(p, l.now) {
		why = "Did it take place?"
		all = append(all, "The time for this help has passed. Select “View details” to record whether it took place.")
	}
	if standing.ContactIsDue(p, core.DateOf(l.now)) {
		why = "No recent contact"
		all = append(all, "No contact with this buddy has been recorded for a week or more.")
	}
	if !p.Lands.IsZero() {
		lands := core.LandingInFull(p.Lands)
		if p.Airport != "" {
			lands += " at " + p.Airport
		}
		why = "Flight change"
		all = append(all, "The flight now lands on "+lands+". You need to rearrange this pickup.")
	}
	if !p.WantsToMove.IsZero() {
		why = "Guest wants to move"
		all = append(all, cmp.Or(p.Guest, "The guest")+" wants to move to another room.")
	}
	return why, all
}

// addSearch puts a search with the volunteers who are being asked. It only has its own item if it needs the lead.
func (l *lister) addSearch(s *match.Search) {
	status, listed := standing.OfSearch(*s), false
	for _, a := range s.Open {
		if it := l.byID[a.Pairing]; it != nil && status == standing.RequestWaiting {
			it.search, it.lines, listed = s, append(it.lines, s.Words), true
		}
	}
	if listed || status == standing.RequestAccepted || s.State == bookings.CallStopped {
		return
	}
	it := l.add(&item{
		contact: contact{key: contactKey{id: s.Arrival}, name: s.Name}, arrival: s.Arrival, guest: s.Name, what: s.Kind.Label(),
		status: status, due: cmp.Or(s.At, s.Lands), search: s, lines: []string{s.Words},
	})
	if !s.At.IsZero() {
		it.lines = []string{s.Kind.When(s.At) + ".", s.Words}
	}
}

// page returns the route of the item's booking or pairing.
func (it *item) page() ui.Route {
	if it.isRoom {
		return ui.ToID(ui.PageBooking, it.id)
	}
	return ui.ToID(ui.PageWelcome, it.id).Set("view", "asked")
}
