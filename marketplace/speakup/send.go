package speakup

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Draft is a concern that has not been sent.
type Draft struct {
	Text  string
	Named bool
	To    []members.Guardian // as the writer saw them: a computer added since then is left out
}

// Raised is what the writer is told once. Settle keeps no copy of the code.
type Raised struct {
	Code  string
	Entry core.Ref
}

// Raise sends a new concern.
func Raise(ctx context.Context, src Source, d Draft) (Raised, error) {
	text, err := checkText("concern", d.Text)
	if err != nil {
		return Raised{}, err
	}
	guardians, err := src.Guardians(ctx)
	if err != nil {
		return Raised{}, err
	}
	readers, err := chosenComputers(guardians, d.To)
	if err != nil {
		return Raised{}, err
	}
	code := newCode()
	in, err := ForCode(src, code)
	if err != nil {
		return Raised{}, err
	}
	replyKey := publicKey(in.secrets()[0])
	h := header{Action: actionRaise, Writer: in.writerKey(), ReplyKey: replyKey[:], Named: d.Named, Readers: readers}
	entry, err := in.sealLetter(ctx, h, text, "", replyKey, trustedOwnersOf(guardians, h.readerIDs()))
	if err != nil {
		return Raised{}, err
	}
	return Raised{code, entry}, nil
}

// CheckReaders returns the error that Raise would give for this choice of guardians.
func CheckReaders(all, chosen []members.Guardian) error {
	_, err := chosenComputers(all, chosen)
	return err
}

// chosenComputers returns the ids of the chosen guardians' computers that still accept concerns.
func chosenComputers(current, chosen []members.Guardian) (ids []byte, err error) {
	switch {
	case len(Reading(current)) == 0:
		return nil, core.Errorf(core.Refused, "Nothing has been sent, because no guardians are using Settle "+
			"to read concerns. Please %s.", whoToCall(Local(current)))
	case len(chosen) == 0:
		return nil, core.Errorf(core.Refused, "Nothing has been sent, because no guardian is selected. "+
			"Select a guardian from any organisation.")
	}
	for _, g := range chosen {
		still := withComputers(current, func(c members.GuardianComputer) bool { return c.Reads && slices.Contains(g.Computers, c) })
		if len(still) == 0 {
			return nil, core.Errorf(core.Refused,
				"Nothing has been sent, because %s is not using Settle to read concerns at the moment. "+
					"Phone them or choose another guardian.", g.Name)
		}
		for _, c := range still[0].Computers {
			ids = append(ids, c.ID[:]...)
		}
	}
	return ids, nil
}

// Reply adds a message to a concern.
func (in *Inbox) Reply(ctx context.Context, id core.ID, typed string) error {
	text, err := checkText("reply", typed)
	if err != nil {
		return err
	}
	return in.addLetter(ctx, id, actionReply, text, nil)
}

// Close marks a concern as finished.
func (in *Inbox) Close(ctx context.Context, id core.ID) error {
	return in.addLetter(ctx, id, actionClose, "", nil)
}

// HandOver lets another guardian read a whole concern, if the writer calls it. A guardian's call only asks the writer,
// unless it names the guardian themselves, which adds their other computers.
func (in *Inbox) HandOver(ctx context.Context, id core.ID, to members.Guardian) error {
	me, err := in.src.Me(ctx)
	if err != nil {
		return err
	}
	act := actionPropose
	if in.IsWriter() || to.Person == me.Person {
		act = actionShare
	}
	return in.addLetter(ctx, id, act, "", []members.Guardian{to})
}

func (in *Inbox) addLetter(ctx context.Context, id core.ID, act action, text string, to []members.Guardian) error {
	c, err := in.Concern(ctx, id)
	if err != nil || act == actionClose && c.State == Closed {
		return err
	}
	guardians, err := in.src.Guardians(ctx)
	if err != nil {
		return err
	}
	first, last := c.letters[0], c.letters[len(c.letters)-1]
	h := header{Action: act, Writer: first.Writer, Position: min(last.Position+1, maxPosition)}
	if to != nil {
		if h.Readers, err = chosenComputers(guardians, to); err != nil {
			return err
		}
		if len(c.Addable(to)) == 0 {
			return core.Errorf(core.Refused, "%s can already read this concern.", Names(to))
		}
	}
	if act == actionShare {
		c.computers, c.shared = append(c.computers, h.readerIDs()...), true
	}
	if c.shared { // every time, in case a letter crossed with the hand-over
		h.Earlier = fileKeys(c.letters)
	}
	readers := trustedOwnersOf(guardians, c.computers)
	switch {
	case in.IsWriter() && len(readers) == 0 && act != actionClose:
		return core.Errorf(core.Refused, "Your reply has not been sent. %s", NoReaders)
	case !in.IsWriter() && !HasReadHere(readers, in.secrets()):
		return core.Errorf(core.Refused,
			"Nothing has been sent, because this computer has a new security key. "+
				"In your guardian details, choose to read concerns on this computer. Then hand this concern over to yourself.")
	}
	copies := c.copies(maxLetterBytes-headerBytes-len(text)-2*len(h.Earlier), isDueWith(act))
	_, err = in.sealLetter(ctx, h, text, copies, [32]byte(first.ReplyKey), readers)
	return err
}

// fileKeys lists the id and file key of each letter, or of the first and the latest in a very long conversation.
func fileKeys(letters []letter) (pairs []byte) {
	for i, l := range letters {
		if i == 0 || len(letters)-i < maxEarlier {
			pairs = append(append(pairs, l.ID[:]...), l.FileKey...)
		}
	}
	return pairs
}

func keysOfReaders(writer [32]byte, readers []members.Guardian) [][32]byte {
	keys := [][32]byte{writer}
	for _, g := range readers {
		for _, c := range g.Computers {
			keys = append(keys, c.Key)
		}
	}
	return keys
}

func (in *Inbox) sealLetter(ctx context.Context, h header, text, copies string, writer [32]byte, readers []members.Guardian) (core.Ref, error) {
	keys := keysOfReaders(writer, readers)
	if h.Readers != nil && len(keys) > 1+maxComputers {
		return core.Ref{}, core.Errorf(core.Refused,
			"Nothing has been sent, because the guardians you selected use more than %d computers between them. "+
				"Select fewer guardians.", maxComputers)
	}
	fields, err := encodeLetter(h, text, in.signer)
	if err != nil {
		return core.Ref{}, err
	}
	if copies != "" {
		fields[core.FieldConcernCopies] = copies
	}
	receipt, err := in.src.Do(ctx, members.SealLetter{Keys: keys, Fields: fields})
	if err != nil {
		return core.Ref{}, err
	}
	return receipt.Refs[0], nil
}
