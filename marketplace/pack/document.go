package pack

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers/waiting"
)

const greeting = "Welcome"

// The labels of a practice system's packs.
const (
	practiceTag     = "[Practice] "
	practiceWarning = "Practice only. Do not use this to travel."
)

// Type sizes in points.
const (
	normalType = 12
	largeType  = 18
)

// Document returns the pack's pages. They leave out family names of hosts and volunteers, needs, private steps and other
// arrivals.
func (p *Pack) Document() report.Report { return p.compose(false) }

// compose returns the pack for paper, or with the parts that only work on a screen.
func (p *Pack) compose(onScreen bool) report.Report {
	d := document{Pack: p, onScreen: onScreen}
	if p.Arrival.Closed {
		d.card("These plans no longer apply", report.Amber)
		d.say("Do not use any pack that we sent you before. If you have any questions, ask your recruitment lead.")
		d.ifUnsafe()
		d.endedStays()
	} else {
		beds, current := p.beds()
		d.openParts(beds, current)
		d.otherBeds(beds, current)
		d.yourPayments()
		d.endedStays()
		d.foldedParts()
	}
	r := d.handout(greeting, p.opening())
	if name := p.greetedAs(); name != "" {
		r.Title += ", " + name
	}
	if p.Large {
		r.Handout = largeType
	}
	return r
}

// opening returns the line under the greeting.
func (p *Pack) opening() string {
	switch on, changed := p.Sent(); {
	case changed != "" || !on.IsZero() && p.leftOut() > 0:
		return "This replaces the pack sent on " + on.Long() + "."
	case p.Arrival.Closed || p.me.Rehearsal:
		return ""
	case p.hasArrived():
		return "We are glad you are here."
	}
	return "We are glad you are coming."
}

func (d *document) handout(title, subtitle string) report.Report {
	if d.me.Rehearsal {
		subtitle = join(" ", practiceWarning, subtitle)
	}
	return report.Report{
		Title: title, Subtitle: subtitle, From: cmp.Or(d.Facts.OrgName, d.me.System),
		System: d.me.System, Made: d.made, Sections: d.sections, Handout: normalType, Practice: d.me.Rehearsal,
	}
}

// openParts adds what the reader must see without looking for it.
func (d *document) openParts(beds []bed, current int) {
	d.glance(beds, current)
	if d.onScreen {
		d.menu()
	} else {
		d.ifUnsafe() // the first page can be carried on its own
	}
	if d.isToFly() {
		if d.onScreen {
			d.beforeYouFly()
		}
		d.atTheAirport()
	}
	if d.onScreen {
		d.ifUnsafe()
	}
	if current >= 0 && beds[current].stay != nil {
		d.card("Your home and rent", "")
		d.homeAndRent(beds[current].stay)
		d.say("If anyone asks you for other money, speak to your recruitment lead before you pay.")
	}
	d.helplines()
}

func (d *document) foldedParts() {
	if d.written("welcome") != nil {
		d.fold("A message from your trust", "")
		d.topicText("welcome")
	}
	d.travel()
	d.firstWeek()
	d.rights()
	d.people()
	d.wrong()
	if d.onScreen {
		d.askUs()
	}
	d.around()
	d.usefulContacts()
}

type document struct {
	*Pack
	sections []report.Section
	heading  string // for the next paragraphs; dropped if none come
	onScreen bool
}

func (d *document) part(s report.Section) { d.sections, d.heading = append(d.sections, s), "" }

func (d *document) card(title string, tone report.Tone) {
	d.part(report.Section{Heading: title, Layout: report.Card, Tone: tone})
}

func (d *document) fold(title, summary string) {
	d.part(report.Section{Heading: title, Layout: report.Folded, Summary: summary})
}

// anchor lets a link lead to the part that has just begun.
func (d *document) anchor(name string) { d.sections[len(d.sections)-1].Anchor = name }

// add appends Settle's own texts, in the style of s.
func (d *document) add(s report.Section, texts ...string) {
	d.addAsWritten(s, d.redirected(strings.Join(texts, "\n")))
}

// addAsWritten appends the lines of a text that are not empty.
func (d *document) addAsWritten(s report.Section, text string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			s.Paragraphs = append(s.Paragraphs, line)
		}
	}
	if len(s.Paragraphs)+len(s.Rows)+len(s.Calls)+len(s.Buttons) > 0 {
		s.Heading, s.Minor, d.heading = d.heading, true, ""
		d.sections = append(d.sections, s)
	}
}

func (d *document) say(texts ...string)    { d.add(report.Section{}, texts...) }
func (d *document) stress(texts ...string) { d.add(report.Section{Strong: true}, texts...) }

// topic adds a topic's heading, any facts in bold, and its paragraph.
func (d *document) topic(key string, facts ...string) {
	t, _ := TopicOf(key)
	d.heading = t.Heading
	d.stress(facts...)
	d.topicText(key)
}

// topicText adds what the trust has written, or else the default.
func (d *document) topicText(key string) {
	t, _ := TopicOf(key)
	if d.forEveryone {
		t.text = cmp.Or(t.forEveryone, t.text)
	} else if t.atHome != "" {
		t.text = d.ifHosted(t.text, t.atHome)
	}
	t.text = d.aboutWork(t.text)
	paragraphs := d.written(key)
	if paragraphs == nil {
		d.say(t.advice(d.Journey.Today))
		d.stress(t.caution)
	}
	for _, p := range paragraphs {
		d.paragraph(p, false)
	}
}

func (d *document) paragraph(p command.Paragraph, strong bool) {
	s := report.Section{Strong: strong}
	if p.Language != command.English {
		s.Language = p.Language
	}
	d.addAsWritten(s, p.Text)
}

func (d *document) firstWeek() {
	d.fold(pageWeek, "What to do each day")
	d.say("Activities marked “suggested” are not appointments, so you can do them on another day.")
	events, first := d.agenda(), d.Arrival.At.Date()
	last := first + 7
	for _, e := range events {
		last = max(last, e.day)
	}
	for day := first; day <= last; day++ {
		var titles []string
		for _, e := range events {
			if e.day == day {
				titles = append(titles, e.line())
			}
		}
		if day == first+8 {
			d.heading = "After your first week"
		}
		if titles != nil || day < first+7 {
			d.say(day.Time().Format("Monday 2 January") + ": " + cmp.Or(strings.Join(titles, " "), "Nothing is planned."))
		}
	}
	for _, s := range d.Journey.Steps {
		if s.Who == "arrival" && s.About && !s.Private && !s.Answered() { // counted from a first working day that is not known
			d.say("Date to be confirmed: " + s.Title + ".")
		}
	}
	for _, errand := range [][2]string{{"sim", "home_called"}, {"bank", "bank"}, {"ni_number", "ni_number"}, {"gp", "gp"}} {
		if s := d.Journey.Step(errand[1]); s != nil && !s.Answered() {
			d.topic(errand[0])
		}
	}
	d.topic("work")
	if group := d.Arrival.Group; d.flies() && (group == "nurse" || group == "midwife") {
		d.topic("osce") // by staff group alone, since whether somebody is registered is private
	}
}

// askAbout says what to ask each member of the team, by [core.TeamRole].
var askAbout = [...]string{
	"Ask them about your journey, your room and your documents.", "Talk to them if you are worried or lonely, or do not know who to ask.",
	"Ask them about shifts, uniform, leave and your team.", "Ask them about your training and your career.",
}

func (d *document) people() {
	d.fold(pagePeople, "Who to ask about what")
	d.topic("phone", d.numbers()...)
	for i, m := range d.Journey.Team {
		role := core.TeamRole(i)
		d.heading = role.Label()
		about := askAbout[role]
		if role == core.TeamLead {
			m, about = d.lead(), d.ifHosted(about, "Ask them about starting work and your documents.")
		}
		switch {
		case m.Name != "" && d.canContact(m):
			d.stress(m.Label())
			d.say(about)
		case role != core.TeamSupervisor:
			d.say("We will tell you who this will be. " + about)
		}
	}
	for _, h := range d.helpers() {
		if h.Kind == core.OfferPickup && d.isToFly() {
			continue // on the first page
		}
		if d.isHost(core.TeamMember{Person: h.VolunteerID, Name: h.Volunteer, Contact: h.VolunteerPhone}) {
			continue
		}
		d.heading = h.Kind.Label()
		d.stress(join(", ", firstName(h.Volunteer, "A colleague"), h.VolunteerPhone))
		if h.Kind == core.OfferBuddy {
			d.say("Your buddy is a colleague who will keep in touch during your first weeks. Ask them anything about everyday life.")
		}
		if waiting.IsOuting(h.Kind) && h.State == core.PairingAccepted {
			d.say("When: "+waiting.OutingPlan{At: h.At}.When(), labelled("Their note: ", giveaway.Readable(h.OfferNote)))
		}
		if h.VolunteerPhone == "" && d.canContact(d.lead()) {
			d.say("To contact them, ask your recruitment lead" + labelled(": ", d.leadContact()) + ".")
		}
	}
	d.topic("people")
}

func (d *document) wrong() {
	d.fold(pageWrong, d.ifHosted("Your room, work, bullying, speaking up", "Work, bullying, speaking up"))
	d.stress(command.RuleOn("urgent_help", d.Journey.Today).String())
	if !d.hasNoHost() {
		d.topic("wrong_room")
	}
	d.topic("wrong_work")
	d.topic("harassment")
	d.speakUp()
}

func (d *document) around() {
	d.fold(pageAround, "Shops, travel, worship, local words")
	for _, t := range Topics {
		if t.Page == pageAround {
			d.topic(t.Key)
		}
	}
	var offers []string
	for _, o := range d.worship { // the title alone: a note may hold a volunteer's address
		title := giveaway.Readable(o.Title)
		if title != "" && title != o.Facts.Kind.Label() && !slices.Contains(offers, title) {
			offers = append(offers, title)
		}
	}
	d.say(labelled("Colleagues have offered to help with: ", strings.Join(offers, "; ")))
}

func mayPayRent(s stay) bool {
	_, guest := s.pay.Parts()
	return guest.Rent > 0 || !s.pay.Recorded() && s.Week > 0
}

func (d *document) rights() {
	d.fold(d.rightsPage(), d.ifHosted("House rules, notice, your information", "Renting and your information"))
	today := d.Journey.Today
	var before string
	for _, s := range d.stays {
		d.heading = s.RoomTitle + ", " + s.Dates.String()
		d.say(labelled("Room features: ", strings.Join(s.room.Facts.Features.Labels(), " · ")), labelled("House rules: ", s.room.Rules))
		if tenure := s.housingRights(today); tenure != before {
			before = tenure
			d.say(tenure)
		} else {
			d.say("Your rights and notice period are the same as for the previous room.")
		}
		if s.pay.Deposit > 0 {
			d.say(rooms.MoneyNote(&s.room.Room, s.Week, today).Text)
		}
	}
	d.nextHome()
	d.heading = "Renting in England"
	d.say("If anyone asks you for money that is not listed in this pack, speak to your recruitment lead before you pay.")
	if !slices.ContainsFunc(d.stays, func(s stay) bool { return s.pay.Deposit > 0 }) {
		rules := []string{"no_extra_fees"}
		if len(d.stays) == 0 || slices.ContainsFunc(d.stays, mayPayRent) {
			rules = append(rules, "rent_book")
		}
		d.say(rooms.RuleText(today, rules...))
	}
	if d.needsRentCheck() {
		d.say("Your host must check your right to rent. " + rooms.RuleText(today, "right_to_rent_how"))
	}
	forGuests := join("\n", gasRules(d.stays, today), rooms.RuleText(today, "television"))
	d.say(d.ifHosted(forGuests, ""), rooms.StaleRuleNote(today))
	d.heading = "The information we keep about you"
	d.say(fmt.Sprintf("%s keeps your name, contact details, "+d.ifFlying("flight details, ")+"needs, answers to our questions and private "+
		"checklist items. This information is encrypted. We keep it for %d days after the end of the stay you asked for. "+
		"If our time limit was different when we recorded your information, we use that earlier limit.", d.Facts.OrgName, d.Facts.KeptDays),
		d.whoSeesDetails(),
		"After that, we keep some information without your name. We keep your workplace, staff group, arrival details, "+
			"budget, any leaving date and other checklist items. "+
			"We also keep the room, the dates of your stay, the rent and who paid it. "+
			"These details are not encrypted, and are on the computers of the staff who run the scheme. "+
			"Other staff who help you also have some of them.",
		"If anyone reports a problem with your stay, we keep that report separately until its own deletion date.",
		rooms.RuleText(today, "data_complaint"))
}

// whoSeesDetails still describes hosts to someone who has had a booking, because its details are kept.
func (p *Pack) whoSeesDetails() string {
	const volunteers = "Volunteers who agree to help you can see your phone number and email address. "
	if p.hasNoHost() && len(p.Arrival.Bookings) == 0 {
		return volunteers + "We may email your name" + p.ifFlying(" and any flight") + " to volunteers who help you. We keep messages for 1 year."
	}
	flight := p.ifFlying(" and flight")
	return "Once your room is confirmed, your host can see your phone number" + flight + ". " + volunteers +
		"We may email your name" + flight + " to your host" + p.ifFlying(", your driver") + " and other volunteers who help you. " +
		"We keep your name" + p.ifFlying(", flight") + " and phone number on a booking for 1 year after your stay. " +
		"Your host may record the date that your permission to stay in the UK ends. " +
		"We also keep that date for 1 year after your stay. We keep messages for 1 year."
}

// gasRules is empty if every home is known to have no gas.
func gasRules(stays []stay, today core.Date) string {
	if len(stays) > 0 && !slices.ContainsFunc(stays, func(s stay) bool { return !s.room.SafetyAnswers().NoGas }) {
		return ""
	}
	return "If the home has gas, these gas safety rules apply. " + rooms.RuleText(today, "gas_record")
}

func (s *stay) rightsUnknown() bool {
	p := s.room.Declared().Premises
	return s.inHome() && (p == core.PremisesUnknown || p == core.MainHome && s.room.Facts.Shared == core.SharedUnknown)
}

// housingRights gives the one kind of tenure that applies, or says who to ask if the listing does not settle it.
func (s *stay) housingRights(today core.Date) string {
	const label = "Your housing rights: "
	if s.rightsUnknown() {
		return label + "these depend on whether this is your host’s main home, and which rooms you share. " +
			"Ask your recruitment lead to confirm your rights and notice period before you move in.\n" +
			"If anyone asks you to leave early, speak to your recruitment lead first."
	}
	occupier, notice := rooms.TenureNotes(&s.room.Room, today)
	return label + occupier.Title + ". " + occupier.Text + "\n" + notice.Text
}

func firstName(name, otherwise string) string {
	given, family := written.Person(name)
	first, _, _ := strings.Cut(cmp.Or(given, family), " ")
	return cmp.Or(first, otherwise)
}

// labelled returns label and value, or "" without a value.
func labelled(label, value string) string {
	if strings.TrimSpace(value) == "" {
		return ""
	}
	return label + value
}

// join joins the parts that are not empty.
func join(sep string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), sep)
}

func fullDay(d core.Date) string   { return d.Time().Format("Monday 2 January 2006") }
func clock(at core.Instant) string { return at.Time().In(core.London).Format("15:04") }
