package demo

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// The people as whom the demo can be opened, each with only one role. The lead has asked the host for a room.
// The founder has every role, so that a script can try any command in her folder.
const (
	shownHost        = "Imran Siddiqui"
	shownVolunteer   = "Graham Tull"
	shownLead        = "Helen Marsh"
	shownCoordinator = "Judith Amery"
)

// shownLeadOrg is the trust of the lead and the host.
const shownLeadOrg = "RTK"

// handoverDay is when the lead takes over her trust. The founder does her work until then, which saves sharing each step.
const handoverDay = -90

// demoRole is a person whose computer is a folder inside the founder's.
type demoRole struct {
	role         core.Roles
	name, folder string
}

var demoRoles = []demoRole{
	{core.RoleHost, shownHost, "as-host"},
	{core.RoleVolunteer, shownVolunteer, "as-volunteer"},
	{core.RoleLead, shownLead, "as-lead"},
	{core.RoleCoordinator, shownCoordinator, "as-coordinator"},
	{core.RoleGuardian, demoGuardian, "as-guardian"},
}

// Folder returns the data folder of the host, volunteer, lead, coordinator or guardian of the demo in dir.
// For any other role it returns dir.
func Folder(dir string, role core.Roles) string {
	for _, r := range demoRoles {
		if r.role == role {
			return filepath.Join(dir, r.folder)
		}
	}
	return dir
}

// IsRole reports whether a data folder is that of one of the roles of a demo.
func IsRole(dir string) bool {
	demo, folder := filepath.Split(filepath.Clean(dir))
	return slices.ContainsFunc(demoRoles, func(r demoRole) bool { return r.folder == folder }) && sqlite.Exists(demo)
}

// handOver gives the lead her trust's calendars, so that she can book a room in one call.
func (s *stage) handOver() {
	for _, r := range s.order {
		if hostOf(r) == shownLead {
			s.founderActs(handoverDay, 0, func() command.Command {
				return rooms.HandKeeper{Room: r.id, To: s.players[shownLead].store.Device()}
			}, nil)
		}
	}
}

// ownContacts lets the people who are shown enter their contact details, as someone with a computer would.
func (s *stage) ownContacts() {
	for i, r := range demoRoles {
		email, phone := emailOf(r.name), fmt.Sprint("07700 90070", i)
		s.act(-36, 8, r.name, func() command.Command { return amend.SetContact{Email: &email, Phone: &phone} }, nil)
	}
}

// prepareRoles gives the roles' computers their records and photos, and takes them off the network.
func (s *stage) prepareRoles() error {
	err := errors.Join(s.founder.store.SetSetting(s.ctx, offlineSetting, "yes"), s.copyToRoles())
	for _, r := range demoRoles {
		p := s.players[r.name]
		share := s.visit
		if r.role.Has(core.FullRoles) {
			share = s.syncStores
		}
		err = errors.Join(err, share(p), p.store.SetSetting(s.ctx, offlineSetting, "yes"))
		if !r.role.Has(core.RoleVolunteer | core.RoleGuardian) {
			err = errors.Join(err, s.copyPhotos(p))
		}
	}
	entries, errEntries := s.founderEntries()
	return errors.Join(err, errEntries, s.founder.store.SetSetting(s.ctx, answeredSetting, entries))
}

// copyToRoles gives the full computers the founder's entries all at once, because some are months behind.
func (s *stage) copyToRoles() error {
	var copying sync.WaitGroup
	errs := make([]error, len(demoRoles))
	for i, r := range demoRoles {
		if r.role.Has(core.FullRoles) {
			copying.Go(func() { errs[i] = s.copyEntries(s.founder, s.players[r.name]) })
		}
	}
	copying.Wait()
	return errors.Join(errs...)
}

// keepRoles moves the closed stores into the founder's folder.
func keepRoles(scene string) error {
	for _, r := range demoRoles {
		if err := disk.Rename(filepath.Join(scene, r.name), filepath.Join(scene, "founder", r.folder)); err != nil {
			return err
		}
	}
	return nil
}
