package importer_test

import (
	"context"
	"testing"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/screen/importer"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// inviting is a real store that saves invitations as the window does, but without this computer's addresses.
type inviting struct{ *sqlite.Store }

func (s inviting) InviteMany(ctx context.Context, people []members.KnownMember, path string, now core.Instant, progress func(int, int)) (string, error) {
	job := invite.MailMerge{People: people, Path: path, Until: core.InstantOf(now.Time().AddDate(0, 0, invite.MailMergeDays)), Progress: progress}
	n, err := job.Run(ctx, s.Store)
	return job.Summary(n), err
}

func importOf(what string) ui.Route { return ui.To(ui.PageImport).Set("what", what) }

// put opens an import on the founder's computer of a new scheme.
func put(t *testing.T, what string) (*uitest.Desk, *smallscheme.Scheme, ui.Screen) {
	t.Helper()
	scheme := smallscheme.New(t)
	desk, screen := putOn(t, scheme, scheme.Founder, what)
	return desk, scheme, screen
}

func putOn(t *testing.T, scheme *smallscheme.Scheme, on *storetest.Computer, what string) (*uitest.Desk, ui.Screen) {
	t.Helper()
	desk := scheme.Desk(on)
	t.Cleanup(func() { expect.Len(t, desk.Failed, 0) })
	screen := importer.New(desk, inviting{on.Store}, importOf(what))
	desk.Put(screen)
	return desk, screen
}

// expected returns the arrivals whose records are open.
func expected(t *testing.T, scheme *smallscheme.Scheme) []guests.ArrivalRow {
	t.Helper()
	arrivals, err := scheme.Founder.Arrivals(t.Context(), guests.ArrivalFilter{})
	expect.NoError(t, err)
	return arrivals
}

func listedRooms(t *testing.T, scheme *smallscheme.Scheme) []rooms.RoomRow {
	t.Helper()
	all, err := scheme.Founder.Rooms(t.Context(), rooms.RoomFilter{})
	expect.NoError(t, err)
	return all
}
