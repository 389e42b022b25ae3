package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

const (
	taskEnterAddress core.TaskKind = "enter_address"
	taskDateSafety   core.TaskKind = "date_safety"
	taskWrongClaim   core.TaskKind = "wrong_claim"
	taskAddHost      core.TaskKind = "add_host"
	taskAddVolunteer core.TaskKind = "add_volunteer"
)

func (r *reader) findUnreadyRooms() {
	for _, u := range r.rows.Unready {
		if u.Address {
			t := task{kind: taskEnterAddress, about: u.Room}
			if u.From >= r.today { // once they are there, it is only needed for the agreement
				t.arrival, t.due = u.Arrival, startOf(u.From)
			}
			r.add(t, func() text { return r.unreadyText(u, "address", rooms.AddressWay(u.Room)) })
		}
		if u.SafetyDates {
			r.add(task{kind: taskDateSafety, about: u.Room}, func() text { return r.undatedText(u) })
		}
	}
}

// undatedText names the electrical check if it is the only date that is missing, and lists the room's other open questions.
func (r *reader) undatedText(u UnreadyRoom) text {
	way := rooms.NewSafetyCheckWay((&core.Room{ID: u.Room}))
	way.Label = "Enter dates"
	room, err := r.View().Room(u.Room)
	if err != nil || !room.MayChange(r.sys, r.me, r.today) {
		return r.unreadyText(u, "safety check dates", way)
	}
	missing, rest := "safety check dates", *room
	rest.Facts.Guards |= core.SafetyDated // the title says so
	if fields, err := room.Opened(r.View().Opened); err == nil && rooms.HasDatesButElectrical(fields) {
		missing = "electrical check date"
	}
	t := r.unreadyText(u, missing, way)
	t.also = offering.Missing(&rest)
	return t
}

func (r *reader) unreadyText(u UnreadyRoom, missing string, way command.Way) text {
	b := r.BookingRow(u.Booking)
	t := text{
		title:  fmt.Sprintf("%s has no %s recorded", quoted(b.RoomTitle), missing),
		detail: fmt.Sprintf("%s is booked there from %s.", b.Guest, b.WholeStay().From.Long()),
	}
	if listed, err := r.View().Room(u.Room); err == nil { // many imported rooms have the same title
		reference := r.referenceOf(listed)
		if _, notAnID := core.ParseID(reference); notAnID != nil { // an export's references are IDs, which help nobody
			t.title = sentences(reference, t.title)
		}
	}
	room := core.Room{Facts: core.RoomFacts{Host: u.Host, HostOrg: u.HostOrg}}
	switch {
	case room.MayChange(r.sys, r.me, r.today):
		t.ways = []command.Way{way}
	case u.Host.IsZero():
		t.detail += fmt.Sprintf(" Ask a lead at %s to enter the %s.", r.OrgName(u.HostOrg), missing)
	default:
		t.detail += fmt.Sprintf(" Ask %s to enter the %s.", cmp.Or(b.HostName, "the host"), missing)
	}
	return t
}

func (r *reader) findWrongClaims() {
	for _, c := range r.rows.WrongClaims {
		r.add(task{kind: taskWrongClaim, about: c.Room}, func() text {
			host, owner := cmp.Or(r.PersonName(c.Host), "Someone"), cmp.Or(r.PersonName(c.Owner), "another host")
			return text{
				title: fmt.Sprintf("%s has claimed %s, which was listed for %s", host, quoted(r.RoomTitle(c.Room)), owner),
				detail: "Check with both people. If the claim is a mistake, ask a coordinator to suspend the room. " +
					"Then offer the room again.",
				ways: []command.Way{{Label: "Confirm new host", Do: rooms.NameOwner{Room: c.Room, Person: c.Host}}},
			}
		})
	}
}

// findAwaitedHosts asks those who can add members to add a host, and tells other leads who they are waiting for.
func (r *reader) findAwaitedHosts() {
	for _, h := range r.rows.AwaitedHosts {
		r.add(task{kind: taskAddHost, about: h.Room}, func() text {
			if !r.me.Roles.Has(core.RoleCoordinator | core.RoleRegistrar) {
				return text{
					title:  h.Name + " is waiting for a coordinator to add them as a host",
					detail: "Your coordinator has a task to do this. You can then record the host’s checks under Approvals.",
				}
			}
			contact := h.Email + " is a colleague’s email address"
			if h.Email == "" {
				contact = "they are a colleague. Their phone number is " + cmp.Or(h.Phone, "not known")
			}
			return text{
				title:  "Add " + h.Name + " as a host",
				detail: fmt.Sprintf("A lead has saved their offer of %s. Check that %s.", quoted(r.RoomTitle(h.Room)), contact),
				ways:   []command.Way{{Label: "Add host", Do: imports.AddAwaitedHost{Room: h.Room}}},
			}
		})
	}
}

// findAwaitedVolunteers asks coordinators, because only they can also erase the details that a lead saved.
func (r *reader) findAwaitedVolunteers() {
	for _, w := range r.rows.AwaitedHelp {
		var help []string
		for _, o := range w.Offers {
			help = append(help, quoted(o.Facts.Kind.Label()))
		}
		t := text{
			title:  w.Name + " is waiting for a coordinator to add them as a volunteer",
			detail: fmt.Sprintf("They have offered %s. Settle keeps the offer until %s.", plural.And(help), w.Until.Long()),
		}
		if r.me.Roles.Has(core.RoleCoordinator) {
			t.title, t.also = "Add "+w.Name+" as a volunteer", "Check that "+w.Email+" is a colleague’s email address."
			t.ways = []command.Way{
				{Label: "Add volunteer", Do: imports.AddAwaitedVolunteer{Email: w.Email}},
				{Label: "Discard offer", Do: imports.AddAwaitedVolunteer{Email: w.Email, Discard: true}},
			}
		}
		r.addWorded(task{kind: taskAddVolunteer}, t)
	}
}
