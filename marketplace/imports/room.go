package imports

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// ImportRoom creates or updates a room from a row of a list. A new room is live, with any missing guards pending and without a
// host. An update keeps the values that the list does not have. It writes nothing if nothing changes or a host has
// claimed the room. The cap applies as to any listing.
type ImportRoom struct {
	Facts       core.RoomFacts  // Import is zero where the list has no reference; Host, Home and Pending are not read
	Known       core.Features   // the features that the list covers; the others are unchanged
	Includes    core.Included   // likewise, of what a rent includes
	Words       rooms.RoomWords // an empty title is generated for a new room and unchanged for an existing one
	Reference   string          // sealed for the organisation's leads
	Safety      string          // the list's note on alarms, without dates; also sealed
	Week        core.Pence
	Room        core.ID      // the matched record; zero looks up the import key, or else creates one
	Unavailable []core.Range // more nights to block; nights held for a guest are skipped
	// AreaSuggested says that the list names no area. An existing room then keeps its own, unless its outcode changes.
	AreaSuggested bool
	// DoubtsBathroom makes a bathroom unknown if Facts has none, where an empty cell would change nothing.
	DoubtsBathroom bool
	// Number is a short room number, such as A1, for a generated title. It is not encrypted.
	Number string

	Owner        core.ID     // the member whose room it is; zero keeps the current one
	Address      string      // sealed in a home, which rooms at one address share
	Moved        core.Switch // answers an [rooms.AddressQuestion]
	Email, Phone string      // for a room whose host is not a member; sealed
	// HostName, also sealed, asks for that host to be added, and HostVolunteers as a volunteer too. See [AddAwaitedHost].
	HostName       string
	HostVolunteers bool
	// OnlyKeepName asks nobody to add the host, because a long list would give a coordinator a task for each row.
	OnlyKeepName bool
	// InHome says that the row names a host or calls the room a home. The cap then applies, whatever the room's supply.
	InHome bool
	// New says that the row matches no stored room, even if another room has its import key.
	New bool

	// These answers, with Shared and the Furnished guard of Facts, never replace those that a room already has.
	Checks   rooms.RoomSafety
	Declared core.Declaration
	Renew    bool // except that later dates in Checks do
	// Corrected has the dates of the gas and electrical checks that replace later ones. Unlike Checks, they may have expired.
	Corrected rooms.RoomSafety

	Commutes []core.Commute // the answers for other workplaces stay

	// RentToAgree allows a Week of zero. A new room is then a draft until it has a rent, and a listed room keeps its rent.
	RentToAgree bool
	// Photos are added to the room, except those that it already has or has no space for.
	Photos []core.RoomPhotoAdded

	// PrivateTitle is the list's title, if that gives away the home. It is sealed, so that lists can still name the room
	// by it. It is also the reference of a room that has no other.
	PrivateTitle string
}

// Title returns the title from the list, or else a generated one.
func (c ImportRoom) Title() string {
	return cmp.Or(c.Words.Title, rooms.GeneratedTitle(&c.Facts, c.Number))
}

// Decide implements [command.Command].
func (c ImportRoom) Decide(v command.View) ([]core.Draft, error) {
	if c.Week < 0 || c.Week == 0 && !c.RentToAgree {
		return nil, core.Errorf(core.Invalid, "Enter the weekly rent for this room, like £110.00.").On("rent")
	}
	id, err := importedAs(v, c.Room, c.Facts.Import)
	for !id.IsZero() && err == nil && (c.New || c.cannotRestore(v, id)) {
		c.Facts.Import = core.ImportKey(core.AggregateRoom, "", string(c.Facts.Import[:]))
		id, err = v.Imported(c.Facts.Import)
	}
	if err != nil {
		return nil, err
	}
	if c.Moved != core.SwitchKept {
		v = rooms.AnsweredView{View: v, Moved: c.Moved == core.SwitchOn}
	}
	b := command.NewBatchView(v) // for the home, which comes before its room
	var drafts []core.Draft
	if id.IsZero() {
		drafts, err = c.list(b)
	} else {
		drafts, err = c.update(b, id)
	}
	if err != nil {
		return nil, err
	}
	if err := c.refuseUncappedHome(v, id); err != nil {
		return nil, err
	}
	return append(b.Drafts, drafts...), nil
}

// cannotRestore reports whether a room's import was undone, and it had no rent or another type. No entry can make it a
// draft again, or change its type.
func (c ImportRoom) cannotRestore(v command.View, id core.ID) bool {
	r, err := v.Room(id)
	return err == nil && r.State == core.RoomRetired && r.Reason == core.ReasonAddedByMistake && (r.Week == 0 || r.Facts.Supply != c.Facts.Supply)
}

// photoDrafts adds the photos that are new to the room, while it has space.
func (c ImportRoom) photoDrafts(r *core.Room) (drafts []core.Draft) {
	for _, photo := range c.Photos {
		if photo.Valid() && r.PhotoIndex(photo.Photo) < 0 && len(r.Photos)+len(drafts) < core.MaxPhotos {
			drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &photo})
		}
	}
	return drafts
}

// refuseUncappedHome stops a home from avoiding the cap as an organisation's room. id is zero for a new room.
func (c ImportRoom) refuseUncappedHome(v command.View, id core.ID) error {
	policy, ok := v.System().CapOn(core.DateOf(v.Now()))
	if !ok || !policy.HomesOnly || !c.InHome {
		return nil
	}
	facts := c.Facts
	facts.Host = core.ID{} // as a new room is listed
	if !id.IsZero() {
		r, err := v.Room(id)
		if err != nil || r.Week == c.Week {
			return err
		}
		facts = c.over(&r.Facts)
	}
	limit, _ := policy.LimitWith(facts.Area, facts.Included)
	if !policy.Exempts(&facts) || c.Week <= limit {
		return nil
	}
	return core.Errorf(core.OverCap, "This row names a host or a home, so the rent cap of %s applies. Lower the rent. "+
		"If a university or trust lets the room, remove the host’s name and check the type of accommodation.", limit.Week()).On("rent")
}

func (c ImportRoom) list(v *command.BatchView) (drafts []core.Draft, err error) {
	c.Facts.Pending, c.Facts.Host, c.Facts.Home, c.Facts.Guards = true, core.ID{}, core.ID{}, c.Facts.Guards&core.Furnished
	if c.Declared.Consents && !c.Owner.IsZero() { // without permission to let it, the room stays incomplete
		c.Checks.VouchedBy = rooms.VouchedByTrust
	}
	c.Words.Title = c.Title()
	if p := v.System().Persons[c.Owner]; p != nil {
		c.Facts.HostOrg = p.Org
	}
	if c.Address != "" && v.System().ActsFor(v.Actor(), c.Facts.HostOrg, core.DateOf(v.Now())) { // ListRoom says who may
		if c.Facts.Home, err = rooms.HomeFor(v, &c.Facts, c.Owner, c.Address); err != nil {
			return nil, err
		}
	}
	drafts, err = rooms.ListRoom{
		Facts: c.Facts, Words: c.Words, Week: c.Week, Live: c.Week > 0, For: c.Owner, Safety: c.Checks, Declared: c.Declared,
		Contact: rooms.RoomContact{
			Reference: cmp.Or(c.Reference, c.PrivateTitle), PrivateTitle: c.PrivateTitle, Email: c.Email, Phone: c.Phone, HostName: c.HostName,
		},
	}.Decide(v)
	if err != nil {
		return nil, err
	}
	note, err := command.Tidy("note on safety", c.Safety, core.MaxProse)
	if err != nil {
		return nil, err
	}
	if note != "" {
		private, facts := &drafts[0].Private, &drafts[0].Fact.(*core.RoomListed).Facts
		if len(private.Seal) == 0 {
			private.Seal = rooms.ListingSeals(facts, map[core.Field]string{core.FieldNote: note}, nil)
		}
		// Share one seal with the reference, because sealing takes most of a large import's time.
		private.Seal[0].Fields[core.FieldNote] = note
	}
	room := &core.Room{ID: core.SubjectOf(v.Next(0)), Keeper: v.Actor().Device}
	awaited, err := c.awaitHost(v, room.ID)
	return slices.Concat(drafts, c.blocks(v, room), awaited, rooms.CommuteDrafts(room, c.Facts.Outcode, c.Commutes...), c.photoDrafts(room)), err
}

func (c ImportRoom) update(v *command.BatchView, id core.ID) ([]core.Draft, error) {
	r, err := v.Room(id)
	if err != nil {
		return nil, err
	}
	if !r.Facts.Host.IsZero() {
		return nil, nil
	}
	if r.Facts.OfOrganisation() { // earlier versions took "Staff home" for a trust's room, which cannot be given a host
		c.Owner, c.HostName = core.ID{}, ""
	}
	change := rooms.ChangeRoom{Room: id, Facts: c.over(&r.Facts), Week: c.Week}
	if c.Words.Title != "" {
		change.Words = &c.Words
	}
	if err := c.addHostDetails(v, r, &change); err != nil {
		return nil, err
	}
	if err := c.fillAnswers(v, r, &change); err != nil {
		return nil, err
	}
	moves, err := change.LeavesHouse(v, r)
	if err != nil {
		return nil, err
	}
	if moves { // the new house's checks may be older than the old one's
		change.Safety = &c.Checks
	}
	drafts, err := change.Decide(v)
	if err != nil {
		return nil, err
	}
	if r.Owner.IsZero() {
		awaited, err := c.awaitHost(v, id)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, awaited...)
		if !c.Owner.IsZero() {
			drafts = append(drafts, firstOwnerDrafts(v, id, change.Facts.Home, c.Owner)...)
		}
	}
	drafts = slices.Concat(drafts, c.blocks(v, r), rooms.CommuteDrafts(r, c.Facts.Outcode, c.Commutes...), c.photoDrafts(r))
	undone := r.State == core.RoomRetired && r.Reason == core.ReasonAddedByMistake
	if undone || r.AwaitsRent() && c.Week > 0 {
		drafts = append(drafts, core.Draft{Subject: id, Fact: &core.RoomMoved{To: core.RoomLive}})
	}
	return drafts, nil
}

// fillAnswers adds the list's answers to the questions that the room has left empty.
func (c ImportRoom) fillAnswers(v command.View, r *core.Room, change *rooms.ChangeRoom) error {
	change.Facts.Shared = cmp.Or(r.Facts.Shared, c.Facts.Shared)
	change.Facts.Guards |= c.Facts.Guards & core.Furnished
	declared := r.Declared()
	declared.Premises = cmp.Or(declared.Premises, c.Declared.Premises)
	declared.Consents = declared.Consents || c.Declared.Consents && r.Facts.Pending
	change.Declared = &declared
	consents := c.Declared.Consents || declared.Consents && r.Owner.IsZero() && !c.Owner.IsZero() // given before it had a host
	if c.Corrected == (rooms.RoomSafety{}) && (!r.Facts.Pending && !c.Renew || c.Checks == (rooms.RoomSafety{}) && !consents) {
		return nil
	}
	was, err := rooms.ReadSafety(v, r)
	is, row := was, c.Checks
	for i, date := range is.Dates() {
		if date.IsZero() && r.Facts.Pending || c.Renew {
			*date = max(*date, *row.Dates()[i])
		}
		*date = cmp.Or(*c.Corrected.Dates()[i], *date)
	}
	if consents && !cmp.Or(c.Owner, r.Owner).IsZero() {
		is.VouchedBy = cmp.Or(was.VouchedBy, rooms.VouchedByTrust)
	}
	filled := is != was
	is.NoGas = is.Gas.IsZero() && (was.NoGas || row.NoGas)
	is.NoBurner = was.NoBurner || row.NoBurner
	is.Burner = !is.NoBurner
	met := is.Guards(change.Facts.NeedsElectricalReport(declared.Premises))
	loses := r.Facts.Guards&^met&core.SafetyDated != 0
	if !loses && !hidesChecks(r, was) && (filled || met&^r.Facts.Guards != 0) {
		change.Safety = &is
	}
	return err
}

// hidesChecks reports whether the room has dates that this computer could not read.
func hidesChecks(r *core.Room, read rooms.RoomSafety) bool {
	return r.Facts.Guards&core.SafetyDated != 0 && read.SmokeAlarm.IsZero()
}

// addHostDetails adds the list's address, contact details and private title to the change of a room.
func (c ImportRoom) addHostDetails(v *command.BatchView, r *core.Room, change *rooms.ChangeRoom) error {
	if c.Owner.IsZero() && c.Address+c.Email+c.Phone+c.HostName+c.PrivateTitle == "" || !r.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil // the change says who may
	}
	if !c.Owner.IsZero() && c.Owner != r.Owner {
		if !r.Owner.IsZero() {
			return core.Errorf(core.Invalid, "This reference code is already used for another host’s room. Give this room a different code.").On("ref")
		}
		if _, err := (rooms.NameOwner{Room: r.ID, Person: c.Owner}).Decide(v); err != nil {
			return err
		}
	}
	stored, err := r.Opened(v.Opened)
	if err != nil {
		return err
	}
	was := rooms.RoomContact{Email: stored[core.FieldEmail], Phone: stored[core.FieldPhone], HostName: stored[core.FieldName]}
	is := rooms.RoomContact{Email: cmp.Or(c.Email, was.Email), Phone: cmp.Or(c.Phone, was.Phone), HostName: cmp.Or(c.HostName, was.HostName)}
	if !c.Owner.IsZero() && r.Owner.IsZero() {
		is = rooms.RoomContact{} // the member's own details replace those of an earlier import
	}
	if c.PrivateTitle != "" {
		was.PrivateTitle, is.PrivateTitle = stored[rooms.FieldPrivateTitle], c.PrivateTitle
		if ref := stored[core.FieldReference]; ref == "" || ref == was.PrivateTitle {
			was.Reference, is.Reference = ref, cmp.Or(c.Reference, c.PrivateTitle)
		}
	}
	change.Contact = is.Changed(was)
	return c.addAddress(v, r, change)
}

// addAddress does what typing the address would, unless the room already has that address and its host.
func (c ImportRoom) addAddress(v *command.BatchView, r *core.Room, change *rooms.ChangeRoom) error {
	if c.Address == "" {
		return nil
	}
	was, err := rooms.AddressOf(v, r)
	if err != nil || !r.Owner.IsZero() && command.AddressKey(was) == command.AddressKey(c.Address) {
		return err
	}
	facts, err := rooms.Readdress(v, r, cmp.Or(c.Owner, r.Owner), c.Address)
	change.Facts.Home = facts.Home
	return err
}

// over returns the old facts updated with those of the import.
func (c ImportRoom) over(old *core.RoomFacts) core.RoomFacts {
	f := old.Clone()
	f.Outcode, f.Cell, f.Area = c.Facts.Outcode, c.Facts.Cell, c.Facts.Area
	if c.AreaSuggested && f.Outcode == old.Outcode {
		f.Area = old.Area
	}
	f.Bed, f.Bathroom = cmp.Or(c.Facts.Bed, f.Bed), cmp.Or(c.Facts.Bathroom, f.Bathroom)
	if c.DoubtsBathroom {
		f.Bathroom = c.Facts.Bathroom
	}
	f.Guests, f.MinNights, f.MaxNights = c.Facts.Guests, c.Facts.MinNights, c.Facts.MaxNights
	if h := c.Facts.Household; h.Adults > 0 {
		f.Household.Adults, f.Household.Children = h.Adults, h.Children
	}
	f.Features = f.Features&^c.Known | c.Facts.Features&c.Known
	f.Included = f.Included&^c.Includes | c.Facts.Included&c.Includes
	return f
}

// blocks drafts the blocks for the unavailable nights, split to fit the limits of an entry.
func (c ImportRoom) blocks(v command.View, r *core.Room) []core.Draft {
	wanted := core.SubtractRanges(core.JoinRanges(c.Unavailable), rooms.BlockedNights(r))
	var held []core.Range
	for _, b := range r.Bookings {
		held = append(held, b.Held)
	}
	wanted = core.SubtractRanges(wanted, core.JoinRanges(held))
	var ranges []core.Range
	for _, w := range wanted {
		for w.Nights() > core.MaxNights {
			ranges = append(ranges, core.Range{From: w.From, To: w.From + core.MaxNights})
			w.From += core.MaxNights
		}
		if w.Valid() {
			ranges = append(ranges, w)
		}
	}
	var drafts []core.Draft
	for len(ranges) > 0 {
		n := min(len(ranges), core.MaxRanges)
		drafts = append(drafts, rooms.CalendarDrafts(v, r, ranges[:n], false)...)
		ranges = ranges[n:]
	}
	return drafts
}

// CompareChecks reports whether the list has safety check dates that need Renew, and others that it can never import.
func (c ImportRoom) CompareChecks(v command.View, r *core.Room) (newer, kept bool) {
	was, err := rooms.ReadSafety(v, r)
	if err != nil || hidesChecks(r, was) {
		return false, false
	}
	for i, listed := range c.Checks.Dates() {
		saved := *was.Dates()[i]
		fillsGap := saved.IsZero() && r.Facts.Pending
		newer = newer || *listed > saved && !fillsGap
		kept = kept || !listed.IsZero() && *listed < saved && c.Corrected.Dates()[i].IsZero()
	}
	if !r.Facts.Host.IsZero() { // the host manages the room
		return false, newer || kept
	}
	return newer, kept
}
