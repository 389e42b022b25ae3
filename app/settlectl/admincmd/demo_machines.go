package admincmd

import (
	"context"
	"errors"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// machine is one demo computer: a separate store that can connect over loopback.
type machine struct {
	name    string // whose it is
	org     string
	folder  string
	store   *sqlite.Store
	service *replication.Service
}

// shared is the result of the demo's sync.
type shared struct {
	Booking  core.ID
	Room     string
	Guest    string
	Digest   string // of the full computers
	Machines []*machine
	Again    time.Duration // time to converge
}

// shareDemoBooking connects the computers of the demo's founder, host and lead. The lead books the host's room while the founder
// is offline. Then all three catch up, the host with only his own records.
func shareDemoBooking(e *cli.Env, first *sqlite.Store, me command.Me, dir string) (out shared, err error) {
	a := &machine{name: me.Name, org: me.OrgName, folder: dir, store: first}
	out.Machines = []*machine{a}
	defer func() {
		for _, m := range out.Machines {
			err = errors.Join(err, m.disconnect())
			if m != a {
				err = errors.Join(err, m.store.Close())
			}
		}
	}()
	for _, role := range []core.Roles{core.RoleHost, core.RoleLead} {
		m, err := openMachine(e, demo.Folder(dir, role))
		if err != nil {
			return out, err
		}
		out.Machines = append(out.Machines, m)
	}
	host, lead := out.Machines[1], out.Machines[2]
	if err := lead.connect(e.Ctx); err != nil {
		return out, err
	}
	if err := host.connect(e.Ctx, lead.at()); err != nil {
		return out, err
	}
	if err := bookInDemo(e, host, lead, &out); err != nil {
		return out, err
	}
	// Meanwhile the offline computer keeps working.
	if _, err := a.store.Do(e.Ctx, volunteers.MakeOffer{Facts: core.OfferFacts{
		Kind: core.OfferTour, Languages: []string{"en"}, Outcodes: []string{"GU1"}, Capacity: 2,
	}}); err != nil {
		return out, err
	}
	began := time.Now()
	if err := a.connect(e.Ctx, lead.at()); err != nil {
		return out, err
	}
	if err := waitForState(e, host, out.Booking, core.StateConfirmed); err != nil {
		return out, err
	}
	out.Digest, err = allEqual(e, a, lead)
	out.Again = time.Since(began)
	return out, err
}

// connect connects the computer.
func (m *machine) connect(ctx context.Context, peers ...gossip.Address) (err error) {
	m.service, err = replication.Start(ctx, m.store, replication.Options{
		Listen: "127.0.0.1:0", Pool: "demo", Peers: peers,
		Tune: func(c *gossip.Config) {
			near := gossip.Loopback()
			c.Network, c.Pace, c.Limits, c.Discover = near.Network, near.Pace, near.Limits, false
		},
	})
	return err
}

// disconnect disconnects it.
func (m *machine) disconnect() error {
	if m.service == nil {
		return nil
	}
	err := m.service.CloseSoon()
	m.service = nil
	return err
}

// at returns where it can be reached.
func (m *machine) at() gossip.Address {
	return gossip.Address{Device: oplog.DeviceID(m.store.Device()), Address: m.service.Address()}
}

// openMachine opens the computer whose data is in folder.
func openMachine(e *cli.Env, folder string) (*machine, error) {
	store, err := setup.Open(e.Ctx, folder, setup.Options(e.Now, ""))
	if err != nil {
		return nil, err
	}
	me, err := store.Me(e.Ctx)
	if err != nil {
		return nil, errors.Join(err, store.Close())
	}
	return &machine{name: me.Name, org: me.OrgName, folder: folder, store: store}, nil
}

// bookInDemo completes a booking of the host's room between the two computers.
func bookInDemo(e *cli.Env, host, lead *machine, out *shared) error {
	rooms, err := host.store.Rooms(e.Ctx, rooms.RoomFilter{Mine: true})
	if err != nil {
		return err
	}
	room, today := rooms[0].Room, core.DateOf(e.Time())
	nights := core.Range{From: today + 77, To: today + 105} // after the request that the host has yet to answer
	out.Room = rooms[0].Title
	out.Guest = "Adaeze Nwosu"
	arrival, err := lead.store.Do(e.Ctx, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", Route: core.RouteInternational, At: core.InstantOf(nights.From.Time()) + 6*3600, Airport: "LHR", Nights: nights.Nights()},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	})
	if err != nil {
		return err
	}
	asked, err := lead.store.Do(e.Ctx, bookings.RequestBooking{Room: room, Arrivals: arrival.Began[:1], Dates: nights})
	if err != nil {
		return err
	}
	out.Booking = asked.Began[0]
	if err := waitForState(e, host, out.Booking, core.StateRequested); err != nil {
		return err
	}
	if _, err := host.store.Do(e.Ctx, bookings.AcceptBooking{Booking: out.Booking}); err != nil {
		return err
	}
	if err := waitForState(e, lead, out.Booking, core.StateAccepted); err != nil {
		return err
	}
	_, err = lead.store.Do(e.Ctx, bookings.ConfirmBooking{Booking: out.Booking})
	return err
}

func waitForState(e *cli.Env, at *machine, booking core.ID, state core.BookingState) error {
	return waitUntil(e, func() (bool, error) {
		b, err := at.store.BookingDetail(e.Ctx, booking)
		return err == nil && b.State == state, unlessMissing(err)
	})
}

// unlessMissing ignores the error for a record that has not been replicated yet.
func unlessMissing(err error) error {
	if errors.Is(err, core.ErrNotFound) {
		return nil
	}
	return err
}

// allEqual waits until all stores converge, and returns their digest.
func allEqual(e *cli.Env, all ...*machine) (digest string, err error) {
	err = waitUntil(e, func() (bool, error) {
		for i, m := range all {
			d, err := m.store.Digest(e.Ctx)
			if err != nil {
				return false, err
			}
			if i == 0 {
				digest = d
			}
			if d != digest {
				return false, nil
			}
		}
		return true, nil
	})
	return digest, err
}

// demoTimeout limits each wait of the demo.
const demoTimeout = time.Minute

// waitUntil polls until the condition is true.
func waitUntil(e *cli.Env, holds func() (bool, error)) error {
	deadline := time.NewTimer(demoTimeout)
	defer deadline.Stop()
	tick := time.NewTicker(pollInterval / 5)
	defer tick.Stop()
	for {
		if done, err := holds(); done || err != nil {
			return err
		}
		select {
		case <-tick.C:
		case <-e.Ctx.Done():
			return e.Ctx.Err()
		case <-deadline.C:
			return core.Errorf(core.Unavailable, "The demo's simulated computers could not connect to each "+
				"other. Ask your IT team to check that this computer's loopback interface (localhost) is turned on.")
		}
	}
}

// pollInterval is the demo's polling interval.
const pollInterval = 100 * time.Millisecond
