package replication

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"unicode"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// InvitationFile says what goes into a file with an invitation.
type InvitationFile struct {
	Note     string // for whoever opens the file, above the invitation
	Records  bool   // the system's entries, so that joining needs no connection. Photos are left out
	Progress Progress
}

// Save writes the file whole or not at all, in place of any other.
func (f InvitationFile) Save(ctx context.Context, store *sqlite.Store, path string, i identity.Invitation) error {
	text, err := identity.FormatInvitation(i)
	if err != nil {
		return err
	}
	if err := savefile.RefuseInvitation(ctx, store, path); err != nil {
		return err
	}
	at, err := SharedFolder(store, nil).Path(ctx)
	if err != nil {
		return err
	}
	if at != "" && f.Note == "" { // an always-on computer is reached over the network
		text = bytes.Replace(text, []byte("\n\n* "), []byte("\n\n"+folderLabel+": "+folderName(at)+"\n\n* "), 1)
	}
	text = append([]byte(f.Note), text...)
	return savefile.Write(ctx, path, "The invitation", func(w io.Writer) error {
		if !f.Records {
			_, err := w.Write(text)
			return err
		}
		o := Exporting{For: &Invitation{Invitation: i}, NoPhotos: true, Progress: f.Progress}
		to, err := audienceOf(ctx, store, o)
		if err != nil {
			return err
		}
		return invite.WriteFile(w, text, func(w io.Writer) error {
			_, err := exportTo(ctx, store, w, to, o)
			return err
		})
	})
}

// folderLabel starts the line of an invitation that names the shared folder.
const folderLabel = "Shared folder"

// folderName leaves out the rest of the path, which differs on each computer.
func folderName(path string) string {
	name := strings.Trim(filepath.Base(path), `/\`)
	words := strings.FieldsFunc(cmp.Or(name, path), func(r rune) bool { return !unicode.IsPrint(r) })
	return fmt.Sprintf("%.200s", strings.Join(words, " "))
}

// Folder returns the name of the shared folder that the sender uses, or "".
func (i Invitation) Folder() string { return labelled(i.Text, folderLabel) }

// askForFolder notes that the person who sent an invitation uses a shared folder.
func (i Invitation) askForFolder(ctx context.Context, store *sqlite.Store) error {
	name := i.Folder()
	if chosen, err := SharedFolder(store, nil).Path(ctx); err != nil || chosen != "" || name == "" {
		return err
	}
	return store.SetSetting(ctx, computer.SettingFolderAsked, name)
}

// HasRecords reports whether the invitation's file holds the system's entries, which [Join] then imports.
func (i Invitation) HasRecords() bool { return i.recordsIn != "" }

func (i Invitation) importRecords(ctx context.Context, store *sqlite.Store) error {
	if !i.HasRecords() {
		return nil
	}
	_, err := Import(ctx, store, i.recordsIn, Importing{With: &i})
	if errors.Is(err, errTorn) || errors.Is(err, errNoBundle) || errors.Is(err, errNotForHere) {
		return wrong(err, "The invitation file is damaged or incomplete. Ask for it to be sent again, then open the new copy.")
	}
	return err
}
