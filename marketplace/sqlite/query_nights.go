package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
)

// Nights implements [query.Queries]. The rules of the ledger are in [nights.Report].
func (s *Store) Nights(ctx context.Context, f nights.Filter) ([]nights.Row, error) {
	var rows []nights.Row
	err := s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		if (f.By&nights.ByArea != 0 || f.Area != "") && !a.seesAll(visibility.Areas) {
			return visibility.Areas.Refusal()
		}
		report, err := a.nightsReport(ctx, f)
		if err == nil {
			scope := stayScope{since: f.From, supply: f.By&nights.BySupply != 0 || f.Supply != "", away: true}
			err = a.eachStay(ctx, scope, report.Add)
		}
		rows = report.Rows()
		return err
	})
	return rows, err
}

// keptRecords pairs each merged record with the one that is in use. UNION ends a loop.
const keptRecords = `WITH RECURSIVE chain (merged, kept) AS (SELECT id, joined_to FROM arrival WHERE joined_to IS NOT NULL
		UNION SELECT c.merged, v.joined_to FROM chain c CROSS JOIN aggregate g ON g.subject = c.kept
			CROSS JOIN arrival v ON v.arrival = g.id WHERE v.joined_to IS NOT NULL)
	SELECT merged, kept FROM chain WHERE kept NOT IN (SELECT merged FROM chain)`

// nightsReport returns an empty report that counts a guest once, however many records she had.
func (a *asking) nightsReport(ctx context.Context, f nights.Filter) (*nights.Report, error) {
	report := nights.NewReport(f, a.sys)
	return report, a.each(ctx, keptRecords, nil, func(scan scanner) error {
		var merged, kept core.ID
		err := scan(&merged, &kept)
		report.CountAsOne(merged, kept)
		return err
	})
}

// Stays implements [query.Queries], in the order of their first nights. Anyone but a lead or coordinator gets only
// the stays in their own rooms.
func (s *Store) Stays(ctx context.Context, f nights.Filter) ([]nights.Stay, error) {
	var stays []nights.Stay
	err := s.ask(ctx, func(a *asking) error {
		scope := stayScope{since: f.From, supply: true, away: true, rentOnly: !f.WithMonth.IsZero()}
		if !a.seesAll(visibility.Stays) {
			scope.host = &a.me.Person
		}
		all, err := a.ledger(ctx, scope)
		if err != nil {
			return err
		}
		stays = nights.SelectStays(all, f, a.sys)
		slices.SortFunc(stays, func(x, y nights.Stay) int {
			return cmp.Or(cmp.Compare(firstNight(x), firstNight(y)), slices.Compare(x.Booking[:], y.Booking[:]))
		})
		if f.Unnamed && a.mask == nil { // describing also hides who stayed from someone who is kept from them
			return nil
		}
		return a.describeStays(ctx, stays)
	})
	return stays, err
}

// HostYears implements [query.Queries]. Only the host may see their income.
func (s *Store) HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error) {
	var years []nights.HostYear
	err := s.ask(ctx, func(a *asking) error {
		if person.IsZero() {
			person = a.me.Person
		}
		if p := a.sys.Persons[person]; person != a.me.Person && (p == nil || !a.actsFor(p.Org) || a.sys.Reachable(person)) {
			return core.Errorf(core.NotAllowed, "Only the host can see their income. "+
				"If they do not use Settle, a lead at their trust can print it for them.")
		}
		stays, err := a.ledger(ctx, stayScope{host: &person})
		if err != nil {
			return err
		}
		if err := a.describeStays(ctx, stays); err != nil {
			return err
		}
		src := a.lookups(ctx)
		if src.Rent().PlanFromLandings(stays); src.err != nil {
			return src.err
		}
		l := nights.Lettings{Stays: stays}
		err = a.fillLettings(ctx, &l, person)
		years = l.Years(a.today)
		return err
	})
	return years, err
}

// hostedBy selects the homes or rooms of the person in ?1, including those that leads manage for them.
const hostedBy = "host = ?1 OR owner = ?1 AND host IS NULL"

const staysHostedBy = " WHERE y.room IN (SELECT room FROM room WHERE " + hostedBy + ")"

// fillLettings adds a host's homes and rooms. It folds them, because projections hold no history.
func (a *asking) fillLettings(ctx context.Context, l *nights.Lettings, host core.ID) error {
	type record struct {
		id   core.ID
		kind core.AggregateKind
	}
	records, err := collect(ctx, a, "SELECT id, ?2 FROM home WHERE "+hostedBy+" UNION ALL SELECT id, ?3 FROM room WHERE "+hostedBy+" ORDER BY 1",
		[]any{host, core.AggregateHome, core.AggregateRoom},
		func(r *record) []any { return []any{&r.id, &r.kind} })
	if err != nil {
		return err
	}
	for _, r := range records {
		switch f, err := a.fold(ctx, r.id, r.kind); {
		case err != nil:
			return err
		case f.home != nil:
			l.Homes = append(l.Homes, f.home)
		case f.room != nil:
			l.Rooms = append(l.Rooms, f.room)
			for _, b := range f.room.Bookings {
				if b.ArrivalOverdue(a.today) && !a.mask.alters(b.ID) {
					l.Unrecorded = append(l.Unrecorded, core.Range{From: b.Dates.From, To: min(b.Dates.To, a.today)})
				}
			}
		}
	}
	return nil
}

// describeStays fills in the titles, and the guests' names or aliases.
func (a *asking) describeStays(ctx context.Context, stays []nights.Stay) error {
	for i := range stays {
		s := &stays[i]
		if s.Imported != nil {
			if err := a.describeImported(ctx, s); err != nil {
				return err
			}
			continue
		}
		var title, outcode string
		var began int64
		var arrival core.ID
		if _, err := one(ctx, a, "SELECT t.value, r.outcode, b.began_entry, b.arrival FROM booking b"+bookingJoin+" WHERE b.id = ?", []any{s.Booking},
			&title, &outcode, &began, &arrival); err != nil {
			return err
		}
		var err error
		s.Title = titleOf(title, outcode)
		if s.Guest, err = a.guest(ctx, began, arrival); err != nil {
			return err
		}
	}
	return nil
}

func firstNight(s nights.Stay) core.Date {
	if s.Paid.Nights() > 0 {
		return s.Paid.From
	}
	return s.Planned.From
}

// pageOf returns a page of a slice. A limit of 0 means no limit.
func pageOf[T any](all []T, limit, offset int) []T {
	all = all[min(max(offset, 0), len(all)):]
	if limit > 0 {
		all = all[:min(limit, len(all))]
	}
	return all
}

// stayScope narrows the ledger.
type stayScope struct {
	host  *core.ID  // only this person's
	since core.Date // stays that ended earlier may be left out
	held  bool      // so may rooms with no nights held between then and today

	supply   bool // imported stays need that of their rooms
	away     bool // see [nights.Stay.Away]
	rentOnly bool // it does not matter which nights were empty, and finding those takes time
}

// ledger returns the stays as of today, both booked and imported. Titles and guests are empty.
func (a *asking) ledger(ctx context.Context, scope stayScope) ([]nights.Stay, error) {
	var stays []nights.Stay
	err := a.eachStay(ctx, scope, func(s *nights.Stay) { stays = append(stays, *s) })
	return stays, err
}

// eachStay is like ledger, but calls take with one reused Stay. [nights.EachStay] decides which nights are slept and
// which are planned.
func (a *asking) eachStay(ctx context.Context, scope stayScope, take func(*nights.Stay)) error {
	imported, err := a.importedStays(ctx, scope.since)
	if err == nil && scope.supply {
		err = a.fillFromListings(ctx, imported)
	}
	if err != nil {
		return err
	}
	condition, args, landedSince := "", []any{}, core.MinDate
	if scope.host != nil {
		condition, args = staysHostedBy, []any{*scope.host}
		if imported, err = a.onlyHostedBy(ctx, *scope.host, imported); err != nil {
			return err
		}
	} else if scope.held {
		condition, args = " WHERE y.held_to > ? AND y.held_from <= ?", []any{scope.since, a.today}
		landedSince = scope.since // an earlier landing leaves none of these nights empty
	}
	for i := range imported {
		if err := a.setAsideUncapped(ctx, &imported[i]); err != nil {
			return err
		}
		take(&imported[i])
	}
	markAway, err := a.awayMarker(ctx, scope)
	if err != nil {
		return err
	}
	takeShown := func(s *nights.Stay) {
		if markAway(s); !a.mask.alters(s.Booking) { // its dates and rent would say where the guest is
			take(s)
		}
	}
	var dues map[core.ID][]core.Due
	if !scope.rentOnly {
		if dues, err = a.duesOfLateStays(ctx, landedSince); err != nil {
			return err
		}
	}
	return a.eachBookedRoom(ctx, condition, args, dues, func(r *core.Room) {
		nights.EachStay(a.sys, r, a.today, takeShown)
	})
}

// fillFromListings gives imported stays the supply and host of their rooms, where those are listed.
func (a *asking) fillFromListings(ctx context.Context, imported []nights.Stay) error {
	byRoom := map[core.ID][]*nights.Stay{}
	for i, s := range imported {
		byRoom[s.Room] = append(byRoom[s.Room], &imported[i])
	}
	rooms, err := storeIndex{ctx, a}.Rooms(command.RoomSet{IDs: slices.Collect(maps.Keys(byRoom))})
	for _, r := range rooms {
		for _, s := range byRoom[r.ID] {
			s.Supply, s.SupplyUnknown, s.Home, s.HostID = r.Supply, false, r.Home, cmp.Or(s.HostID, r.Host)
		}
	}
	return err
}

// setAsideUncapped treats an imported stay in an organisation's listed room like a booked one.
func (a *asking) setAsideUncapped(ctx context.Context, s *nights.Stay) error {
	if policy, ok := a.sys.CapByRef(s.Cap); !ok || !policy.HomesOnly {
		return nil
	}
	var room core.RoomFacts
	_, err := one(ctx, a, "SELECT supply, host FROM room WHERE room = record(?)", []any{s.Room}, &room.Supply, &room.Host)
	if room.OfOrganisation() {
		s.SetAsideUncapped(a.sys, s.Imported.Included)
	}
	return err
}

// eachBookedRoom reads the matching rows y into one reused Room, including the bookings that the user's mask hides.
func (a *asking) eachBookedRoom(ctx context.Context, condition string, args []any, dues map[core.ID][]core.Due, take func(*core.Room)) error {
	policies := make(map[int64]core.Ref, len(a.sys.Caps))
	for i := range a.sys.Caps {
		entry, err := entryRow(ctx, a.querier, a.sys.Caps[i].Ref)
		if err != nil {
			return err
		}
		policies[entry] = a.sys.Caps[i].Ref
	}
	var room core.Room
	u := unpacker{words: map[string]string{}}
	return a.each(ctx, "SELECT y.packed FROM stay y"+condition, args, func(scan scanner) error {
		var packed []byte
		if err := scan(&packed); err != nil {
			return err
		}
		var err error
		if room, err = u.room(packed, policies); err != nil {
			return err
		}
		u.update(a.now, dues)
		take(&room)
		return nil
	})
}

// FixBlocks returns [nights.BlockEnds] for the whole system, and records any new block so that it never moves.
func (s *Store) FixBlocks(ctx context.Context, enough int) ([]core.Date, error) {
	var fixed []core.Date
	ends, err := get(ctx, s.ask, func(a *asking) ([]core.Date, error) {
		statements, err := s.statements(ctx, a.querier, core.BlocksFixed{}.Kind())
		if err != nil {
			return nil, err
		}
		fixed = nights.FixedBlocks(statements)
		stays, err := a.ledger(ctx, stayScope{})
		return nights.BlockEnds(fixed, stays, enough, a.today), err
	})
	if err == nil && len(ends) > len(fixed) {
		_, err = s.Do(ctx, nights.FixBlocks{Ends: ends})
	}
	return ends, err
}

// awayMarker returns a function that fills in [nights.Stay.Away]. No host's figures show it for their own room,
// because they may not have been told that their guest has gone.
func (a *asking) awayMarker(ctx context.Context, scope stayScope) (func(*nights.Stay), error) {
	if !scope.away || scope.rentOnly || !a.seesAll(visibility.Stays) {
		return func(*nights.Stay) {}, nil
	}
	lists, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?)", core.RentExported{}.Kind())
	if err != nil {
		return nil, err
	}
	away := map[core.ID][]core.Range{}
	for _, e := range lists {
		if list, ok := factIn[*core.RentExported](e); ok {
			for _, chosen := range list.AsBooked {
				away[chosen.Booking] = append(away[chosen.Booking], chosen.Nights)
			}
		}
	}
	return func(s *nights.Stay) {
		if len(away) == 0 || s.HostID == a.me.Person {
			return
		}
		// A departure that was then recorded among those nights says better when the guests went.
		s.Away = slices.DeleteFunc(slices.Clone(away[s.Booking]), func(nights core.Range) bool { return nights.To > s.Paid.To })
	}, nil
}
