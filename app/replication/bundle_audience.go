package replication

import (
	"cmp"
	"context"
	"io"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// audience is a file's recipients, with the members just before they were chosen.
type audience struct {
	members map[oplog.DeviceID]sqlite.Admission
	sqlite.Recipients
	only oplog.Place // the partial computer or invitation that the file is only for; its key is then in Full
}

func audienceOf(ctx context.Context, store *sqlite.Store, o Exporting) (to audience, err error) {
	if to.members, err = store.Standings(ctx); err != nil {
		return to, err
	}
	isPartial := to.members[oplog.DeviceID(store.Device())] == sqlite.AdmissionPartial
	switch {
	case o.For != nil && isPartial:
		return to, sqlite.ErrNoSource
	case o.For != nil:
		err = to.addHolder(ctx, store, o.For)
	case o.Since != nil && !isPartial && to.members[o.Since.From] == sqlite.AdmissionPartial:
		to.only, to.Full = oplog.Place{Device: o.Since.From}, make([]identity.Recipient, 1)
		to.Full[0], err = store.RecipientOf(ctx, o.Since.From)
	default:
		to.Recipients, err = readersOf(ctx, store)
	}
	return to, cmp.Or(err, checkCount(to.Recipients))
}

// describe says who can open the file.
func (to audience) describe(self oplog.DeviceID, o Exporting) string {
	isForOne := to.only != oplog.Place{}
	switch {
	case isForOne && o.For != nil:
		return "It is only for the person you invited, and can only be opened with their invitation."
	case isForOne:
		return "Only the computer that you are replying to can open it."
	case o.For != nil:
		return "The person you invited can open it. So can leads, coordinators, registrars, guardians and always-on computers."
	case to.members[self] == sqlite.AdmissionPartial:
		return computer.WhoImportsOwnFile
	}
	return "Only computers that have joined this system can open it."
}

func (to *audience) addHolder(ctx context.Context, store *sqlite.Store, i *Invitation) error {
	opening, err := i.OneUse.Opening()
	if err != nil {
		return err
	}
	at := oplog.Place{Device: i.Inviter, Seq: i.Seq}
	admission, err := store.AdmissionBy(ctx, at)
	if admission == sqlite.AdmissionMember {
		to.Recipients, err = readersOf(ctx, store)
	} else {
		to.only = at
	}
	to.Full, to.Partial = append(to.Full, opening.Recipient()), nil
	return err
}

// readersOf returns all known members and, while this device is joining, those in its invitation. A partial computer's
// file is only for full ones, and for itself so that it can recognise the file.
func readersOf(ctx context.Context, store *sqlite.Store) (sqlite.Recipients, error) {
	to, err := store.Recipients(ctx)
	if err != nil {
		return to, err
	}
	if own, isPartial := to.Partial[oplog.DeviceID(store.Device())]; isPartial {
		to.Full, to.Partial = append(to.Full, own), nil
	}
	j, waits, err := WaitsToJoin(ctx, store)
	if waits {
		to.Full = append(to.Full, j.Readers...)
	}
	return to, err
}

func checkCount(to sqlite.Recipients) error {
	switch {
	case len(to.Full) == 0:
		return core.Errorf(core.Refused, "You cannot save a transfer file until this computer has "+
			"another member’s details. First, import the transfer file that was made for your invitation. "+
			"If there is none, ask for a new invitation with its own transfer file.")
	case len(to.Full) > identity.MaxReaders:
		return core.Errorf(core.Refused, "You cannot save a transfer file because this system has more "+
			"than %d computers that hold every record.", identity.MaxReaders)
	}
	return nil
}

// begin plans the file's main bundle, and returns where to write it.
func (to audience) begin(ctx context.Context, store *sqlite.Store, out io.Writer, o Exporting) (e *exporter, _ io.WriteCloser, err error) {
	e = &exporter{ctx: ctx, store: store, o: o, isPartial: to.members[oplog.DeviceID(store.Device())] == sqlite.AdmissionPartial}
	if to.only != (oplog.Place{}) {
		e, err = envelopeFor(ctx, store, to.only, nil, o)
	} else if err = e.plan(); err == nil && e.isPartial {
		err = e.addList(true)
	}
	if err != nil {
		return nil, nil, err
	}
	listed, err := store.Listed(ctx)
	if err != nil {
		return nil, nil, err
	}
	encrypted, err := encryptParts(out, to.Recipients, func(reader oplog.DeviceID) ([]byte, error) {
		if !folder.Serves(len(to.Partial), listed[reader]) {
			return nil, nil
		}
		return paddedEnvelope(ctx, store, reader, o)
	})
	return e, encrypted, err
}
