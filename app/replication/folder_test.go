package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

func TestAServiceBridgesTheNetworkAndTheFolder(t *testing.T) {
	bridge, path := found(t), t.TempDir()
	byFolder := join(t, invited(t, bridge, lead)) // even without the records
	for _, s := range []*sqlite.Store{bridge, byFolder, bridge, byFolder} {
		_, err := replication.SharedFolder(s, nil).Use(t.Context(), path, false)
		expect.NoError(t, err)
	}
	pass := func() {
		_, err := replication.SharedFolder(byFolder, nil).Pass(t.Context())
		expect.NoError(t, err)
	}
	do(t, byFolder, anArrival())
	pass()

	service := start(t, bridge)
	equal(t, bridge, byFolder) // it reads on opening
	byNetwork := join(t, invited(t, bridge, host, at(bridge, service)))
	once(t, byNetwork)
	room(t, byNetwork)
	once(t, byNetwork)
	stop(t, service) // and writes on closing
	pass()
	equal(t, byFolder, bridge)
	expect.Equal(t, sure(byFolder.Vector(t.Context()))[oplog.DeviceID(byNetwork.Device())], sure(byNetwork.Length(t.Context())))
}

func TestSharingByHandIsRecognisedAfterAnUpgrade(t *testing.T) {
	sue := found(t)
	tom := join(t, invited(t, sue, lead))
	carry(t, tom, sue, tom, sue)
	for _, key := range []string{"sharing.since", "receipt." + tom.Device().String()} { // 0.4.0 kept neither
		expect.NoError(t, sue.SetSetting(t.Context(), key, ""))
	}
	do(t, sue, anArrival())
	stop(t, start(t, sue))
	agenda, err := sue.Agenda(t.Context(), today.Query{Kind: "send_transfer_file", Limit: 1})
	expect.NoError(t, err)
	expect.Len(t, agenda.Tasks, 1)
}
