package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// awayMarker returns a function that fills in [bookings.Stay.Away]. No host's figures show it for their own room,
// because they may not have been told that their guest has gone.
func (a *asking) awayMarker(ctx context.Context, scope stayScope) (func(*bookings.Stay), error) {
	if !scope.away || scope.rentOnly || !a.seesAll(visibility.Stays) {
		return func(*bookings.Stay) {}, nil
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
	return func(s *bookings.Stay) {
		if len(away) == 0 || s.HostID == a.me.Person {
			return
		}
		// A departure that was then recorded among those nights says better when the guests went.
		s.Away = slices.DeleteFunc(slices.Clone(away[s.Booking]), func(nights core.Range) bool { return nights.To > s.Paid.To })
	}, nil
}
