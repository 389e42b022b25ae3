package listroom

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// newRoom creates a room with its home, rules, blocked nights and photos in one atomic command.
type newRoom struct {
	home   *rooms.AddHome // nil if the home exists or is not given yet
	room   rooms.ListRoom
	rules  core.RoomRules
	blocks []core.Range
	photos []picture
	toWork core.Commute

	send    bool              // it is the user's own offer to their trust
	contact []command.Command // saves the host's own contact details

	awaited *imports.ImportPerson // a new host whom the user may not add
}

// newListing returns the command that lists a room as the steps describe it.
func (a *answers) newListing(ref *assets.Reference, live bool) newRoom {
	l := newRoom{home: a.newHome(), rules: a.Instant, blocks: a.Blocks, photos: a.Photos, toWork: a.Commute}
	l.room = rooms.ListRoom{
		Facts: a.facts(ref, core.RoomFacts{}), Words: a.words(), Contact: a.contact(), Safety: a.safety(), Week: a.Week, Live: live,
		Declared: a.Declared, For: a.For,
	}
	if l.send = a.inOwnHome(); a.Managed { // the host's own details are used, so that a correction reaches every room
		l.room.Contact.Phone, l.room.Contact.Email = "", ""
	}
	return l
}

// newHome returns the home to add, or nil where one was chosen or the address is not known yet.
func (a *answers) newHome() *rooms.AddHome {
	if !a.Home.IsZero() || a.Address == "" {
		return nil
	}
	return &rooms.AddHome{
		OfOrganisation: !a.inOwnHome(), For: a.For, Org: a.Org, LodgerLimit: a.lodgerLimit(), Allowance: a.Allowance, Address: a.Address,
	}
}

// Listing lets the shell ask for the room's cautions.
func (l newRoom) Listing() rooms.ListRoom {
	if l.awaited != nil { // the room is not the user's own, and its host has no others
		return rooms.ListRoom{}
	}
	return l.room
}

// Decide implements [command.Command].
func (l newRoom) Decide(v command.View) ([]core.Draft, error) {
	var all []command.Command
	room, before := l.room, 0
	if l.home != nil {
		drafts, err := l.home.Decide(v) // a colleague's home has a second entry, which names them
		if err != nil {
			return nil, err
		}
		all, before = append(all, *l.home), len(drafts)
		room.Facts.Home = core.SubjectOf(v.Next(0))
	}
	id := core.SubjectOf(v.Next(before))
	var request []core.Draft
	if host := l.awaited; host != nil {
		if _, err := knownAs(v, *host); err != nil {
			return nil, err
		}
		l.room.Facts.Import = core.AwaitedRoomKey(id) // without a key, the room would be the user's own
		room.Facts.Import, room.Live = l.room.Facts.Import, false
		room.Contact.HostName, room.Contact.Phone, room.Contact.Email = host.Name, host.Phone, host.Email
		request = []core.Draft{{Fact: &core.HostAwaited{Room: id, Org: host.Org}}}
	}
	// A room that leads add can be requested before its checks are entered. Every version allows that with an import key.
	if _, err := l.room.Decide(v); fieldOf(err) == "guards" {
		room.Facts.Pending, room.Facts.Import = true, cmp.Or(room.Facts.Import, core.ImportKey(core.AggregateRoom, "editor", id.String()))
	}
	all = append(all, room)
	if l.send {
		all = append(all, offering.Send{Room: id})
	}
	if l.toWork.Site != "" {
		all = append(all, rooms.StateCommute{Room: id, Commute: l.toWork})
	}
	if l.rules.On {
		all = append(all, rooms.SetInstantRules{Room: id, RoomRules: l.rules})
	}
	if len(l.blocks) > 0 {
		all = append(all, rooms.BlockDates{Room: id, Ranges: l.blocks})
	}
	for _, p := range l.photos {
		all = append(all, p.add(id))
	}
	drafts, err := command.Batch{Commands: append(all, l.contact...)}.Decide(v)
	return append(drafts, request...), err
}

// add returns the command that shows the photo in a room.
func (p picture) add(room core.ID) rooms.AddPhoto {
	if !p.New && p.Caption == p.was {
		return rooms.AddPhoto{Room: room, Photo: p.Blob} // put back as it was
	}
	return rooms.AddPhoto{Room: room, Photo: p.Blob, Width: p.Width, Height: p.Height, Size: p.Size, Caption: p.Caption}
}

// roomOf returns the new room's id. The receipt lists a new home and its owner first.
func (l newRoom) roomOf(r command.Receipt) core.ID {
	at := 0
	if l.home != nil {
		at = 1
		if !l.home.For.IsZero() {
			at = 2
		}
	}
	if at < len(r.Began) {
		return r.Began[at]
	}
	return core.ID{}
}

// addHost adds a host who has no computer. A member with the same name and email address becomes a host instead.
type addHost struct {
	imports.ImportPerson
	added *core.ID // receives who it is
}

// Decide implements [command.Command].
func (c addHost) Decide(v command.View) (_ []core.Draft, err error) {
	if c.Person, err = knownAs(v, c.ImportPerson); err != nil {
		return nil, err
	}
	*c.added = cmp.Or(c.Person, core.PersonOf(v.Next(0)))
	return c.ImportPerson.Decide(v)
}

// knownAs returns the member with a new host's name and email address, or zero. It refuses a partial match.
func knownAs(v command.View, c imports.ImportPerson) (person core.ID, _ error) {
	known, err := members.AllKnown(v)
	if err != nil {
		return core.ID{}, err
	}
	for _, m := range known {
		sameName, sameEmail := written.Fold(m.Name) == written.Fold(c.Name), slices.Contains(m.Emails, strings.ToLower(c.Email))
		switch {
		case sameName && sameEmail && m.ID != v.Actor().Person && m.Roles != 0:
			person = m.ID
		case sameEmail:
			return core.ID{}, core.Errorf(core.Invalid, "This email address belongs to %s. Enter a different one, "+
				"or check their roles on the People page.", m.Name).On("email")
		case sameName && m.Org == c.Org && (c.Email == "" || len(m.Emails) == 0):
			return core.ID{}, core.Errorf(core.Invalid, "%s is already in Settle. Make sure that they are a host, and select "+
				"them under “Whose room is it?”. If this is someone else, give each of them an email address.", m.Name).On("name")
		}
	}
	return person, nil
}

// changeInHome is a room's change together with a home that it moves to.
type changeInHome struct {
	home rooms.AddHome
	room rooms.ChangeRoom
}

// Decide implements [command.Command].
func (c changeInHome) Decide(v command.View) ([]core.Draft, error) {
	c.room.Facts.Home = core.SubjectOf(v.Next(0))
	return command.Batch{Commands: []command.Command{c.home, c.room}}.Decide(v)
}

// changes returns the commands that update an existing room. Order matters: the rent is set before a move to an area
// with a lower cap, and after a move to one with a higher.
func (a *answers) changes(ref *assets.Reference, d *rooms.RoomDetail, was *answers, homes []rooms.HomeRow, live bool) (all []command.Command) {
	// A home that leads still manage has an address and a limit that its host cannot see.
	edited := a.Home != was.Home || a.Address != was.Address || a.Lodgers != was.Lodgers || a.Allowance != was.Allowance
	if h, ok := homeIn(homes, a.Home); ok && edited && (h.Address != a.Address || h.Facts.LodgerLimit != a.lodgerLimit() || h.Facts.Allowance != a.Allowance) {
		all = append(all, rooms.ChangeHome{Home: a.Home, LodgerLimit: a.lodgerLimit(), Allowance: a.Allowance, Address: a.Address, Was: &h})
	}
	price := a.Week > 0 && a.Week != d.Week
	// A rent that passes only with what it now includes comes after the change.
	first := a.Week < d.Week && (a.Week <= d.CapWeek || a.Included == was.Included)
	if price && first {
		all = append(all, rooms.PriceRoom{Room: d.ID, Week: a.Week})
	}
	if c := a.change(ref, d, was); c != nil {
		all = append(all, c)
	}
	if price && !first {
		all = append(all, rooms.PriceRoom{Room: d.ID, Week: a.Week})
	}
	if a.Commute.Site != "" {
		all = append(all, rooms.StateCommute{Room: d.ID, Commute: a.Commute})
	}
	if a.Instant != was.Instant {
		all = append(all, rooms.SetInstantRules{Room: d.ID, RoomRules: a.Instant})
	}
	all = append(all, a.photoChanges(d.ID, was)...)
	if live && d.StateNow != core.RoomLive {
		all = append(all, rooms.SetListingState{Room: d.ID, To: core.RoomLive}, offering.Send{Room: d.ID})
	}
	return all
}

// change returns the change of the listing itself, or nil where it stays as it is.
func (a *answers) change(ref *assets.Reference, d *rooms.RoomDetail, was *answers) command.Command {
	c := rooms.ChangeRoom{Room: d.ID, Facts: a.facts(ref, d.Facts), Was: d}
	words := a.words()
	c.Words = &words
	c.Contact = a.contact().Changed(was.contact())
	nowVouched := d.Facts.Guards&core.Vouched == 0 && a.VouchedBy != "" && a.Declared.Consents && !a.Smoke.IsZero()
	if safety := a.safety(); safety != was.safety() || nowVouched || was.needsReport() && !a.needsReport() && !a.Smoke.IsZero() {
		c.Safety = &safety
	}
	if a.Declared != was.Declared {
		c.Declared = &a.Declared
	}
	if home := a.newHome(); home != nil {
		return changeInHome{*home, c}
	}
	if c.Contact == nil && c.Safety == nil && c.Declared == nil && words == was.words() && reflect.DeepEqual(c.Facts, was.facts(ref, d.Facts)) {
		return nil
	}
	return c
}

// photoChanges returns the commands that reorder the photos. It removes all from the first difference on, and adds back
// those still wanted.
func (a *answers) photoChanges(room core.ID, was *answers) []command.Command {
	same := 0
	for same < len(a.Photos) && same < len(was.Photos) && a.Photos[same].Blob == was.Photos[same].Blob && a.Photos[same].Caption == was.Photos[same].Caption {
		same++
	}
	var removed, added []command.Command
	for _, p := range was.Photos[same:] {
		removed = append(removed, rooms.RemovePhoto{Room: room, Photo: p.Blob})
	}
	for _, p := range a.Photos[same:] {
		added = append(added, p.add(room))
	}
	return slices.Concat(batched(removed), batched(added))
}

func batched(c []command.Command) []command.Command {
	if len(c) == 0 {
		return nil
	}
	return []command.Command{command.Batch{Commands: c}}
}
