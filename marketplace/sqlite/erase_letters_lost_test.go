package sqlite_test

import (
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// guardianSees returns the guardian's concerns, the warnings above them and the count for the menu.
func (w *speakUpTrust) guardianSees() (all []speakup.Concern, warnings string, waiting int) {
	in, ctx := speakup.ForGuardian(w.guardian), w.t.Context()
	all = storetest.Must(in.Concerns(ctx))
	return all, strings.Join(storetest.Must(in.Warnings(ctx, all)), "\n"), storetest.Must(in.Waiting(ctx, core.DateOf(w.clock.Now())))
}

// raiseAndShare returns the command that erases the concern's letter, as older versions do when they erase a member.
func (w *speakUpTrust) raiseAndShare() command.Command {
	draft := speakup.Draft{Text: concernText, To: []members.Guardian{w.named("Gail Frost")}}
	raised := storetest.Must(speakup.Raise(w.t.Context(), w.ward, draft))
	w.share(w.ward)
	return amend.EraseSubject{Subject: core.SubjectOf(raised.Entry)}
}

func TestAConcernOutlastsTheRemovalOfItsComputerButNotAnErasure(t *testing.T) {
	w := newSpeakUpTrust(t)
	erase, first := w.raiseAndShare(), uint64(1)
	storetest.Do(t, w.coordinator, members.RevokeDevice{Device: w.ward.Device(), Reason: core.ReasonLost, LastGood: &first})
	w.share(w.guardian) // which gets the concern and the removal together
	all, warnings, waiting := w.guardianSees()
	expect.Equal(t, []any{len(all), warnings, waiting}, []any{1, "", 1})
	expect.Equal(t, all[0].Messages[0].Text, concernText)
	expect.Contains(t, all[0].About(false), "has since been removed")
	expect.NoError(t, speakup.ForGuardian(w.guardian).Reply(t.Context(), all[0].ID, replyText))
	_, _, waiting = w.guardianSees()
	expect.Equal(t, waiting, 0)

	storetest.Do(t, w.coordinator, erase)
	w.share(w.guardian)
	all, warnings, waiting = w.guardianSees()
	expect.Equal(t, []int{len(all), waiting}, []int{0, 1})
	expect.Contains(t, warnings, "A concern is no longer available")
	expect.Contains(t, warnings, "erased")
	expect.Lacks(t, warnings, "before reaching")
}

func TestAGuardianHearsOfALetterThatWasErasedOnItsWay(t *testing.T) {
	w := newSpeakUpTrust(t)
	storetest.Do(t, w.coordinator, w.raiseAndShare())
	w.share(w.guardian)
	_, warnings, _ := w.guardianSees()
	expect.Contains(t, warnings, "1 encrypted message was erased before reaching this computer")
}

func TestAGuardianHearsOfAConcernThatAForkCutOff(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	dir, copied, device := w.ward.Dir(), filepath.Join(t.TempDir(), "twin"), oplog.DeviceID(w.ward.Device())
	expect.NoError(t, w.ward.Close())
	expect.NoError(t, copyTo(copied, dir))
	open := func(dir string) *sqlite.Store {
		s := storetest.Must(sqlite.Open(ctx, dir, sqlite.Options{Now: w.clock.Now}))
		t.Cleanup(storetest.Closing(t, s))
		return s
	}
	twin := open(copied)
	w.ward = open(dir)
	next := ownLength(t, twin) + 1
	storetest.Do(t, twin, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane"})
	w.raise()
	w.share(w.ward, w.guardian)
	_, _, err := w.guardian.Fork(ctx, storetest.Must(runFrom(ctx, w.ward, device, next)), storetest.Must(runFrom(ctx, twin, device, next)))
	expect.NoError(t, err)
	all, warnings, _ := w.guardianSees()
	expect.Len(t, all, 0)
	expect.Contains(t, warnings, "data folder had been copied")
}

func TestAGuardianHearsOfAnotherComputerInHerName(t *testing.T) {
	w := newSpeakUpTrust(t)
	w.secondComputer()
	w.share(w.guardian)
	_, warnings, _ := w.guardianSees()
	expect.Contains(t, warnings, "Another computer in your name can read concerns")
}
