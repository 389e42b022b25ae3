package notice

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

const (
	kindDayBefore = "day_before"
	kindMessage   = "message"
)

// Prompt is a reminder or an announcement that is only emailed. Nobody is asked to phone instead.
type Prompt struct {
	Key core.NoticeKey

	subject, opening, advice string
	who, contact             string  // a line for each fact
	stay                     *Notice // that has a reminder's terms
	due                      core.Instant
	about                    core.ID // the plan that it is a reminder of
	namesGuest               bool
	lead                     leadAt // who to contact about it, if anyone
}

// ReminderKey returns the key of a plan's reminder, and whether it is time to send it: from 08:00 on the day before,
// and never at night. The key changes when a landing moves to another day.
func ReminderKey(p *coming.Plan, now core.Instant) (core.NoticeKey, bool) {
	days := []core.Date{p.Day()}
	for _, g := range p.Guests {
		if !g.Lands.IsZero() {
			days = append(days, g.Lands.Date())
		}
	}
	slices.Sort(days)
	// About is the person, so that the reminder is not listed among the booking's notices.
	key := core.NoticeKey{Person: p.Person, Kind: kindDayBefore, About: p.Person, Cause: fingerprint(p.ID, fmt.Sprint(slices.Compact(days)))}
	return key, p.IsClose(now) && !p.InDoubt() && now <= p.Starts() && command.IsCivilHour(now)
}

// Reminder words the reminder of a plan. It names no guest or flight: see [Prompt.Introducing].
func Reminder(p *coming.Plan, now core.Instant) Prompt {
	key, _ := ReminderKey(p, now)
	when := p.When(now.Date())
	subject, opening := "Reminder: your airport pickup is "+when, "You are meeting a colleague at the airport "+when+"."
	var landings block
	if p.IsStay() {
		who := "your guest is"
		if first := len(p.FirstToCome().Guests); first > 1 {
			who = "your guests are"
		} else if first < len(p.Guests) {
			who = "your first guest is"
		}
		subject, opening = "Reminder: "+who+" coming "+when, plural.Capital(who)+" coming to stay "+when+"."
	} else if !p.Guests[0].Moved.IsZero() {
		opening = "The colleague you agreed to meet now lands " + when + ". Please tell us if you can still meet them."
	}
	for _, g := range p.Guests {
		trip := Agreement{Room: p.Room, Lands: g.Lands, Airport: g.Airport}
		if line := trip.landingLine(); !g.Lands.IsZero() && !slices.Contains(landings, line) {
			landings = append(landings, line)
		}
	}
	return Prompt{
		Key: key, about: p.ID, due: p.Starts(), lead: leadAt{p.Lead, p.GuestOrg},
		subject: subject + ", " + p.Day().DayAndMonth() + " (" + reference(p.ID) + ")", opening: opening, advice: p.FirstNight.ForHost(),
		who: strings.Join(landings, "\n"), stay: termsOf(p), contact: strings.Join(signOff(p.ID, p.LeadName, assets.ShortOrgName(p.LeadOrgName)), "\n"),
	}
}

func termsOf(p *coming.Plan) *Notice {
	details := Details{RoomTitle: p.RoomTitle, OnlyRoom: p.RoomTitle == "", Stay: p.Stay, Pays: strings.Join(p.Pays, " ")}
	a := &Agreement{Room: p.Room, Dates: p.Dates, Week: p.Week, FirstNight: p.FirstNight, Details: details}
	return &Notice{Agreement: a, Key: core.NoticeKey{Kind: kindDayBefore}}
}

func (p Prompt) compose(usesSettle bool) EmailBody {
	heading, rest := firstSentence(p.opening)
	lines := func(text string) block { return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' }) }
	var terms, details EmailPart
	if p.stay != nil {
		terms.Terms = p.stay.termRows(lines(p.who))
	}
	switch {
	case p.stay == nil || p.namesGuest:
	case usesSettle:
		details.Text = "Open Settle to see the guest’s details."
	default:
		details.Text = "If you need the guest’s details, ask us to phone you."
	}
	return EmailBody{{Heading: heading}, {Text: rest}, terms, {Text: p.advice}, details, {Contact: lines(p.contact)}}
}

// Introducing returns a reminder with the agreement's [Introduction], if the [Desk] has added its details.
func (p Prompt) Introducing(a *Agreement) Prompt {
	if lines := a.guestLines(false); lines != nil {
		if a.Going != "" {
			lines = append(lines, "Going to: "+CleanText(a.Going))
			p.advice = a.whereTheAddressIs()
		}
		p.namesGuest, p.who = true, p.who+"\n"+strings.Join(lines, "\n")
		p.contact = strings.Join(append(a.whoToCall(), p.contact), "\n")
	}
	return p
}

// MessagePrompts tells a person of their unread messages, which are oldest first. A booking causes one email a day,
// and another only once its messages have been read. began is as in [Emails].
func MessagePrompts(person core.ID, unread []command.UnreadMessage, began, now core.Instant) (all []Prompt) {
	var order []core.ID
	first := map[core.ID]command.UnreadMessage{} // of the latest day
	for _, m := range unread {
		was, seen := first[m.Booking]
		if m.At < max(now-NewsDays*day, began-patience) || seen && was.At.Date() == m.At.Date() {
			continue
		}
		if first[m.Booking] = m; !seen {
			order = append(order, m.Booking)
		}
	}
	for _, booking := range order {
		all = append(all, Prompt{
			Key: core.NoticeKey{Person: person, Kind: kindMessage, About: first[booking].ID}, due: now + day,
			subject: "You have a new message in Settle: " + first[booking].At.Date().DayAndMonth() + " (" + reference(booking) + ")",
			opening: "You have a new message about a booking. Open Settle to read it and reply. We do not put the text of messages in emails.",
			contact: "Reference: " + reference(booking),
		})
	}
	return all
}

// addPrompts records the recipient's prompts, and returns those that are not part of a section.
func (r *Recipient) addPrompts(e *Email, sections []section) (alone []Prompt) {
	for _, p := range r.Prompts {
		e.keys, e.NamesGuest = append(e.keys, p.Key), e.NamesGuest || p.namesGuest
		if i := slices.IndexFunc(sections, func(s section) bool { return s.main.ID == p.about }); i < 0 {
			alone = append(alone, p)
		} else if !sections[i].asks() { // or the day is in doubt
			sections[i].also = block{p.opening}
		}
	}
	return alone
}
