package safety

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// cover is what a stop applies to. Each computer adds the addresses that it alone can read, and only a coordinator
// takes a home out (stop_neighbour.go).
type cover struct {
	person              core.ID
	duplicates          []core.ID // the person's merged records; never stored
	name                string    // the person's when it began, in case they are erased
	rooms, homes        []core.ID
	addresses, outcodes []string
	hidden              []core.ID // whom it is hidden from: the person, and the other hosts who live there

	sparedHomes map[core.ID]core.Instant // when each was taken out
	sparedHosts []core.ID
}

func (c *cover) fields() fields {
	return fields{
		fieldAct: actCover, fieldPerson: idLines(c.person), fieldRooms: idLines(c.rooms...), fieldHomes: idLines(c.homes...),
		fieldAddresses: strings.Join(c.addresses, "\n"), fieldOutcodes: strings.Join(c.outcodes, "\n"),
		fieldHidden: idLines(c.hidden...),
	}
}

func (c *cover) merge(f fields) {
	if c.subject().IsZero() {
		c.person = f.id(fieldPerson)
	}
	c.name = cmp.Or(c.name, f[core.FieldName])
	c.rooms, c.homes = with(c.rooms, f.ids(fieldRooms)...), with(c.homes, f.ids(fieldHomes)...)
	c.addresses, c.outcodes = with(c.addresses, f.lines(fieldAddresses)...), with(c.outcodes, f.lines(fieldOutcodes)...)
	c.hidden = with(with(c.hidden, c.person), f.ids(fieldHidden)...)
}

func (c *cover) size() int {
	return len(c.rooms) + len(c.homes) + len(c.addresses) + len(c.outcodes) + len(c.hidden)
}

func (c *cover) covers(r command.RoomPlace) bool {
	isTheirs := !r.Host.IsZero() && r.Host == c.person
	isOfTheirOtherRecord := slices.Contains(c.duplicates, r.Host)
	return isTheirs || isOfTheirOtherRecord || slices.Contains(c.homes, r.Home) || slices.Contains(c.rooms, r.ID)
}

func (c *cover) filter() command.RoomSet {
	return command.RoomSet{Hosts: with(c.duplicates, c.person), Homes: c.homes, IDs: c.rooms}
}

// coverFor returns what a stop on a member or a room would cover.
func (d *desk) coverFor(id core.ID) (cover, error) {
	if d.sys.Persons[id] != nil {
		return d.coverOfPerson(id), nil
	}
	r, err := d.Room(id)
	if !d.found(err) {
		return cover{}, notHere("person or room")
	}
	return d.coverOfRoom(r), nil
}

func (d *desk) coverOfPerson(person core.ID) cover {
	records := d.merges().Records(person)
	return d.withHousehold(cover{person: person, duplicates: ids(records...), hidden: ids(records...)})
}

// coverOfRoom covers a private host. In a hall it covers the one room, because the other residents are not affected.
func (d *desk) coverOfRoom(r *core.Room) cover {
	if host := r.HostPerson(); !host.IsZero() && r.Facts.Supply == core.SupplyHome {
		return d.coverOfPerson(host)
	}
	return d.withHousehold(cover{rooms: ids(r.ID), hidden: ids(r.HostPerson())})
}

// withHousehold returns a cover with its own homes, and those of any leads and coordinators who live there and so must
// not be readers. That takes few decryptions. A stop gets the other homes from the duties.
func (d *desk) withHousehold(c cover) cover {
	var staff []core.ID
	for _, r := range d.leadsAndCoordinators() {
		staff = append(staff, r.Person)
	}
	d.takeAll(&c, c.filter())
	if len(c.addresses) > 0 {
		d.takeAll(&c, command.RoomSet{Hosts: staff})
	}
	return c
}

// widened returns a cover with every home at its addresses, as far as this computer can read them.
func (d *desk) widened(c cover) cover {
	d.takeAll(&c, c.filter())
	if len(c.addresses) > 0 {
		d.takeAll(&c, command.RoomSet{Outcodes: c.outcodes})
	}
	return c
}

func (d *desk) takeAll(c *cover, filter command.RoomSet) {
	for _, r := range d.rooms(filter) {
		d.takeIn(c, r)
	}
}

// takeIn adds a private room's home to a cover, if the room is covered already or is at one of its addresses.
func (d *desk) takeIn(c *cover, r command.RoomPlace) {
	covered := c.covers(r)
	isNearby := len(c.addresses) > 0 && slices.Contains(c.outcodes, r.Outcode)
	mayBeTheirHome := covered || isNearby
	if r.Supply != core.SupplyHome || !mayBeTheirHome {
		return
	}
	address := d.addressOf(r)
	isSame := rooms.MayBeSameAddress
	if spared, isSpared := c.sparedHomes[r.Home]; isSpared && !covered { // a coordinator has answered the doubt
		if !d.homeChangedSince(r.Home, spared) {
			return
		}
		isSame = rooms.IsSameAddress
	}
	if !covered && !slices.ContainsFunc(c.addresses, func(known string) bool { return matches(known, address, isSame) }) {
		return
	}
	c.homes, c.hidden = with(c.homes, r.Home), with(c.hidden, r.Host)
	c.addresses, c.outcodes = with(c.addresses, address), with(c.outcodes, r.Outcode, rooms.OutcodeIn(address))
}

// addressOf returns a room's address as a stop stores it. A lead may have it from the listing or from a host's acceptance.
func (d *desk) addressOf(r command.RoomPlace) string {
	address, known := d.addresses[r.ID]
	if known || r.Home.IsZero() {
		return address
	}
	if h, err := d.Home(r.Home); d.found(err) {
		address = d.open(h.Last)[core.FieldAddress]
	}
	if address == "" {
		address = d.addressSentFor(r.ID)
	}
	if d.addresses == nil {
		d.addresses = map[core.ID]string{}
	}
	d.addresses[r.ID] = inDistrict(address, r.Outcode)
	return d.addresses[r.ID]
}

func (d *desk) addressSentFor(room core.ID) string {
	r, err := d.Room(room)
	if !d.found(err) {
		return ""
	}
	for _, b := range slices.Backward(r.Bookings) {
		for _, ref := range with(nil, b.WayIn, b.Consent, b.Accepted) {
			if address := d.open(ref)[core.FieldAddress]; address != "" {
				return address
			}
		}
	}
	return ""
}

// inDistrict returns an address as a stop stores it: after its room's outcode, which the address itself may lack.
func inDistrict(address, outcode string) string {
	if address == "" {
		return ""
	}
	return strings.ToLower(outcode + " " + strings.ReplaceAll(address, "\n", ", "))
}

// matches compares 2 addresses from inDistrict. Those that version 0.12.0 stored have no punctuation or postcode.
func matches(a, b string, test func(a, b string) bool) bool {
	districtA, a, _ := strings.Cut(a, " ")
	districtB, b, _ := strings.Cut(b, " ")
	near := districtA == districtB || strings.EqualFold(cmp.Or(rooms.OutcodeIn(a), districtA), cmp.Or(rooms.OutcodeIn(b), districtB))
	return near && a != "" && b != "" && test(a, b)
}
