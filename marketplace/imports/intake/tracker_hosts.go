package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// trackedHost is a member, or someone whom the import will add.
type trackedHost struct {
	hostDetails
	names []hostName
	homes []homeAddress
	org   string

	member    *members.KnownMember // nil if she is new
	id        core.ID
	isStopped bool
	isRead    bool // a member's rooms have been looked up

	first    origin      // her first row; zero if the tracker does not name her
	listed   hostDetails // as the tracker has them
	inDoubt  bool        // she may be someone who is stopped
	listings []*roomListing
	rooms    []*trackedRoom
	stays    []*trackedStay
}

// hostFinder knows the members and the tracker's hosts by each word of their names, and by their contact details.
type hostFinder struct {
	tracker *Tracker
	view    command.View
	byKey   map[string][]*trackedHost
	byID    map[core.ID]*trackedHost
	stopped []*trackedHost
	found   map[hostDetails]hostMatch
	err     error
}

type hostMatch struct {
	host    *trackedHost
	refusal string
}

func (t *Tracker) newHostFinder(v command.View) (*hostFinder, error) {
	f := &hostFinder{
		tracker: t, view: v,
		byKey: map[string][]*trackedHost{}, byID: map[core.ID]*trackedHost{}, found: map[hostDetails]hostMatch{},
	}
	for _, m := range t.members.all {
		h := &trackedHost{member: m, id: m.ID, org: m.Org}
		h.hostDetails = hostDetails{name: m.Name, phone: m.Contact.Phone, email: m.Contact.Email}
		for _, name := range everyName(m) {
			h.names = append(h.names, hostNameOf(name))
		}
		clearance, err := command.OfferClearance(v, &core.Offer{Facts: core.OfferFacts{Volunteer: m.ID, Org: m.Org}})
		if err != nil {
			return nil, err
		}
		if h.isStopped = clearance.Stopped; h.isStopped {
			f.stopped = append(f.stopped, h)
		}
		f.byID[m.ID] = h
		f.index(h)
	}
	return f, nil
}

func (d hostDetails) keys(names ...hostName) []string {
	keys := []string{strings.ToLower(d.email), lastDigits(d.phone)}
	for _, name := range names {
		keys = append(keys, name.words...)
	}
	return slices.DeleteFunc(keys, func(key string) bool { return len(key) < 2 })
}

func (f *hostFinder) index(h *trackedHost) {
	for _, key := range h.keys(h.names...) {
		f.byKey[key] = appendOnce(f.byKey[key], h)
	}
}

// read looks up a member's rooms and addresses, once.
func (f *hostFinder) read(h *trackedHost) {
	if h.member == nil || h.isRead || f.err != nil {
		return
	}
	h.isRead = true
	h.rooms, f.err = storedRooms(f.view, h)
	for _, room := range h.rooms {
		h.homes = append(h.homes, room.home)
	}
}

func storedRooms(v command.View, h *trackedHost) ([]*trackedRoom, error) {
	ids, err := v.Index().RoomsOf(h.id)
	if err != nil {
		return nil, err
	}
	var all []*trackedRoom
	for _, id := range ids {
		room, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if room.State == core.RoomRetired && len(room.Bookings) == 0 || room.Reason == core.ReasonAddedByMistake {
			continue
		}
		address, err := rooms.AddressOf(v, room)
		if err != nil {
			return nil, err
		}
		words, err := room.Words(v.Text)
		if err != nil {
			return nil, err
		}
		opened, err := room.Opened(v.Opened)
		if err != nil {
			return nil, err
		}
		all = append(all, &trackedRoom{
			host: h, id: id, stored: room, name: opened[core.FieldReference], title: words[core.FieldTitle],
			home: addressIn(address).or(homeAddress{outcode: room.Facts.Outcode}), week: room.Week,
		})
	}
	return all, nil
}

// findHosts gives each stay its host. Full names go first, so that short ones have something to match.
func (t *Tracker) findHosts(v command.View) error {
	f, err := t.newHostFinder(v)
	if err != nil {
		return err
	}
	for _, sheet := range t.hostSheets {
		t.readHostSheet(sheet, f)
	}

	stays := slices.DeleteFunc(t.staysWithHosts(), func(s *trackedStay) bool { return s.refusal != "" })
	vagueness := func(s *trackedStay) int {
		name := hostNameOf(s.mention.name)
		switch {
		case len(name.words) == 0:
			return 2
		case name.isShort():
			return 1
		}
		return 0
	}
	slices.SortStableFunc(stays, func(a, b *trackedStay) int { return vagueness(a) - vagueness(b) })

	for _, s := range stays {
		match := f.bookedHost(s)
		if match.host == nil {
			match = f.find(s.mention, s.origin, s.prefix, s.org())
		}
		if s.host, s.refusal = match.host, match.refusal; s.host != nil {
			s.host.stays = append(s.host.stays, s)
		}
	}
	for _, room := range t.emptyRooms {
		o := room.listing.origin
		if match := f.find(room.host, o, mainStay, t.answers.Org); match.host != nil {
			t.listRoom(match.host, room.listing)
		} else {
			t.refused = append(t.refused, o.line(room.host.name, match.refusal))
		}
	}
	for _, h := range t.hosts {
		f.compareWithStops(h)
	}
	return f.err
}

// bookedHost spares a question that an earlier import has settled.
func (f *hostFinder) bookedHost(s *trackedStay) hostMatch {
	if s.booking == nil {
		return hostMatch{}
	}
	room, err := f.view.RoomOfBooking(s.booking.ID)
	if err != nil {
		f.err = cmp.Or(f.err, err)
		return hostMatch{}
	}
	member := f.tracker.members.byID[room.HostPerson()]
	if member == nil {
		return hostMatch{}
	}

	h := f.byID[member.ID]
	f.read(h)
	if l := h.likeness(s.mention); !l.isSame() && !l.isInDoubt() {
		return hostMatch{}
	}
	f.join(h, s.mention, s.origin)
	if _, isKnown := f.found[s.mention]; !isKnown && !hostNameOf(s.mention.name).isShort() {
		f.found[s.mention] = hostMatch{host: h}
	}
	return hostMatch{host: h}
}

// find decides once for each way in which the tracker describes a host.
func (f *hostFinder) find(d hostDetails, o origin, prefix, org string) hostMatch {
	match, isKnown := f.found[d]
	if !isKnown {
		match = f.decide(d, o, prefix, org)
		f.found[d] = match
	}
	if match.host != nil {
		f.join(match.host, d, o)
	}
	return match
}

// someoneElse answers [AskWhichHost] with a new host.
const someoneElse = "new"

func (f *hostFinder) decide(d hostDetails, o origin, prefix, org string) hostMatch {
	name := hostNameOf(d.name)
	if len(name.words) == 0 {
		return f.hostAt(d.home)
	}
	if !looksLikeAName(d.name) || len(d.name) > core.MaxName {
		return hostMatch{refusal: fmt.Sprintf("Settle cannot read “%s” as a host’s name. Enter only the name.", d.name)}
	}

	same, doubtful := f.candidates(d, name)
	if len(same) == 1 {
		return hostMatch{host: same[0]}
	}
	if choices := slices.Concat(same, doubtful); len(choices) > 0 {
		answer := f.askWhich(d, o, prefix, choices)
		if n, err := strconv.Atoi(answer); err == nil {
			return hostMatch{host: choices[n-1]}
		}
		if answer != someoneElse {
			return hostMatch{refusal: fmt.Sprintf("Settle cannot tell who the host “%s” is. Answer the question about them.", d.name)}
		}
	}

	if why := f.tracker.members.whyErased(d.name, org, d.email); why != "" {
		return hostMatch{refusal: "This stay " + why + "."}
	}
	h := &trackedHost{org: org, names: []hostName{name}}
	h.name = tidyHostName(d.name)
	return hostMatch{host: h}
}

// candidates returns who a host is, and who she may be. A name alone is not enough for a member who has never hosted,
// or is at another trust.
func (f *hostFinder) candidates(d hostDetails, name hostName) (same, doubtful []*trackedHost) {
	var all []*trackedHost
	for _, key := range d.keys(name) {
		all = append(all, f.byKey[key]...)
	}
	seen := map[*trackedHost]bool{}
	for _, h := range slices.Concat(all, f.stopped) {
		if seen[h] {
			continue
		}
		seen[h] = true
		if rough := h.likeness(d); !rough.resembles() && !h.isStopped {
			continue
		}

		f.read(h)
		l := h.likeness(d)
		hasNeverHosted := h.member != nil && !h.member.EverHeld(core.RoleHost) && len(h.rooms) == 0
		isStranger := hasNeverHosted || h.org != f.tracker.answers.Org && h.member != nil
		hasProof := l.contact == agrees || l.address == agrees
		switch {
		case isStranger && l.name == shortName && !hasProof && !h.isStopped:
		case l.isSame() && (hasProof || !isStranger):
			same = append(same, h)
		case l.isSame() || l.isInDoubt() || h.isStopped && l.resembles():
			doubtful = append(doubtful, h)
		}
	}

	// A short name means someone in the tracker, before it means a member who is not.
	inTracker := slices.DeleteFunc(slices.Clone(same), func(h *trackedHost) bool { return h.first.row == nil && !h.isStopped })
	if name.isShort() && len(inTracker) > 0 {
		same = inTracker
	}
	return same, doubtful
}

// hostAt finds the host of a stay that only gives an address.
func (f *hostFinder) hostAt(home homeAddress) hostMatch {
	there := slices.DeleteFunc(slices.Clone(f.tracker.hosts), func(h *trackedHost) bool {
		return h.likeness(hostDetails{home: home}).address != agrees
	})
	if len(there) != 1 {
		return hostMatch{refusal: "This stay has an address, but no host. Enter the host’s name."}
	}
	return hostMatch{host: there[0]}
}

func (f *hostFinder) askWhich(d hostDetails, o origin, prefix string, hosts []*trackedHost) string {
	q := TrackerQuestion{
		Field: o.field(prefix + AskWhichHost),
		Text:  fmt.Sprintf("Who is the host on %s: %s?", o, d.describe()),
	}
	for i, h := range hosts {
		known := h.hostDetails
		if len(h.homes) > 0 {
			known.home = h.homes[0]
		}
		label := known.describe()
		if h.isStopped {
			label += " (not available)"
		}
		q.Choices = append(q.Choices, Choice{strconv.Itoa(i + 1), label})
	}
	q.Choices = append(q.Choices, Choice{someoneElse, "Someone else"})
	return f.tracker.ask(q)
}

func (d hostDetails) describe() string {
	parts := []string{d.name, cmp.Or(d.home.String(), strings.TrimSpace(d.home.outcode+" "+d.home.inward)), cmp.Or(d.phone, d.email)}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

var startsWithTitle = regexp.MustCompile(`(?i)^(?:(?:mr|mrs|ms|miss|mx|dr|prof)\.?\s+(?:(?:&|and)\s+)?)+`)

// tidyHostName only keeps a title if there is no first name.
func tidyHostName(name string) string {
	name = strings.Join(strings.Fields(name), " ")
	if bare := startsWithTitle.ReplaceAllString(name, ""); !hostNameOf(bare).isShort() {
		return bare
	}
	return name
}

// join notes that a row is about a host. It only adds to the details of someone who is new.
func (f *hostFinder) join(h *trackedHost, d hostDetails, o origin) {
	if h.first.row == nil {
		h.first = o
		f.tracker.hosts = append(f.tracker.hosts, h)
	}
	h.listed.phone = cmp.Or(h.listed.phone, d.phone)
	h.listed.email = cmp.Or(h.listed.email, d.email)
	if h.member != nil {
		return
	}

	h.phone, h.email = h.listed.phone, h.listed.email
	if isOneCase := h.name == strings.ToUpper(h.name) || h.name == strings.ToLower(h.name); isOneCase && strings.EqualFold(tidyHostName(d.name), h.name) {
		h.name = tidyHostName(d.name)
	}
	isSameHome := func(known homeAddress) bool { return known.compare(d.home) != differs }
	if i := slices.IndexFunc(h.homes, isSameHome); i >= 0 {
		h.homes[i] = h.homes[i].or(d.home)
	} else if d.home != (homeAddress{}) {
		h.homes = append(h.homes, d.home)
	}
	f.index(h)
}

// compareWithStops holds back the approval of anyone who may be a stopped person, whatever the user has answered.
func (f *hostFinder) compareWithStops(h *trackedHost) {
	t := f.tracker
	if !t.awaitsChecks(h) {
		return
	}
	for _, stopped := range f.stopped {
		f.read(stopped)
		for _, home := range append(slices.Clip(h.homes), homeAddress{}) {
			details := hostDetails{name: h.name, phone: h.phone, email: h.email, home: home}
			h.inDoubt = h.inDoubt || stopped.likeness(details).resembles()
		}
	}
	// Only a whole name can be compared with that of someone who has been erased.
	for _, isStopped := range t.members.erased.stopped {
		h.inDoubt = h.inDoubt || isStopped && hostNameOf(h.name).isShort()
	}
	if h.inDoubt && !h.isStopped {
		t.remark(h.first, "“"+h.name+"” may be someone whose placements are stopped. Settle will not record their checks, "+
			"or confirm their future stays. Speak to a coordinator, and do not mention this to the host.")
	}
}

// isFromTracker reports whether this import or an earlier one adds a host.
func (t *Tracker) isFromTracker(h *trackedHost) bool {
	return h.member == nil || t.memory.KindOf(h.member.Added()) == reimport.Tracker
}

// awaitsChecks includes a host whom an import added before it was interrupted.
func (t *Tracker) awaitsChecks(h *trackedHost) bool {
	if h.member == nil {
		return true
	}
	hasBookings := slices.ContainsFunc(h.rooms, func(r *trackedRoom) bool { return r.stored != nil && len(r.stored.Bookings) > 0 })
	return t.isFromTracker(h) && !t.members.checked[h.id] && !hasBookings
}

// hostCommand returns nil if a member needs no change. A tracker only fills in the details of a host whom it added.
func (t *Tracker) hostCommand(h *trackedHost) command.Command {
	add := imports.ImportPerson{Person: h.id, Name: h.name, Org: h.org, Roles: core.RoleHost}
	if t.isFromTracker(h) {
		if h.member == nil || h.phone == "" {
			add.Phone = written.WithoutMistyped(h.listed.phone)
		}
		if h.member == nil || h.email == "" {
			add.Email = h.listed.email
		}
	}
	needsRole := h.member != nil && !h.member.EverHeld(core.RoleHost) && !h.isStopped
	if h.member != nil && !needsRole && add.Phone+add.Email == "" {
		return nil
	}
	return add
}

// readHostSheet adds a host and a room for each row.
func (t *Tracker) readHostSheet(sheet *trackerSheet, f *hostFinder) {
	t.assumeRentPeriods(sheet)
	screen, asRooms := newScreener(sheet.table, sheet.reading), sheet.asRooms(t.cellAnswers())
	for i := range sheet.table.Rows {
		o := origin{sheet, &sheet.table.Rows[i]}
		r := o.reader()
		details, roomName := readHostCell(cmp.Or(r.answer("host"), r.fullName()))
		if details.name == "" {
			continue
		}
		if mark, isLeftOut := screen.screen(o.row); isLeftOut {
			t.LeftOut = append(t.LeftOut, o.line(details.name, "This row "+mark+"."))
			continue
		}

		r.addHostColumns(mainStay, &details)
		listing := roomListing{origin: o, name: cmp.Or(placeIn(r.text("room")), roomName), home: details.home}
		listing.week, listing.included = r.rent("rent")
		listing.details = roomDetailsIn(newReader(sheet.table, asRooms, RoomColumns, o.row))
		match := hostMatch{refusal: r.reason}
		if r.reason == "" {
			match = f.find(details, o, mainStay, t.answers.Org)
		}
		if match.host == nil {
			t.refused = append(t.refused, o.line(details.name, match.refusal))
			continue
		}
		t.listRoom(match.host, listing)
	}
}
