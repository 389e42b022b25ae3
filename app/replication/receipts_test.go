package replication_test

import (
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

func deliveryOf(t *testing.T, s *sqlite.Store) computer.Standing {
	t.Helper()
	standing, err := s.Delivery(t.Context())
	expect.NoError(t, err)
	return standing
}

func TestFilesAreReceipts(t *testing.T) {
	first := found(t)
	second := join(t, invited(t, first, lead))
	carry(t, second, first, second)
	old := must(bundle(t, second, replication.Exporting{}))
	room(t, first)
	carry(t, second, first, second)
	hasAll := func() bool { return deliveryOf(t, first).Others[0].HasAll }
	expect.Equal(t, hasAll(), false)

	carry(t, second, first)
	take(t, first, old)
	do(t, first, members.SealLetter{Keys: [][32]byte{{9}}, Fields: map[core.Field]string{core.FieldLetterText: " "}})
	expect.Equal(t, hasAll(), true) // neither the old file nor the letter counts
	expect.Equal(t, deliveryOf(t, first).Route, computer.ByHand)
	expect.Equal(t, deliveryOf(t, first).News, core.InstantOf(now()))

	otherHistory := map[oplog.DeviceID][]oplog.Held{
		oplog.DeviceID(second.Device()): {{Device: oplog.DeviceID(first.Device()), Seq: deliveryOf(t, first).Latest}},
	}
	expect.NoError(t, first.NoteReceipts(t.Context(), computer.ByHand, time.Now().Add(time.Hour), otherHistory))
	expect.Equal(t, deliveryOf(t, first).Shared, 0)
}

func TestLinksAreReceipts(t *testing.T) {
	first := found(t)
	service := start(t, first)
	defer stop(t, service)
	address := at(first, service)
	second := join(t, invited(t, first, lead, address))
	once(t, second, address)
	got := deliveryOf(t, second)
	expect.Equal(t, got.Route, computer.ByNetwork)
	expect.Equal(t, got.Others[0].HasAll, true)
	expect.AtLeast(t, got.Relayed, got.Latest)
}
