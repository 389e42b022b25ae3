package rooms

import (
	"cmp"
	"maps"
	"reflect"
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
	facts.Guards = answered(&facts) | c.Safety.Guards(report)
	if err := cmp.Or(roomFactsCheck(v, &facts), c.Declared.Check(facts.Supply, today)); err != nil {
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
	listed := core.Draft{Fact: fact, Private: core.Private{Text: text, Seal: Sealed(&facts, contact, safety)}}
	id := core.SubjectOf(v.Next(0))
	return slices.Concat([]core.Draft{listed}, OwnerDrafts(id, c.For), checkedDrafts(id, 0, c.Safety.until(report)),
		declarationDrafts(c.Declared, id, core.Declaration{})), nil
}

// answered returns the guards that the facts meet. An organisation vouches for its own rooms.
func answered(f *core.RoomFacts) core.Guards {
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

// roomFactsCheck validates the user's input.
func roomFactsCheck(v command.View, f *core.RoomFacts) error {
	if err := command.KnownOrg(v.System(), f.HostOrg); err != nil {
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

// ChangeRoom replaces a listing's facts, and its texts, contacts and safety dates if they are given. Host,
// organisation, supply and import key never change. MoveRoom changes the state, except that a move to another house pauses it.
type ChangeRoom struct {
	Room     core.ID
	Facts    core.RoomFacts
	Words    *RoomWords        // nil keeps the current values
	Contact  *ContactChange    // likewise, field by field
	Safety   *RoomSafety       // likewise; an empty field removes the value
	Declared *core.Declaration // nil keeps the current values
	Week     core.Pence        // a rent that changes together with what it includes or with the area; zero keeps it
	Was      *RoomDetail       // what the form loaded; fields that the user left alone keep their current value

	homeMoved  bool // the room's home has just been given the address of another house
	UndoesMove bool // the change brings back the checks of the house that it returns to
}

// Decide implements [command.Command].
func (c ChangeRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	standing, err := r.Words(v.Text)
	if err != nil {
		return nil, err
	}
	c.rebaseOn(r, standing)
	if err := c.dropClearedChecks(v, r); err != nil {
		return nil, err
	}
	moves, err := c.LeavesHouse(v, r)
	if err != nil {
		return nil, err
	}
	if moves {
		return c.relocate(v, r, standing)
	}
	return c.change(v, r, standing)
}

// change drafts the change of a room whose texts are standing.
func (c ChangeRoom) change(v command.View, r *core.Room, standing map[core.Field]string) ([]core.Draft, error) {
	today := core.DateOf(v.Now())
	if c.Words != nil {
		c.Words = new(*c.Words) // the caller may decide again
		c.Words.reconcilePets(&c.Facts, HouseholdIn(standing[core.FieldHousehold], r.Facts.Features).Pets)
	}
	declared := r.Declared()
	if c.Declared != nil {
		declared = *c.Declared
	}
	facts, err := c.facts(v, r, declared.Premises)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(roomFactsCheck(v, &facts), declared.Check(facts.Supply, today)); err != nil {
		return nil, err
	}
	priced, err := c.price(v.System(), r, &facts, today)
	if err != nil {
		return nil, err
	}
	if r.State == core.RoomLive && !facts.Ready() {
		return nil, core.Errorf(core.Refused, "A published room must meet all the listing conditions. "+
			"Pause the listing first, or add these details: %s.", facts.Guards.MissingWords()).On("guards")
	}
	text := maps.Clone(standing)
	if c.Words != nil {
		if text, err = c.Words.text(); err != nil {
			return nil, err
		}
	} else if text[core.FieldTitle] == "" {
		return nil, core.Errorf(core.Refused, "The room’s title is not available on this computer. "+
			"Enter the title and description again to save your change.").On("title")
	}
	text[core.FieldTitle] = retitled(text[core.FieldTitle], r.Facts.Bathroom, facts.Bathroom)
	var contact, safety map[core.Field]string
	if c.Contact != nil {
		contact, err = c.Contact.fields()
		if err := cmp.Or(err, checkNumber(v, r, contact[core.FieldPhone])); err != nil {
			return nil, err
		}
	}
	if c.Safety != nil {
		if safety, err = c.Safety.fields(facts.NeedsElectricalReport(declared.Premises), today); err != nil {
			return nil, err
		}
		blank(safety, core.FieldVouchedBy, core.FieldGasSafety, core.FieldSmokeAlarm, core.FieldCOAlarm, core.FieldElectrical)
		if err := c.dropUnchanged(v, r, safety); err != nil {
			return nil, err
		}
	}
	if len(contact) == 0 && safety == nil && maps.Equal(text, standing) && reflect.DeepEqual(facts, r.Facts.Clone()) {
		return append(priced, declarationDrafts(declared, r.ID, r.Declared())...), nil
	}
	private := core.Private{Text: text, Seal: Sealed(&facts, contact, safety)}
	edited, err := edited(v, r, &facts, private)
	if err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: r.ID, Fact: &core.RoomChanged{Facts: facts}, Private: private}, edited}
	if c.Safety != nil {
		drafts = append(drafts, checkedDrafts(r.ID, r.CheckedUntil, c.Safety.until(facts.NeedsElectricalReport(declared.Premises)))...)
	}
	drafts = append(drafts, declarationDrafts(declared, r.ID, r.Declared())...)
	return orderPrice(v.System(), r, facts.Area, priced, drafts, today)
}

// facts returns the listing's new facts.
func (c ChangeRoom) facts(v command.View, r *core.Room, p core.Premises) (core.RoomFacts, error) {
	facts := c.Facts.Clone()
	was := &r.Facts
	facts.Host, facts.HostOrg, facts.Supply, facts.Import = was.Host, was.HostOrg, was.Supply, was.Import
	facts.Outcode = strings.ToUpper(strings.TrimSpace(facts.Outcode))
	safety := was.Guards & (core.Vouched | core.SafetyDated)
	if report := facts.NeedsElectricalReport(p); c.Safety != nil {
		safety = c.Safety.Guards(report)
	} else if report && !was.NeedsElectricalReport(r.Declared().Premises) {
		current, err := r.Opened(v.Opened)
		if err != nil {
			return facts, err
		}
		if current[core.FieldElectrical] == "" {
			safety &^= core.SafetyDated
		}
	}
	facts.Guards = answered(&facts) | safety
	facts.Pending = was.Pending && facts.Guards != core.AllGuards
	return facts, nil
}

// price checks the rent against the cap if it changes, the area changes or it includes fewer services. It drafts a
// RoomPriced for a new rent, or if the old cap version would not allow the rent in the new area.
func (c ChangeRoom) price(sys *core.System, r *core.Room, next *core.RoomFacts, today core.Date) ([]core.Draft, error) {
	week, fewer := cmp.Or(c.Week, r.Week), r.Facts.Included&^next.Included&PricedServices != 0
	if week == 0 || c.Week == 0 && next.Area == r.Facts.Area && !fewer {
		return nil, nil
	}
	policy, err := CheckRent(sys, week, next, today)
	if err != nil {
		return nil, err
	}
	if outcome, _ := core.UnderCap(sys, r.Cap, next.Area, week, today); outcome == core.Applied && week == r.Week {
		return nil, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomPriced{Week: week, Cap: policy}}}, nil
}

// orderPrice puts a new rent before the change if the old area allows it, otherwise after the change.
func orderPrice(sys *core.System, r *core.Room, area string, priced, change []core.Draft, today core.Date) ([]core.Draft, error) {
	if len(priced) == 0 {
		return change, nil
	}
	p := priced[0].Fact.(*core.RoomPriced)
	if outcome, _ := core.UnderCap(sys, p.Cap, r.Facts.Area, p.Week, today); outcome == core.Applied {
		return append(priced, change...), nil
	}
	if outcome, _ := core.UnderCap(sys, r.Cap, area, r.Week, today); r.Week > 0 && outcome != core.Applied {
		// The fold checks a move against the cap that the room was priced under, which may lack the new area. So set a
		// rent that suits both areas under the new cap first.
		policy, _ := sys.CapByRef(p.Cap)
		limit, _, ok := policy.Limit(r.Facts.Area)
		if !ok {
			return nil, core.Errorf(core.Refused, "You cannot change this room’s rental area, because there is no rent cap for %s. "+
				"Ask your coordinator to restore the missing areas.", core.Clip(r.Facts.Area)).On("area")
		}
		change = slices.Insert(change, 0, core.Draft{Subject: r.ID, Fact: &core.RoomPriced{Week: min(r.Week, limit), Cap: p.Cap}})
	}
	return append(change, priced...), nil
}

// blank sets missing fields to "", so that they override earlier values.
func blank(fields map[core.Field]string, names ...core.Field) {
	for _, f := range names {
		fields[f] += ""
	}
}

// PriceRoom sets the rent, under the cap in force today. Bookings already agreed keep theirs.
type PriceRoom struct {
	Room core.ID
	Week core.Pence
	// Publish also publishes a room that [core.Room.AwaitsRent]. It has no effect on any other.
	Publish bool
}

// Decide implements [command.Command].
func (c PriceRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	policy, err := CheckRent(v.System(), c.Week, &r.Facts, core.DateOf(v.Now()))
	if err != nil {
		return nil, err
	}
	if r.Week == c.Week && r.Cap == policy {
		return nil, nil
	}
	drafts := []core.Draft{{Subject: r.ID, Fact: &core.RoomPriced{Week: c.Week, Cap: policy}}}
	if c.Publish && r.AwaitsRent() {
		drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomLive}})
	}
	return drafts, nil
}

// RoomToChange returns the room, where the actor may change its listing and calendar.
func RoomToChange(v command.View, id core.ID) (*core.Room, error) {
	r, err := v.Room(id)
	if err != nil {
		return nil, err
	}
	if !r.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		if r.Facts.Host.IsZero() {
			return nil, core.Errorf(core.NotAllowed, "The host has not claimed this room yet, so only a lead at %s or a coordinator "+
				"can change it.", command.OrgLabel(r.Facts.HostOrg))
		}
		if sys := v.System(); !sys.Reachable(r.Facts.Host) && !sys.HasLeft(r.Facts.Host, core.RoleHost) {
			return nil, core.Errorf(core.NotAllowed, "Only its host can change this listing, and they no longer have Settle on a computer. "+
				"A lead can offer the room again for them. Ask a coordinator to suspend this listing once its stays have ended.")
		}
		return nil, core.Errorf(core.NotAllowed, "Only the host can change this room. If you cannot reach them, ask a coordinator to "+
			"suspend the listing.")
	}
	return r, nil
}

// edited drafts the RecordEdited for a change of the room. The change's seals hold only the edited fields.
func edited(v command.View, r *core.Room, next *core.RoomFacts, private core.Private) (core.Draft, error) {
	fact := &core.RecordEdited{Of: r.ID, Facts: core.ChangedFacts(&r.Facts, next)}
	err := core.RoomShape.Describe(fact, r.Text, r.Merged.Value(), v.Text, private.Text)
	for _, s := range private.Seal {
		fact.Fields = append(fact.Fields, slices.Sorted(maps.Keys(s.Fields))...)
	}
	return core.Draft{Fact: fact}, err
}

// rebaseOn replaces the values that the user left unchanged with the current ones.
func (c *ChangeRoom) rebaseOn(r *core.Room, current map[core.Field]string) {
	if c.Was == nil {
		return
	}
	c.Facts = core.RebaseFacts(r.Facts, c.Was.Facts, c.Facts)
	if c.Words != nil && current[core.FieldTitle] != "" {
		c.Words = &RoomWords{
			Title:       core.Rebase(current[core.FieldTitle], c.Was.Title, c.Words.Title),
			Description: core.Rebase(current[core.FieldDescription], c.Was.Description, c.Words.Description),
			HouseRules:  core.Rebase(current[core.FieldHouseRules], c.Was.Rules, c.Words.HouseRules),
			Notes:       core.Rebase(HouseholdIn(current[core.FieldHousehold], r.Facts.Features), c.Was.Household, c.Words.Notes),
		}
	}
}

// dropUnchanged removes the safety answers that the user did not edit, so that they overwrite no concurrent edit.
func (c *ChangeRoom) dropUnchanged(v command.View, r *core.Room, safety map[core.Field]string) error {
	seen, err := r.Opened(v.Opened)
	if c.Was != nil {
		seen = c.Was.Safety
	}
	maps.DeleteFunc(safety, func(f core.Field, text string) bool { return seen[f] == text })
	return err
}

// AddPhoto adds a photo that the store keeps under its hash, re-encoded and without metadata. With no size it puts one
// back that was removed lately; the store keeps its bytes for an hour.
type AddPhoto struct {
	Room          core.ID
	Photo         core.BlobID
	Width, Height int    // pixels
	Size          int    // bytes
	Caption       string // may be empty
}

// Decide implements [command.Command].
func (c AddPhoto) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	caption, err := command.Tidy("caption", c.Caption, core.MaxName)
	if err != nil {
		return nil, err
	}
	fact := &core.RoomPhotoAdded{Photo: c.Photo, Width: c.Width, Height: c.Height, Size: c.Size}
	if c.Size == 0 {
		for _, p := range r.Removed {
			if p.Blob != c.Photo {
				continue
			}
			fact.Width, fact.Height, fact.Size = p.Width, p.Height, p.Size
			was, err := v.Text(p.Text)
			if err != nil {
				return nil, err
			}
			caption = was[core.FieldTitle]
		}
	}
	switch {
	case len(r.Photos) >= core.MaxPhotos:
		return nil, core.Errorf(core.Refused, "A room can have up to %d photos. Remove one first.", core.MaxPhotos).On("photo")
	case r.Photo(c.Photo) >= 0:
		return nil, core.Errorf(core.Refused, "This photo has already been added to the room.").On("photo")
	case !fact.Valid():
		return nil, core.Errorf(core.Invalid, "This photo cannot be used. Choose a JPEG or PNG picture.").On("photo")
	}
	d := core.Draft{Subject: r.ID, Fact: fact}
	if caption != "" {
		d.Private.Text = map[core.Field]string{core.FieldTitle: caption}
	}
	return []core.Draft{d}, nil
}

// RemovePhoto removes a photo from a room.
type RemovePhoto struct {
	Room  core.ID
	Photo core.BlobID
}

// Decide implements [command.Command].
func (c RemovePhoto) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if r.Photo(c.Photo) < 0 {
		return nil, core.Errorf(core.NotFound, "This photo is not in the room’s listing. It may have been removed.")
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomPhotoRemoved{Photo: c.Photo}}}, nil
}

// SetInstantRules sets the rules for instant acceptance. The keeper then accepts matching requests, including those
// already waiting. The host may do it or, for a room without one, its organisation.
type SetInstantRules struct {
	Room core.ID
	core.RoomRules
}

// Decide implements [command.Command].
func (c SetInstantRules) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	rules := c.RoomRules
	if !rules.On {
		rules = core.RoomRules{}
	}
	if err := roomRulesCheck(&rules, r); err != nil {
		return nil, err
	}
	if rules == r.Instant.RoomRules {
		return nil, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: &rules}}, nil
}

// roomRulesCheck says what is wrong with the rules of a room.
func roomRulesCheck(f *core.RoomRules, r *core.Room) error {
	switch {
	case !f.On:
		return nil
	case f.MinNights < 0 || f.MinNights > core.MaxNights || f.MaxNights < 0 || f.MaxNights > core.MaxNights:
		return core.Errorf(core.Invalid, "Enter a number of nights from 1 to %s, or leave it empty.", core.Thousands(core.MaxNights)).On("nights")
	case f.MaxNights > 0 && f.MinNights > f.MaxNights:
		return core.Errorf(core.Invalid, "The minimum number of nights (%d) cannot be more than the maximum (%d). Change one of them.", f.MinNights, f.MaxNights).On("nights")
	case f.NoticeDays < 0 || f.NoticeDays > core.MaxNoticeDays:
		return core.Errorf(core.Invalid, "Enter a notice period from 0 to %d days.", core.MaxNoticeDays).On("notice")
	case f.GapDays < 0 || f.GapDays > core.MaxNoticeDays:
		return core.Errorf(core.Invalid, "Enter the number of days between guests, from 0 to %d.", core.MaxNoticeDays).On("gap")
	case f.For > core.InstantAny:
		return core.Errorf(core.Invalid, "Select which guests to accept automatically.").On("for")
	case f.MaxNights > 0 && f.MaxNights < r.Facts.MinNights:
		return core.Errorf(core.Invalid, "This room’s minimum stay is %s, so no request would be accepted automatically. Enter a longer stay.", core.Count(r.Facts.MinNights, "night")).On("nights")
	case r.Facts.MaxNights > 0 && f.MinNights > r.Facts.MaxNights:
		return core.Errorf(core.Invalid, "This room’s maximum stay is %s, so no request would be accepted automatically. "+
			"Enter a shorter stay.", core.Count(r.Facts.MaxNights, "night")).On("nights")
	}
	return nil
}

// Undo implements [command.Undoable]. It switches the rules off, which is always safe.
func (c SetInstantRules) Undo(command.Receipt) (command.Command, bool) {
	if !c.On {
		return nil, false
	}
	return SetInstantRules{Room: c.Room}, true
}

// Undo implements [command.Undoable].
func (c AddPhoto) Undo(command.Receipt) (command.Command, bool) {
	return RemovePhoto{Room: c.Room, Photo: c.Photo}, true
}

// Undo implements [command.Undoable].
func (c RemovePhoto) Undo(command.Receipt) (command.Command, bool) {
	return AddPhoto{Room: c.Room, Photo: c.Photo}, true
}

// NewCheckWay leads to where the date of a new safety check is entered.
func NewCheckWay(r *core.Room) command.Way {
	return command.Way{Label: "Enter check date", Do: ChangeRoom{Room: r.ID, Safety: &RoomSafety{}}, Open: true}
}
