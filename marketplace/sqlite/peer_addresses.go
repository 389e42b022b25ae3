package sqlite

import (
	"context"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
)

// Nodes returns the addresses that always-on devices have announced, each device's preferred one first. At is the time
// of the announcement. Erased or missing announcements are skipped.
func (s *Store) Nodes(ctx context.Context) ([]Address, error) {
	var all []Address
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		for _, n := range a.sys.Nodes() {
			text, err := s.text(ctx, a.querier, n.Placed)
			if err != nil {
				return err
			}
			said := strings.Fields(text[core.FieldAddress])
			for _, at := range said[:min(len(said), members.MaxNodeAddresses)] {
				if len(at) <= maxAddress {
					all = append(all, Address{Device: oplog.DeviceID(n.Device), Address: at, AlwaysOn: true, At: n.At.Time()})
				}
			}
		}
		return nil
	})
	return all, err
}

// Address is where a device was reached.
type Address struct {
	Device   oplog.DeviceID // zero if unknown
	Address  string         // host:port; empty if unknown
	AlwaysOn bool           // as the device claims
	At       time.Time      // when it was last seen; zero for never
}

// Limits for stored addresses.
const (
	maxAddress   = 255 // bytes
	maxAddresses = 4096
)

// Addresses returns where devices were reached, the latest first.
func (s *Store) Addresses(ctx context.Context) ([]Address, error) {
	var all []Address
	err := s.readers.look(ctx, func(q querier) error {
		return q.each(ctx, `SELECT device, address, always_on, at FROM address ORDER BY at DESC, device, address`, nil, func(scan scanner) error {
			var a Address
			var at int64
			err := scan(&a.Device, &a.Address, &a.AlwaysOn, &at)
			if at != 0 {
				a.At = time.Unix(at, 0).UTC()
			}
			all = append(all, a)
			return err
		})
	})
	return all, err
}

// SaveAddresses replaces the stored addresses. It fails with Invalid if one is too long or there are too many.
func (s *Store) SaveAddresses(ctx context.Context, all []Address) error {
	if len(all) > maxAddresses {
		return core.Errorf(core.Invalid, "You can save up to %d addresses for other computers.", maxAddresses)
	}
	return s.write(ctx, func(t *tx) error {
		if err := t.exec(ctx, `DELETE FROM address`); err != nil {
			return err
		}
		for _, a := range all {
			if len(a.Address) > maxAddress {
				return core.Errorf(core.Invalid, "Enter the address as a computer name and a port, like "+
					"node.trust.example:7946.")
			}
			at := int64(0)
			if !a.At.IsZero() {
				at = a.At.Unix()
			}
			if err := t.exec(ctx, `INSERT INTO address (device, address, always_on, at) VALUES (?, ?, ?, ?) ON CONFLICT (device, address) DO UPDATE
				SET always_on = excluded.always_on, at = max(at, excluded.at)`, a.Device, a.Address, a.AlwaysOn, at); err != nil {
				return err
			}
		}
		return nil
	})
}
