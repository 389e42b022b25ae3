package demo

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/sqlite"
)

// The demo's founder, whose computer passes changes between the others.
const (
	founderName = "Megan Ellis"
	founderOrg  = "RA2"
	demoSystem  = "Surrey Heartlands demo"
)

// offlineSetting is the setting that turns networking off, so that a demo never appears on a real network.
const offlineSetting = "share.apart"

// firstDay is the day, counted from today, on which the demo system was founded.
const firstDay = -365

// demoCap is the cap of the demo's first months in per cent; the usual one follows.
const demoCap = 92

// Build creates a practice system in dir with a year of invented history, and closes it. All of it comes from commands
// on several stores. progress may be nil. The content is the same for the same day; ids and keys are not.
// It opens as its founder, who has every role. [Folder] gives the folders of people who have one each.
//
// It fails with Refused where the folder has a system already. When it fails it leaves nothing behind.
func Build(ctx context.Context, dir string, ref *assets.Reference, now time.Time, progress func(done, total int)) (err error) {
	if progress == nil {
		progress = func(int, int) {}
	}
	if err := vacantFolder(ctx, dir, now); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	// Build under a temporary name, so that a folder never holds half a demo.
	scene, err := os.MkdirTemp(dir, "demo-in-the-making-")
	if err != nil {
		return err
	}
	s, err := foundDemo(ctx, scene, ref, now)
	if err != nil {
		return errors.Join(err, os.RemoveAll(scene))
	}
	if err = s.runYear(progress); err == nil {
		err = s.prepareRoles()
	}
	if err = errors.Join(err, s.close()); err == nil {
		err = keepRoles(scene)
	}
	if err == nil {
		err = flushAll(filepath.Join(scene, "founder"))
	}
	if err == nil {
		err = moveInto(dir, filepath.Join(scene, "founder"))
	}
	// The demo is finished even if a virus scanner still holds one of the other computers' files.
	if left := removeScene(scene); left != nil {
		slog.Warn("could not delete some of the demo's temporary files", slog.Any("error", left))
	}
	return err
}

// removeScene is replaced in tests.
var removeScene = os.RemoveAll

// vacantFolder refuses a folder that holds a system or its remains.
func vacantFolder(ctx context.Context, dir string, now time.Time) error {
	store, err := sqlite.Open(ctx, dir, sqlite.Options{Now: func() time.Time { return now }, RefuseReal: systemThere(dir)})
	switch {
	case err == nil:
		return errors.Join(store.Close(), systemThere(dir))
	case errors.Is(err, core.ErrNotAMember):
		return nil
	case errors.Is(err, core.ErrLocked):
		return systemThere(dir)
	}
	return err
}

func systemThere(dir string) error {
	return core.Errorf(core.Refused, "There is already a Settle system in %s. Choose another folder for the demo.", dir)
}

// flushAll waits for the disk once, instead of after each of the year's commands.
func flushAll(dir string) error {
	return filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !strings.Contains(e.Name(), ".db") {
			return err
		}
		f, err := os.OpenFile(path, os.O_RDWR, 0)
		if err != nil {
			return err
		}
		return errors.Join(f.Sync(), f.Close())
	})
}

// moveInto moves the files of from into dir. The database goes last, because it marks the system as present.
func moveInto(dir, from string) error {
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	slices.SortStableFunc(entries, func(a, b os.DirEntry) int {
		return cmp.Compare(strings.Count(a.Name(), ".db"), strings.Count(b.Name(), ".db"))
	})
	for _, e := range entries {
		if err := disk.Rename(filepath.Join(from, e.Name()), filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// foundDemo founds the system a year before now.
func foundDemo(ctx context.Context, scene string, ref *assets.Reference, now time.Time) (*stage, error) {
	s := &stage{
		ctx: ctx, ref: ref, today: core.DateOf(now), dir: scene, players: map[string]*player{}, persons: map[string]core.ID{},
		rooms: map[string]*demoRoom{}, arrivals: map[string]core.ID{}, orgs: map[string]string{}, booked: map[string]*bookingScript{},
	}
	s.end, s.clock = now, s.time(firstDay, 9)
	limit := rentcap.FirstCap(ref, s.date(firstDay))
	limit.Percent = demoCap
	dir := filepath.Join(scene, "founder")
	store, err := sqlite.Found(ctx, dir, sqlite.Founding{
		System: demoSystem, Person: founderName, Org: founderOrg, Rehearsal: true, Cap: limit,
		Orgs: region.Records(ref.SystemOf(assets.SurreyBoard)...),
		Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead | core.RoleHost | core.RoleVolunteer |
			core.RoleGuardian,
	}, sqlite.Options{Now: s.now})
	if err != nil {
		return nil, err
	}
	s.founder = &player{founderName, store}
	s.players[founderName] = s.founder
	me, err := store.Me(ctx)
	if err = errors.Join(err, store.SkipFlushes(ctx)); err != nil {
		return nil, errors.Join(err, s.close())
	}
	s.persons[founderName] = me.Person
	for _, r := range demoRooms() {
		s.order = append(s.order, &r)
		s.rooms[r.key] = &r
	}
	return s, nil
}

// runYear schedules the year's events and runs them.
func (s *stage) runYear(progress func(done, total int)) error {
	s.people()
	s.handOver()
	s.photos()
	s.listings()
	s.commutes()
	s.recordArrivals()
	s.stays()
	s.letters()
	s.reminder()
	s.ownContacts()
	s.notices()
	s.speakUp()
	s.directory()
	s.safetyContacts()
	s.payments()
	s.pastHelp()
	s.welcome()
	s.journeys()
	s.sendPacks()
	s.progress()
	s.approvals()
	s.answers()
	s.incidents()
	return s.play(progress)
}

// demoNear is the rooms that a trust's lead looks at, the nearest first.
var demoNear = map[string][]string{
	"RA2": {"attic", "tannery", "stag1", "orchard", "gardenview", "tannery2", "weyside", "stag3", "gardenview2", "stag2", "weyside2", "m1", "stag4", "farnham", "m3"},
	"RTP": {"colliers", "canada", "heath", "canada2", "m5", "m7", "colliers2"},
	"RTK": {"ferry", "abbey", "crouch", "abbey2", "crouch2", "holloway", "abbey3"},
	"RXX": {"tannery2", "gravel", "stag3", "farnham", "m10", "m11", "crouch2", "stag4"},
}
