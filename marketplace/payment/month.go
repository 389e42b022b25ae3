package payment

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// MonthSource is the queries that a month's amounts are read from.
type MonthSource interface {
	StaySource
	BooksSource
	WithView(ctx context.Context, read func(command.View) error) error
	Stays(ctx context.Context, f nights.Filter) ([]nights.Stay, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
}

// Charge is what a trust pays for some nights.
type Charge struct {
	Nights    int        // slept, and paid by or through the trust
	Owed      core.Pence // for these nights
	FromGuest core.Pence // the part of Owed that the guest pays to the trust
	Booked    core.Pence // not in Owed: nights that are still to come, or whose arrival is not recorded
}

func (a *Charge) add(b Charge) {
	a.Nights += b.Nights
	a.Owed += b.Owed
	a.FromGuest += b.FromGuest
	a.Booked += b.Booked
}

// Line is one stay in a month.
type Line struct {
	Charge
	Booking          core.ID
	Guest, Room      string
	Week             core.Pence
	First, Last      core.Date // of the nights in Owed
	ArrivalUnchecked bool      // the guest was due, and nobody has recorded that they came
	Disputed         bool      // see [bookings.DisputeOf]
}

// Host is the person or organisation that is paid, with their stays.
type Host struct {
	Charge
	Name, Org string
	Lines     []Line

	key Payee
}

// Month is what one trust owes its hosts for the nights of a calendar month.
type Month struct {
	Charge
	Org, Trust string
	Days       core.Range
	Hosts      []Host
	Unrecorded []Line // stays for which nobody has said who pays
	List       List   // what an export holds, which includes adjustments for earlier months
	Months     Months // all the trust's, as in [Books.Review]

	Additions []Addition // the stays that List leaves out until their arrivals are recorded, by guest
	Estimate  Estimate   // for all the trust's past months

	stays     []monthStay
	adjusted  []monthStay // of other months
	books     *Books
	audit     audit
	isCopy    bool
	imported  int  // finished stays from a list, which are never owed
	residence bool // see mayNotBeLandlord
	booked    []core.RentRow
	names     map[core.ID]names // by booking
}

// monthStay is what a month's line is made from.
type monthStay struct {
	terms   Stay
	booking *bookings.BookingDetail
	room    *rooms.RoomDetail
	slept   []nights.Stay
}

// names says whose a booking is.
type names struct {
	host        Host // without amounts or lines
	guest, room string
	sharers     sharers
	booking     *core.Booking // this and listing are nil until the booking reaches this computer
	listing     *core.Room
	switched    switchedNights
}

// enteredOn returns the first night that Settle knew of the stay, even if it has been reinstated since. It may be zero.
func (n names) enteredOn() core.Date {
	first := n.booking
	if first == nil || len(first.Trail) == 0 {
		return 0
	}
	for _, b := range slices.Backward(n.listing.Bookings) {
		if b.Corrected.ReinstatedAs == first.ID {
			first = b
		}
	}
	return guests.NightOf(first.Trail[0].At)
}

func namesOf(stay Stay, b *bookings.BookingDetail, room *rooms.RoomDetail) names {
	name := cmp.Or(room.Title, b.RoomTitle)
	if !room.RefIsTitle {
		name = roomName(name, room.Reference)
	}
	stay = stay.AsRecorded()
	all := sharersOf(stay, b)
	return names{hostOf(room, name), cmp.Or(all.during(allNights), b.Guest), name, all, &b.Fold, &room.Room, stay.switched()}
}

// ReadMonth works out what an organisation owes for the month of a day. Only its leads and coordinators may ask.
func ReadMonth(ctx context.Context, from MonthSource, org string, day, today core.Date) (*Month, error) {
	facts, err := from.PaymentFacts(ctx, org)
	if err != nil {
		return nil, err
	}
	if !facts.MayChange {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can see how much the "+
			"trust owes. Ask one of them.", command.OrgLabel(org))
	}
	m := &Month{Org: facts.Org, Trust: facts.OrgName, Days: monthOf(day), names: map[core.ID]names{}}
	books, err := from.PaymentBooks(ctx, m.Org)
	if err != nil {
		return nil, err
	}
	bookings, slept, err := m.readBookings(ctx, from, books)
	if err != nil {
		return nil, err
	}
	rooms := map[core.ID]rooms.RoomDetail{}
	stays := make([]monthStay, 0, len(bookings))
	for _, id := range bookings {
		b, err := from.BookingDetail(ctx, id)
		if err != nil {
			return nil, err
		}
		stay, err := readWith(ctx, from, facts, &b)
		if err != nil {
			return nil, err
		}
		room, read := rooms[b.Room]
		if !read {
			if room, err = from.RoomDetail(ctx, b.Room); err != nil {
				return nil, err
			}
			rooms[b.Room] = room
		}
		stays = append(stays, monthStay{stay, &b, &room, slept[id]})
	}
	m.addAll(stays, today)
	return m, m.readList(ctx, from, books)
}

func (m *Month) addAll(stays []monthStay, today core.Date) {
	m.stays = stays
	for _, s := range stays {
		m.add(s.terms, s.booking, s.room, s.slept, today)
	}
	slices.SortStableFunc(m.Hosts, func(a, b Host) int { return cmp.Compare(a.Name, b.Name) })
}

// readList compares the month with what has been exported.
func (m *Month) readList(ctx context.Context, from MonthSource, books *Books) error {
	m.compareWith(books)
	if err := m.readNames(ctx, from, m.List.Rows); err != nil {
		return err
	}
	if err := m.readAdditions(ctx, from); err != nil {
		return err
	}
	return from.WithView(ctx, m.readAudit)
}

// compareWith sets everything that comes from the books.
func (m *Month) compareWith(books *Books) {
	m.books, m.List = books, books.List(m.Days.From)
	m.Months, _, m.Estimate = books.ReviewWithEstimate()
	m.audit.elsewhere, m.audit.recorded = books.nightsInTwoStays(m.List.asBooked), m.Progress().Balances
	m.audit.otherMonths = m.Months.Where(func(each MonthProgress) bool { return each.First != m.Days.From }).Accounts()
}

// readNames adds the names for rows that adjust other months.
func (m *Month) readNames(ctx context.Context, from MonthSource, rows []core.RentRow) error {
	for _, r := range rows {
		if _, known := m.names[r.Booking]; known {
			continue
		}
		b, err := from.BookingDetail(ctx, r.Booking)
		if core.CodeOf(err) == core.NotFound {
			m.names[r.Booking] = names{host: Host{Name: "Booking not on this computer yet"}}
			continue
		} else if err != nil {
			return err
		}
		room, err := from.RoomDetail(ctx, b.Room)
		if err != nil {
			return err
		}
		stay, err := readWith(ctx, from, m.books.Facts, &b)
		if err != nil {
			return err
		}
		m.addAdjusted(monthStay{terms: stay, booking: &b, room: &room})
	}
	return nil
}

func (m *Month) addAdjusted(s monthStay) {
	m.adjusted, m.names[s.booking.Booking] = append(m.adjusted, s), namesOf(s.terms, s.booking, s.room)
}

// readBookings returns the organisation's bookings with nights in the month, and the nights slept in each.
func (m *Month) readBookings(
	ctx context.Context, from MonthSource, books *Books,
) (all []core.ID, slept map[core.ID][]nights.Stay, _ error) {
	only := "" // a trust with no predecessor need not decrypt the names of other trusts' guests
	if len(books.Orgs) == 1 {
		only = m.Org
	}
	stays, err := from.Stays(ctx, nights.Filter{WithMonth: m.Days.From, GuestOrg: only})
	if err != nil {
		return nil, nil, err
	}
	// The ledger leaves out past nights whose arrival nobody recorded.
	unchecked, err := from.Bookings(ctx, bookings.BookingFilter{
		From: m.Days.From, To: m.Days.To, GuestOrg: only, States: []core.BookingState{core.StateConfirmed},
	})
	if err != nil {
		return nil, nil, err
	}
	for _, b := range unchecked {
		if books.Hidden[b.Booking].IsZero() { // otherwise its arrival has been recorded since
			stays = append(stays, nights.Stay{Booking: b.Booking, GuestOrg: b.GuestOrg})
		}
	}
	slept, successors := map[core.ID][]nights.Stay{}, map[string]string{}
	for _, s := range stays {
		if successors[s.GuestOrg] == "" {
			facts, err := from.PaymentFacts(ctx, s.GuestOrg)
			if err != nil {
				return nil, nil, err
			}
			successors[s.GuestOrg] = facts.Org
		}
		if successors[s.GuestOrg] != m.Org {
			continue
		}
		if s.Imported != nil {
			if s.Paid.Overlaps(m.Days) {
				m.imported++
			}
			continue
		}
		if slept[s.Booking] == nil {
			all = append(all, s.Booking)
		}
		slept[s.Booking] = append(slept[s.Booking], s)
	}
	return all, slept, nil
}

func (m *Month) add(stay Stay, b *bookings.BookingDetail, room *rooms.RoomDetail, slept []nights.Stay, today core.Date) {
	if isOnlyHeld(&b.BookingRow) {
		return
	}
	who := namesOf(stay, b, room)
	m.names[b.Booking] = who
	line := Line{Booking: b.Booking, Guest: cmp.Or(who.sharers.during(m.Days), who.guest), Room: who.room, Week: b.Week}
	if stay.lacksPayer() {
		m.Unrecorded = append(m.Unrecorded, line)
	}
	if !stay.Recorded() {
		return
	}
	for _, s := range slept {
		rows := stay.AsRecorded().rows(s, s.Paid)
		for _, r := range rows {
			line.First, line.Last = cmp.Or(line.First, r.From), r.From+core.Date(r.Nights)-1
		}
		sum := total(rows)
		sum.Nights = roomNights(rows)
		line.add(sum)
	}
	if b.State.In(core.StateConfirmed, core.StateArrived) {
		booked := core.Range{From: max(b.Dates.From, stay.nights.From), To: b.Dates.To}
		if b.State == core.StateArrived {
			booked.From = max(booked.From, today)
		}
		for _, r := range stay.rows(stay.priced, booked.Clip(m.Days)) {
			line.Booked += r.Owed
			line.ArrivalUnchecked = line.ArrivalUnchecked || r.From < today
			m.booked = append(m.booked, r)
		}
	}
	line.Disputed = bookings.DisputeOf(&b.Fold) != nil
	if line.Charge != (Charge{}) {
		m.addLine(who.host, line)
		m.residence = m.residence || m.mayNotBeLandlord(&room.Room)
	}
}

// rows returns those of some nights for which the host gets the money from the trust, by payer and by rent.
func (s Stay) rows(priced nights.Stay, nights core.Range) (all []core.RentRow) {
	priced.Began = cmp.Or(priced.Began, nights.From)
	for _, by := range [...]route{byTrust, viaTrust} {
		for _, at := range s.paid(by, priced, nights) {
			all = append(all, core.RentRow{
				Booking: s.Booking, From: at.Nights.From, Nights: at.Nights.Nights(), Week: at.Week, Owed: at.Rent, FromGuest: by == viaTrust,
			})
		}
	}
	return all
}

func (m *Month) addLine(host Host, line Line) {
	i := slices.IndexFunc(m.Hosts, func(h Host) bool { return h.key == host.key })
	if i < 0 {
		i, m.Hosts = len(m.Hosts), append(m.Hosts, host)
	}
	m.Hosts[i].Lines = append(m.Hosts[i].Lines, line)
	m.Hosts[i].add(line.Charge)
	m.Charge.add(line.Charge)
}

// mayNotBeLandlord reports whether the payee is in doubt, because a residence is paid to the organisation that listed it.
func (m *Month) mayNotBeLandlord(room *core.Room) bool {
	ownRoom := room.Facts.Supply == core.SupplyTrust && room.Facts.HostOrg == m.Org
	return ownRoom || room.Facts.Supply == core.SupplyUniversity
}

func hostOf(room *rooms.RoomDetail, name string) Host {
	key := sentRow{}.payeeIn(&room.Room, command.Merges{})
	if room.Facts.Supply != core.SupplyHome {
		return Host{Name: room.HostOrgName, Org: room.HostOrgName, key: key}
	}
	return Host{Name: cmp.Or(room.HostName, "Host of "+name), Org: room.HostOrgName, key: key}
}

func roomName(title, reference string) string {
	if reference == "" {
		return title
	}
	return title + " (" + reference + ")"
}
