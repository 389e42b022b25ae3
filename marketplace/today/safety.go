package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

const (
	taskIncident         core.TaskKind = "see_incident"
	taskReportCorrected  core.TaskKind = "report_corrected"
	taskMoveGuest        core.TaskKind = "move_guest"
	taskReplaceVolunteer core.TaskKind = "replace_volunteer"
	taskCheckMove        core.TaskKind = "check_moved_guest"
	taskAwaitStops       core.TaskKind = "await_stops"
	taskConfirmComputer  core.TaskKind = "confirm_computer"
	taskReplaceContact   core.TaskKind = "replace_contact"
	taskCoverTrust       core.TaskKind = "cover_trust"
	taskNoOversight      core.TaskKind = "no_coordinator_can_act"
	taskReviewStop       core.TaskKind = "review_stop"
	taskRenewApproval    core.TaskKind = "renew_approval"
	taskApprove          core.TaskKind = "approve"
)

// findIncidentTasks never quotes an incident, because other people can see a Home page over a shoulder.
func (r *reader) findIncidentTasks() {
	for _, x := range r.rows.Safety.Corrected {
		title := "Your report of " + x.Reported.Date().Long() + " has been corrected"
		r.addWorded(task{kind: taskReportCorrected, about: x.ID}, text{title: title, detail: x.Correction})
	}
	for _, x := range r.rows.Safety.Incidents {
		t := text{detail: fmt.Sprintf("%s reported it on %s.", x.ReportedBy, x.Reported.Date().Long())}
		switch {
		case x.Owner.IsZero():
			t.title = x.Title + " needs an owner"
			t.ways = []command.Way{{Label: "Take incident", Do: safety.TakeIncident{Incident: x.ID}}}
		case x.Passed:
			t.title = x.Title + " has been passed to you"
			t.detail += " You own it now. Add a note to say what you will do."
		case !x.Quiet.IsZero():
			t.title = fmt.Sprintf("%s has had no note since %s", x.Title, x.Quiet.Date().Long())
			t.detail = fmt.Sprintf("%s owns it. Add a note or close it.", x.OwnerName)
			if x.Owner == r.me.Person {
				t.detail = "You own it. Add a note or close it."
			}
		default:
			t.title = x.Title + " is still open"
		}
		if !x.Stopped.IsZero() {
			t.detail += " Placements have been stopped."
		}
		if x.AtRisk {
			t.detail += " Check that they have a safe bed. If this is about their host, stop placements."
		}
		if x.Deleted {
			t.also = fmt.Sprintf("It will be deleted after %s unless someone adds a note or closes it.", x.KeptUntil.Long())
		}
		r.addWorded(task{kind: taskIncident, about: x.ID, first: x.First, urgent: x.Deleted || x.Kind == safety.KindSafety}, t)
	}
}

func (r *reader) isDisplaced(booking core.ID) bool {
	_, displaced := r.rows.Rehousing[booking]
	return displaced
}

func (r *reader) findDisplacedGuests() {
	for _, x := range r.rows.Safety.Displaced {
		if x.Booking == nil {
			t := task{kind: taskReplaceVolunteer, about: x.Guests[0], due: x.Offer.Facts.Kind.Latest(x.Pairing.Facts.At)}
			r.add(t, func() text { return r.replaceVolunteerText(&x) })
			continue
		}
		if !r.mayActFor(x.Org) && !r.hasAnotherBed(&x) { // her new trust finds it
			continue
		}
		t := task{kind: taskMoveGuest, about: x.Booking.ID, arrival: x.Guests[0], due: startOf(x.Nights.From)}
		if x.CameEarly {
			t.due = startOf(r.today)
		}
		t.mayHaveLeft = r.mayHaveLeft(x.Booking)
		t.rehousing = !r.hasAnotherBed(&x)
		r.add(t, func() text { return r.moveGuestText(&x) })
	}
}

// mayHaveLeft is usual when a lead records no departures.
func (r *reader) mayHaveLeft(b *core.Booking) bool {
	return b.Dates.Valid() && b.Dates.To < r.today
}

// hasAnotherBed reports whether all that is left is to end the booking.
func (r *reader) hasAnotherBed(x *safety.Displaced) bool {
	plan := r.rows.Rehousing[x.Booking.ID]
	isUnhoused := func(guest core.ID) bool {
		nights, known := r.rows.Unhoused[guest]
		return !known || len(nights) > 0
	}
	return !plan.Confirmed.IsZero() || plan.Asked.IsZero() && !slices.ContainsFunc(x.Guests, isUnhoused)
}

// roomsOffered is how many other rooms a task requests directly.
const roomsOffered = 2

func (r *reader) moveGuestText(x *safety.Displaced) text {
	b, plan := x.Booking, r.rows.Rehousing[x.Booking.ID]
	var names []string
	for _, id := range plan.Guests {
		names = append(names, r.GuestName(b.ID, id))
	}
	guest, room, needs, is := plural.And(names), quoted(r.RoomTitle(x.Room.ID)), "needs", "is"
	speakTo := "the guest"
	if len(names) > 1 {
		needs, is, speakTo = "need", "are", "each guest"
	}
	t := text{title: fmt.Sprintf("%s %s another room from %s", guest, needs, x.Nights.From.Long()), also: plan.Warning}
	end := command.Way{Label: "Cancel booking", Do: bookings.CancelBooking{Booking: b.ID, Side: core.SideGuest}}
	hasBegun := b.State == core.StateConfirmed && b.Dates.From <= r.today
	mayBeThere := x.CameEarly || hasBegun && r.ArrivalRow(x.Guests[0]).At.Date() <= r.today
	switch {
	case !b.ArrivedOn.IsZero():
		t.title = guest + " " + needs + " to move to another room"
		t.detail = fmt.Sprintf("Speak to %s in private today.", speakTo)
		t.why = fmt.Sprintf("They are staying in %s, which is no longer available.", room)
		if r.mayHaveLeft(b) {
			t.why = fmt.Sprintf("Nobody has recorded that they left %s, which is no longer available.", room)
		}
		end = command.Way{Label: "Record move", Do: bookings.MoveBooking{Booking: b.ID, To: plan.Confirmed}, Open: true}
	case mayBeThere:
		t.title = guest + " " + needs + " to move to another room"
		t.detail = fmt.Sprintf("Speak to %s in private today.", speakTo)
		t.why = fmt.Sprintf("They may be staying in %s, which is no longer available. Their arrival has not been recorded.", room)
	case b.State == core.StateConfirmed:
		t.detail = fmt.Sprintf("They are booked into %s, which is no longer available.", room)
	default:
		t.detail = fmt.Sprintf("%s was requested for them, but it is no longer available.", room)
		end = command.Way{Label: "Withdraw request", Do: bookings.WithdrawBooking{Booking: b.ID}}
	}
	if r.mayHaveLeft(b) {
		t.detail += " They may have left already, because their booking ended on " + b.Dates.To.Long() + "."
	}
	t.why = sentences(t.why, r.notToldWords("host"))
	t.also = sentences(r.leadWarning(x), x.Warning, t.also) // these are rare, and must not be missed
	switch other := r.BookingRow(cmp.Or(plan.Confirmed, plan.Asked)); {
	case !plan.Confirmed.IsZero():
		t.title = fmt.Sprintf("%s %s moving from %s to %s", guest, is, room, quoted(other.RoomTitle))
		t.detail = "End the first booking once they are safe. The host will see that it has ended, but not why."
		if !b.ArrivedOn.IsZero() {
			t.detail = "Record the move once they have left. The host will only see that the stay has ended."
		} else if mayBeThere {
			t.detail = fmt.Sprintf("Speak to %s in private. Only end the first booking once they are safe, because the host will see that.", speakTo)
		}
		return r.endingText(t, x, end)
	case r.hasAnotherBed(x):
		t.title = fmt.Sprintf("%s %s still booked into %s, which is no longer available", guest, is, room)
		t.detail = "They do not need another room from Settle. End this booking once they are safe."
		t.why = sentences(t.why, "The host will see that the booking has ended, but not why.")
		if !b.ArrivedOn.IsZero() {
			end = command.Way{Label: "Record departure", Do: bookings.MarkLeft{Booking: b.ID}, Open: true}
		}
		return r.endingText(t, x, end)
	case other.State == core.StateAccepted && !plan.Asked.IsZero():
		t.also = sentences(fmt.Sprintf("The host of %s has accepted.", quoted(other.RoomTitle)), t.also)
		t.ways = []command.Way{{Label: "Confirm new booking", Do: bookings.ConfirmBooking{Booking: other.Booking}}}
		return t
	case !plan.Asked.IsZero():
		t.also = sentences(fmt.Sprintf("%s has been requested. Phone its host if they have not answered.", quoted(other.RoomTitle)), t.also)
	}
	find := bookings.RequestBooking{Arrivals: plan.Guests, Dates: x.Nights}
	if r.ArrivalRow(plan.Guests[0]).Traceable {
		t.also, t.why = sentences(arrangeByPhone, t.also), sentences(t.why, whyByPhone)
		for i, id := range plan.Guests {
			way := command.Way{Label: "Mark as arranged", Do: arrivals.Arrange{Arrival: id, Gap: core.GapBed, Nights: x.Nights}}
			if len(names) > 1 {
				way.Label += " for " + names[i]
			}
			t.ways = append(t.ways, way)
		}
		t.ways = append(t.ways, command.Way{Label: "Find a host to phone", Do: find, Open: true})
		return t
	}
	t.ways = []command.Way{{Label: "Find another room", Do: find, Open: true}}
	for _, hit := range plan.Rooms {
		request := find
		if request.Room = hit.Room; len(t.ways) <= roomsOffered && r.wouldAccept(request) {
			t.ways = append(t.ways, command.Way{Label: "Request " + quoted(hit.Title), Do: request, Open: true})
		}
	}
	return t
}

// arrangeByPhone is the next step for a guest whose booking could be traced.
const arrangeByPhone = "Arrange a bed by phone, without requesting or blocking the room in Settle."

const whyByPhone = bookings.TraceWarning + " " + bookings.TraceEnds + " Ask the new host not to tell anyone where the guest is."

// asksForRoom reports whether a way would put a new room on record.
func asksForRoom(w command.Way) bool {
	switch w.Do.(type) {
	case bookings.RequestBooking, bookings.CallHosts:
		return true
	}
	return false
}

func (r *reader) findLaterDepartures() {
	for _, x := range r.rows.Safety.Lengthened {
		if !r.responsibleFor(x.Org) {
			continue
		}
		r.add(task{kind: taskCheckMove, about: x.Guest}, func() text {
			return text{
				title:  fmt.Sprintf("A stopped host has recorded that %s left on %s", r.ArrivalName(x.Guest), x.Booking.LeftOn.Long()),
				detail: "Correct the date if it is wrong, or the host will be owed rent until then.",
				ways:   []command.Way{{Label: "Record departure", Do: bookings.MarkLeft{Booking: x.Booking.ID}, Open: true}},
			}
		})
	}
}

// endingText offers the way to end a booking only to someone who may.
func (r *reader) endingText(t text, x *safety.Displaced, end command.Way) text {
	if r.mayActFor(x.Booking.Facts.GuestOrg) {
		t.ways = []command.Way{end}
		return r.askIfMovedIn(t, x.Booking.ID)
	}
	t.detail = r.askToEnd(x.Booking) + " They have this task too."
	return t
}

func (r *reader) wouldAccept(c command.Command) bool {
	_, err := c.Decide(r.View())
	return err == nil
}

// overseer is who a lead should ask about someone who is stopped.
func (r *reader) overseer() string { return cmp.Or(r.rows.Safety.Oversight.Ask, "a coordinator") }

func (r *reader) notToldWords(who string) string {
	words := "The " + who + " has not been told."
	if !r.me.Roles.Has(core.RoleCoordinator) {
		words += " Ask " + r.overseer() + " before you contact the " + who + "."
	}
	return words
}

func (r *reader) leadWarning(x *safety.Displaced) string {
	switch {
	case x.StoppedLead != "":
		return "Do not discuss the guest’s plans with " + x.StoppedLead + ", who is a lead but is covered by the stop."
	case x.Unseen && r.me.Roles.Has(core.RoleCoordinator):
		return "The guest’s lead may not be able to see this in Settle, so phone the lead."
	}
	return ""
}

func (r *reader) replaceVolunteerText(x *safety.Displaced) text {
	p, kind := x.Pairing, x.Offer.Facts.Kind
	t := text{
		title: fmt.Sprintf("%s needs another volunteer (%s)", r.GuestName(p.ID, x.Guests[0]), kind.Label()),
		detail: sentences(cmp.Or(r.PersonName(x.Subject), "Their volunteer")+" is no longer available.", r.notToldWords("volunteer"),
			r.leadWarning(x), x.Warning),
		ways: []command.Way{
			{Label: "Withdraw request", Do: volunteers.TakeBackPairing{Pairing: p.ID, Reason: core.ReasonPlansChanged}},
			{Label: "Find another volunteer", Do: volunteers.AskVolunteer{Arrival: x.Guests[0], Wanted: kind}, Open: true},
		},
	}
	if slices.Contains(r.rows.Replaced, p.ID) {
		t.title = fmt.Sprintf("%s has other help now, so withdraw the earlier request (%s)", r.GuestName(p.ID, x.Guests[0]), kind.Label())
		t.ways = t.ways[:1]
	}
	return t
}

func (r *reader) findStopTasks() {
	attention := &r.rows.Safety
	if attention.Awaited {
		r.addWorded(task{kind: taskAwaitStops}, text{
			title: "This computer is waiting for information from another lead’s computer",
			detail: safety.StopsAwaited + " Settle will get the list when " +
				r.advice("another lead or a coordinator next connects.", "you swap transfer files with another lead or a coordinator."),
		})
	}
	if instead := attention.Oversight; instead.Advice != "" {
		r.addWorded(task{kind: taskNoOversight, urgent: true}, text{
			title: "No coordinator can help with the stopped placements", detail: instead.Advice, also: instead.Appoint,
			why: "Only a coordinator who is not involved can resume placements. " +
				"The present coordinators will see any new appointment, and any use of the recovery file. " +
				"If only they have that file, leave it to the safeguarding team to ask for it.",
		})
	}
	for _, vacancy := range attention.Vacancies {
		privacy := cmp.Or(attention.Unheard[vacancy.Arrival], "The contact will not see changes to their plans.")
		detail := "Their contact is no longer available. Settle has not told the contact this. " + privacy
		r.add(task{kind: taskReplaceContact, about: vacancy.Arrival}, func() text {
			t := r.replaceContactText(vacancy, detail)
			if len(attention.Vacancies) > maxNamed && vacancy.Role == core.TeamLead {
				t.also = "To change many at once, import your arrivals again with a “Recruitment lead” column."
			}
			return t
		})
	}
	r.findAvoidedContacts()
	for _, org := range r.affairs.Covered {
		if r.sys.OrgOn(org, r.today) != org { // its successor has the task
			continue
		}
		r.addWorded(task{kind: taskCoverTrust}, text{
			title: r.OrgName(org) + " needs another recruitment lead",
			detail: "It has no lead who can see all its guests, because of a stop. " +
				"Until it has one, you also get its tasks and may need to export its rent owed. Settle has not told the person who is stopped.",
			ways: []command.Way{{Label: "Invite a lead", Do: members.InvitePerson{Org: org, Roles: core.RoleLead}, Open: true}},
		})
	}
	for _, person := range attention.Unconfirmed {
		r.add(task{kind: taskConfirmComputer, about: person, urgent: true}, func() text { return r.confirmComputerText(person) })
	}
	for _, s := range attention.Stops {
		if s.Namesake {
			r.addWorded(task{kind: taskReviewStop, about: s.Subject(), urgent: true}, text{
				title: fmt.Sprintf("%s has signed up with the same name as someone who is stopped", s.Name),
				detail: "Settle has stopped placements with them too, and has not told them. " +
					"If they are a different person, resume their placements.",
			})
		} else {
			r.addWorded(task{kind: taskReviewStop, about: s.Subject()}, text{
				title: fmt.Sprintf("Placements with %s are stopped", s.Name),
				detail: fmt.Sprintf("%s stopped them on %s. They stay stopped until a coordinator resumes them.",
					s.ByName, s.Since.Date().Long()),
			})
		}
	}
}

// findAvoidedContacts promises no privacy, because only a stop hides a guest's plans.
func (r *reader) findAvoidedContacts() {
	const detail = "An incident involves this guest and their contact. Choose another person, and tell the guest. " +
		"Settle will not tell the contact why."
	for _, role := range r.rows.Safety.Avoided {
		r.add(task{kind: taskReplaceContact, about: role.Arrival}, func() text { return r.replaceContactText(role, detail) })
	}
}

func (r *reader) replaceContactText(role arrivals.NameTeam, detail string) text {
	return text{
		title:  fmt.Sprintf("%s needs another contact (%s)", r.ArrivalName(role.Arrival), role.Role.Label()),
		detail: detail,
		ways:   []command.Way{{Label: "Choose someone", Do: role, Open: true}},
	}
}

// maxNamed keeps a task readable when a stopped lead had hundreds of guests.
const maxNamed = 10

func (r *reader) confirmComputerText(person core.ID) text {
	t := text{
		title: fmt.Sprintf("Check that %s really has a new computer", r.PersonName(person)),
		detail: "It was added by someone who is involved in an incident or a stop, so it cannot see those records yet. " +
			"Do not ask the person who added it.",
		also: fmt.Sprintf("Phone %s. If they did not set it up, a coordinator must remove it.", r.PersonName(person)),
		ways: []command.Way{{Label: "Confirm computer", Do: safety.ConfirmComputers{Person: person}}},
	}
	if person == r.me.Person {
		t.title, t.also = "Confirm that the new computer in your name is yours", "If you did not set it up, a coordinator must remove it."
	}
	return t
}

func (r *reader) findApprovalTasks() {
	for _, a := range r.rows.Safety.Renewals {
		verb := "expires"
		if a.State == safety.Expired {
			verb = "expired"
		}
		r.addWorded(task{kind: taskRenewApproval, about: a.Person, due: startOf(a.Until + 1)}, text{
			title:  fmt.Sprintf("%s’s approval %s on %s", a.Name, verb, a.Until.Long()),
			detail: "Repeat their checks, then record them under Approvals on the People page.",
		})
	}
	for _, home := range r.rows.Safety.ChangedHomes {
		r.addWorded(task{kind: taskRenewApproval, about: home.Host, unlisted: true}, r.changedHomeText(home))
	}
	if n := r.rows.Safety.Unchecked; n > 0 {
		r.addWorded(task{kind: taskApprove, count: n}, text{
			title:  plural.Count(n, "host or volunteer is", "hosts and volunteers are") + " waiting for approval",
			detail: "Nobody can be placed with them until their checks have been recorded.",
		})
	}
}

func (r *reader) changedHomeText(home safety.ChangedHome) text {
	change := fmt.Sprintf("The address has changed from “%s” to “%s”.", home.Was, home.Is)
	if home.Is == "" {
		change = "They have saved the address of " + quoted(r.RoomTitle(home.Room)) + " again. Only they can read it, so ask them."
	}
	same := safety.Approve{People: []core.ID{home.Host}, Checks: safety.CheckHome, Room: home.Room, On: home.Visited}
	return text{
		title:  "Has " + home.Name + " moved since their home visit?",
		detail: change + " Another home needs its own visit and safety checks. Bookings stay confirmed.",
		ways:   []command.Way{{Label: "Record a move", Do: rooms.RecordMove{Room: home.Room}}, {Label: "Keep the visit", Do: same}},
	}
}
