package marketplace

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// ListRoom lists a room, as a draft or live. Hosts list their own rooms. Those who act for an organisation list its
// rooms and, with an import key, rooms that a host has yet to claim. This device becomes the keeper.
type ListRoom struct {
	// Facts says what the room is. Host and HostOrg are filled in where they are empty. Of its Guards only Furnished is
	// read; the others follow from the answers. Pending, with an import key, lets the room go live before they are met.
	Facts   RoomFacts
	Words   RoomWords
	Contact RoomContact
	Safety  RoomSafety
	Week    Pence // zero: a draft without a rent
	Live    bool

	Declared Declaration
	For      ID // a host who does not use Settle: their leads manage the room
}

// Decide implements [Command].
func (c ListRoom) Decide(v View) ([]Draft, error) {
	sys, actor, today := v.System(), v.Actor(), DateOf(v.Now())
	facts := c.Facts.clone()
	c.Words.reconcilePets(&facts, "")
	if c.For == actor.Person && !facts.Pending {
		c.For = ID{}
	}
	if !c.For.IsZero() {
		p, err := managedHost(v, c.For)
		if err != nil {
			return nil, err
		}
		facts.Host, facts.HostOrg, facts.Supply = ID{}, p.Org, SupplyHome
	}
	if facts.HostOrg == "" {
		facts.HostOrg = actor.Org
	}
	imported := facts.Import != [16]byte{}
	if facts.Host.IsZero() && facts.Supply == SupplyHome && !imported && c.For.IsZero() {
		facts.Host = actor.Person
	}
	facts.Outcode = strings.ToUpper(strings.TrimSpace(facts.Outcode))
	facts.Pending = facts.Pending && imported
	report := facts.NeedsElectricalReport(c.Declared.Premises)
	facts.Guards = facts.answered() | c.Safety.guards(report)
	if err := cmp.Or(facts.check(v), c.Declared.check(facts.Supply, today)); err != nil {
		return nil, err
	}
	if !facts.mayList(sys, actor, today) {
		return nil, facts.notAllowedToList(actor)
	}
	text, err := c.Words.text()
	if err != nil {
		return nil, err
	}
	contact, err := c.Contact.fields()
	if err := cmp.Or(err, CheckNumbers("phone", c.Contact.Phone, "")); err != nil {
		return nil, err
	}
	safety, err := c.Safety.fields(report, today)
	if err != nil {
		return nil, err
	}
	fact := &RoomListed{Facts: facts, Week: c.Week, Live: c.Live}
	if c.Week != 0 {
		if fact.Cap, err = sys.checkRent(c.Week, &facts, today); err != nil {
			return nil, err
		}
	}
	if c.Live {
		if err := cmp.Or(c.Safety.CheckAge(report, today), facts.checkLive(c.Week)); err != nil {
			return nil, err
		}
	}
	listed := Draft{Fact: fact, Private: Private{Text: text, Seal: facts.sealed(contact, safety)}}
	id := SubjectOf(v.Next(0))
	return slices.Concat([]Draft{listed}, ownerDrafts(id, c.For), checkedDrafts(id, 0, c.Safety.until(report)),
		c.Declared.drafts(id, Declaration{})), nil
}

// answered returns the guards that the facts meet. An organisation vouches for its own rooms.
func (f *RoomFacts) answered() Guards {
	g := f.Guards & Furnished
	if f.Shared != SharedUnknown {
		g |= SharedAnswered
	}
	if f.Supply != SupplyHome {
		g |= Vouched
	}
	return g
}

// checkLive says what a listing lacks to go live.
func (f *RoomFacts) checkLive(week Pence) error {
	switch {
	case week <= 0:
		return Errorf(Refused, "Set a rent before you publish this room.").On("rent")
	case !f.ready():
		return Errorf(Refused, "You cannot publish this room yet. First add these details: %s.", f.Guards.missingWords()).On("guards")
	case f.Home.IsZero() && !f.Host.IsZero() && f.Supply == SupplyHome && !f.Pending:
		return Errorf(Refused, "This room is not linked to a home, so a guest would have no address. Add the home first.").On("home")
	}
	return nil
}

// notAllowedToList says who lists a room like this.
func (f *RoomFacts) notAllowedToList(a Actor) error {
	switch {
	case f.Host.IsZero():
		return Errorf(NotAllowed, "Only a lead at %s or a coordinator can list that organisation’s rooms. Ask one of them.", OrgLabel(f.HostOrg))
	case f.Host != a.Person:
		return Errorf(NotAllowed, "Only the host can offer a room in their home. Ask them to offer it.")
	case !a.Roles.Has(RoleHost):
		return Errorf(NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) to add it.")
	}
	return Errorf(NotAllowed, "You must offer your room under your own organisation, %s.", OrgLabel(a.Org))
}

// check validates the user's input.
func (f *RoomFacts) check(v View) error {
	if err := v.System().knownOrg(f.HostOrg); err != nil {
		return err
	}
	for _, c := range []struct {
		bad   bool
		field string
		say   string
	}{
		{f.Outcode == "" || len(f.Outcode) > maxOutcode, "outcode", "Enter the first part of the postcode, like GU2."},
		{f.Area == "", "area", "Select the rental area that the home is in. This decides which rent cap applies."},
		{f.Guests < 0 || f.Guests > maxPeople, "guests", "Enter how many people can share the room, from 1 to 20."},
		{f.MinNights < 0 || f.MinNights > maxNights, "min_nights", "Enter a minimum stay of up to 1,200 nights, or leave it empty."},
		{f.MaxNights < 0 || f.MaxNights > maxNights, "max_nights", "Enter a maximum stay of up to 1,200 nights, or leave it empty."},
		{f.MaxNights > 0 && f.MinNights > f.MaxNights, "min_nights", "The minimum stay cannot be longer than the maximum " +
			"stay. Change one of them."},
		{f.NoticeDays < 0 || f.NoticeDays > maxNoticeDays, "notice_days", "Enter a notice period of up to 366 days, or " +
			"leave it empty."},
		{f.GapDays < 0 || f.GapDays > maxNoticeDays, "gap_days", "Enter the number of days between guests, up to 366, or " +
			"leave it empty."},
		{!f.valid(), "", "Some information in this listing is not valid. Go back and check each step."},
	} {
		if c.bad {
			return Errorf(Invalid, "%s", c.say).On(c.field)
		}
	}
	return f.checkHome(v)
}

// checkHome makes sure that the home is the host's own.
func (f *RoomFacts) checkHome(v View) error {
	if f.Home.IsZero() {
		return nil
	}
	h, err := v.Home(f.Home)
	if err != nil {
		return err
	}
	if h.Facts.Host != f.Host && !h.managedFor(f.Host) {
		return Errorf(NotAllowed, "This home belongs to someone else. Choose one of the host’s own homes, or add a home.").On("home")
	}
	return nil
}

// ChangeRoom replaces a listing's facts, and its texts, contacts and safety dates if they are given. Host,
// organisation, supply and import key never change. MoveRoom changes the state, except that a move to another house pauses it.
type ChangeRoom struct {
	Room     ID
	Facts    RoomFacts
	Words    *RoomWords     // nil keeps the current values
	Contact  *ContactChange // likewise, field by field
	Safety   *RoomSafety    // likewise; an empty field removes the value
	Declared *Declaration   // nil keeps the current values
	Week     Pence          // a rent that changes together with what it includes or with the area; zero keeps it
	Was      *RoomDetail    // what the form loaded; fields that the user left alone keep their current value

	homeMoved  bool // the room's home has just been given the address of another house
	undoesMove bool // the change brings back the checks of the house that it returns to
}

// Decide implements [Command].
func (c ChangeRoom) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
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
	moves, err := c.leavesHouse(v, r)
	if err != nil {
		return nil, err
	}
	if moves {
		return c.relocate(v, r, standing)
	}
	return c.change(v, r, standing)
}

// change drafts the change of a room whose texts are standing.
func (c ChangeRoom) change(v View, r *Room, standing map[Field]string) ([]Draft, error) {
	today := DateOf(v.Now())
	if c.Words != nil {
		c.Words = new(*c.Words) // the caller may decide again
		c.Words.reconcilePets(&c.Facts, HouseholdIn(standing[FieldHousehold], r.Facts.Features).Pets)
	}
	declared := r.Declared()
	if c.Declared != nil {
		declared = *c.Declared
	}
	facts, err := c.facts(v, r, declared.Premises)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(facts.check(v), declared.check(facts.Supply, today)); err != nil {
		return nil, err
	}
	priced, err := c.price(v.System(), r, &facts, today)
	if err != nil {
		return nil, err
	}
	if r.State == RoomLive && !facts.ready() {
		return nil, Errorf(Refused, "A published room must meet all the listing conditions. "+
			"Pause the listing first, or add these details: %s.", facts.Guards.missingWords()).On("guards")
	}
	text := maps.Clone(standing)
	if c.Words != nil {
		if text, err = c.Words.text(); err != nil {
			return nil, err
		}
	} else if text[FieldTitle] == "" {
		return nil, Errorf(Refused, "The room’s title is not available on this computer. "+
			"Enter the title and description again to save your change.").On("title")
	}
	text[FieldTitle] = retitled(text[FieldTitle], r.Facts.Bathroom, facts.Bathroom)
	var contact, safety map[Field]string
	if c.Contact != nil {
		contact, err = c.Contact.fields()
		if err := cmp.Or(err, r.checkNumber(v, contact[FieldPhone])); err != nil {
			return nil, err
		}
	}
	if c.Safety != nil {
		if safety, err = c.Safety.fields(facts.NeedsElectricalReport(declared.Premises), today); err != nil {
			return nil, err
		}
		blank(safety, FieldVouchedBy, FieldGasSafety, FieldSmokeAlarm, FieldCOAlarm, FieldElectrical)
		if err := c.dropUnchanged(v, r, safety); err != nil {
			return nil, err
		}
	}
	if len(contact) == 0 && safety == nil && maps.Equal(text, standing) && reflect.DeepEqual(facts, r.Facts.clone()) {
		return append(priced, declared.drafts(r.ID, r.Declared())...), nil
	}
	private := Private{Text: text, Seal: facts.sealed(contact, safety)}
	edited, err := r.edited(v, &facts, private)
	if err != nil {
		return nil, err
	}
	drafts := []Draft{{Subject: r.ID, Fact: &RoomChanged{Facts: facts}, Private: private}, edited}
	if c.Safety != nil {
		drafts = append(drafts, checkedDrafts(r.ID, r.CheckedUntil, c.Safety.until(facts.NeedsElectricalReport(declared.Premises)))...)
	}
	drafts = append(drafts, declared.drafts(r.ID, r.Declared())...)
	return orderPrice(v.System(), r, facts.Area, priced, drafts, today)
}

// facts returns the listing's new facts.
func (c ChangeRoom) facts(v View, r *Room, p Premises) (RoomFacts, error) {
	facts := c.Facts.clone()
	was := &r.Facts
	facts.Host, facts.HostOrg, facts.Supply, facts.Import = was.Host, was.HostOrg, was.Supply, was.Import
	facts.Outcode = strings.ToUpper(strings.TrimSpace(facts.Outcode))
	safety := was.Guards & (Vouched | SafetyDated)
	if report := facts.NeedsElectricalReport(p); c.Safety != nil {
		safety = c.Safety.guards(report)
	} else if report && !was.NeedsElectricalReport(r.Declared().Premises) {
		current, err := r.Opened(v.Opened)
		if err != nil {
			return facts, err
		}
		if current[FieldElectrical] == "" {
			safety &^= SafetyDated
		}
	}
	facts.Guards = facts.answered() | safety
	facts.Pending = was.Pending && facts.Guards != AllGuards
	return facts, nil
}

// price checks the rent against the cap if it changes, the area changes or it includes fewer services. It drafts a
// RoomPriced for a new rent, or if the old cap version would not allow the rent in the new area.
func (c ChangeRoom) price(sys *System, r *Room, next *RoomFacts, today Date) ([]Draft, error) {
	week, fewer := cmp.Or(c.Week, r.Week), r.Facts.Included&^next.Included&PricedServices != 0
	if week == 0 || c.Week == 0 && next.Area == r.Facts.Area && !fewer {
		return nil, nil
	}
	policy, err := sys.checkRent(week, next, today)
	if err != nil {
		return nil, err
	}
	if outcome, _ := underCap(sys, r.Cap, next.Area, week, today); outcome == Applied && week == r.Week {
		return nil, nil
	}
	return []Draft{{Subject: r.ID, Fact: &RoomPriced{Week: week, Cap: policy}}}, nil
}

// orderPrice puts a new rent before the change if the old area allows it, otherwise after the change.
func orderPrice(sys *System, r *Room, area string, priced, change []Draft, today Date) ([]Draft, error) {
	if len(priced) == 0 {
		return change, nil
	}
	p := priced[0].Fact.(*RoomPriced)
	if outcome, _ := underCap(sys, p.Cap, r.Facts.Area, p.Week, today); outcome == Applied {
		return append(priced, change...), nil
	}
	if outcome, _ := underCap(sys, r.Cap, area, r.Week, today); r.Week > 0 && outcome != Applied {
		// The fold checks a move against the cap that the room was priced under, which may lack the new area. So set a
		// rent that suits both areas under the new cap first.
		policy, _ := sys.CapByRef(p.Cap)
		limit, _, ok := policy.Limit(r.Facts.Area)
		if !ok {
			return nil, Errorf(Refused, "You cannot change this room’s rental area, because there is no rent cap for %s. "+
				"Ask your coordinator to restore the missing areas.", clip(r.Facts.Area)).On("area")
		}
		change = slices.Insert(change, 0, Draft{Subject: r.ID, Fact: &RoomPriced{Week: min(r.Week, limit), Cap: p.Cap}})
	}
	return append(change, priced...), nil
}

// blank sets missing fields to "", so that they override earlier values.
func blank(fields map[Field]string, names ...Field) {
	for _, f := range names {
		fields[f] += ""
	}
}

// PriceRoom sets the rent, under the cap in force today. Bookings already agreed keep theirs.
type PriceRoom struct {
	Room ID
	Week Pence
	// Publish also publishes a room that [Room.AwaitsRent]. It has no effect on any other.
	Publish bool
}

// Decide implements [Command].
func (c PriceRoom) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	policy, err := v.System().checkRent(c.Week, &r.Facts, DateOf(v.Now()))
	if err != nil {
		return nil, err
	}
	if r.Week == c.Week && r.Cap == policy {
		return nil, nil
	}
	drafts := []Draft{{Subject: r.ID, Fact: &RoomPriced{Week: c.Week, Cap: policy}}}
	if c.Publish && r.AwaitsRent() {
		drafts = append(drafts, Draft{Subject: r.ID, Fact: &RoomMoved{To: RoomLive}})
	}
	return drafts, nil
}

// roomToChange returns the room, where the actor may change its listing and calendar.
func roomToChange(v View, id ID) (*Room, error) {
	r, err := v.Room(id)
	if err != nil {
		return nil, err
	}
	if !r.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		if r.Facts.Host.IsZero() {
			return nil, Errorf(NotAllowed, "The host has not claimed this room yet, so only a lead at %s or a coordinator "+
				"can change it.", OrgLabel(r.Facts.HostOrg))
		}
		if sys := v.System(); !sys.Reachable(r.Facts.Host) && !sys.HasLeft(r.Facts.Host, RoleHost) {
			return nil, Errorf(NotAllowed, "Only its host can change this listing, and they no longer have Settle on a computer. "+
				"A lead can offer the room again for them. Ask a coordinator to suspend this listing once its stays have ended.")
		}
		return nil, Errorf(NotAllowed, "Only the host can change this room. If you cannot reach them, ask a coordinator to "+
			"suspend the listing.")
	}
	return r, nil
}

// Words returns the room's title, description and house rules, put together from the entries that hold them.
func (r *Room) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return gatherFields(r.Text, r.Merged.Value().Apart, text)
}

// edited drafts the RecordEdited for a change of the room. The change's seals hold only the edited fields.
func (r *Room) edited(v View, next *RoomFacts, private Private) (Draft, error) {
	fact := &RecordEdited{Of: r.ID, Facts: changedFacts(&r.Facts, next)}
	err := roomShape.describe(fact, r.Text, r.Merged.Value(), v.Text, private.Text)
	for _, s := range private.Seal {
		fact.Fields = append(fact.Fields, slices.Sorted(maps.Keys(s.Fields))...)
	}
	return Draft{Fact: fact}, err
}

// rebaseOn replaces the values that the user left unchanged with the current ones.
func (c *ChangeRoom) rebaseOn(r *Room, current map[Field]string) {
	if c.Was == nil {
		return
	}
	c.Facts = rebaseFacts(r.Facts, c.Was.Facts, c.Facts)
	if c.Words != nil && current[FieldTitle] != "" {
		c.Words = &RoomWords{
			Title:       rebase(current[FieldTitle], c.Was.Title, c.Words.Title),
			Description: rebase(current[FieldDescription], c.Was.Description, c.Words.Description),
			HouseRules:  rebase(current[FieldHouseRules], c.Was.Rules, c.Words.HouseRules),
			Notes:       rebase(HouseholdIn(current[FieldHousehold], r.Facts.Features), c.Was.Household, c.Words.Notes),
		}
	}
}

// dropUnchanged removes the safety answers that the user did not edit, so that they overwrite no concurrent edit.
func (c *ChangeRoom) dropUnchanged(v View, r *Room, safety map[Field]string) error {
	seen, err := r.Opened(v.Opened)
	if c.Was != nil {
		seen = c.Was.Safety
	}
	maps.DeleteFunc(safety, func(f Field, text string) bool { return seen[f] == text })
	return err
}

// AddPhoto adds a photo that the store keeps under its hash, re-encoded and without metadata. With no size it puts one
// back that was removed lately; the store keeps its bytes for an hour.
type AddPhoto struct {
	Room          ID
	Photo         BlobID
	Width, Height int    // pixels
	Size          int    // bytes
	Caption       string // may be empty
}

// Decide implements [Command].
func (c AddPhoto) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	caption, err := tidy("caption", c.Caption, MaxName)
	if err != nil {
		return nil, err
	}
	fact := &RoomPhotoAdded{Photo: c.Photo, Width: c.Width, Height: c.Height, Size: c.Size}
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
			caption = was[FieldTitle]
		}
	}
	switch {
	case len(r.Photos) >= MaxPhotos:
		return nil, Errorf(Refused, "A room can have up to %d photos. Remove one first.", MaxPhotos).On("photo")
	case r.photo(c.Photo) >= 0:
		return nil, Errorf(Refused, "This photo has already been added to the room.").On("photo")
	case !fact.valid():
		return nil, Errorf(Invalid, "This photo cannot be used. Choose a JPEG or PNG picture.").On("photo")
	}
	d := Draft{Subject: r.ID, Fact: fact}
	if caption != "" {
		d.Private.Text = map[Field]string{FieldTitle: caption}
	}
	return []Draft{d}, nil
}

// RemovePhoto removes a photo from a room.
type RemovePhoto struct {
	Room  ID
	Photo BlobID
}

// Decide implements [Command].
func (c RemovePhoto) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if r.photo(c.Photo) < 0 {
		return nil, Errorf(NotFound, "This photo is not in the room’s listing. It may have been removed.")
	}
	return []Draft{{Subject: r.ID, Fact: &RoomPhotoRemoved{Photo: c.Photo}}}, nil
}
