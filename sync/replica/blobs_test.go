package replica_test

import (
	"bytes"
	"crypto/sha256"
	"testing"
	"time"

	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

func photo(n, size int) ([]byte, replica.BlobID) {
	b := bytes.Repeat([]byte{byte(n)}, size)
	return b, sha256.Sum256(b)
}

func TestPhotosTravel(t *testing.T) {
	w := slow(2)
	a, ca := add(w, "desktop", nil)
	b, cb := add(w, "other desktop", nil)
	disk := replicatest.New(nil)
	cn := simnet.NewComputer("node", disk)
	cn.Config.AlwaysOn = true
	sizes := []int{1, 96 << 10, 96<<10 + 1, replica.MaxBlob, 300_000, 300_001, 300_002}
	ids := make([]replica.BlobID, len(sizes))
	for i, size := range sizes {
		var p []byte
		p, ids[i] = photo(i, size)
		if err := ca.Disk.StoreBlob(t.Context(), p); err != nil {
			t.Fatal(err)
		}
	}
	_, nobodys := photo(99, 10)
	disk.Need(append(ids, nobodys)...)
	w.Dial(a, b)
	w.Run(time.Minute)
	has := func(l *replicatest.Log, id replica.BlobID) bool {
		_, ok, _ := l.Blob(t.Context(), id)
		return ok
	}
	if has(cb.Disk, ids[0]) {
		t.Error("a desktop fetched a photo that nobody looked at")
	}
	b.Step(replica.Wanted{Blob: ids[3]})
	b.Step(replica.Wanted{Blob: nobodys})
	w.Run(10 * time.Second)
	if !has(cb.Disk, ids[3]) || has(cb.Disk, ids[0]) {
		t.Error("a desktop fetches what a screen asks for, and that alone")
	}
	node := w.Add("node", replicatest.ID("node"), cn)
	w.Dial(node, a)
	w.Run(time.Minute)
	for i, id := range ids {
		if !has(disk, id) {
			t.Errorf("the node lacks photo %d", i)
		}
	}
	p, _ := photo(99, 10)
	if err := ca.Disk.StoreBlob(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	w.Run(5 * time.Minute)
	if !has(disk, nobodys) || !has(cb.Disk, nobodys) {
		t.Error("a photo that nobody had at first is not asked for again")
	}
}

func TestAPhotoGoesOnWhereALinkWasCut(t *testing.T) {
	w := quiet()
	a, ca := add(w, "left", nil)
	b, cb := add(w, "right", nil)
	p, id := photo(5, replica.MaxBlob)
	if err := ca.Disk.StoreBlob(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	total := 0
	b.Step(replica.Wanted{Blob: id})
	for range 5 {
		link := w.DialLimited(b, a, replica.MaxBlob/4)
		w.Run(time.Minute)
		total += link.Carried()
	}
	if _, ok, _ := cb.Disk.Blob(t.Context(), id); !ok {
		t.Error("the photo is not there")
	}
	if most := replica.MaxBlob + 5*replica.MaxFrame; total > most {
		t.Errorf("%d bytes for one photo, which is over %d", total, most)
	}
}

func TestAPhotoIsAskedForElsewhereWhenOneStalls(t *testing.T) {
	d := newDesk(t).met(newDesk(t).e.Digest())
	d.step(replica.Opened{Link: 8, Peer: replicatest.ID("other"), Standing: replica.Member})
	d.step(replica.Received{Link: 8, Frame: replica.HelloFrame(replicatest.System, d.e.Digest())})
	_, id := photo(1, 10)
	d.step(replica.Wanted{Blob: id})
	d.wantSent("want blob")
	d.now = d.now.Add(replica.DefaultLimits().Stall)
	d.step(replica.Tick{})
	d.wantSent("want blob")
	if s, _ := find[replica.Send](d.out); s.Link != 8 {
		t.Errorf("link %d was asked", s.Link)
	}
	p, _ := photo(1, 10)
	d.receive(replica.SliceFrame(id, 10, 0, p)) // late
	if _, stored := find[replica.StoreBlob](d.out); stored || d.closed() != replica.NoReason {
		t.Errorf("a late piece: %v", d.out)
	}
	d.step(replica.Received{Link: 8, Frame: replica.SliceFrame(id, 10, 0, p)})
	if _, stored := find[replica.StoreBlob](d.out); !stored {
		t.Error("the photo is not stored")
	}
}

func TestManyWantedPhotosAreBounded(t *testing.T) {
	d := newDesk(t)
	for i := range 1000 {
		d.step(replica.Wanted{Blob: replica.BlobID{byte(i), byte(i >> 8)}})
	}
	d.met(d.e.Digest())
	asked := 0
	for range 600 {
		if s, ok := find[replica.Send](d.out); ok && replica.Kind(s.Frame) == "want blob" {
			asked++
			d.receive(replica.SliceFrame(replica.BlobID(s.Frame[5:37]), 0, 0, nil))
		}
	}
	if asked == 0 || asked > 300 {
		t.Errorf("%d photos were asked for", asked)
	}
}
