package sqlite

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// These implement [payment.Records]. A table that is named as main.booking is read without the user's mask.

// kindsOf lists the kinds of some facts, for SQL.
func kindsOf(facts ...core.Fact) string {
	kinds := make([]string, len(facts))
	for i, f := range facts {
		kinds[i] = f.Kind()
	}
	return list(kinds)
}

func (l *lookups) StatementsOf(kinds ...core.Fact) []*core.Entry {
	return l.entries("id IN (SELECT entry FROM statement WHERE kind IN list(?))", kindsOf(kinds...))
}

func (l *lookups) StatementsNaming(kind core.Fact, booking core.ID) []*core.Entry {
	return l.entries("id IN ("+statementsNaming+")", kind.Kind(), booking)
}

func (l *lookups) TermsAround(booking core.ID, kinds ...core.Fact) []*core.Entry {
	return l.entries("id IN (SELECT entry FROM statement WHERE kind IN list(?) UNION ALL "+statementsNaming+")",
		kindsOf(kinds...), core.PaymentSet{}.Kind(), booking)
}

func (l *lookups) WithoutOthersTerms(all []*core.Entry) []*core.Entry {
	own, err := l.a.onlyOwnPayments(l.ctx, all)
	l.Keep(err)
	return own
}

func (l *lookups) WhenPaid(org string) string {
	words, err := l.a.paragraphs(l.ctx, org)
	l.Keep(err)
	found := words.For(org, command.TopicWhenPaid, command.English)
	if found == nil {
		return ""
	}
	return strings.TrimRight(notice.CleanText(found[0].Text), ".!") + "."
}

func (l *lookups) HasTermsToSend(begunBy core.Date) bool {
	return l.exists(`SELECT 1 WHERE EXISTS (SELECT 1 FROM statement WHERE kind = :exported)
		OR EXISTS (SELECT 1 FROM statement WHERE kind IN list(:terms))
			AND EXISTS (SELECT 1 FROM main.booking WHERE starts <= :day OR arrived_on BETWEEN 1 AND :day)`,
		params{
			"exported": core.RentExported{}.Kind(),
			"terms":    kindsOf(core.PaymentDefaultSet{}, core.GuestPayerSet{}, core.PaymentSet{}),
			"day":      begunBy,
		})
}

func (l *lookups) HasStaysWithRent(orgs []string, begunBy core.Date) bool {
	return l.exists(`SELECT 1 FROM booking WHERE guest_org IN list(:trusts) AND week > 0
		AND (arrived_on BETWEEN 1 AND :day AND left_on <> arrived_on OR state = {booking: confirmed} AND starts <= :day) LIMIT 1`,
		params{"trusts": list(orgs), "day": begunBy})
}

func (l *lookups) BookingsOfSameGuests(bookings ...core.ID) []payment.Booking {
	return l.paidBookings(`b.booking IN (SELECT other.booking FROM booking this
		CROSS JOIN booking_person guest ON guest.booking = this.booking
		CROSS JOIN booking_person other ON other.arrival = guest.arrival
		WHERE this.id IN ids(:bookings))`, params{"bookings": list(bookings)})
}

func (l *lookups) BookingsOfGuests(guests []core.ID, orgs []string) []payment.Booking {
	return l.paidBookings("p.arrival IN ids(:guests) AND b.guest_org IN list(:trusts)", params{"guests": list(guests), "trusts": list(orgs)})
}

func (l *lookups) BookingsAt(orgs []string, host core.ID) []payment.Booking {
	return l.paidBookings(bookingsAt(orgs, host))
}

func (l *lookups) EachRoomAt(orgs []string, host core.ID, take func(*core.Room)) {
	condition, values := bookingsAt(orgs, host)
	l.Keep(l.a.eachBookedRoom(l.ctx, " WHERE y.room IN (SELECT b.room FROM main.booking b WHERE "+condition+")", values.Args(), nil, take))
}

func bookingsAt(orgs []string, host core.ID) (condition string, _ params) {
	condition = "b.guest_org IN list(:trusts)"
	if !host.IsZero() {
		condition += ` AND b.booking IN (SELECT other.booking FROM main.room r CROSS JOIN main.booking own ON own.room = r.room
			CROSS JOIN main.booking_person guest ON guest.booking = own.booking
			CROSS JOIN main.booking_person other ON other.arrival = guest.arrival
			WHERE r.host = :host OR r.owner = :host OR r.room = record(:host))`
	}
	return condition, params{"trusts": list(orgs), "host": host}
}

// paidBookings returns the matching bookings b, with their people p.
func (l *lookups) paidBookings(condition string, values params) (all []payment.Booking) {
	const awaitedLanding = `iif(b.arrived_on = 0 AND b.state = {booking: confirmed}, (SELECT v.at FROM aggregate g
		CROSS JOIN arrival v ON v.arrival = g.id WHERE g.subject = p.arrival AND v.airport <> ''), 0)`
	var (
		row   payment.Booking
		guest core.GuestLeft
		lands core.Instant
	)
	columns := []column{
		{"b.id", &row.Booking},
		{"b.guest_org", &row.GuestOrg},
		{"b.arrival", &row.Arrival},
		{"iif(b.state = {booking: accepted} AND b.deadline < :now, {booking: expired}, b.state)", &row.State},
		{"b.deadline", &row.Deadline},
		{"b.starts", &row.Dates.From},
		{"b.ends", &row.Dates.To},
		{"b.arrived_on", &row.ArrivedOn},
		{"b.left_on", &row.LeftOn},
		{"b.week", &row.Week},
		{"p.arrival", &guest.Arrival},
		{"ifnull(p.left_on, -1)", &guest.On},
		{awaitedLanding, &lands},
	}
	values["now"] = l.a.now
	from := "FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE " + condition + " ORDER BY b.booking, p.place"

	l.Keep(eachRow(l.ctx, l.a, columns, from, values.Args(), func() error {
		if len(all) == 0 || all[len(all)-1].Booking != row.Booking {
			row.Lands = 0
			if !lands.IsZero() {
				row.Lands = lands.Date()
			}
			all = append(all, row)
		}
		b := &all[len(all)-1]
		b.Everyone = append(b.Everyone, guest.Arrival)
		if guest.On >= 0 {
			b.Left = append(b.Left, guest)
		}
		return nil
	}))
	return all
}

func (l *lookups) PayeesAt(orgs []string) []payment.BookedRoom {
	columns := func(b *payment.BookedRoom) []column {
		return []column{
			{"b.id", &b.Booking},
			{"r.rehosted", &b.HasFormerHost},
			{"r.id", &b.Room.ID},
			{"r.home", &b.Room.Facts.Home},
			{"r.host", &b.Room.Facts.Host},
			{"r.owner", &b.Room.Owner},
			{"r.host_org", &b.Room.Facts.HostOrg},
			{"r.supply", &b.Room.Facts.Supply},
		}
	}
	return selectRows(l, columns, "FROM main.booking b CROSS JOIN main.room r ON r.room = b.room WHERE b.guest_org IN list(?)", list(orgs))
}

func (l *lookups) Dues(bookings ...core.ID) map[core.ID][]core.Due {
	dues, err := l.a.dues(l.ctx, bookings...)
	l.Keep(err)
	return dues
}

func (l *lookups) LateLandings() map[core.ID]core.Instant {
	landings, err := l.a.lateLandings(l.ctx)
	l.Keep(err)
	return landings
}

func (l *lookups) IsMasked(agreement core.ID) bool { return l.a.mask.alters(agreement) }

// onceOwnedBy narrows to the booked rooms that were ever put in a member's name. The room's fold says when.
const onceOwnedBy = `owner IS NOT NULL AND EXISTS (SELECT 1 FROM main.booking b WHERE b.room = room.room)
	AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = room.room AND instr(e.body, ?1) AND instr(e.body, CAST('room.owner' AS BLOB)))`

func (l *lookups) RoomsEverOf(host core.ID) []core.ID {
	if l.a.sys.Persons[host] == nil {
		return l.ids("SELECT id FROM room WHERE room = record(?)", host)
	}
	return l.ids("SELECT id FROM room WHERE "+hostedBy+" OR "+onceOwnedBy, host)
}

func (l *lookups) StaysWith(host core.ID) []nights.Stay {
	stays, err := l.a.ledger(l.ctx, stayScope{host: &host})
	l.Keep(err)
	return stays
}

func (l *lookups) ListedName(home core.ID) string {
	var sealed string
	l.lookUp("SELECT sealed FROM room WHERE ifnull(home, id) = ? LIMIT 1", home, &sealed)
	if sealed == "" {
		return ""
	}
	fields, err := l.a.listingFields(l.ctx, sealed)
	l.Keep(err)
	return fields[core.FieldName]
}

func (l *lookups) ImportedStays() []nights.Stay {
	stays, err := l.a.importedStays(l.ctx, 0)
	l.Keep(err)
	return stays
}

func (l *lookups) MergedGuests() (all [][]core.ID) {
	kept := l.ids(`SELECT DISTINCT joined_to FROM main.arrival WHERE joined_to IS NOT NULL
		AND joined_to NOT IN (SELECT id FROM main.arrival WHERE joined_to IS NOT NULL)`)
	for _, guest := range kept {
		all = append(all, l.ids(`WITH RECURSIVE joined (id) AS (SELECT ? UNION
			SELECT v.id FROM joined r CROSS JOIN main.arrival v ON v.joined_to = r.id) SELECT id FROM joined`, guest))
	}
	return all
}

func (l *lookups) EntriesOf(records []core.ID) []*core.Entry {
	return l.entries("aggregate IN (SELECT id FROM aggregate WHERE subject IN ids(?))", list(records))
}

// keptNights saves decoding every imported stay for each booking in a list.
type keptNights struct {
	payment.OtherNights
	revision int64
}

func (l *lookups) KeptNights(org string, workOut func() payment.OtherNights) payment.OtherNights {
	kept, _ := l.a.s.guestNights.get(org)
	if l.a.revision != 0 && kept.revision == l.a.revision {
		return kept.OtherNights
	}
	kept = keptNights{workOut(), l.a.revision}
	if l.err == nil {
		l.a.s.guestNights.put(org, kept)
	}
	return kept.OtherNights
}
