package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace"
)

func TestAPhotoWaitsUntilAnotherComputerHasIt(t *testing.T) {
	owner := found(t)
	first, second := join(t, invited(t, owner, lead)), join(t, invited(t, owner, host))
	photo := room(t, owner)
	waits := func(when string, want int) {
		t.Helper()
		if now, err := replication.Now(t.Context(), owner); err != nil || now.Photos != want || (now.Waits() == 0) != (want == 0) {
			t.Errorf("%s: %d photos wait and %d entries (%v)", when, now.Photos, now.Waits(), err)
		}
	}
	carry(t, first, owner)
	take(t, first, must(bundle(t, owner, replication.Exporting{NoPhotos: true})))
	carry(t, first, owner)
	waits("the entries alone are shared", 1)
	carry(t, owner, first, owner)
	waits("a bundle shows the photo", 0)
	do(t, owner, marketplace.RevokeDevice{Device: first.Device()})
	waits("its only holder is removed", 1)

	carry(t, second, owner)
	take(t, second, must(bundle(t, owner, replication.Exporting{NoPhotos: true})))
	desktop := start(t, second)
	defer stop(t, desktop)
	once(t, owner, at(second, desktop))
	if _, here, err := second.Blob(t.Context(), photo); err != nil || !here {
		t.Errorf("the sync ended before the desktop had the photo (%v)", err)
	}
	waits("a desktop has fetched it", 0)
}
