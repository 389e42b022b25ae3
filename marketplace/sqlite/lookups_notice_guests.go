package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
)

// These implement the part of [notice.Records] that is about guests and their plans.

// guestColumns reads the arrival v, which may be missing. id selects its ID all the same.
func guestColumns(id string, g *notice.GuestRow) []column {
	return []column{
		{id, &g.Arrival},
		{"v.arrival IS NOT NULL", &g.HasRecord},
		{"v.closed", &g.Closed},
		{"v.org", &g.Org},
		{"v.lead", &g.Lead},
		{"v.at", &g.Lands},
		{"v.airport", &g.Airport},
		{"v.lands_since", &g.LandsSince},
		{"v.airport_since", &g.AirportSince},
	}
}

func (l *lookups) PartyOf(booking core.ID) []notice.GuestRow {
	columns := func(g *notice.GuestRow) []column { return guestColumns("p.arrival", g) }
	return selectRows(l, columns, `FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, booking)
}

func (l *lookups) Guest(guest core.ID) (g notice.GuestRow) {
	var last int64
	columns := append(guestColumns("v.id", &g), column{"v.last_entry", &last})
	_, err := oneRow(l.ctx, l.a, columns, "FROM arrival v WHERE v.arrival = record(?)", []any{guest})
	l.Keep(err)
	g.Last = l.refOf(last)
	return g
}

func (l *lookups) ExpectedGuests(agreement core.ID) []notice.ExpectedGuest {
	type row struct {
		notice.ExpectedGuest
		place int
		last  int64
	}
	const herBookings = "SELECT 1 FROM booking_person x CROSS JOIN booking e ON e.booking = x.booking WHERE x.arrival = b.arrival"
	columns := func(g *row) []column {
		return []column{
			{"b.arrival", &g.Arrival},
			{namedLead, &g.Named},
			{"b.lead", &g.Asked},
			{"ifnull(v.org, b.guest_org)", &g.Org},
			{"EXISTS (" + herBookings + " AND e.room = b.room AND e.arrived_on > 0)", &g.HasStayedInRoom},
			{"EXISTS (" + herBookings + " AND (e.starts <= :today OR e.arrived_on > 0))", &g.HasBegunAStay},
			{"b.place", &g.place},
			{"v.last_entry", &g.last},
		}
	}
	rows := selectRows(l, columns, `FROM (
			SELECT p.arrival, p.place, k.lead, k.guest_org, k.room
				FROM booking k CROSS JOIN booking_person p ON p.booking = k.booking WHERE k.id = :agreement AND p.left_on IS NULL
			UNION ALL SELECT arrival, 0, lead, guest_org, NULL FROM pairing WHERE id = :agreement
		) b LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE v.closed = 0 OR b.arrival IN (SELECT id FROM colleague)`, params{"agreement": agreement, "today": l.a.today})
	slices.SortFunc(rows, func(x, y row) int { return x.place - y.place }) // SQLite is slow to sort so few

	all := make([]notice.ExpectedGuest, len(rows))
	for i, g := range rows {
		all[i] = g.ExpectedGuest
		all[i].Last = l.refOf(g.last)
	}
	return all
}

func (l *lookups) Personal(last core.Ref) map[core.Field]string {
	fields, err := l.a.personal(l.ctx, l.rowOf(last))
	l.Keep(err)
	return fields
}

func (l *lookups) ArrivalAsOf(guest core.ID, then core.Clock) *core.Arrival {
	was, err := l.a.arrivalAsOf(l.ctx, guest, then)
	l.Keep(err)
	return was
}

func (l *lookups) PlannedArrival(guest core.ID) *core.Arrival {
	arrival, _, err := plannedArrival(l.ctx, l.a, guest)
	l.Keep(err)
	return &arrival
}

func (l *lookups) PublicPlan(guest core.ID) *arrivals.GuestPlan {
	beds, err := l.a.bedsGiven(l.ctx, nil, []core.ID{guest})
	l.Keep(err)
	return new(arrivals.PlanOf(arrivals.JourneyInput{Arrival: l.PlannedArrival(guest), Now: l.a.now, Beds: beds[guest]}))
}

func (l *lookups) OnlyStartsWork(guest core.ID, lands core.Instant) bool {
	mayBeInUK := core.MayLackTime(lands) && l.exists("SELECT 1 FROM arrival WHERE airport = '' AND arrival = record(?)", guest)
	if !mayBeInUK {
		return false
	}
	arrival := l.ArrivalAsOf(guest, 0)
	return arrival != nil && arrival.OnlyStartsWork()
}

func (l *lookups) IsHidden(guest core.ID) bool { return l.a.mask.hides(guest) }

func (l *lookups) IsStopped(room core.ID) bool {
	isStopped, err := l.a.isStopped(l.ctx, room)
	l.Keep(err)
	return isStopped
}

func (l *lookups) IsRuledOut(agreement, guest core.ID) bool {
	plan, err := l.a.recheck(l.ctx, guest)
	l.Keep(err)
	return plan != nil && plan.IsRuledOut(agreement)
}

func (l *lookups) FirstNight(booking core.ID, booked core.Range, lands core.Instant, then core.Clock) bookings.FirstNight {
	first, err := l.a.firstNight(l.ctx, booking, booked, lands, then)
	l.Keep(err)
	return first
}

func (l *lookups) Destination(pairing, guest core.ID) string {
	town, err := l.a.destination(l.ctx, pairing, guest)
	l.Keep(err)
	return town
}

func (l *lookups) RequestOf(agreement core.ID) core.Ref {
	var entry int64
	l.lookUp(requestEntry, agreement, &entry)
	return l.refOf(entry)
}

func (l *lookups) FillMeeting(r *volunteers.PairingRow) {
	l.Keep(l.a.fillMeeting(l.ctx, r, l.rowOf(l.RequestOf(r.Pairing))))
}

func (l *lookups) PairingDetails(pairing, guest core.ID) volunteers.PairingDetails {
	details, err := l.a.pairingDetails(l.ctx, pairing, guest)
	l.Keep(err)
	return details
}

func (l *lookups) OwnPlanCopy(agreement, guest core.ID) *core.PlanCopied {
	copied, err := l.a.ownPlanCopy(l.ctx, agreement, guest)
	l.Keep(err)
	if copied == nil {
		return nil
	}
	return &copied.PlanCopied
}

func (l *lookups) LeadsCopy(p *coming.Plan) (phone string, isCorrected bool) {
	fields, err := l.a.leadsCopy(l.ctx, p)
	l.Keep(err)
	return fields[core.FieldPhone], fields[fieldCorrects] != ""
}

func (l *lookups) SharedContact(about, of core.ID, source core.Ref) (_ map[core.Field]string, isWaiting bool) {
	fields, isWaiting, err := l.a.sharedContact(l.ctx, about, of, source)
	l.Keep(err)
	return fields, isWaiting
}

func (l *lookups) SharedAt(about, of core.ID, source core.Ref) core.Instant {
	return l.clock(`SELECT min(e.clock) FROM shared_contact c CROSS JOIN entry e ON e.id = c.entry
		WHERE c.person = ? AND c.about = ? AND c.source = ?`, of, about, core.SubjectOf(source)).Instant()
}
