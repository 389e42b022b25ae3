package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

const (
	taskAwayForHelp  core.TaskKind = "away_for_help"
	taskGivePhone    core.TaskKind = "give_phone"
	taskOverLimit    core.TaskKind = "over_limit"
	taskConfirmOffer core.TaskKind = "confirm_offer"
)

// findPairingTasks runs after findBookingTasks.
func (r *reader) findPairingTasks() {
	unrecorded := map[core.ID]bool{}
	for i := range r.tasks {
		if t := &r.tasks[i]; t.kind == command.TaskMarkArrived {
			unrecorded[t.arrival] = true
		}
	}
	for _, p := range r.rows.Pairings {
		// The title is a format: 1 is the volunteer and 2 is what they do.
		add := func(kind core.TaskKind, due core.Instant, title, detail string) {
			own := kind == command.TaskAnswerPairing && p.Volunteer == r.me.Person
			if r.joinOuting(p, kind, due) {
				return
			}
			key, others := outingOf(p), new([]core.ID)
			r.add(task{kind: kind, about: p.ID, arrival: p.Arrival, due: due, own: own, outing: key, others: others}, func() text {
				help := helpPhrase(p.Kind, r.partyNames(p, kind, *others))
				lands, airport := volunteers.NewLanding(r.View(), p.ID)
				if !p.At.IsZero() {
					help += " on " + p.Kind.When(cmp.Or(lands, p.At))
				}
				detail := detail
				if !lands.IsZero() && kind == command.TaskAnswerPairing {
					detail = sentences(coming.FlightChanged(lands, airport), detail)
				}
				t, who := text{detail: detail}, "you"
				if p.Volunteer != r.me.Person {
					who = cmp.Or(r.PersonName(p.Volunteer), "the volunteer")
					t.detail = sentences("You are acting on behalf of "+who+".", detail)
				}
				t.title = fmt.Sprintf(title, who, help)
				return t
			})
		}
		accepted, own, latest := p.State == core.PairingAccepted, p.Volunteer == r.me.Person, p.Kind.Latest(p.At)
		switch end := r.endOfHelp(p.ID); {
		case end != nil:
			title, detail := r.endOfHelpWords(p, end)
			add(command.TaskSeePairing, 0, title, detail)
		case accepted && !p.At.IsZero() && latest < r.now && r.stillToCome(p.ID):
		case accepted && !own && p.Kind == core.OfferPickup && unrecorded[p.Arrival]: // "They arrived" records both
		case accepted && !p.At.IsZero() && latest < r.now:
			add(command.TaskFinishPairing, latest, "Did %s %s?",
				sentences("Record what happened, to keep the recruitment lead up to date.", r.whileUnderWay(p.ID)))
		case p.VolunteerLeft, p.State == core.PairingAsked && p.Consented:
		case accepted && own && !p.At.IsZero() && r.isAwayFor(p):
			add(taskAwayForHelp, latest, "You are due to %[2]s, but you will be away", "If you cannot go, select “Stop helping”. "+
				"Settle will ask another volunteer.")
		case accepted && own && p.Kind == core.OfferPickup && !p.Noted && p.At < r.now+guests.BedAhead*day:
			add(taskGivePhone, 0, "Add your phone number before you %[2]s", "Your number will appear in their arrival pack, so that "+
				"they can find you at the airport.")
		case p.State == core.PairingAsked && p.Deadline >= r.now && !slices.Contains(r.rows.Stopped, p.ID):
			due, title, detail := r.question(p)
			add(command.TaskAnswerPairing, due, title, detail)
		}
		if accepted && p.Kind == core.OfferBuddy && own && !r.rows.Workload.AwayOn(r.today) {
			r.findBuddyTask(p)
		}
	}
}

func (r *reader) isAwayFor(p Pairing) bool {
	lands, _ := volunteers.NewLanding(r.View(), p.ID)
	return r.rows.Workload.AwayOn(cmp.Or(lands, p.At).Date())
}

// asksAgain reports whether next is an open request for the same one-off help as was, which the lead has called off.
func (r *reader) asksAgain(was, next Pairing) bool {
	return !was.CalledOff.IsZero() && !was.AcceptedAgain && !was.At.IsZero() && next.Asked >= was.CalledOff &&
		next.State == core.PairingAsked && next.Deadline >= r.now &&
		next.Volunteer == was.Volunteer && next.Arrival == was.Arrival && next.Kind == was.Kind
}

// question words a request. The title is a format, as in findPairingTasks.
func (r *reader) question(p Pairing) (due core.Instant, title, detail string) {
	due, detail = r.answerDue(p)
	i := slices.IndexFunc(r.rows.Pairings, func(was Pairing) bool { return r.asksAgain(was, p) })
	if i < 0 {
		return due, "Can %s %s?", detail
	}
	title, change := "Can %s still %s?", "The plans have changed, so the recruitment lead is asking again."
	if was := r.rows.Pairings[i]; was.At != p.At {
		what := "help"
		if p.Kind == core.OfferPickup {
			what = "pickup"
		}
		title, change = "Can %s %s instead?", fmt.Sprintf("This is a new time for the %s that was agreed for %s.", what, p.Kind.When(was.At))
	}
	r.askedAgain[p.ID] = change
	return due, title, sentences(change, detail, r.leadOfHelp(p.ID))
}

func (r *reader) answerDue(p Pairing) (due core.Instant, detail string) {
	if due = p.Deadline; p.TurnHours > 0 {
		due = min(due, match.TurnEnd(p.Asked, p.TurnHours, p.Kind.Latest(p.At)))
	}
	if due < r.now {
		return p.Deadline, "Other volunteers may also have been asked. You can still accept this request if nobody else " +
			"has accepted it."
	}
	if !p.At.IsZero() && due >= p.At {
		return due, "Answer as soon as you can, so that there is time to ask someone else if needed."
	}
	return due, fmt.Sprintf("Answer by %s, so that there is time to ask someone else if needed.", deadlineWords(due))
}

// findWorkloadTasks finds what a volunteer needs to know about their limit and their offers.
func (r *reader) findWorkloadTasks() {
	if w := r.rows.Workload; w.OverLimit() {
		r.addWorded(task{kind: taskOverLimit}, text{
			title:  fmt.Sprintf("You have agreed to support %d people at a time, but your limit is %d", w.Supporting, w.Limit),
			detail: "You can raise your limit or stop supporting someone. You do not need to give a reason.",
		})
	}
	for _, o := range r.rows.SilentOffers {
		title := fmt.Sprintf("Is your “%s” offer still available?", o.Kind.Label())
		if o.Volunteer != r.me.Person {
			title = fmt.Sprintf("Ask %s whether their “%s” offer is still available", r.nameOf(o.Volunteer), o.Kind.Label())
		}
		r.addWorded(task{kind: taskConfirmOffer, about: o.ID}, text{
			title:  title,
			detail: "It has not been used or confirmed since " + o.Heard.Long() + ". After 90 days, other volunteers are asked first.",
			ways: []command.Way{
				{Label: "Confirm offer", Do: volunteers.MoveOffer{Offer: o.ID, To: core.OfferOpen}},
				{Label: "Pause offer", Do: volunteers.MoveOffer{Offer: o.ID, To: core.OfferPaused}},
			},
		})
	}
}

// findBuddyTask asks a buddy each week whether they have been in touch, and after 12 weeks whether they will continue.
func (r *reader) findBuddyTask(p Pairing) {
	j := r.Journey(p.Arrival)
	if j == nil || j.Stopped || j.Contact.Buddy != r.me.Person {
		return
	}
	c := j.Contact
	t := task{kind: arrivals.TaskKeepInTouch, about: c.Pairing, arrival: p.Arrival}
	record := func(label string, how core.ContactKind) command.Way {
		return command.Way{Label: label, Do: volunteers.LogContact{Pairing: c.Pairing, How: how}}
	}
	switch {
	case c.AsksBuddy(r.today):
		r.addWorded(t, text{
			title:  fmt.Sprintf("Have you been in touch with %s since %s?", r.GuestName(p.ID, p.Arrival), c.Since.Long()),
			detail: "Settle only records when and how you were in touch, not what you talked about.",
			ways: []command.Way{
				record("We met", core.ContactInPerson), record("We spoke", core.ContactCall),
				record("We messaged", core.ContactMessage), record("I had no reply", core.ContactMissed),
			},
		})
	case c.AsksToGoOn(r.today):
		r.addWorded(t, text{
			title:  fmt.Sprintf("Your 12 weeks as a buddy for %s have ended", r.GuestName(p.ID, p.Arrival)),
			detail: "Decide together whether you would like to continue.",
			ways: []command.Way{
				record("We spoke and will continue", core.ContactCall),
				{Label: "Mark as finished", Do: volunteers.FinishPairing{Pairing: c.Pairing, To: core.PairingEnded}},
			},
		})
	}
}
