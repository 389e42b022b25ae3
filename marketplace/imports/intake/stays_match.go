package intake

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// stayList works out which guests, rooms and earlier stays the rows of a list are about.
type stayList struct {
	rows    []*stayRow
	source  string
	today   core.Date
	options RoomOptions

	weekly rentRange // see weeklyAmounts

	plan      *Plan
	own       map[core.ID]bool // the finished stays that came from this list
	cancelled []*stayRow
	removals  []row
	continued bool              // the file is a newer copy of an earlier list, and not just the next month's
	named     map[string]person // the first guest with each name

	byPrivateTitle map[string][]core.ID // the rooms for which that is also the reference

	view     command.View // while matching
	payments []*core.Entry
	members  *memberIndex
	hosts    map[string][]*members.KnownMember // by wordsOf
	arrivals *arrivalIndex
	sealed   map[string]bool         // the organisations with arrivals whose names cannot be read here
	rooms    map[string][]core.ID    // by host's name, by title, and by both
	stays    map[string][]*knownStay // by the trace of each guest and place; by organisation if that is unreadable
	ids      map[string]core.ID      // of guests and places without a record, by trace or by name
	used     map[core.ID]bool
	numbered map[string]int
}

// knownStay is a stay that was imported earlier, or is on an earlier line.
type knownStay struct {
	*core.StayImported
	place    string   // its trace
	row      *stayRow // nil for an earlier import
	replaced bool     // by a row
}

// trace returns 24 bits of a hash: enough to find a stay again, while many possible names share it.
func (l *stayList) trace(text string) string {
	sum := sha256.Sum256([]byte(l.view.System().ID.String() + text))
	return hex.EncodeToString(sum[:3])
}

// newID depends only on what everyone may know of a stay, so two computers that import one list count it once.
func (l *stayList) newID(of string, f *core.StayImported) core.ID {
	facts := fmt.Sprintf("%s %s %s %d %d %d %d", of, f.Org, f.Outcode, f.Nights.From, f.Nights.To, f.Week, f.Total)
	for {
		l.numbered[facts]++
		if id := core.ImportKey(core.AggregateStatement, facts, fmt.Sprint(l.numbered[facts])); !l.used[id] {
			return id
		}
	}
}

// idFor returns the ID that tells a guest or place from the others in reports.
func (l *stayList) idFor(name string, f *core.StayImported) core.ID {
	if l.ids[name] = cmp.Or(l.ids[name], l.ids[l.trace(name)]); l.ids[name].IsZero() {
		l.ids[name] = l.newID("party", f)
	}
	return l.ids[name]
}

func (l *stayList) match(ctx context.Context, store Store) error {
	if err := l.readRecords(ctx, store); err != nil {
		return err
	}
	return inspect(ctx, store, func(v command.View) error {
		l.view, l.today = v, core.DateOf(v.Now())
		if err := l.readStays(); err != nil {
			return err
		}
		if err := l.readPayments(); err != nil {
			return err
		}
		rows := slices.DeleteFunc(slices.Clone(l.rows), func(r *stayRow) bool { return r.reason != "" })
		l.weekly = weeklyAmounts(rows)
		for _, r := range slices.Concat(l.cancelled, rows) {
			l.useOldTrust(r)
		}
		l.findEarlier(rows)
		l.continued = l.plan.memory.Seen() || slices.ContainsFunc(rows, func(r *stayRow) bool { return r.was != nil })
		for _, r := range slices.Concat(l.cancelled, rows) {
			if r.was == nil {
				l.correctStay(r)
			}
		}
		for _, r := range slices.Concat(l.cancelled, rows) {
			if err := l.matchRow(r); err != nil {
				return err
			}
		}
		l.dateGuests(slices.DeleteFunc(rows, func(r *stayRow) bool { return r.reason != "" }))
		return nil
	})
}

func (l *stayList) matchRow(r *stayRow) error {
	if err := l.findRoom(r); err != nil {
		return err
	}
	l.findGuests(r)
	if r.cancelled {
		l.correctBooking(r)
		return nil
	}
	l.checkAgreed(r)
	l.checkRentPeriod(r)
	if r.was == nil {
		l.correctBooking(r)
	}
	if err := l.correctRoom(r); err != nil {
		return err
	}
	l.choosePayer(r)
	l.complete(r)
	l.checkOverlaps(r)
	return nil
}

func (l *stayList) readRecords(ctx context.Context, store Store) (err error) {
	l.hosts, l.rooms = map[string][]*members.KnownMember{}, map[string][]core.ID{}
	l.byPrivateTitle = map[string][]core.ID{}
	l.sealed, l.used = map[string]bool{}, map[core.ID]bool{}
	if l.members, err = indexMembers(ctx, store); err != nil {
		return err
	}
	for key, members := range l.members.byName {
		_, name, _ := strings.Cut(key, " ")
		l.hosts[name] = append(l.hosts[name], members...)
	}
	known, err := store.KnownArrivals(ctx)
	l.arrivals = indexArrivals(known)
	for _, k := range known {
		l.used[k.Import], l.sealed[k.Org] = true, l.sealed[k.Org] || k.Sealed && !k.Closed
	}
	for offset := 0; err == nil; offset += batchRows {
		var page []rooms.RoomRow
		page, err = store.Rooms(ctx, rooms.RoomFilter{Offset: offset, Limit: batchRows})
		for _, r := range page {
			host, title, private := wordsOf(r.HostName), written.Fold(r.Title), written.Fold(r.PrivateTitle)
			if r.Ref == r.PrivateTitle && private != "" && r.State != core.RoomRetired {
				l.byPrivateTitle[private] = append(l.byPrivateTitle[private], r.Room)
			}
			keys := []string{host + "/", host + "/" + title, "/" + title, host + "/" + private, "/" + private}
			slices.Sort(keys)
			for _, key := range slices.Compact(keys) {
				if key != "/" && r.State != core.RoomRetired {
					l.rooms[key] = append(l.rooms[key], r.Room)
				}
			}
		}
		if len(page) < batchRows {
			break
		}
	}
	return err
}

func (l *stayList) readStays() error {
	l.stays, l.ids, l.numbered = map[string][]*knownStay{}, map[string]core.ID{}, map[string]int{}
	all, err := l.view.Statements(core.StayImported{}.Kind())
	l.own = map[core.ID]bool{}
	for _, s := range all {
		if f, ok := s.Fact.(*core.StayImported); ok && l.wrote(s.Ref) {
			l.own[f.Stay] = true
		}
	}
	for _, s := range bookings.ImportedStays(all) {
		opened, err := l.view.Opened(s.Ref)
		if err != nil {
			return err
		}
		k := &knownStay{StayImported: s.Fact.(*core.StayImported)}
		traces, ids := strings.Fields(opened[core.FieldReference]), append([]core.ID{k.Room}, k.People...)
		if l.used[k.Stay] = true; len(traces) != len(ids) {
			traces = slices.Repeat([]string{k.Org}, len(ids))
		}
		for i, id := range ids {
			exported := l.trace(k.Org + " " + wordsOf("Guest "+id.String()))
			l.stays[traces[i]], l.stays[exported] = append(l.stays[traces[i]], k), append(l.stays[exported], k)
			l.used[id], l.ids[traces[i]], k.place = true, id, traces[0]
		}
	}
	return err
}

// findEarlier gives each row the imported stay that it repeats or corrects. The closest matches are made first.
func (l *stayList) findEarlier(rows []*stayRow) {
	for _, same := range []struct{ nights, place bool }{{true, true}, {true, false}, {false, true}} {
		for _, r := range rows {
			for _, k := range l.stays[l.trace(r.names[0])] {
				if r.was == nil && !k.replaced && k.Org == r.Stay.Org && k.Nights.Overlaps(r.Stay.Nights) && r.Stay.Nights.To <= l.today &&
					(!same.nights || k.Nights == r.Stay.Nights) && (!same.place || r.where == "" || k.place == l.trace(r.where)) {
					r.was, k.replaced = k, true
				}
			}
		}
	}
}

// findRoom sets the row's host and listing, if Settle has exactly one that fits.
func (l *stayList) findRoom(r *stayRow) error {
	f, host, email := &r.Stay, wordsOf(r.answer("host_name")), r.answer("host_email")
	member, named := l.members.withEmail(email), l.hostsAt(host, f.HostOrg)
	if member == nil && len(named) == 1 {
		hasOtherEmail := email != "" && len(named[0].Emails) > 0
		if !hasOtherEmail {
			member = named[0]
		}
	}
	isNamesake := member == nil && len(named) == 0 && len(l.hosts[host]) > 0
	if member != nil {
		f.Host, f.HostOrg, host = member.ID, cmp.Or(f.HostOrg, member.Org), wordsOf(member.Name)
	}
	ref := cmp.Or(r.answer("room_ref"), r.answer("room"))
	candidates := l.rooms[host+"/"+written.Fold(r.answer("room"))]
	if r.answer("room_ref") != "" {
		id, _ := core.ParseID(ref) // any other reference finds no room
		candidates = append([]core.ID{id}, l.byPrivateTitle[written.Fold(ref)]...)
	}
	if ref != "" {
		id, err := l.view.Imported(importKey(core.AggregateRoom, l.source, cmp.Or(f.HostOrg, f.Org), ref))
		if err != nil {
			return err
		}
		if !slices.Contains(candidates, id) {
			candidates = append(slices.Clip(candidates), id)
		}
	}
	var found []*core.Room
	for _, id := range candidates {
		switch room, err := l.view.Room(id); {
		case core.CodeOf(err) == core.NotFound:
		case err != nil:
			return err
		case f.Outcode != "" && f.Outcode != room.Facts.Outcode:
		case host+email == "" || room.HostPerson() == f.Host || r.answer("room_ref") != "" && room.HostPerson().IsZero():
			found = append(found, room)
		}
	}
	switch {
	case len(found) == 1:
		r.useRoom(found[0])
	case f.Nights.To > l.today && len(found) > 1:
		r.fail("room", "%d rooms match “%s”. Add a “Room” column with the room’s title or reference.", len(found), spreadsheet.Short(r.Place))
	case f.Nights.To > l.today && isNamesake:
		r.fail("host_trust", "This stay has not finished, so it needs a listed room. The member called “%s” is at another trust. "+
			"If they are the host, correct the host’s trust or add their email address. Otherwise import the host and room first.",
			spreadsheet.Short(r.text("host_name")))
	case f.Nights.To > l.today:
		r.fail("room", "This stay has not finished, so it needs a listed room. Settle cannot find one for “%s”. "+
			"Check the host, room and postcode, or import the hosts and rooms first.%s", spreadsheet.Short(r.Place), l.likelyHost(r.text("host_name")))
	case isNamesake:
		r.warn("The member called “%s” is at another trust, so Settle counts the stay without a host’s name. "+
			"If they are the host, add their email address and import this list again.", spreadsheet.Short(r.text("host_name")))
	case member == nil && len(named) > 0:
		r.warn("Settle cannot tell which member “%s” is, so the stay has no host. Add or check the host’s email address.", spreadsheet.Short(r.Place))
	case member == nil && host != "":
		r.warn("The host “%s” is not a member, so Settle counts the stay without their name. "+
			"To keep the name, import your hosts and then import this list again.%s",
			spreadsheet.Short(r.text("host_name")), l.likelyHost(r.text("host_name")))
	}
	return nil
}

// hostsAt returns the members with a name who belong to a trust, or have a room there. An empty trust stands for any.
func (l *stayList) hostsAt(name, trust string) []*members.KnownMember {
	if trust == "" {
		return l.hosts[name]
	}
	isTrust := func(org string) bool {
		successor, _ := l.options.Trust(org) // of a trust that has merged
		return org == trust || successor == trust
	}
	return slices.DeleteFunc(slices.Clone(l.hosts[name]), func(m *members.KnownMember) bool {
		hasRoomThere := slices.ContainsFunc(l.rooms[name+"/"], func(id core.ID) bool {
			room, err := l.view.Room(id)
			return err == nil && room.HostPerson() == m.ID && isTrust(room.Facts.HostOrg)
		})
		return !isTrust(m.Org) && !hasRoomThere
	})
}

func (r *stayRow) useRoom(room *core.Room) {
	f := &r.Stay
	f.Room, f.Host, f.HostOrg = room.ID, cmp.Or(room.HostPerson(), f.Host), cmp.Or(f.HostOrg, room.Facts.HostOrg)
	if f.Outcode = room.Facts.Outcode; r.text("rental_area") == "" || f.Area == "" {
		f.Area = room.Facts.Area
	}
	r.bookings, r.listedRent = room.Bookings, room.Week
	for _, b := range room.Bookings {
		if b.State.Open() && b.Dates.To == f.Nights.To {
			r.booking = b.ID
		}
	}
}

// complete fills what the row does not say from the earlier import, and only then with defaults.
func (l *stayList) complete(r *stayRow) {
	f, was, sys := &r.Stay, &core.StayImported{}, l.view.System()
	if r.Traces = l.trace(r.where); r.was != nil {
		if was = r.was.StayImported; r.where == "" || r.Traces == r.was.place || r.answer("room_ref") == was.Room.String() {
			f.Room, f.Host, r.Traces = cmp.Or(f.Room, was.Room), cmp.Or(f.Host, was.Host), r.was.place
		}
		if len(was.People) == len(r.Guests) && !r.renamed {
			f.People = was.People
		}
	}
	for _, name := range r.names {
		r.Traces += " " + l.trace(name)
	}
	f.Outcode, f.Area, f.Included = cmp.Or(f.Outcode, was.Outcode), cmp.Or(f.Area, was.Area), cmp.Or(f.Included, was.Included)
	if a, err := l.view.Arrival(r.Guests[0].Arrival); err == nil {
		f.Group = cmp.Or(f.Group, was.Group, a.Facts.Group)
	}
	f.Group, f.HostOrg = cmp.Or(f.Group, was.Group, assets.OtherStaff), cmp.Or(f.HostOrg, was.HostOrg, f.Org)
	if f.Nights.To > l.today {
		return
	}
	place := l.idFor(r.where, f) // even if this row has its room, because later IDs depend on the numbering
	f.Group, f.Room = core.PlainGroup(f.Group), cmp.Or(f.Room, place)
	if f.Stay = was.Stay; r.was == nil {
		f.Stay = l.newID("stay", f)
	}
	counted := imports.CountedStay(f, sys, l.today)
	if r.was != nil && !reflect.DeepEqual(f, was) {
		old, what := imports.CountedStay(was, sys, l.today), "The details of the guests, host or room change."
		if old.Paid != counted.Paid || old.Rent() != counted.Rent() {
			what = fmt.Sprintf("The stay was %s, for %s. It is now %s, for %s.", old.Paid, old.Rent(), counted.Paid, counted.Rent())
		}
		r.change = Change{Line: r.row.Line, Subject: f.Stay, Name: r.fullName(), What: []string{what}}
	}
	if counted.AvgWeek == 0 {
		r.warn("Settle has no average rent for this place and time, so reports will not show a saving for this stay.")
	}
	if r.Guests[0].Arrival.IsZero() && f.Nights.To+core.Date(sys.Retention(f.Org)) < l.today {
		r.warn("This stay ended more than %d days ago, so Settle counts it without keeping the guest’s name.", sys.Retention(f.Org))
	}
}

// checkOverlaps rejects a row that would count a night twice, and points out one that might.
func (l *stayList) checkOverlaps(r *stayRow) {
	f, traces := &r.Stay, strings.Fields(r.Traces)
	if slices.ContainsFunc(l.stays[f.Org], func(k *knownStay) bool { return k.Nights.From == f.Nights.From && !k.replaced }) {
		r.fail("name", "A stay with this first night has already been imported, and this computer cannot check whose it is. "+
			"Ask the person who imported it, or a lead at %s, to import this list.", command.OrgLabel(f.Org))
	}
	for i, trace := range slices.Backward(traces) { // the guests, then the place
		if i == 0 && r.where == "" {
			break
		}
		at := slices.IndexFunc(l.stays[trace], func(k *knownStay) bool {
			return !k.replaced && k.Nights.Overlaps(f.Nights) &&
				(k.row == nil || i == 0 && k.row.where == r.where || i > 0 && k.row.hasGuest(r.Guests[i-1].Key))
		})
		if at < 0 {
			continue
		}
		k, other := l.stays[trace][at], "in a list that was imported earlier"
		if k.row != nil {
			other = fmt.Sprint("on line ", k.row.row.Line)
		}
		switch {
		case i > 0 && (k.place == traces[0] || min(k.Nights.To, f.Nights.To) > l.today):
			r.fail("from", "This guest already has some of these nights %s. Correct the dates or remove one of the rows.", other)
		case i > 0:
			r.warn("A guest with this name stayed somewhere else on some of these nights, %s. Settle counts both stays. Check the dates.", other)
		case r.ofRoom || f.Nights.To > l.today:
			r.fail("from", "Another guest has this room on some of these nights, %s. Correct the dates. "+
				"If they shared the room, put both names in one row, with “&” between them.", other)
		default:
			r.warn("This host had another guest on some of these nights, %s. Settle counts them as 2 rooms. "+
				"If they shared a room, put both names in one row, with “&” between them.", other)
		}
	}
	for _, trace := range traces {
		if r.reason == "" {
			l.stays[trace] = append(l.stays[trace], &knownStay{StayImported: f, place: traces[0], row: r})
		}
	}
}

func (r *stayRow) hasGuest(key core.ID) bool {
	return slices.ContainsFunc(r.Guests, func(g imports.StayGuest) bool { return g.Key == key })
}

// dateGuests sets the dates for new records: all of a guest's bookings, or else their latest finished stay.
func (l *stayList) dateGuests(rows []*stayRow) {
	booked, latest := map[core.ID]core.Range{}, map[core.ID]core.Range{}
	for _, r := range rows {
		for _, g := range r.Guests {
			if nights := r.Stay.Nights; nights.To > l.today {
				all := cmp.Or(booked[g.Key], nights)
				booked[g.Key] = core.Range{From: min(all.From, nights.From), To: max(all.To, nights.To)}
			} else if nights.To > latest[g.Key].To {
				latest[g.Key] = nights
			}
		}
	}
	for _, r := range rows {
		for i, g := range r.Guests {
			if r.Guests[i].Nights = latest[g.Key]; r.Stay.Nights.To > l.today {
				r.Guests[i].Nights = booked[g.Key]
			}
		}
	}
}
