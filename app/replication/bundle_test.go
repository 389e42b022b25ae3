package replication_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// bundle saves one beside the test's other files.
func bundle(t testing.TB, s *sqlite.Store, o replication.Exporting) (string, replication.Contents) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "settle.bundle")
	c, err := replication.Export(t.Context(), s, file, o)
	if err != nil {
		t.Fatal(err)
	}
	return file, c.Contents
}

func take(t testing.TB, s *sqlite.Store, file string) replication.Imported {
	t.Helper()
	done, err := replication.Import(t.Context(), s, file, replication.Importing{})
	if err != nil {
		t.Fatal(err)
	}
	return done
}

func digest(t testing.TB, s *sqlite.Store) string {
	t.Helper()
	d, err := s.Digest(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func aRoom(home core.ID) rooms.ListRoom {
	return rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford",
			Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1,
			Household: core.Household{Adults: 2, Languages: []string{"en"}}, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Quiet double room near the hospital"}, Week: 11000,
	}
}

// room lists one with a photo.
func room(t testing.TB, s *sqlite.Store) core.BlobID {
	t.Helper()
	home := do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	r := do(t, s, aRoom(home)).Began[0]
	jpeg := []byte("\xff\xd8\xff a picture")
	id, err := s.PutPhoto(t.Context(), jpeg)
	if err != nil {
		t.Fatal(err)
	}
	do(t, s, rooms.AddPhoto{Room: r, Photo: id, Width: 800, Height: 600, Size: len(jpeg)})
	return id
}

func TestARemovalDuringAnExportSpoilsTheFile(t *testing.T) {
	cora := found(t)
	hana := join(t, invited(t, cora, host))
	carry(t, hana, cora)
	remove := sync.OnceFunc(func() { do(t, cora, members.RevokeDevice{Device: hana.Device()}) })
	_, err := replication.Export(t.Context(), cora, filepath.Join(t.TempDir(), "file"), replication.Exporting{Progress: func(int, int) { remove() }})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAFileOfChangesCarriesARecentRemoval(t *testing.T) {
	cora := found(t)
	lea, hana := join(t, invited(t, cora, lead)), join(t, invited(t, cora, host))
	colleague := join(t, invited(t, cora, members.InvitePerson{Name: "Max Lead", Org: "RA2", Roles: core.RoleLead}))
	for _, s := range []*sqlite.Store{lea, hana, colleague} {
		carry(t, s, cora, s, cora)
	}
	carry(t, cora, colleague)
	do(t, cora, members.RevokeDevice{Device: hana.Device()})
	carry(t, cora, lea)
	hers, err := replication.Inspect(t.Context(), lea, must(bundle(t, cora, replication.Exporting{})), nil)
	expect.NoError(t, err)
	do(t, lea, anArrival())
	take(t, colleague, must(bundle(t, lea, replication.Exporting{Since: &hers})))
	_, err = replication.Import(t.Context(), hana, must(bundle(t, colleague, replication.Exporting{})), replication.Importing{})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestABundleBringsASystemToAJoinerWithoutANetwork(t *testing.T) {
	first := found(t)
	photo := room(t, first)
	invitation := invited(t, first, lead)
	second := join(t, invitation)

	file, c := bundle(t, first, replication.Exporting{For: &invitation})
	done := take(t, second, file)
	expect.Equal(t, done.New, int(c.Entries))
	expect.Equal(t, done.NewPhotos, 1)
	expect.Equal(t, done.Faults, 0)
	if _, waits, err := replication.WaitsToJoin(t.Context(), second); waits || err != nil {
		t.Fatalf("it still waits (%v)", err)
	}
	if _, err := second.Photo(t.Context(), photo); err != nil {
		t.Errorf("the photo: %v", err)
	}

	if err := replication.FinishJoining(t.Context(), second); err != nil {
		t.Fatal(err)
	}
	before := digest(t, second)
	again := take(t, second, file) // a second import changes nothing
	expect.Equal(t, again.New+again.NewPhotos+again.NewParts+again.Faults, 0)
	expect.Equal(t, digest(t, second), before)

	do(t, second, anArrival())
	theirs, err := replication.Inspect(t.Context(), first, file, nil)
	if err != nil {
		t.Fatal(err)
	}
	back, c := bundle(t, second, replication.Exporting{Since: &theirs})
	expect.Equal(t, c.Photos, 0)
	expect.NotEqual(t, c.Entries, 0)
	expect.AtMost(t, c.Entries, 8)
	take(t, first, back)
	take(t, second, must(bundle(t, first, replication.Exporting{})))
	if digest(t, first) != digest(t, second) {
		t.Error("they differ")
	}
}

func must(file string, _ replication.Contents) string { return file }

func TestAJoinersFirstBundleIsForTheInviter(t *testing.T) {
	first := found(t)
	second := join(t, invited(t, first, lead))
	file, _ := bundle(t, second, replication.Exporting{})
	take(t, first, file)
	file, _ = bundle(t, first, replication.Exporting{}) // now it knows whom it is for
	take(t, second, file)
	take(t, first, must(bundle(t, second, replication.Exporting{}))) // a new lead announces her version
	if digest(t, first) != digest(t, second) {
		t.Error("they differ")
	}

	i, err := first.Invite(t.Context(), host)
	if err != nil {
		t.Fatal(err)
	}
	code, err := i.Code()
	if err != nil {
		t.Fatal(err)
	}
	typed, err := replication.ParseInvitation(identity.GroupCode(code))
	if err != nil {
		t.Fatal(err)
	}
	third := join(t, typed)
	_, err = replication.Export(t.Context(), third, filepath.Join(t.TempDir(), "b"), replication.Exporting{})
	if !errors.Is(err, core.ErrRefused) {
		t.Errorf("with a code: %v", err)
	}
}

func TestABundleIsRefusedWithASentence(t *testing.T) {
	first, other := found(t), found(t)
	second := join(t, invited(t, first, lead))
	take(t, first, must(bundle(t, second, replication.Exporting{})))
	take(t, second, must(bundle(t, first, replication.Exporting{})))
	stranger := join(t, invited(t, first, host))
	do(t, first, anArrival())
	file, _ := bundle(t, first, replication.Exporting{})
	whole, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	changed := bytes.Clone(whole)
	changed[len(changed)-40] ^= 1
	foreign := join(t, invited(t, other, lead))
	take(t, other, must(bundle(t, foreign, replication.Exporting{})))
	elsewhere, _ := bundle(t, foreign, replication.Exporting{})
	alien, err := os.ReadFile(elsewhere)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		at   *sqlite.Store
		file []byte
		want string
	}{
		"empty":            {second, nil, "This is not a Settle transfer file."},
		"a photo":          {second, []byte("\xff\xd8\xff\xe0 JFIF"), "This is not a Settle transfer file."},
		"cut short":        {second, whole[:len(whole)-100], "This transfer file is damaged or incomplete,"},
		"cut at the start": {second, whole[:100], "This is not a Settle transfer file."},
		"changed":          {second, changed, "This transfer file is damaged or incomplete,"},
		"not for here":     {stranger, whole, "This transfer file cannot be opened on this computer. If you have already joined, your invitation may"},
		"of others":        {first, alien, "This transfer file cannot be opened on this computer."},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "b")
			if err := os.WriteFile(path, c.file, 0o600); err != nil {
				t.Fatal(err)
			}
			_, err := replication.Import(t.Context(), c.at, path, replication.Importing{})
			if got := core.Sentence(err); err == nil || len(got) < len(c.want) || got[:len(c.want)] != c.want {
				t.Errorf("it says %q (%v)", got, err)
			}
		})
	}
	if _, err := replication.Export(t.Context(), first, file, replication.Exporting{}); !errors.Is(err, core.ErrRefused) {
		t.Errorf("over a file: %v", err)
	}
	if _, err := replication.Import(t.Context(), first, filepath.Join(t.TempDir(), "none"), replication.Importing{}); core.CodeOf(err) != core.Unavailable {
		t.Errorf("no file: %v", err)
	}
}

func TestACancelledBundleLeavesNoFile(t *testing.T) {
	s := found(t)
	ctx, cancel := context.WithCancel(t.Context())
	dir := t.TempDir()
	_, err := replication.Export(ctx, s, filepath.Join(dir, "b"), replication.Exporting{Progress: func(int, int) { cancel() }})
	left, readErr := os.ReadDir(dir)
	if err == nil || readErr != nil || len(left) != 0 {
		t.Errorf("%v, and %v is left (%v)", err, left, readErr)
	}
}

func TestABundleShowsThatADiskWasCopied(t *testing.T) {
	first, twins := twins(t)
	file, _ := bundle(t, twins[1], replication.Exporting{})
	take(t, first, must(bundle(t, twins[0], replication.Exporting{})))
	take(t, twins[0], must(bundle(t, first, replication.Exporting{}))) // its end is shared, so it does not give way
	expect.Equal(t, take(t, twins[0], file).Forks, 1)
	file, _ = bundle(t, twins[0], replication.Exporting{})
	for _, s := range []*sqlite.Store{first, twins[1]} {
		expect.Equal(t, take(t, s, file).Forks, 1)
		again := take(t, s, file)
		expect.Equal(t, again.Forks+again.New+again.Faults, 0)
	}
	if a, b, c := digest(t, first), digest(t, twins[0]), digest(t, twins[1]); a != b || b != c {
		t.Errorf("they differ: %.8s %.8s %.8s", a, b, c)
	}
}
