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
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

const (
	taskTelephone   core.TaskKind = "telephone"
	taskExpired     core.TaskKind = "request_expired"
	taskHelpExpired core.TaskKind = "pairing_expired"
	taskNameNode    core.TaskKind = "name_node"
	taskGiveNumber  core.TaskKind = "give_number"
)

// findPhoneCalls makes one task of the calls that give a volunteer the same news about an outing.
func (r *reader) findPhoneCalls() {
	var calls [][]notice.Notice
	for _, n := range r.rows.CallSheet {
		if n.Call == "" || slices.Contains(r.rows.Frozen, n.ID) {
			continue
		}
		if i := slices.IndexFunc(calls, func(call []notice.Notice) bool { return n.SharesCall(&call[0]) }); i >= 0 {
			calls[i] = append(calls[i], n)
		} else {
			calls = append(calls, []notice.Notice{n})
		}
	}
	for _, all := range calls {
		n := all[0]
		call := task{kind: taskTelephone, about: n.ID, arrival: n.Arrival, due: n.Due, leftToOthers: n.LeftToOthers}
		call.person, call.owed = cmp.Or(n.Person, n.Room, n.ID), n.OwedFrom(r.today)
		if r.startsTonight(&n) { // with no arrival, it neither hides the guest's other tasks nor is hidden by them
			call.urgent, call.arrival = true, core.ID{}
		}
		if n.NeedsAnswer() && !n.ForCoordinator {
			call.asks = n.Key.Kind
		}
		r.add(call, func() text { return r.phoneText(all) })
	}
}

// startsTonight reports whether a call is to a host who gets a guest tonight, or is being asked to take one.
func (r *reader) startsTonight(n *notice.Notice) bool {
	isOn := n.Staying || n.Stage == notice.Asked || n.Stage == notice.Accepted || n.Stage == notice.Confirmed
	night := max(n.Dates.From, n.FirstNight.AtDoor)
	if night > n.Dates.From && n.Lands.Date() == night { // a landing after midnight belongs to the night before
		night = guests.NightOf(n.Lands)
	}
	if !n.CameOn.IsZero() && n.CameOn < n.Dates.From {
		night = n.CameOn
	}
	return isOn && !n.LeftEarly && !n.Room.IsZero() && guests.NightOf(r.now) <= night && night <= r.today
}

// whyPhone ends the title of a call. It names the guest as the Requests page does.
func (r *reader) whyPhone(call []notice.Notice) string {
	n := &call[0]
	if len(call) > 1 {
		return "about " + plural.Of(len(call), "guest")
	}
	switch guest := r.GuestName(n.ID, n.Arrival); {
	case n.Key.Kind == command.TaskAnswerPairing:
		return "to ask if they can " + helpPhrase(n.Help, guest)
	case n.Key.Kind == command.TaskAnswerRequest:
		return "to ask if " + guest + " can stay"
	case r.startsTonight(n):
		return "about " + guest + "’s stay, which starts tonight"
	case n.Key.Kind == command.TaskAnswerChange:
		return "to ask about changing " + guest + "’s stay"
	case n.Stage == notice.Cancelled, n.Stage == notice.Withdrawn:
		return "because the plans for " + guest + " have changed"
	case n.Room.IsZero():
		return "about helping " + guest
	default:
		return "about " + guest + "’s stay"
	}
}

// answerWays records the answer that a host or volunteer gives on the phone.
func answerWays(call []notice.Notice) []command.Way {
	var yes, no command.Batch
	for _, n := range call {
		yes.Commands = append(yes.Commands, n.Answer(true))
		no.Commands = append(no.Commands, n.Answer(false))
	}
	return []command.Way{{Label: "They said yes", Do: yes, Open: true}, {Label: "They said no", Do: no, Open: true}}
}

// countContacts counts the people whom a lead has to phone, or whose answers are awaited. It is zero for other kinds.
func (r *reader) countContacts(kind core.TaskKind) int {
	if len(r.left) > 0 { // the Requests page also lists other leads' people
		return 0
	}
	switch kind {
	case taskTelephone:
		return notice.CountPeople(r.rows.CallSheet, (*notice.Notice).NeedsCall)
	case command.TaskAnswerRequest, command.TaskAnswerPairing:
		ofHelp := kind == command.TaskAnswerPairing
		return notice.CountPeople(r.rows.CallSheet, func(n *notice.Notice) bool {
			return n.NeedsAnswer() && n.Room.IsZero() == ofHelp && (n.OfTrust || n.Person != r.me.Person)
		})
	}
	return 0
}

func (r *reader) phoneText(all []notice.Notice) text {
	var told bookings.RecordNotices
	var news, details []string
	for _, n := range all {
		if n.Describe(r.View()) != nil { // the call sheet reports the error
			return text{title: "Please phone the host or volunteer", detail: n.Call}
		}
		r.Introduce(n.Agreement)
		news = append(news, n.Summary())
		if !r.noScripts {
			details = append(details, n.ToPassOn())
		}
		told = append(told, n.Told(r.now)...)
	}
	if len(all) > 1 {
		news = append(slices.Compact(news), fmt.Sprintf("This call is about %d people.", len(all)))
	}
	n := all[0]
	t := text{title: "Please phone " + n.Who(), detail: sentences(sentences(news...), n.Explanation(r.now), sentences(slices.Compact(details)...))}
	if len(told) > 0 {
		t.ways = []command.Way{{Label: n.ContactedLabel(), Do: told}}
	}
	if n.NeedsAnswer() {
		t.answers = answerWays(all)
	}
	t.short = r.shortCall(all)
	switch verb, _ := n.HowToContact(); {
	case n.ForCoordinator:
		t.short = command.ShortWords{}
		t.title = "Ask " + r.overseer() + " to contact " + n.Who()
		return t // they are stopped, so the title does not link them to a guest
	case !n.MayAnswer && (n.Phone == "" || n.NeedsAnswer()):
		leads := rooms.LeadsToAsk(r.View(), n.Org)
		t.short = command.ShortWords{}
		t.title = "Ask " + leads + " to phone " + n.Who()
		if n.LeftToOthers {
			t.title = plural.Capital(leads) + " has a task to phone " + n.Who()
		}
	case n.Phone != "":
		t.title += " on " + n.Phone
	case verb == "Email":
		t.title = "Please email " + n.Who()
	default:
		t.detail = sentences(t.detail, n.Number()+".")
	}
	t.title += " " + r.whyPhone(all)
	return t
}

// shortCall keeps the whole text after an early departure, because a lead who dials from Home must read its warning.
func (r *reader) shortCall(call []notice.Notice) command.ShortWords {
	n := &call[0]
	verb, contact := n.HowToContact()
	s := command.ShortWords{Button: n.ContactLabel()}
	if !n.LeftEarly {
		s.Title, s.Detail = verb+" "+n.Who()+" "+r.whyPhone(call), contact+" · "+n.Why()
	}
	if !n.LeftEarly && n.NeedsAnswer() && n.Due > r.now {
		s.Detail = contact + " · Answer needed by " + deadlineWords(n.Due)
	}
	if !n.LeftEarly && n.Tries.Count > 0 {
		s.Detail += " · " + n.Tries.Latest(r.today)
	}
	return s
}

// findNewNumbers never puts a guest back in touch with someone who is stopped.
func (r *reader) findNewNumbers() {
	for _, n := range r.rows.NewNumbers {
		if slices.Contains(r.rows.Stopped, n.About) {
			continue
		}
		r.add(task{kind: taskGiveNumber, about: n.Arrival, arrival: n.Arrival}, func() text {
			guests := r.ArrivalName(n.Arrival)
			if n.IsStay {
				row := r.BookingRow(n.About)
				guests = row.AllGuests()
			}
			key := core.NoticeKey{Kind: notice.TaskGiveNumber, About: n.About, Cause: int64(n.Since)}
			whose := cmp.Or(r.PersonName(n.Person), "their host")
			title, detail := fmt.Sprintf("Give %s the new phone number for %s", guests, whose), "The number is now "+n.Phone+"."
			if n.Phone == "" {
				title, detail = fmt.Sprintf("Tell %s not to use the phone number for %s", guests, whose), "The number has been removed."
			}
			return text{
				title: title, detail: detail,
				ways: []command.Way{
					{Label: "Mark as passed on", Do: bookings.RecordNotices{{Key: key, Outcome: core.NoticePhoned}}},
					arrivals.SeeJourney(n.Arrival),
				},
			}
		})
	}
}

func (r *reader) findExpiredRequests() {
	for _, e := range r.rows.Expired {
		kind, describe := taskExpired, r.expiredBooking
		if e.IsPairing {
			kind, describe = taskHelpExpired, r.expiredPairing
		}
		r.add(task{kind: kind, about: e.ID, arrival: e.Arrival}, func() text {
			what, again, other := describe(e)
			t := text{
				title:  fmt.Sprintf("The request for %s has expired", r.GuestName(e.ID, e.Arrival)),
				detail: fmt.Sprintf("%[1]s did not answer the request %[3]s. The deadline was %[2]s.", cmp.Or(r.PersonName(e.Person), "The host"), deadlineWords(e.Deadline), what),
			}
			if again == nil {
				return t
			}
			if _, err := again.Decide(r.View()); err == nil {
				t.ways = []command.Way{{Label: "Ask again", Do: again}}
			}
			t.ways = append(t.ways, other)
			return t
		})
	}
}

func (r *reader) expiredBooking(e ExpiredRequest) (what string, again command.Command, other command.Way) {
	room, b := r.Booking(e.ID)
	if room == nil {
		return "for the room", nil, other
	}
	request := bookings.RequestBooking{Arrivals: b.Guests(), Dates: core.Range{From: max(b.Dates.From, r.today), To: b.Dates.To}}
	other = command.Way{Label: "Find another room", Do: request, Open: true}
	request.Room = room.ID
	if sent, err := r.View().Opened(b.NamesIn()); err == nil {
		request.Note = sent[core.FieldNote]
	}
	return fmt.Sprintf("for %s from %s", quoted(r.RoomTitle(room.ID)), b.WholeStay()), request, other
}

func (r *reader) expiredPairing(e ExpiredRequest) (what string, again command.Command, other command.Way) {
	offer, err := r.View().OfferOfPairing(e.ID)
	if err != nil {
		return "for help", nil, other
	}
	request := volunteers.AskVolunteer{Arrival: e.Arrival}
	other = command.Way{Label: "Find another volunteer", Do: request, Open: true}
	if p, ok := offer.PairingByID(e.ID); ok && offer.Facts.Kind != core.OfferPickup {
		request.At = p.Facts.At
	}
	request.Instead = e.ID
	return "to " + helpPhrase(offer.Facts.Kind, r.GuestName(e.ID, e.Arrival)), request, other
}

// findUnnamedNodes tells registrars when a named node has been removed or restored, because emails then stop.
func (r *reader) findUnnamedNodes() {
	if !r.me.Roles.Has(core.RoleRegistrar) {
		return
	}
	for _, named := range r.sys.NamedNodes(r.today) {
		if named.Active {
			r.findRejoinedNode(named)
			continue
		}
		spare := r.sys.SuccessorsOf(named.Device)
		for _, node := range r.sys.Nodes() {
			spare = append(spare, node.Device)
		}
		t := text{
			title: "Choose the always-on computer for " + r.OrgName(named.Org),
			detail: "The computer that sent this trust’s emails has been removed. " +
				"Choose which computer should send the emails from now on. None will be sent until you do.",
		}
		for _, device := range spare {
			if owner, ok := r.sys.ActorOf(device); ok && owner.Org == named.Org && device != named.Device && t.ways == nil {
				t.ways = []command.Way{{Label: "Use computer " + device.String()[:8], Do: members.NameNode{Device: device}}}
			}
		}
		r.addWorded(task{kind: taskNameNode}, t)
	}
}

// findRejoinedNode finds a newer always-on computer of the same owner, while the named one has not announced itself since.
func (r *reader) findRejoinedNode(named core.NamedNode) {
	var newest core.Node
	for _, node := range r.sys.Nodes() {
		if r.ownerOf(node.Device) == r.ownerOf(named.Device) && node.At >= newest.At {
			newest = node
		}
	}
	if newest.Device.IsZero() || r.sys.WasNamed(newest.Device) || !r.isNews(newest.At) ||
		!r.sys.Devices[newest.Device].Of.IsZero() {
		return
	}
	r.addWorded(task{kind: taskNameNode}, text{
		title: "Check the always-on computer for " + r.OrgName(named.Org),
		detail: fmt.Sprintf("Computer %.8s has started as an always-on computer. If it replaces computer %.8s, choose it now. "+
			"It will not send emails until you do.", newest.Device, named.Device),
		ways: []command.Way{{Label: fmt.Sprintf("Use computer %.8s", newest.Device), Do: members.NameNode{Device: newest.Device}}},
	})
}
