package demo

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// answeredSetting is how many entries the founder had when the calendars were last brought up to date. The demos of
// earlier versions do not have it.
const answeredSetting = "demo.answered"

// Share exchanges changes between one of the demo's computers and its founder, who passes them on to the others.
// The computers that manage a calendar answer at once. It does nothing for any other store.
func Share(ctx context.Context, store *sqlite.Store, o sqlite.Options) (err error) {
	here := &player{store: store}
	s := &stage{ctx: ctx, founder: here}
	if !IsRole(store.Dir()) {
		return s.askCalendars(here, o)
	}
	founder, err := setup.Open(ctx, filepath.Dir(filepath.Clean(store.Dir())), o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, founder.Close()) }()
	s.founder = &player{store: founder}
	// The second round carries what each wrote in reply.
	return errors.Join(s.syncStores(here), s.askCalendars(here, o), s.syncStores(here))
}

// askCalendars lets the lead's and the host's computers answer for their rooms, as they would if they were turned on.
// It only opens them when there is something new.
func (s *stage) askCalendars(here *player, o sqlite.Options) error {
	answered, err := s.founder.store.Setting(s.ctx, answeredSetting)
	if err != nil || answered == "" {
		return err
	}
	entries, err := s.founderEntries()
	if err != nil || entries == answered {
		return err
	}
	for _, role := range []core.Roles{core.RoleLead, core.RoleHost} {
		dir := Folder(s.founder.store.Dir(), role)
		if dir == filepath.Clean(here.store.Dir()) || !sqlite.Exists(dir) {
			continue
		}
		keeper, err := setup.Open(s.ctx, dir, o)
		if err != nil {
			return err
		}
		err = s.syncStores(&player{store: keeper})
		if err := errors.Join(err, keeper.Close()); err != nil {
			return err
		}
	}
	return s.founder.store.SetSetting(s.ctx, answeredSetting, entries)
}

// founderEntries returns a value for [answeredSetting].
func (s *stage) founderEntries() (string, error) {
	has, err := s.founder.store.Vector(s.ctx)
	return fmt.Sprint(has.Entries()), err
}
