package rooms

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ListRoom lists a room, as a draft or live. Hosts list their own rooms. Those who act for an organisation list its
// rooms and, with an import key, rooms that a host has yet to claim. This device becomes the keeper.
type ListRoom struct {
	// Facts says what the room is. Host and HostOrg are filled in where they are empty. Of its Guards only Furnished is
	// read; the others follow from the answers. Pending, with an import key, lets the room go live before they are met.
	Facts   core.RoomFacts
	Words   RoomWords
	Contact RoomContact
	Safety  RoomSafety
	Week    core.Pence // zero: a draft without a rent
	Live    bool

	Declared core.Declaration
	For      core.ID // a host who does not use Settle: their leads manage the room
}

// Decide implements [command.Command].
func (c ListRoom) Decide(v command.View) ([]core.Draft, error) {
	sys, actor, today := v.System(), v.Actor(), core.DateOf(v.Now())
	facts := c.Facts.Clone()
	c.Words.reconcilePets(&facts, "")
	if c.For == actor.Person && !facts.Pending {
		c.For = core.ID{}
	}
	if !c.For.IsZero() {
		p, err := managedHost(v, c.For)
		if err != nil {
			return nil, err
		}
		facts.Host, facts.HostOrg, facts.Supply = core.ID{}, p.Org, core.SupplyHome
	}
	if facts.HostOrg == "" {
		facts.HostOrg = actor.Org
	}
	imported := facts.Import != [16]byte{}
	if facts.Host.IsZero() && facts.Supply == core.SupplyHome && !imported && c.For.IsZero() {
		facts.Host = actor.Person
	}
	facts.Outcode = strings.ToUpper(strings.TrimSpace(facts.Outcode))
	facts.Pending = facts.Pending && imported
	report := facts.NeedsElectricalReport(c.Declared.Premises)
	facts.Guards = answeredGuards(&facts) | c.Safety.Guards(report)
	if err := cmp.Or(checkRoomFacts(v, &facts), c.Declared.Check(facts.Supply, today)); err != nil {
		return nil, err
	}
	if !facts.MayList(sys, actor, today) {
		return nil, notAllowedToList(&facts, actor)
	}
	text, err := c.Words.text()
	if err != nil {
		return nil, err
	}
	contact, err := c.Contact.fields()
	if err := cmp.Or(err, command.CheckNumbers("phone", c.Contact.Phone, "")); err != nil {
		return nil, err
	}
	safety, err := c.Safety.fields(report, today)
	if err != nil {
		return nil, err
	}
	fact := &core.RoomListed{Facts: facts, Week: c.Week, Live: c.Live}
	if c.Week != 0 {
		if fact.Cap, err = CheckRent(sys, c.Week, &facts, today); err != nil {
			return nil, err
		}
	}
	if c.Live {
		if err := cmp.Or(c.Safety.CheckAge(report, today), checkLive(&facts, c.Week)); err != nil {
			return nil, err
		}
	}
	listed := core.Draft{Fact: fact, Private: core.Private{Text: text, Seal: ListingSeals(&facts, contact, safety)}}
	id := core.SubjectOf(v.Next(0))
	return slices.Concat([]core.Draft{listed}, OwnerDrafts(id, c.For), checkedDrafts(id, 0, c.Safety.until(report)),
		declarationDrafts(c.Declared, id, core.Declaration{})), nil
}

// answeredGuards returns the guards that the facts meet. An organisation vouches for its own rooms.
func answeredGuards(f *core.RoomFacts) core.Guards {
	g := f.Guards & core.Furnished
	if f.Shared != core.SharedUnknown {
		g |= core.SharedAnswered
	}
	if f.Supply != core.SupplyHome {
		g |= core.Vouched
	}
	return g
}

// checkLive says what a listing lacks to go live.
func checkLive(f *core.RoomFacts, week core.Pence) error {
	switch {
	case week <= 0:
		return core.Errorf(core.Refused, "Set a rent before you publish this room.").On("rent")
	case !f.Ready():
		return core.Errorf(core.Refused, "You cannot publish this room yet. First add these details: %s.", f.Guards.MissingWords()).On("guards")
	case f.Home.IsZero() && !f.Host.IsZero() && f.Supply == core.SupplyHome && !f.Pending:
		return core.Errorf(core.Refused, "This room is not linked to a home, so a guest would have no address. Add the home first.").On("home")
	}
	return nil
}

// notAllowedToList says who lists a room like this.
func notAllowedToList(f *core.RoomFacts, a core.Actor) error {
	switch {
	case f.Host.IsZero():
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can list that organisation’s rooms. Ask one of them.", command.OrgLabel(f.HostOrg))
	case f.Host != a.Person:
		return core.Errorf(core.NotAllowed, "Only the host can offer a room in their home. Ask them to offer it.")
	case !a.Roles.Has(core.RoleHost):
		return core.Errorf(core.NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) to add it.")
	}
	return core.Errorf(core.NotAllowed, "You must offer your room under your own organisation, %s.", command.OrgLabel(a.Org))
}

// checkRoomFacts validates the user's input.
func checkRoomFacts(v command.View, f *core.RoomFacts) error {
	if err := command.CheckOrg(v.System(), f.HostOrg); err != nil {
		return err
	}
	for _, c := range []struct {
		bad   bool
		field string
		say   string
	}{
		{f.Outcode == "" || len(f.Outcode) > core.MaxOutcode, "outcode", "Enter the first part of the postcode, like GU2."},
		{f.Area == "", "area", "Select the rental area that the home is in. This decides which rent cap applies."},
		{f.Guests < 0 || f.Guests > core.MaxPeople, "guests", "Enter how many people can share the room, from 1 to 20."},
		{f.MinNights < 0 || f.MinNights > core.MaxNights, "min_nights", "Enter a minimum stay of up to 1,200 nights, or leave it empty."},
		{f.MaxNights < 0 || f.MaxNights > core.MaxNights, "max_nights", "Enter a maximum stay of up to 1,200 nights, or leave it empty."},
		{f.MaxNights > 0 && f.MinNights > f.MaxNights, "min_nights", "The minimum stay cannot be longer than the maximum " +
			"stay. Change one of them."},
		{f.NoticeDays < 0 || f.NoticeDays > core.MaxNoticeDays, "notice_days", "Enter a notice period of up to 366 days, or " +
			"leave it empty."},
		{f.GapDays < 0 || f.GapDays > core.MaxNoticeDays, "gap_days", "Enter the number of days between guests, up to 366, or " +
			"leave it empty."},
		{!f.Valid(), "", "Some information in this listing is not valid. Go back and check each step."},
	} {
		if c.bad {
			return core.Errorf(core.Invalid, "%s", c.say).On(c.field)
		}
	}
	return checkHome(v, f)
}

// checkHome makes sure that the home is the host's own.
func checkHome(v command.View, f *core.RoomFacts) error {
	if f.Home.IsZero() {
		return nil
	}
	h, err := v.Home(f.Home)
	if err != nil {
		return err
	}
	if h.Facts.Host != f.Host && !managedFor(h, f.Host) {
		return core.Errorf(core.NotAllowed, "This home belongs to someone else. Choose one of the host’s own homes, or add a home.").On("home")
	}
	return nil
}
