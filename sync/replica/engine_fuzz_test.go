package replica_test

import (
	"encoding/binary"
	"testing"
	"time"

	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
)

// FuzzStep gives an engine whatever the bytes say: frames on three links, ticks,
// answers of the disk that are late, missing or failed.
func FuzzStep(f *testing.F) {
	var all []byte
	for _, frame := range corpus(f) {
		if len(frame) >= 5 {
			f.Add(frame)
			all = append(all, frame...)
		}
	}
	f.Add(all)
	full := replicatest.New(nil)
	write(f, full, "device 0", 5, 5)
	held, err := full.Held(f.Context())
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, script []byte) {
		disk := full.Copy()
		self := replicatest.ID("self")
		if len(script)%3 == 0 { // the frames also name the local log
			self = replicatest.ID("device 0")
		}
		e := replica.New(replica.Config{System: replicatest.System, Self: self, AlwaysOn: len(script)%2 == 0, GivesWay: len(script)%5 < 2}, held, nil)
		now := replicatest.Noon
		var tasks []replica.Task
		step := func(ev replica.Event) {
			for _, effect := range e.Step(ev, now) {
				if task, ok := effect.(replica.Task); ok {
					tasks = append(tasks, task)
				}
				if c, ok := effect.(replica.Close); ok && c.Link == 0 {
					t.Error("a link that never was is closed")
				}
			}
			wantBounded(t, e)
		}
		step(replica.Unshared{Photos: []replica.Photo{{ID: replica.BlobID{1}, Size: len(script) % 4}}})
		links := replica.LinkID(0)
		open := func() {
			links++
			step(replica.Opened{Link: links, Peer: peer, Standing: replica.Member})
			step(replica.Received{Link: links, Frame: replica.HelloFrame(replicatest.System, replica.Digest{byte(links)})})
		}
		open()
		for len(script) >= 5 {
			n := min(int(binary.BigEndian.Uint32(script)%replica.MaxFrame)+4, len(script))
			frame := append([]byte(nil), script[:n]...)
			script = script[n:]
			binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
			step(replica.Received{Link: links, Frame: frame})
			switch frame[len(frame)-1] % 8 {
			case 0:
				now = now.Add(time.Duration(frame[len(frame)/2]) * time.Second)
				step(replica.Tick{})
			case 1:
				step(replica.Written{Link: links})
			case 2, 3:
				if len(tasks) > 0 {
					task := tasks[0]
					tasks = tasks[1:]
					step(task.Do(t.Context(), disk))
				}
			case 4:
				open()
			case 5:
				step(replica.Closed{Link: links})
				open()
			}
		}
		e.Peers()
		e.Digest()
	})
}
