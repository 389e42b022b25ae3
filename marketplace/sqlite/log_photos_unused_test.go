package sqlite_test

import (
	"bytes"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// album is a host's room with a photo, which a coordinator's computer holds too.
type album struct {
	t             *testing.T
	c             *storetest.Clock
	founder, host *sqlite.Store
	dirs          []string
	room          core.ID
	photo         core.BlobID
}

const photoPattern = "the pixels of an attic with a skylight "

// photoBytes fills several pages of the database.
var photoBytes = bytes.Repeat([]byte(photoPattern), 500)

func newAlbum(t *testing.T) *album {
	a := &album{t: t, c: &storetest.Clock{Time: markettest.Start}, dirs: []string{t.TempDir(), t.TempDir()}}
	a.founder = storetest.FoundIn(t, a.dirs[0], a.c)
	a.host = storetest.Invite(t, a.founder, a.c, a.dirs[1], "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, a.founder, a.host)
	a.room, a.photo = storetest.AddRoom(t, a.host, a.c, 0), storetest.Must(a.host.PutPhoto(t.Context(), photoBytes))
	a.do(a.host, a.add(a.room))
	expect.NoError(t, a.founder.PutBlob(t.Context(), photoBytes))
	return a
}

func (a *album) add(room core.ID) rooms.AddPhoto {
	return rooms.AddPhoto{Room: room, Photo: a.photo, Width: 10, Height: 10, Size: len(photoBytes)}
}

func (a *album) do(s *sqlite.Store, c command.Command) {
	storetest.Do(a.t, s, c)
	storetest.Exchange(a.t, a.founder, a.host)
}

func (a *album) wait(d time.Duration) {
	a.c.Time = a.c.Time.Add(d)
	expect.NoError(a.t, a.founder.Ripen(a.t.Context()))
	expect.NoError(a.t, a.host.Ripen(a.t.Context()))
}

func (a *album) onDisks(founder, host bool) {
	a.t.Helper()
	for i, want := range []bool{founder, host} {
		expect.Equal(a.t, remains(a.t, a.dirs[i], []byte(photoPattern)) != "", want, i)
	}
}

func (a *album) shared(want bool) {
	a.t.Helper()
	for _, s := range []*sqlite.Store{a.founder, a.host} {
		_, served, err := s.Blob(a.t.Context(), a.photo)
		expect.NoError(a.t, err)
		expect.Equal(a.t, served, want)
		_, err = s.Photo(a.t.Context(), a.photo)
		expect.Equal(a.t, err == nil, want)
		expect.Equal(a.t, len(storetest.Must(s.HeldBlobs(a.t.Context(), core.BlobID{}, 9))) == 1, want)
		expect.Equal(a.t, s.PutBlob(a.t.Context(), photoBytes) == nil, want)
		expect.Len(a.t, storetest.Must(s.MissingBlobs(a.t.Context(), 9)), 0)
	}
}

var unusedPhotos = map[string]func(*album){
	"a removed photo is not shared, and is deleted after an hour": func(a *album) {
		a.wait(48 * time.Hour)
		a.do(a.host, rooms.RemovePhoto{Room: a.room, Photo: a.photo})
		a.shared(false)
		a.wait(59 * time.Minute)
		a.onDisks(true, true)
		a.wait(time.Minute)
		a.onDisks(false, false)
		a.shared(false)
	},
	"a removal can be undone": func(a *album) {
		a.do(a.host, rooms.RemovePhoto{Room: a.room, Photo: a.photo})
		a.wait(time.Minute)
		a.do(a.host, rooms.AddPhoto{Room: a.room, Photo: a.photo})
		a.wait(48 * time.Hour)
		a.onDisks(true, true)
		a.shared(true)
	},
	"another listing keeps it": func(a *album) {
		other := storetest.AddRoom(a.t, a.founder, a.c, 0)
		a.do(a.founder, a.add(other))
		a.do(a.host, amend.ErasePerson{})
		a.wait(48 * time.Hour)
		a.onDisks(true, true)
		a.do(a.founder, rooms.RemovePhoto{Room: other, Photo: a.photo})
		a.wait(time.Hour)
		a.onDisks(false, false)
	},
	"a photo that was never saved in a listing goes": func(a *album) {
		unsaved := []byte("the pixels of a cellar that was never listed")
		storetest.Must(a.host.PutPhoto(a.t.Context(), unsaved))
		a.wait(59 * time.Minute)
		expect.NotEqual(a.t, remains(a.t, a.dirs[1], unsaved[10:]), "")
		a.wait(time.Minute)
		expect.Equal(a.t, remains(a.t, a.dirs[1], unsaved[10:]), "")
		a.onDisks(true, true)
	},
	"erasing the host deletes it at once": func(a *album) {
		a.do(a.founder, amend.ErasePerson{Person: storetest.Must(a.host.Me(a.t.Context())).Person})
		a.onDisks(false, false)
		a.shared(false)
		expect.Len(a.t, storetest.Must(a.founder.RoomDetail(a.t.Context(), a.room)).Photos, 0)
	},
	"a retired listing keeps it until its details are erased": func(a *album) {
		a.do(a.host, rooms.SetListingState{Room: a.room, To: core.RoomRetired})
		a.wait(48 * time.Hour)
		a.onDisks(true, true)
		a.do(a.host, amend.EraseSubject{Subject: a.room})
		a.onDisks(false, false)
	},
	"a computer that was removed by mistake keeps its own": func(a *album) {
		a.do(a.founder, members.RevokeDevice{Device: a.host.Device(), Reason: core.ReasonLost, LastGood: new(uint64(1))})
		a.wait(2 * time.Hour)
		a.onDisks(true, true)
		a.wait(61 * 24 * time.Hour)
		a.onDisks(false, true)
	},
}

func TestUnusedPhotos(t *testing.T) {
	for name, play := range unusedPhotos {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newAlbum(t))
		})
	}
}
