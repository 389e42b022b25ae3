package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// RoomChoice is [Store.FindRooms], with the reason why each other live room was left out.
func (s *Store) RoomChoice(ctx context.Context, search bookings.RoomSearch) (choice bookings.RoomChoice, err error) {
	err = s.askAbout(ctx, visibility.Planning, func(a *asking) error {
		f, err := newFinder(ctx, a, search)
		if err != nil {
			return err
		}
		if choice.Hits, err = f.results(ctx); err != nil {
			return err
		}
		choice.Misses, err = f.misses(ctx)
		return err
	})
	return choice, err
}

// findMisses joins each live room to the last run of taken nights that starts before the stay ends.
const findMisses = `FROM spot s CROSS JOIN aggregate x ON x.id = s.room LEFT JOIN busy b ON b.room = s.room
		AND b.starts = (SELECT max(starts) FROM busy WHERE room = s.room AND starts < :to)`

// misses follows results.
func (f *finder) misses(ctx context.Context) (map[core.ID]bookings.RoomMiss, error) {
	all, nights := map[core.ID]bookings.RoomMiss{}, f.search.Dates
	p := bookings.Placement{Room: &core.Room{}, Party: f.party, Nights: nights}
	terms := &p.Room.Facts
	var row, cell int64
	var id core.ID
	var miss bookings.RoomMiss
	var reopening bool
	columns := []column{
		{"s.room", &row},
		{"x.subject", &id},
		{"s.cell", &cell},
		{"s.week", &miss.Week},
		{"s.guests", &terms.Guests},
		{"s.min_nights", &terms.MinNights},
		{"s.max_nights", &terms.MaxNights},
		{"b.starts", &miss.Taken.From},
		{"b.ends", &miss.Taken.To},
		{"EXISTS (SELECT 1 FROM reopening u WHERE u.room = s.room AND u.starts < :to AND u.ends > :from AND u.until >= :today)", &reopening},
	}
	err := eachRow(ctx, f, columns, findMisses, params{"from": nights.From, "to": nights.To, "today": f.today}.Args(), func() error {
		miss.MinNights, miss.MaxNights = terms.MinNights, terms.MaxNights
		miss.KM = rooms.DistanceKM(cellOfSpot(cell), f.search.Lat, f.search.Lon)
		miss.Findings = p.Check(rooms.FamilyTooLarge|rooms.TooShort|rooms.TooLong) | f.checked[row]
		miss.Findings |= rooms.Taken.If(miss.Taken.Overlaps(nights)) | rooms.Reopening.If(reopening)
		all[id] = miss
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i := range f.hits {
		delete(all, f.hits[i].Room)
	}
	return all, nil
}
