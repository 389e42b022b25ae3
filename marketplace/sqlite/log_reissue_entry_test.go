package sqlite_test

import (
	"context"
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// A fork removes a home's birth, and another removes this device's entries about it under a former key. Their reissue
// creates the home's row again in the transaction that deleted it.
func TestWhatIsSaidAgainOfASubjectThatWent(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	dirs := [2]string{t.TempDir(), t.TempDir()}
	var hosts [2]*sqlite.Store
	var former [2]oplog.DeviceID
	for i, name := range []string{"Tom Price", "Ann Lee"} {
		hosts[i] = storetest.Invite(t, founder, c, dirs[i], name, "RA2", core.RoleHost|core.RoleLead)
		storetest.Exchange(t, founder, hosts[i])
		former[i] = oplog.DeviceID(hosts[i].Device())
	}
	storetest.Exchange(t, founder, hosts[0])
	storetest.Do(t, hosts[1], rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
	storetest.Exchange(t, founder, hosts[1])

	host, other, shared := twins(t, hosts[0], dirs[0], c)
	home := storetest.Do(t, host, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane", OfOrganisation: true, Org: "RA2"}).Began[0]
	storetest.Do(t, other, rooms.AddHome{LodgerLimit: 1, Address: "3 Mill Lane"})
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, hosts[1])
	began := [2]*oplog.Run{tailOf(t, host, former[0], shared), tailOf(t, other, former[0], shared)}

	writer, other, shared := twins(t, hosts[1], dirs[1], c)
	storetest.Do(t, writer, rooms.ChangeHome{Home: home, LodgerLimit: 2, Address: "2a Mill Lane"})
	storetest.Do(t, writer, rooms.AddHome{LodgerLimit: 2, Address: "4 Mill Lane"})
	storetest.Do(t, other, rooms.AddHome{LodgerLimit: 1, Address: "5 Mill Lane"})
	changed := [2]*oplog.Run{tailOf(t, writer, former[1], shared), tailOf(t, other, former[1], shared)}
	reissued(t, writer)

	witness, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, founder), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, witness))
	storetest.Carry(t, founder, witness)
	for _, proof := range [][2]*oplog.Run{began, changed} {
		for _, s := range []*sqlite.Store{writer, witness} {
			if _, _, err := s.Fork(ctx, proof[0], proof[1]); err != nil {
				t.Fatal(err)
			}
		}
	}
	storetest.Do(t, writer, rooms.AddHome{LodgerLimit: 2, Address: "6 Mill Lane"})
	if r, err := writer.Verify(ctx, nil); err != nil || len(r.Problems) > 0 {
		t.Errorf("%v (%v)", r.Problems, err)
	}
	storetest.Carry(t, writer, witness)
	if storetest.Digest(t, writer) != storetest.Digest(t, witness) {
		t.Error("the same entries have unequal digests")
	}
}
