package today

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

const (
	taskArrivalAsks core.TaskKind = "arrival_asks"
	taskArrivalSays core.TaskKind = "arrival_says"
)

// goodNewsDays is how long a message that needs no action stays on the Home page.
const goodNewsDays = 7

var messageAdvice = map[arrivals.MessageTopic]string{
	arrivals.MessageMove:   "Their host has not been told. Speak to the guest in private before you do anything else.",
	arrivals.MessageFlight: "Settle does not change their flight for you. Check that their record has the new details.",
	arrivals.MessageTalk:   "Phone them to find out how you can help.",
	arrivals.MessageCall:   "Their phone number is on their page, if you have one.",
	arrivals.MessageOther:  "Read the whole email in your mailbox.",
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

func (r *reader) wordArrivalEmail(j *arrivals.Journey, m arrivals.ArrivalMessage) text {
	t := text{
		title:  r.ArrivalName(j.Arrival) + " has " + m.Topic.Label(),
		detail: "Their email was imported on " + m.On.Long() + ".",
		ways:   []command.Way{{Label: "View arrival", Do: arrivals.TickStep{Arrival: j.Arrival}, Open: true}},
	}
	if m.Words != "" {
		t.detail = sentences(t.detail, "They wrote: “"+m.Words+"”.")
	} else if m.Topic == arrivals.MessageFlight {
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
		if kind == core.OfferHousing || m.Topic.HelpWith() != "" {
			label = "Find a volunteer"
		}
		t.ways[0] = command.Way{Label: label, Do: volunteers.AskVolunteer{Arrival: j.Arrival, Wanted: kind}, Open: true}
	}
	t.ways = append(t.ways, command.Way{Label: "Mark as followed up", Do: arrivals.FollowUpMessage{Arrival: j.Arrival, Key: m.Key}})
	return t
}
