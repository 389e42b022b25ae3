package today

import (
	"slices"

	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
)

const (
	taskArrivalAsks marketplace.TaskKind = "arrival_asks"
	taskArrivalSays marketplace.TaskKind = "arrival_says"
)

// goodNewsDays is how long a message that needs no action stays on the Home page.
const goodNewsDays = 7

var messageAdvice = map[marketplace.MessageTopic]string{
	marketplace.MessageMove:   "Their host has not been told. Speak to the guest in private before you do anything else.",
	marketplace.MessageFlight: "Settle does not change their flight for you. Check that their record has the new details.",
	marketplace.MessageTalk:   "Phone them to find out how you can help.",
	marketplace.MessageCall:   "Their phone number is on their page, if you have one.",
	marketplace.MessageOther:  "Read the whole email in your mailbox.",
}

// findArrivalEmails finds what arrivals have sent from the links in their packs.
func (r *reader) findArrivalEmails() {
	for _, j := range slices.Concat(r.rows.Journeys, r.rows.ClosedGuests) {
		for _, m := range j.Messages {
			_, wantsHelp := m.Topic.Help()
			// Her own words may say anything, so someone must read them today.
			t := task{kind: taskArrivalAsks, about: j.Arrival, arrival: j.Arrival, urgent: m.Words != "" || messageAdvice[m.Topic] != ""}
			if !t.urgent && !wantsHelp {
				t.kind = taskArrivalSays
			}
			if j.InCare && !m.FollowedUp && (t.kind == taskArrivalAsks || r.today < m.On+goodNewsDays) {
				r.add(t, func() text { return r.wordArrivalEmail(j.Journey, m) })
			}
		}
	}
}

func (r *reader) wordArrivalEmail(j *marketplace.Journey, m marketplace.ArrivalMessage) text {
	t := text{
		title:  r.ArrivalName(j.Arrival) + " has " + m.Topic.Label(),
		detail: "Their email was imported on " + m.On.Long() + ".",
		ways:   []marketplace.Way{{Label: "View arrival", Do: marketplace.TickStep{Arrival: j.Arrival}, Open: true}},
	}
	if m.Words != "" {
		t.detail = sentences(t.detail, "They wrote: “"+m.Words+"”.")
	} else if m.Topic == marketplace.MessageFlight {
		t.detail = sentences(t.detail, "Read the email in your mailbox for the new flight.")
	}
	if advice := messageAdvice[m.Topic]; advice != "" {
		t.detail += " " + advice
	}
	if m.Matched {
		t.title = "Read what " + r.ArrivalName(j.Arrival) + " wrote when they asked for help"
		t.detail += " A volunteer has now accepted. Check whether the email needs anything else."
	} else if kind, ok := m.Topic.Help(); ok && j.Leads && !j.Closed {
		t.detail = sentences(t.detail, waiting.AnswerThem, "Keep this task until a volunteer accepts.")
		label := "Find a " + string(m.Topic)
		if kind == marketplace.OfferHousing {
			label = "Find a volunteer"
		}
		t.ways[0] = marketplace.Way{Label: label, Do: marketplace.AskVolunteer{Arrival: j.Arrival, Wanted: kind}, Open: true}
	}
	t.ways = append(t.ways, marketplace.Way{Label: "Mark as followed up", Do: marketplace.FollowUpMessage{Arrival: j.Arrival, Key: m.Key}})
	return t
}
