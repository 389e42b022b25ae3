package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

func TestAFileCanBeForMoreMembersThanOneLayerAllows(t *testing.T) {
	source := found(t)
	ann := join(t, invited(t, source, host))
	_, key, err := ann.Identity(t.Context())
	expect.NoError(t, err)
	to := sqlite.Recipients{Full: sure(source.Recipients(t.Context())).Full, Partial: map[oplog.DeviceID]identity.Recipient{key.ID(): key.Recipient()}}
	for i := range identity.MaxReaders {
		to.Partial[oplog.DeviceID{1, byte(i), byte(i >> 8)}] = to.Full[0]
	}
	file := sure(replication.Seal([]byte("for full computers"), to, map[oplog.DeviceID][]byte{key.ID(): []byte("for Ann")}))
	expect.Equal(t, string(sure(replication.Readable(t.Context(), ann, file))), "for Ann")
	expect.Equal(t, string(sure(replication.Readable(t.Context(), source, file))), "for full computers")
}
