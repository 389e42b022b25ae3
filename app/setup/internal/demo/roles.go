package demo

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"settle.example/settle/internal/rename"
	"settle.example/settle/marketplace"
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

// demoRole is a person whose computer is kept, in a folder inside the founder's.
type demoRole struct {
	role         marketplace.Roles
	name, folder string
}

var demoRoles = []demoRole{
	{marketplace.RoleHost, shownHost, "as-host"},
	{marketplace.RoleVolunteer, shownVolunteer, "as-volunteer"},
	{marketplace.RoleLead, shownLead, "as-lead"},
	{marketplace.RoleCoordinator, shownCoordinator, "as-coordinator"},
	{marketplace.RoleGuardian, demoGuardian, "as-guardian"},
}

// Folder returns the data folder of the host, volunteer, lead, coordinator or guardian of the demo in dir.
// For any other role it returns dir.
func Folder(dir string, role marketplace.Roles) string {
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

// Share exchanges changes between one of the demo's roles and its founder, who passes them on to the
// others. It does nothing for any other store. open opens the founder's folder.
func Share(ctx context.Context, store *sqlite.Store, open func(dir string) (*sqlite.Store, error)) (err error) {
	if !IsRole(store.Dir()) {
		return nil
	}
	founder, err := open(filepath.Dir(filepath.Clean(store.Dir())))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, founder.Close()) }()
	s := &stage{ctx: ctx, founder: &player{store: founder}}
	// The second round carries what each wrote in reply.
	return errors.Join(s.syncStores(&player{store: store}), s.syncStores(&player{store: store}))
}

// ownContacts lets the people who are shown enter their contact details, as someone with a computer would.
func (s *stage) ownContacts() {
	for i, r := range demoRoles {
		email, phone := emailOf(r.name), fmt.Sprint("07700 90070", i)
		s.act(-36, 8, r.name, func() marketplace.Command { return marketplace.SetContact{Email: &email, Phone: &phone} }, nil)
	}
}

// prepareRoles gives the computers that are kept every change and photo, and takes them off the network.
func (s *stage) prepareRoles() error {
	err := s.founder.store.SetSetting(s.ctx, offlineSetting, "yes")
	for _, r := range demoRoles {
		p := s.players[r.name]
		err = errors.Join(err, s.syncStores(p), p.store.SetSetting(s.ctx, offlineSetting, "yes"))
		if !r.role.Has(marketplace.RoleVolunteer | marketplace.RoleGuardian) {
			err = errors.Join(err, s.copyPhotos(p))
		}
	}
	return err
}

// copyPhotos gives a host the photos of their rooms, and anyone else all of them.
func (s *stage) copyPhotos(to *player) error {
	rooms := s.roomsOf(to.name)
	if len(rooms) == 0 {
		rooms = s.order
	}
	copied := map[picture]bool{}
	for _, r := range rooms {
		for _, p := range r.photos() {
			if copied[p] {
				continue
			}
			copied[p] = true
			jpeg, err := s.founder.store.Photo(s.ctx, s.blobs[p].id)
			if err == nil {
				err = to.store.PutBlob(s.ctx, jpeg)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// keepRoles moves the closed stores into the founder's folder.
func keepRoles(scene string) error {
	for _, r := range demoRoles {
		if err := rename.Retry(filepath.Join(scene, r.name), filepath.Join(scene, "founder", r.folder)); err != nil {
			return err
		}
	}
	return nil
}
