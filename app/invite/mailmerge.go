package invite

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/identity"
)

// MailMergeFile is the usual name of the file.
const MailMergeFile = "invitations.csv"

// MailMergeDays is how long the invitations can be used.
const MailMergeDays = 14

// Store is what inviting needs.
type Store interface {
	accesslog.Recorder
	safety.Source
	Members(ctx context.Context) ([]query.MemberRow, error)
	Invitations(ctx context.Context) ([]query.InvitationRow, error)
	InviteMany(ctx context.Context, people []members.InvitePerson, addresses []identity.Address, save func([]identity.Invitation) error) error
}

// batchSize is how many people are invited in one transaction, between reports of progress.
const batchSize = 100

// MailMerge invites those of People who have an email address, but no computer and no open invitation.
type MailMerge struct {
	People    []members.KnownMember
	Path      string // of a new file
	Until     core.Instant
	Addresses []identity.Address
	HasFolder bool                // the scheme shares through a folder, which a code cannot use
	Progress  func(done, all int) // may be nil
}

// Run writes the codes as soon as they exist, because Settle keeps no copy. So after an error the file has the n
// invitations that were made. It leaves no file if there are none, because that would stop the next attempt.
func (j MailMerge) Run(ctx context.Context, store Store) (n int, err error) {
	people, err := uninvited(ctx, store, j.People)
	if err != nil || len(people) == 0 {
		return 0, err
	}
	file, err := os.OpenFile(j.Path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, writeError(j.Path, err)
	}
	defer func() {
		if err = errors.Join(err, writeError(j.Path, errors.Join(file.Sync(), file.Close()))); n == 0 {
			_ = os.Remove(j.Path) // err already says what went wrong
		}
	}()
	if err := accesslog.Of(accesslog.Invitations, len(people)).Record(ctx, store); err != nil {
		return 0, err
	}
	if err := writeRow(file, true, "name", "email", "code"); err != nil {
		return 0, writeError(j.Path, err)
	}
	for some := range slices.Chunk(people, batchSize) {
		if err := j.inviteBatch(ctx, store, file, some); err != nil {
			return n, err
		}
		if n += len(some); j.Progress != nil {
			j.Progress(n, len(people))
		}
	}
	return n, nil
}

// inviteBatch saves the codes before the invitations, and takes them out of the file again if those are not saved.
func (j MailMerge) inviteBatch(ctx context.Context, store Store, file *os.File, people []members.KnownMember) error {
	commands := make([]members.InvitePerson, len(people))
	for i, p := range people {
		commands[i] = members.InvitePerson{Person: p.ID, Until: j.Until}
	}
	before, err := file.Seek(0, io.SeekCurrent)
	if err != nil {
		return writeError(j.Path, err)
	}
	err = store.InviteMany(ctx, commands, j.Addresses, func(all []identity.Invitation) error {
		return j.writeCodes(file, people, all)
	})
	if err != nil {
		return errors.Join(err, writeError(j.Path, file.Truncate(before)))
	}
	return nil
}

func (j MailMerge) writeCodes(file *os.File, people []members.KnownMember, invitations []identity.Invitation) error {
	var rows bytes.Buffer
	for i, p := range people {
		code, err := invitations[i].Code()
		if err == nil {
			err = writeRow(&rows, false, p.Name, p.Contact.Email, code)
		}
		if err != nil {
			return err
		}
	}
	_, err := rows.WriteTo(file)
	return writeError(j.Path, errors.Join(err, file.Sync()))
}

// Summary says what Run did, and how to treat the file.
func (j MailMerge) Summary(n int) string {
	if n == 0 {
		return "Nobody needs an invitation. Everyone who has an email address and can be invited has already joined or been invited."
	}
	said := "Saved " + plural.Count(n, "invitation", "invitations") + " in " + j.Path + ". Keep this file private and delete it after " +
		"your mail merge. Until " + j.Until.Date().Long() + ", anyone who has a person’s code can join as that person."
	if j.HasFolder {
		said += " A code needs a network connection to a colleague’s computer. To join through the shared folder, a person needs " +
			"an invitation file instead. Invite them separately."
	}
	return said
}

func uninvited(ctx context.Context, store Store, people []members.KnownMember) ([]members.KnownMember, error) {
	listed, err := store.Members(ctx)
	if err != nil {
		return nil, err
	}
	hasAccess := map[core.ID]bool{}
	for _, m := range listed {
		hasAccess[m.Person.ID] = slices.ContainsFunc(m.Devices, func(d core.Device) bool { return !d.Revoked })
	}
	invitations, err := store.Invitations(ctx)
	for _, i := range invitations {
		hasAccess[i.Person] = hasAccess[i.Person] || i.State == core.InvitationOpen
	}
	// A list must not become a way into the account of a lead or coordinator.
	return slices.DeleteFunc(slices.Clone(people), func(p members.KnownMember) bool {
		return hasAccess[p.ID] || p.Contact.Email == "" || p.Roles == 0 || p.Roles&^members.ImportedRoles != 0
	}), err
}

func writeRow(file io.Writer, first bool, cells ...string) error {
	out := written.NewCSV(file, written.CSVForm{Mark: first})
	out.Text(cells)
	return out.Close()
}

func writeError(path string, cause error) error {
	if cause == nil {
		return nil
	}
	e := core.Errorf(core.Unavailable, "%s could not be saved. Check that the folder exists and the disk has "+
		"enough space.", filepath.Base(path))
	if errors.Is(cause, fs.ErrExist) {
		e = core.Errorf(core.Refused, "%s already exists and may contain invitation codes that have not been "+
			"used. Choose another folder.", filepath.Base(path))
	}
	e.Err = cause
	return e
}
