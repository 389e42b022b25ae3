package replication

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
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
		lines, err := folderLines(ctx, store, at, i.Recipient)
		if err != nil {
			return err
		}
		text = bytes.Replace(text, []byte("\n\n* "), []byte("\n\n"+lines+"\n* "), 1)

		isNewcomer, err := store.IsForNewcomer(ctx, oplog.Place{Device: i.Inviter, Seq: i.Seq})
		if err != nil {
			return err
		}
		f.Records = f.Records || isNewcomer // so that they can offer a room or help in their first sitting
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

// These start the lines of an invitation that are about the shared folder.
const (
	folderLabel    = "Shared folder"
	colleagueLabel = "Computer" // the public key of a full one, which can then open the joiner's first file

	maxColleagues = 50 // as many as a folder suits
)

var colleagueLine = regexp.MustCompile(`(?m)^` + colleagueLabel + `: ([0-9a-f]{64})\r?$`)

func folderLines(ctx context.Context, store *sqlite.Store, path string, inviter identity.Recipient) (string, error) {
	readers, err := store.Recipients(ctx)
	others := slices.DeleteFunc(readers.Full, func(r identity.Recipient) bool { return r == inviter })

	var lines strings.Builder
	fmt.Fprintf(&lines, "%s: %s\n", folderLabel, folderName(path))
	for _, key := range others[:min(len(others), maxColleagues)] {
		fmt.Fprintf(&lines, "%s: %x\n", colleagueLabel, key[:])
	}
	return lines.String(), err
}

// colleagues returns those keys, in hex.
func (i Invitation) colleagues() (keys []string) {
	for _, line := range colleagueLine.FindAllStringSubmatch(i.Text, maxColleagues) {
		keys = append(keys, line[1])
	}
	return keys
}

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
