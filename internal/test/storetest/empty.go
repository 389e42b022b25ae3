package storetest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// Empty is a new system that a package's tests share, and only read. A screen's fake embeds its store, so that the
// screen finds every query that it has in the window.
type Empty struct {
	*sqlite.Store
	Arrival, Booking marketplace.ID // see [Empty.AddRequest]
}

var emptyNow = time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC)

// Run is for TestMain. It opens the store, prepares it, runs the tests and returns their exit code.
func (e *Empty) Run(m *testing.M, prepare ...func(context.Context) error) (code int) {
	folder, err := os.MkdirTemp("", "settle-empty-")
	if err == nil {
		code, err = e.runIn(context.Background(), folder, m, prepare)
		err = errors.Join(err, os.RemoveAll(folder))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}

func (e *Empty) runIn(ctx context.Context, folder string, m *testing.M, prepare []func(context.Context) error) (_ int, err error) {
	w, f := World{Now: emptyNow}, markettest.Founding(marketplace.DateOf(emptyNow))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	if e.Store, err = sqlite.Found(ctx, folder, founding, w.Options()); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, e.Close()) }()
	for _, step := range prepare {
		if err := step(ctx); err != nil {
			return 0, err
		}
	}
	return m.Run(), nil
}

// AddRequest adds one arrival, a year ahead, with a request for a room. The page of one record needs that record to exist.
func (e *Empty) AddRequest(ctx context.Context) error {
	lands := marketplace.InstantOf(emptyNow.AddDate(1, 0, -7))
	guest, err := e.Do(ctx, marketplace.RecordArrival{
		Facts:    marketplace.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Nights: 28},
		Personal: marketplace.Personal{Given: "Ada", Family: "Example"},
	})
	if err != nil {
		return err
	}
	key := marketplace.ImportKey(marketplace.AggregateRoom, "test", "attic")
	room, err := e.Do(ctx, marketplace.ImportRoom{Facts: marketplace.RoomFacts{HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Guests: 1, Import: key}, Week: 90_00})
	if err != nil {
		return err
	}
	nights := marketplace.Range{From: lands.Date(), To: lands.Date() + 28}
	request, err := e.Do(ctx, marketplace.RequestBooking{Room: room.Began[0], Arrivals: guest.Began[:1], Dates: nights})
	if err == nil {
		e.Arrival, e.Booking = guest.Began[0], request.Began[0]
	}
	return err
}
