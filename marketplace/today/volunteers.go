package today

import (
	"fmt"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
)

func (r *reader) findPairingTasks() {
	for _, p := range r.rows.Pairings {
		add := func(kind marketplace.TaskKind, due marketplace.Instant, title, detail string) {
			r.add(task{kind: kind, about: p.ID, arrival: p.Arrival, due: due}, func() text {
				help := p.Kind.Label() + " for " + r.GuestName(p.ID, p.Arrival)
				if !p.At.IsZero() {
					help += " on " + p.At.String()
				}
				return text{title: fmt.Sprintf(title, help), detail: detail}
			})
		}
		accepted := p.State == marketplace.PairingAccepted
		switch {
		case accepted && !p.At.IsZero() && p.At < r.now:
			add(marketplace.TaskFinishPairing, p.At, "Did this go ahead? %s", "Record what happened, so that their lead knows.")
		case p.VolunteerLeft:
		case p.State == marketplace.PairingAsked && p.Deadline >= r.now:
			add(marketplace.TaskAnswerPairing, p.Deadline, "Can you help? %s",
				fmt.Sprintf("Answer by %s, so that there is time to ask someone else.", p.Deadline))
		case !p.CalledOff.IsZero() && !p.AcceptedAgain && (r.isNews(p.CalledOff) || p.At > r.now):
			add(marketplace.TaskSeePairing, 0, "%s has been cancelled", "Their lead says the plan has changed. Thank you for offering to help.")
		}
		if accepted && p.Kind == marketplace.OfferBuddy && p.Volunteer == r.me.Person {
			r.findBuddyTask(p)
		}
	}
}

// findBuddyTask asks a buddy each week whether they have been in touch, and after 12 weeks whether they will continue.
func (r *reader) findBuddyTask(p taskrows.Pairing) {
	j := r.Journey(p.Arrival)
	if j == nil || j.Stopped || j.Contact.Buddy != r.me.Person {
		return
	}
	c := j.Contact
	t := task{kind: marketplace.TaskKeepInTouch, about: c.Pairing, arrival: p.Arrival}
	record := func(label string, how marketplace.ContactKind) marketplace.Way {
		return marketplace.Way{Label: label, Do: marketplace.LogContact{Pairing: c.Pairing, How: how}}
	}
	switch {
	case c.AsksBuddy(r.today):
		r.addWorded(t, text{
			title:  fmt.Sprintf("Have you been in touch with %s since %s?", r.GuestName(p.ID, p.Arrival), c.Since.Long()),
			detail: "Settle only records when and how you were in touch, not what you talked about.",
			ways: []marketplace.Way{
				record("We met", marketplace.ContactInPerson), record("We spoke", marketplace.ContactCall),
				record("We messaged", marketplace.ContactMessage), record("I tried", marketplace.ContactMissed),
			},
		})
	case c.AsksToGoOn(r.today):
		r.addWorded(t, text{
			title:  fmt.Sprintf("Your 12 weeks as a buddy for %s have ended", r.GuestName(p.ID, p.Arrival)),
			detail: "Decide together whether you would like to continue.",
			ways: []marketplace.Way{
				record("Continue", marketplace.ContactCall),
				{Label: "Stop", Do: marketplace.FinishPairing{Pairing: c.Pairing, To: marketplace.PairingEnded}},
			},
		})
	}
}
