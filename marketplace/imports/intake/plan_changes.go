package intake

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
)

// Change describes how a row would change an existing record.
type Change struct {
	Line    int
	Subject core.ID  // the arrival, room or offer
	Name    string   // of the person, the room or the offer
	What    []string // whole sentences, such as "The flight changes from BA 12 to BA 11."
}

// String returns the change in words: "Anju Kurian – The flight changes from BA 12 to BA 11."
func (c Change) String() string { return c.Name + " – " + strings.Join(c.What, " ") }

// watched wraps a command and records its changes during the dry run.
type watched struct {
	command.Command
	row *row
	ref *assets.Reference // names employers and workplaces
}

// Decide implements [command.Command].
func (w watched) Decide(v command.View) ([]core.Draft, error) {
	if c, room := w.Command.(imports.ImportRoom); room && c.RentToAgree {
		w.Command = w.row.withUsableRent(v, c)
		w.row.command = w.Command
	}
	drafts, err := w.Command.Decide(v)
	if c, stay := w.Command.(imports.ImportStay); stay { // its change is already known
		if err == nil {
			w.row.remark, err = bookingRemark(v, c, drafts)
		}
		if err == nil && len(drafts) == 0 && c.Stay.Stay.IsZero() && w.row.about.IsZero() {
			w.row.remark = "This guest is already booked with another room or leaving date. " +
				"If the list is right, open the booking and select “Change”, or “More” and then “Move to another room”."
		}
		return drafts, err
	}
	if c, room := w.Command.(imports.ImportRoom); room && err != nil {
		policy, inForce := v.System().CapOn(core.DateOf(v.Now()))
		w.row.noCap = !inForce
		if inForce && core.CodeOf(err) == core.OverCap {
			w.row.dear = !policy.HomesOnly && c.Facts.OfOrganisation() && !c.InHome
			if limit, _ := policy.LimitWith(c.Facts.Area, c.Facts.Included|core.IncludesBills); c.Week <= limit {
				w.row.advice = " If the rent includes bills, add a column called “Rent includes” to your list and enter “bills”."
			}
		}
	}
	if c, room := w.Command.(imports.ImportRoom); room && err == nil {
		facts := factsAfter(v, w.row.record, drafts)
		w.row.lacks = append(w.row.lacks, packLacks(facts, &c)...)
		w.row.unanswered = unanswered(facts, &c)
		w.row.hidden = staysHidden(v, w.row.record, len(drafts) > 0)
		if r, err := v.Room(w.row.record); err == nil && changesHouse(v, r, &c) {
			w.row.lacks = append(w.row.lacks, movedHouse)
		} else if err == nil && cmp.Or(c.Checks, c.Corrected) != (rooms.RoomSafety{}) {
			w.row.compareChecks(v, r, &c)
		}
	}
	if err == nil {
		w.row.dropDoneFollowUps(v, drafts)
	}
	if err != nil || len(drafts) == 0 || recordOf(drafts).IsZero() {
		return drafts, err
	}
	record := recordOf(drafts)
	if _, corrected := drafts[0].Fact.(*core.HomeChanged); corrected { // the room itself may not change
		record = w.row.record
	}
	if c, ok := w.Command.(imports.ImportRoom); ok {
		if r, err := v.Room(record); err == nil && r.Facts.Outcode != c.Facts.Outcode {
			w.row.moved = fmt.Sprintf("Room %s is already in Settle with the postcode %s, but this list shows %s.", spreadsheet.Short(c.Reference), r.Facts.Outcode, c.Facts.Outcode)
		}
	}
	w.row.change = Change{Line: w.row.source.Line, Subject: record}
	if c, ok := w.Command.(imports.ImportPerson); ok {
		w.row.change.Name = c.Name
	}
	for _, d := range afterHome(drafts) {
		if err := w.row.change.note(v, w.ref, &d); err != nil {
			return nil, err
		}
	}
	if _, ok := w.Command.(imports.ImportRoom); ok && w.row.name != "" {
		w.row.change.Name = strings.TrimSuffix(w.row.name+", "+w.row.change.Name, ", ")
	}
	if c, ok := w.Command.(imports.ImportOffer); ok {
		w.row.change.Name = strings.TrimPrefix(w.row.name+", "+cmp.Or(w.row.change.Name, c.Title, c.Facts.Kind.Label()), ", ")
	}
	return drafts, nil
}

// recordOf returns the record that a row's drafts change, or zero if they create it.
func recordOf(drafts []core.Draft) core.ID {
	drafts = afterHome(drafts)
	switch fact := drafts[0].Fact.(type) {
	case *core.MemberInvited:
		return core.ID{}
	case *core.MemberRoles:
		return fact.Person
	case *core.MemberContact:
		return fact.Person
	}
	return core.RecordOf(drafts[0].Subject, drafts[0].Fact)
}

// afterHome skips the drafts that add a room's home, name its owner and say that it is another house.
func afterHome(drafts []core.Draft) []core.Draft {
	if _, home := drafts[0].Fact.(*core.HomeAdded); !home {
		return drafts
	}
	drafts = drafts[1:]
	if _, owned := drafts[0].Fact.(*core.RoomOwner); owned {
		drafts = drafts[1:]
	}
	if _, moved := drafts[0].Fact.(*core.HomeMoved); moved {
		drafts = drafts[1:]
	}
	return drafts
}

func (c *Change) note(v command.View, ref *assets.Reference, d *core.Draft) error {
	switch fact := d.Fact.(type) {
	case *core.ArrivalReopened:
		c.add("This person’s record was closed, but they are now expected to arrive.")
	case *core.ArrivalChanged:
		a, err := v.Arrival(d.Subject)
		if err != nil {
			return err
		}
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return err
		}
		was, is := guests.PersonalOf(opened), guests.PersonalOf(d.Private.Seal[0].Fields)
		if c.Name = nameOf(&was); c.Name == "" {
			c.Name = fact.Facts.Alias()
		}
		c.arrival(ref, new(a.Facts.Unsealed(opened)), new(fact.Facts.Unsealed(d.Private.Seal[0].Fields)))
		c.person(&was, &is)
		if warning := a.PackWarning(was.Email, is.Email, core.DateOf(v.Now())); warning != "" {
			c.add("%s", warning)
		}
	case *core.RoomPriced:
		r, err := v.Room(d.Subject)
		if err != nil {
			return err
		}
		if r.Week == 0 {
			c.add("The rent is now %s.", fact.Week.Week())
		} else {
			c.add("The rent has changed from %s to %s a week.", r.Week, fact.Week)
		}
		return c.room(v, r)
	case *core.RoomPhotoAdded:
		r, err := v.Room(d.Subject)
		if err != nil {
			return err
		}
		c.What = appendOnce(c.What, "The photos that you chose have been added.")
		return c.room(v, r)
	case *core.HomeChanged:
		r, err := v.Room(c.Subject)
		if err != nil {
			return err
		}
		c.add("The address has been corrected. It is the same house, so its checks still count.")
		return c.room(v, r)
	case *core.RoomChanged:
		r, err := v.Room(d.Subject)
		if err != nil || r.ID != c.Subject { // a corrected postcode also reaches the home's other rooms
			return err
		}
		c.Name = d.Private.Text[core.FieldTitle]
		c.add("Some details have changed.")
		if r.Facts.Home != fact.Facts.Home {
			c.add("There is a new address.")
			if clearance, err := command.RoomClearance(v, r); err == nil && clearance.Unapproved == "" && !r.HostPerson().IsZero() {
				c.add("The host was approved for the old address, so record their home visit again.")
			}
		}
		c.text("postcode", r.Facts.Outcode, fact.Facts.Outcode)
		c.text("rental area", r.Facts.Area, fact.Facts.Area)
	case *core.CommuteStated:
		r, err := v.Room(fact.Room)
		if err != nil {
			return err
		}
		c.add("Travel to %s is now “%s”.", ref.SiteName(fact.Commute.Site), rooms.CommuteAnswer(fact.Commute).Label())
		return c.room(v, r)
	case *core.RoomDeclared:
		if r, err := v.Room(c.Subject); err == nil && r.Declared().Consents && !fact.Declaration.Consents { // after a move
			c.add("The permission to let was for the old address, so it has been removed.")
		} else {
			c.add("The type of home or permission to let is now recorded.")
		}
	case *core.RoomOwner:
		if r, err := v.Room(fact.Of); err == nil { // or else it is about the room's home
			c.add("The room is now linked to a host.")
			return c.room(v, r)
		}
	case *core.MemberRoles:
		c.add("This person has a new role.")
	case *core.MemberContact:
		if fact.Email != core.SwitchKept {
			c.add("There is a new email address.")
		}
		if fact.Phone != core.SwitchKept {
			c.add("There is a new phone number.")
		}
	case *core.KeeperBlocked:
		r, err := v.Room(d.Subject)
		if err != nil {
			return err
		}
		c.add("The room is now marked as unavailable for %s.", plural.Of(len(fact.Ranges), "more period"))
		return c.room(v, r)
	case *core.OfferChanged:
		c.Name = d.Private.Text[core.FieldTitle]
		c.add("Some details have changed.")
	case *core.OfferMoved:
		if fact.To == core.OfferClosed {
			c.add("The offer is now closed, because their latest answer does not include it.")
		} else {
			c.add("The offer is open again.")
		}
	}
	return c.journey(v, d)
}

func (c *Change) room(v command.View, r *core.Room) error {
	text, err := v.Text(r.Text)
	c.Name = cmp.Or(c.Name, text[core.FieldTitle])
	return err
}

func (c *Change) add(format string, args ...any) {
	c.What = append(c.What, fmt.Sprintf(format, args...))
}

// arrival notes what changes of the facts, the landing first.
func (c *Change) arrival(ref *assets.Reference, was, is *core.ArrivalFacts) {
	if was.At != is.At {
		c.add("The %s %s.", arrivals.LandingNoun(is.Airport), landingChange(was.At, is.At))
	}
	for _, f := range []struct{ what, was, is string }{
		{"organisation", ref.OrganisationName(was.Org), ref.OrganisationName(is.Org)},
		{"workplace", ref.SiteName(was.Site), ref.SiteName(is.Site)},
		{"profession", was.Group, is.Group},
		{"airport", was.Airport, is.Airport},
		{"recruitment route", was.Route.Label(), is.Route.Label()},
		{"number of nights", countOrNothing(was.Nights), countOrNothing(is.Nights)},
		{"list of needs", strings.Join(was.Needs.Labels(), ", "), strings.Join(is.Needs.Labels(), ", ")},
		{"weekly budget", was.Budget.String(), is.Budget.String()},
		{"list of languages", strings.Join(was.Languages, ", "), strings.Join(is.Languages, ", ")},
	} {
		c.text(f.what, f.was, f.is)
	}
}

func (c *Change) person(was, is *core.Personal) {
	if name := nameOf(is); name != nameOf(was) {
		c.add("The name has changed to %s.", name)
	}
	c.text("email address", was.Email, is.Email)
	c.text("phone number", was.Phone, is.Phone)
	c.text("flight", was.Flight, is.Flight)
	c.text("terminal", was.Terminal, is.Terminal)
	c.text("taxi firm", was.Taxi, is.Taxi)
	c.text("taxi’s phone number", was.TaxiPhone, is.TaxiPhone)
	c.text("payer of the taxi", was.TaxiFare, is.TaxiFare)
	c.text("name for the pickup", was.MetBy, is.MetBy)
	c.text("phone number for the pickup", was.MetByPhone, is.MetByPhone)
	c.text("named buddy", strings.TrimSpace(was.Buddy+" "+was.BuddyPhone), strings.TrimSpace(is.Buddy+" "+is.BuddyPhone))
	c.text("named mentor", strings.TrimSpace(was.Mentor+" "+was.MentorPhone), strings.TrimSpace(is.Mentor+" "+is.MentorPhone))
	c.text("wish about a volunteer", was.Wish, is.Wish)
	c.text("answer about rooms for women", was.WomensRoom, is.WomensRoom)
	c.text("reference", was.Reference, is.Reference)
	switch {
	case was.Note == is.Note:
	case was.Note == "":
		c.add("There is a new note.")
	default:
		c.add("There is a new note. The earlier note has been kept too.")
	}
}

func (c *Change) text(what, was, is string) {
	switch {
	case was == is:
	case was == "" || was == "nothing":
		c.add("The %s is now %s.", what, is)
	case is == "" || is == "nothing":
		c.add("The %s (%s) has been removed.", what, was)
	default:
		c.add("The %s has changed from %s to %s.", what, was, is)
	}
}

// landingChange describes the difference of two times briefly: "time changes from 20:05 to 20:35".
func landingChange(was, is core.Instant) string {
	old, next := was.Time().In(core.London), is.Time().In(core.London)
	switch {
	case was.Date() == is.Date() && core.MayLackTime(was):
		return "time is now " + next.Format("15:04")
	case was.Date() == is.Date():
		return fmt.Sprintf("time has changed from %s to %s", old.Format("15:04"), next.Format("15:04"))
	case old.Year() != next.Year():
		return fmt.Sprintf("date has changed from %s to %s", old.Format("2 January 2006"), next.Format("2 January 2006"))
	}
	return fmt.Sprintf("date has changed from %s to %s", old.Format("2 January"), next.Format("2 January"))
}

// staysHidden says why an import leaves a listed room out of searches, and how to bring it back.
func staysHidden(v command.View, room core.ID, changed bool) string {
	if room.IsZero() {
		return ""
	}
	r, err := v.Room(room)
	if err != nil {
		return ""
	}
	const advice = ", so it is still hidden from searches. If it is available, open it in Our rooms and select "
	switch state := rooms.StateAt(r, core.InstantOf(v.Now())); {
	case state == core.RoomPaused:
		return "This host’s room has been paused" + advice + "“Publish listing”."
	case state == core.RoomRetired && r.Reason != core.ReasonAddedByMistake:
		return "This host’s room has been retired" + advice + "“Offer room again”."
	case state == core.RoomLapsed && !changed: // an edit reconfirms it
		return "This host’s room needs reconfirming" + advice + "“Confirm it is available”."
	}
	return ""
}
