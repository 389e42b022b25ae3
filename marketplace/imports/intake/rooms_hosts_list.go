package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// hostList links the rows of a list of rooms to their hosts, and to the rooms that those already have.
type hostList struct {
	members  *memberIndex
	expected map[string]imports.ImportPerson // people whom the same pass will add first
	rooms    []rooms.RoomRow                 // the stored ones that no row has matched
	signUps  bool                            // the list also has volunteers
	onePass  bool                            // the same pass imports the list's people
	stamped  bool                            // each row is an answer to a form
	help     int                             // the column in which a form's answers say all that they offer, or -1
	offered  func(*Row) core.Roles

	wasListedAs func(room core.ID, outcode, title string) bool
	hasBlocks   func(room core.ID, nights core.Range) bool
	err         error // of those two

	addresses map[core.ID]string            // by home
	hosted    map[string][]*hostedRoom      // by outcode
	byLine    map[int]*members.KnownMember  // the hosts whose contact details the list may change
	corrected map[*members.KnownMember]bool // those for whom it has others

	listed  map[string]listedRoom // the list's rooms, by host and by address
	noRoom  map[core.ID]Remark    // hosts whose latest answer has no room
	remarks []Remark
}

// listedRoom is a row with a host's room.
type listedRoom struct {
	line               int
	who, name, outcode string
}

// newHostList returns nil for a list that says nothing about hosts.
func newHostList(ctx context.Context, store Store, t *Table, read *Reading, o *RoomOptions) (l *hostList, err error) {
	if !slices.ContainsFunc([]string{"email", "phone", "host", "host:given", "host:family"}, read.says) {
		return nil, nil
	}
	offers := Understand(t, OfferColumns, Answers{Today: o.Today, Reference: o.Reference})
	l = &hostList{
		expected: o.expected, onePass: o.onePass, signUps: listsOffers(offers), stamped: t.stampColumn(false) >= 0, help: -1,
		byLine: map[int]*members.KnownMember{}, corrected: map[*members.KnownMember]bool{},
		listed: map[string]listedRoom{}, noRoom: map[core.ID]Remark{}, offered: offeredRoles(t, Answers{Today: o.Today, Reference: o.Reference}),
	}
	if l.signUps && asksForAllHelp(t, offers.Mapping["kind"]) {
		l.help = offers.Mapping["kind"]
	}
	l.wasListedAs = func(room core.ID, outcode, title string) (was bool) {
		if l.err == nil {
			l.err = inspect(ctx, store, func(v command.View) (err error) {
				was, err = reimport.WasListedAs(v, room, outcode, title)
				return err
			})
		}
		return was
	}
	l.hasBlocks = func(room core.ID, nights core.Range) (has bool) {
		if !t.emailed && !read.says("from") && !read.says("until") {
			return false
		}
		if l.err == nil {
			l.err = inspect(ctx, store, func(v command.View) error {
				r, err := v.Room(room)
				has = err == nil && slices.ContainsFunc(r.Blocks, func(b core.Block) bool { return b.From < nights.To && nights.From < b.To })
				return err
			})
		}
		return has
	}
	if l.members, err = indexMembers(ctx, store); err != nil {
		return nil, err
	}
	if l.rooms, err = store.Rooms(ctx, rooms.RoomFilter{}); err != nil {
		return nil, err
	}
	// Of two listings for one room, a row is about the one that is still in use.
	retired := func(r rooms.RoomRow) bool { return r.State == core.RoomRetired }
	inUse := slices.DeleteFunc(slices.Clone(l.rooms), retired)
	l.rooms = append(inUse, slices.DeleteFunc(l.rooms, func(r rooms.RoomRow) bool { return !retired(r) })...)
	return l, l.indexRooms(ctx, store)
}

// listsOffers reports whether a list has a column in which some people offer help.
func listsOffers(offers *Reading) bool {
	i, ok := offers.Mapping["kind"]
	return ok && offers.samples[i].share(isOffer) > 0
}

// link adds the host to a row's room. It reports whether the room is known by its host, rather than by a reference.
func (l *hostList) link(r *reader, c *imports.ImportRoom, source string, offered core.Range) (byHost bool) {
	name, email := r.hostName(), r.memberEmail()
	c.Facts.HostOrg = l.members.orgOf(r, name, c.Facts.HostOrg)
	host, who := l.hostOf(name, c.Facts.HostOrg, email, r.text("phone"))
	awaitsRent := c.RentToAgree && l.offered(r.row).Has(core.RoleHost)
	if !awaitsRent && r.filledIn("rent_week") == "" && c.Address == "" && (l.signUps || r.filledIn("outcode") == "") {
		r.leftOut = "does not describe a room"
		l.noteNoRoom(r, host, who, name)
		return false
	}
	if c.Facts.Supply == core.SupplyHome && !l.hasRoom(host, c) && r.mayBeNamesake(l.members, host, email, r.text("phone")) {
		host, who = nil, identity(name, c.Facts.HostOrg, email)
	}
	r.setTitleAside(c, name)
	if m := l.correctedHost(r, c, host); m != nil {
		host, who = m, m.ID.String()
	}
	_, expected := l.expected[identity(name, c.Facts.HostOrg, email)]
	erased := l.members.whyErased(name, c.Facts.HostOrg, email)
	_, badEmail := members.CheckEmail(email)
	switch {
	case c.Facts.Supply != core.SupplyHome:
		c.Email, c.Phone = r.usableEmail(email), r.phone()
		return false
	case erased != "":
		r.leftOut = erased
		return false
	case r.refuseOthersEmail(name, email, l.members, l.expected):
	case host == nil && l.onePass && !l.members.mayAdd && email != "" && badEmail == nil:
		c.Email, c.Phone, c.HostName = email, r.phone(), name
		c.HostVolunteers = l.offered(r.row).Has(core.RoleVolunteer)
		r.warn("Saving this room gives your coordinator a task to add %s as its host. You do not need to forward the email.", spreadsheet.Short(name))
		if c.HostVolunteers {
			r.warn("After %s has been added, paste the email again to save their other help.", spreadsheet.Short(name))
		}
	case host == nil && !expected && (l.onePass || l.signUps && badEmail != nil): // the corrected row would add a second room
		r.fail("email", "Settle could not add the host, so it cannot add their room. "+
			"Correct the host’s details, then import the list again.")
	case host != nil && (!expected || host.Roles.Has(core.RoleHost)):
		c.Owner, c.Facts.HostOrg = host.ID, host.Org
		l.compareDetails(r, c, host)
	case !expected:
		c.Email, c.Phone = r.usableEmail(email), r.phone()
		if len(name) <= core.MaxName && !saysNothing(name) {
			c.HostName, c.OnlyKeepName = name, true
		}
		r.newHost = l.members.mayAdd && name != "" && c.Email+c.Phone != ""
		r.warn("The host has not been added to Settle. The room is not linked to them, and Settle cannot email them. " +
			"To add them, a coordinator imports this list with their name and contact details.")
	default:
		r.gainsHost = true
	}
	if c.Reference != "" && !r.read.numbersRows(r.t) {
		return false
	}
	isKnown := !c.Owner.IsZero() || email != "" || expected
	if isKnown || c.Reference == "" {
		r.titled = newTitledRow(c, source, name, email)
	}
	if !isKnown {
		return false
	}
	row := listedRoom{r.row.Line, who, name, c.Facts.Outcode}
	replacesAnswer := l.isForm() && c.Words.Title == "" // even in another district, because they may have moved house
	if c.Words.Title == "" {
		r.person = name // many rooms get the same general title
	}
	if r.answerer = who; r.reason == "" {
		delete(l.noRoom, c.Owner)
		if l.listed["host "+who] = cmp.Or(l.listed["host "+who], row); replacesAnswer {
			l.listed["host "+who] = row
		}
		l.warnOfSameAddress(r, row, c.Address)
	}
	if host != nil && len(host.Duplicates) > 0 { // each of their merged records has its own rooms
		who = identity(name, c.Facts.HostOrg, email)
	}
	r.same = who + "\x00" + c.Facts.Outcode + "\x00" + written.Fold(cmp.Or(c.PrivateTitle, c.Words.Title))
	if replacesAnswer {
		r.same = who + "\x00\x00"
	}
	if c.Words.Title == "" {
		r.same += "\x00" + c.Number // rooms 1 and 2 are not two answers about one room
	}
	c.Facts.Import = importKey(core.AggregateRoom, source, c.Facts.HostOrg, hostedRef(c.Owner, c.Facts.Outcode, c.Words.Title))
	formerRefs, formerTitles := r.formerTexts("ref", c.Reference), r.formerTexts("title", c.Words.Title)
	if c.Reference != "" && l.isAnswerID(r, c) { // earlier versions stored it as the room's reference
		formerRefs = append(formerRefs, c.Reference)
	}
	r.recognise = func(c command.Command) command.Command {
		room := l.recognise(c.(imports.ImportRoom), row, email, formerRefs, formerTitles)
		l.warnOfMove(&room, row)
		l.warnOfBlockedNights(room.Room, offered, row)
		return room
	}
	return true
}

// linkExported is link for a row of this system's own export. The room keeps its host and reference. l may be nil.
func (l *hostList) linkExported(r *reader, c *imports.ImportRoom, room *core.Room) {
	if c.Room, c.Reference = room.ID, ""; room.State == core.RoomRetired {
		r.leftOut = noLongerOffered
	}
	if room.Facts.Guests == 0 && c.Facts.Guests == 1 { // an export writes that default
		c.Facts.Guests = 0
	}
	if l == nil {
		return
	}
	if host := l.members.byID[room.HostPerson()]; host != nil {
		c.Owner = host.ID
		l.compareDetails(r, c, host)
	} else {
		c.Email, c.Phone = r.usableEmail(r.memberEmail()), r.phone()
	}
}

// isForm reports whether a host's later row replaces their earlier one.
func (l *hostList) isForm() bool { return l.help >= 0 || l.stamped }

// hostedRef stands for the reference in the import key of a room that is known by its host.
func hostedRef(owner core.ID, outcode, title string) string {
	return "\x00" + owner.String() + outcode + written.Fold(title)
}

// setTitleAside takes a host's name or bare address out of the title before it goes into an import key, which is not encrypted.
func (r *reader) setTitleAside(c *imports.ImportRoom, host string) {
	title, isHome := c.Words.Title, c.Facts.Supply == core.SupplyHome
	namesHost := strings.Contains(host, " ") && (strings.Contains(written.Fold(title), written.Fold(host)) || wordsOf(title) == wordsOf(host))
	switch {
	case isHome && (isStreetAddress(title) || namesHost && giveaway.AddressIn(title) != ""):
		c.PrivateTitle, c.Words.Title = title, ""
	case namesHost:
		r.warn("The room’s title contains the host’s name, which anyone who sees the listing could read. " +
			"Settle has used a general title instead.")
		c.Words.Title = ""
	}
}

// ownedBy returns a test for the rooms of a row's host.
func ownedBy(c imports.ImportRoom, name, email string) func(rooms.RoomRow) bool {
	return func(r rooms.RoomRow) bool {
		named := name != "" && r.ListedHost == name && r.Email == "" && r.Outcode == c.Facts.Outcode && r.HostOrg == c.Facts.HostOrg
		return named || !c.Owner.IsZero() && (r.Owner == c.Owner || r.Host == c.Owner) || email != "" && strings.EqualFold(r.Email, email)
	}
}

// hostOf returns the member with a row's details, if there is one, and what tells the row's host from the list's others.
func (l *hostList) hostOf(name, org, email, phone string) (host *members.KnownMember, who string) {
	if host = l.members.withEmail(email); host == nil {
		host = l.members.withName(name, org, email)
	}
	if host == nil || onlyNamesake(host, email, phone) {
		return nil, identity(name, org, email)
	}
	return host, host.ID.String()
}

// noteNoRoom lets an answer that does not offer a room replace the same person's earlier ones.
func (l *hostList) noteNoRoom(r *reader, host *members.KnownMember, who, name string) {
	owner := l.listed["host "+who].name
	if host != nil {
		owner = nameLike(host, name)
	}
	if l.help < 0 || namesRoom(r.row.Cells[l.help]) || !mayBeOnePerson(owner, name) {
		return
	}
	if r.answerer, r.wholeAnswer = who, true; host != nil {
		l.noRoom[host.ID] = Remark{r.row.Line, fmt.Sprintf("%s has not offered a room in this answer, but their room is still listed. "+
			"Ask them, and pause the listing if the room is no longer available.", name)}
	}
}

func (l *hostList) warnOfSameAddress(r *reader, row listedRoom, address string) {
	key := "address " + written.Fold(address)
	switch other, ok := l.listed[key]; {
	case address == "":
	case !ok:
		l.listed[key] = row
	case other.who != row.who:
		r.warn("%s has the same address as %s, on line %d. Settle has treated these as 2 rooms. "+
			"If there is only one room, stop offering the other one.", cmp.Or(row.name, "This host"), cmp.Or(other.name, "another host"), other.line)
	}
}

// warnOfMove points out a new room whose host has one in another district, because they may have moved house.
func (l *hostList) warnOfMove(c *imports.ImportRoom, row listedRoom) {
	if !c.New || c.Words.Title != "" {
		return
	}
	other := l.listed["host "+row.who].outcode
	if i := slices.IndexFunc(l.rooms, func(r rooms.RoomRow) bool {
		return !c.Owner.IsZero() && (r.Owner == c.Owner || r.Host == c.Owner) && r.State != core.RoomRetired && r.Outcode != row.outcode
	}); i >= 0 {
		other = l.rooms[i].Outcode
	}
	if other != row.outcode {
		l.remarks = append(l.remarks, Remark{row.line, fmt.Sprintf("%s also has a room in %s. Settle has treated the one in %s as a second room. "+
			"If they have moved house, stop offering the old room.", cmp.Or(row.name, "This host"), other, row.outcode)})
	}
}

// doubts returns the remarks that depend on the whole list.
func (l *hostList) doubts() []Remark {
	for _, room := range l.rooms {
		if remark, ok := l.noRoom[room.Owner]; ok && room.State == core.RoomLive && room.Host.IsZero() {
			l.remarks = append(l.remarks, remark)
		}
	}
	return l.remarks
}

// filledIn returns a cell's text, unless it is what people type to get past a required question, such as "N/A".
func (r *reader) filledIn(field string) string {
	if text := r.text(field); strings.ContainsAny(text, "0123456789") || !saysNothing(text) {
		return text
	}
	return ""
}

// refuseOthersEmail refuses a row that gives another person's email address, so that its room or offer does not become theirs.
func (r *reader) refuseOthersEmail(name, email string, members *memberIndex, expected map[string]imports.ImportPerson) bool {
	owner := expected[strings.ToLower(email)].Name
	if m := members.withEmail(email); m != nil {
		owner = nameLike(m, name)
	}
	if owner == "" || wordsOf(name) == "" || mayBeOnePerson(owner, name) {
		return false
	}
	r.fail("email", othersEmail, spreadsheet.Short(owner), spreadsheet.Short(name))
	return true
}

// numbersRows reports whether the references only number the answers to a form. Another form has the same numbers.
func (r *Reading) numbersRows(t *Table) bool { return r.rows || t.isFormExport() }

func (r *reader) hostName() string {
	if name := strings.TrimSpace(r.text("host:given") + " " + r.text("host:family")); name != "" {
		return name
	}
	given, family := written.Person(r.text("host"))
	return strings.TrimSpace(given + " " + family)
}

// recognise finds the host's stored room: by title, then by postcode, then as it was imported before hosts were read.
func (l *hostList) recognise(c imports.ImportRoom, row listedRoom, email string, formerRefs, formerTitles []string) imports.ImportRoom {
	if !c.Room.IsZero() { // by its private title
		return c
	}
	name := row.name
	owned := ownedBy(c, name, email)
	theirs := func(r rooms.RoomRow) bool {
		return owned(r) && (l.isForm() || !namesAnotherHouse(r.PrivateTitle, c.PrivateTitle))
	}
	titled := func(r rooms.RoomRow, title string) bool { return written.Fold(r.Title) == written.Fold(title) }
	otherNumber := func(r rooms.RoomRow) bool {
		return c.Words.Title == "" && c.Number != "" && r.Ref != "" && r.Ref != c.Reference
	}
	for _, is := range []func(rooms.RoomRow) bool{
		func(r rooms.RoomRow) bool { return theirs(r) && titled(r, c.Title()) },
		func(r rooms.RoomRow) bool {
			return theirs(r) && r.Outcode == c.Facts.Outcode &&
				(c.Words.Title == "" && slices.Contains(formerRefs, r.Ref) || slices.Contains(formerTitles, r.Title))
		},
		func(r rooms.RoomRow) bool { // it has been given a title, perhaps to tell it from a second room
			return theirs(r) && r.Outcode == c.Facts.Outcode && c.Words.Title == "" && !otherNumber(r) && l.wasListedAs(r.Room, r.Outcode, c.Title())
		},
		func(r rooms.RoomRow) bool {
			return theirs(r) && r.Outcode == c.Facts.Outcode && (c.Words.Title == "" || !r.Host.IsZero()) && !otherNumber(r)
		},
		func(r rooms.RoomRow) bool { // its title or postcode has been changed in Settle
			return theirs(r) && !otherNumber(r) && l.wasListedAs(r.Room, c.Facts.Outcode, c.Words.Title)
		},
		func(r rooms.RoomRow) bool {
			return r.Pending && r.Host.IsZero() && r.Owner.IsZero() && r.Email == "" && r.Lacks.Address && r.Supply == core.SupplyHome &&
				r.HostOrg == c.Facts.HostOrg && r.Outcode == c.Facts.Outcode && r.Week == c.Week &&
				(r.Ref == c.Reference || slices.Contains(formerRefs, r.Ref)) && (titled(r, c.Title()) || titled(r, name))
		},
	} {
		if i := slices.IndexFunc(l.rooms, is); i >= 0 {
			if c.Room = l.rooms[i].Room; titled(l.rooms[i], name) {
				c.Words.Title = c.Title()
			}
			l.rooms = slices.Delete(l.rooms, i, i+1)
			return c
		}
	}
	c.New = true
	return c
}
