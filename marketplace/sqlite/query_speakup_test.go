package sqlite_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

const (
	concernText = "Sister Thistlewood hides the incident forms"
	replyText   = "Shall we meet by the zeppelin mural?"
)

// speakUpTrust is a coordinator, a ward computer and a guardian who reads concerns.
type speakUpTrust struct {
	t                           *testing.T
	clock                       *storetest.Clock
	coordinator, ward, guardian *sqlite.Store
}

func newSpeakUpTrust(t *testing.T) *speakUpTrust {
	w := &speakUpTrust{t: t}
	w.coordinator, w.clock = storetest.Found(t)
	w.ward = storetest.Invite(t, w.coordinator, w.clock, t.TempDir(), "Ward 7", "RA2", core.RoleHost)
	w.guardian = w.addGuardian("Gail Frost", "RA2")
	return w
}

func (w *speakUpTrust) share(stores ...*sqlite.Store) {
	for _, s := range slices.Concat(stores, stores) {
		storetest.Exchange(w.t, w.coordinator, s)
	}
}

func (w *speakUpTrust) addGuardian(name, org string) *sqlite.Store {
	return w.startReading(storetest.Invite(w.t, w.coordinator, w.clock, w.t.TempDir(), name, org, core.RoleGuardian))
}

// secondComputer is what a registrar can set up in the guardian's name.
func (w *speakUpTrust) secondComputer() *sqlite.Store {
	i, err := w.coordinator.Invite(w.t.Context(), members.InvitePerson{Person: person(w.t, w.guardian)})
	expect.NoError(w.t, err)
	s, err := sqlite.Join(w.t.Context(), w.t.TempDir(), i, sqlite.Options{Now: w.clock.Now})
	expect.NoError(w.t, err)
	w.t.Cleanup(storetest.Closing(w.t, s))
	return w.startReading(s)
}

func (w *speakUpTrust) startReading(s *sqlite.Store) *sqlite.Store {
	w.share(s)
	d, err := speakup.DetailsOf(w.t.Context(), s, core.ID{})
	expect.NoError(w.t, err)
	d.Phone, d.ReadsHere = "01632 960555", true
	storetest.Do(w.t, s, d)
	w.share(s, w.ward)
	return s
}

func (w *speakUpTrust) named(name string) members.Guardian {
	all, err := w.coordinator.Guardians(w.t.Context())
	expect.NoError(w.t, err)
	return all[slices.IndexFunc(all, func(g members.Guardian) bool { return g.Name == name })]
}

// raise writes to Gail Frost on the ward computer, and returns the code with its inbox on the coordinator's computer.
func (w *speakUpTrust) raise() (code string, writer *speakup.Inbox) {
	raised, err := speakup.Raise(w.t.Context(), w.ward, speakup.Draft{Text: concernText, To: []members.Guardian{w.named("Gail Frost")}})
	expect.NoError(w.t, err)
	writer, err = speakup.ForCode(w.coordinator, raised.Code)
	expect.NoError(w.t, err)
	return raised.Code, writer
}

func (w *speakUpTrust) onlyConcern(in *speakup.Inbox) speakup.Concern {
	w.t.Helper()
	all, err := in.Concerns(w.t.Context())
	expect.NoError(w.t, err)
	expect.Len(w.t, all, 1)
	return all[0]
}

// lettersOpened counts the letters that any key of a computer decrypts, whatever Settle would show there.
func (w *speakUpTrust) lettersOpened(holder *sqlite.Store) int {
	opened, err := w.coordinator.OpenLetters(w.t.Context(), letterrows.Query{Secrets: holder.GuardianSecrets()})
	expect.NoError(w.t, err)
	return len(opened) + strings.Count(strings.Join(sqlite.OpenedWith(w.t, holder, w.coordinator, nil), " "), "letter.written")
}

func (w *speakUpTrust) restore(from *sqlite.Store, dir, recovery string) *sqlite.Store {
	file := filepath.Join(w.t.TempDir(), "backup")
	expect.NoError(w.t, from.Backup(w.t.Context(), file, nil))
	if dir == from.Dir() {
		expect.NoError(w.t, from.Close())
	}
	s, _, err := sqlite.Restore(w.t.Context(), file, dir, sqlite.Restoring{Recovery: recovery, Options: sqlite.Options{Now: w.clock.Now}})
	expect.NoError(w.t, err)
	w.t.Cleanup(storetest.Closing(w.t, s))
	return s
}

// lettersInLog returns the boxes of a computer's letters, and all that an onlooker can tell of each.
func lettersInLog(t *testing.T, s *sqlite.Store) (boxes []oplog.SealedBox, shapes []string) {
	device := oplog.DeviceID(s.Device())
	for seq := uint64(1); seq <= ownLength(t, s); seq++ {
		run, err := runFrom(t.Context(), s, device, seq)
		expect.NoError(t, err)
		e, err := oplog.DecodeBody(oplog.Position{Device: device, Seq: seq}, run.Records[0].Body)
		expect.NoError(t, err)
		var p oplog.Private
		if part := run.Records[0].Private; e.Kind == "letter.written" && p.UnmarshalBinary(part) == nil {
			box := p.Sealed[0]
			boxes = append(boxes, box)
			shapes = append(shapes, fmt.Sprint(e.Version, e.Facts, e.DeleteAfter, len(part), p.Text, box.Class, box.Rings,
				bytes.Count(box.Ciphertext, []byte("-> X25519"))))
		}
	}
	return boxes, shapes
}

func TestOnlyTheGuardianAndTheCodeOpenAConcern(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	storetest.Do(t, w.ward, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane"}) // gives the ward a ring
	others := map[string]*sqlite.Store{"the coordinator": w.coordinator, "a deputy who was left out": w.addGuardian("Dev Rao", "RA2")}
	before, err := w.ward.Today(ctx)
	expect.NoError(t, err)
	code, writer := w.raise()
	others["a later guardian"] = w.addGuardian("Lena Marsh", "RA2")
	others["a computer added in the guardian's name"] = w.secondComputer()
	w.share(w.ward, w.guardian)
	guardian := speakup.ForGuardian(w.guardian)
	c := w.onlyConcern(guardian)
	expect.Equal(t, []string{string(c.State), c.Computer, c.Messages[0].Text}, []string{"new", "Ward 7", concernText})
	expect.NoError(t, guardian.Reply(ctx, c.ID, replyText))
	w.share(w.guardian, w.ward)
	expect.Equal(t, w.onlyConcern(writer).Messages[1].Text, replyText)
	expect.Equal(t, w.lettersOpened(w.guardian), 2)
	after, err := w.ward.Today(ctx)
	expect.NoError(t, err)
	expect.Equal(t, after, before, "Home")

	for _, s := range []*sqlite.Store{w.ward, w.guardian, w.coordinator} { // while open, with the WAL
		folder := os.DirFS(s.Dir())
		expect.NoError(t, fs.WalkDir(folder, ".", func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || strings.HasSuffix(path, "-shm") {
				return err
			}
			content, err := fs.ReadFile(folder, path)
			for _, secret := range []string{concernText, replyText, code, strings.ReplaceAll(code, "-", ""), string(c.ID[:]), c.ID.String()} {
				expect.Equal(t, bytes.Contains(content, []byte(secret)), false, path, secret)
			}
			return err
		}))
	}
	file := filepath.Join(w.coordinator.Dir(), sqlite.RecoveryName)
	recovery, err := identity.ReadRecovery(file, "")
	expect.NoError(t, err)
	boxes, _ := lettersInLog(t, w.ward)
	_, err = identity.OpenLetter(boxes[0], nil, recovery.Rings...)
	expect.Equal(t, err, identity.ErrNotForYou)
	others["the guardian's backup with the recovery file"] = w.restore(w.guardian, t.TempDir(), file)
	others["the writer's backup with the recovery file"] = w.restore(w.ward, t.TempDir(), file)
	_, others["a copy of the writer's folder"], _ = twins(t, w.ward, w.ward.Dir(), w.clock)
	for who, s := range others {
		storetest.Exchange(t, w.coordinator, s)
		expect.Equal(t, w.lettersOpened(s), 0, who)
	}
}

func TestAConcernLooksLikeAMessage(t *testing.T) {
	s := lived(t, t.TempDir(), func(f *sqlite.Founding) { f.Rehearsal = false })
	w := &speakUpTrust{t: t, clock: &storetest.Clock{Time: markettest.Start}, coordinator: s, ward: s}
	w.addGuardian("Gail Frost", "RA2")
	before := ownLength(t, s)
	_, writer := w.raise()
	expect.NoError(t, writer.Reply(t.Context(), core.ID{}, replyText))
	expect.NoError(t, writer.Close(t.Context(), core.ID{}))
	expect.Equal(t, ownLength(t, s), before+3)
	_, shapes := lettersInLog(t, s)
	expect.Equal(t, shapes, slices.Repeat(shapes[:1], 4))
	bookings, err := s.Bookings(t.Context(), bookings.BookingFilter{})
	expect.NoError(t, err)
	thread, err := s.Thread(t.Context(), bookings[0].Booking)
	expect.NoError(t, err)
	expect.Len(t, thread, 1)
}

func TestAConcernIsHandedOverOnlyByItsWriterAndItsLettersExpire(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	_, writer := w.raise()
	w.clock.Time = w.clock.Time.AddDate(0, 0, 10)
	successor, guardian := w.addGuardian("Lena Marsh", "RXX"), speakup.ForGuardian(w.guardian)
	w.share(w.guardian)
	id := w.onlyConcern(guardian).ID
	expect.NoError(t, guardian.HandOver(ctx, id, w.named("Lena Marsh")))
	w.share(w.guardian)
	expect.Equal(t, w.lettersOpened(successor), 0)

	storetest.Do(t, w.coordinator, members.ChangeRoles{Person: person(t, w.guardian), Org: "RA2", Roles: core.RoleHost})
	w.share(w.guardian)
	_, err := guardian.Concerns(ctx)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	expect.Equal(t, core.CodeOf(writer.Reply(ctx, id, "Is anyone there?")), core.Refused)
	expect.NoError(t, writer.HandOver(ctx, id, w.onlyConcern(writer).Proposed[0]))
	w.share(successor)
	c := w.onlyConcern(speakup.ForGuardian(successor))
	expect.Equal(t, c.Messages[0].Text, concernText)
	expect.Equal(t, speakup.Names(c.Readers), "Lena Marsh")
	expect.Len(t, c.Proposed, 0)
	expect.Equal(t, w.lettersOpened(w.guardian), 2, "nothing after losing the role")

	w.clock.RunOn(t, 356, w.ward)
	w.onlyConcern(writer)
	w.clock.Time = w.clock.Time.AddDate(0, 0, 1)
	expect.NoError(t, successor.Ripen(ctx))
	expect.Equal(t, w.reads(speakup.ForGuardian(successor)), []string{concernText}, "it is still open")
	expect.NoError(t, w.ward.Ripen(ctx))
	boxes, _ := lettersInLog(t, w.ward)
	expect.Len(t, boxes, 0)
}

func TestAConcernFollowsAGuardianToAnotherComputer(t *testing.T) {
	w, ctx := newSpeakUpTrust(t), t.Context()
	_, writer := w.raise()
	w.guardian = w.startReading(w.restore(w.guardian, w.guardian.Dir(), ""))
	expect.Len(t, w.named("Gail Frost").Reading(), 1, "a restored computer counts once")
	laptop, first := w.secondComputer(), speakup.ForGuardian(w.guardian)
	w.share(w.guardian)
	id := w.onlyConcern(first).ID
	expect.NoError(t, first.HandOver(ctx, id, w.named("Gail Frost")))
	expect.NoError(t, writer.Reply(ctx, id, "This crosses with the hand-over."))
	w.share(w.guardian)

	storetest.Do(t, w.coordinator, members.RevokeDevice{Device: w.guardian.Device(), Reason: core.ReasonLost})
	expect.NoError(t, writer.Reply(ctx, id, replyText))
	w.share(laptop)
	expect.Len(t, w.onlyConcern(speakup.ForGuardian(laptop)).Messages, 4)
	expect.Equal(t, w.lettersOpened(w.guardian), 3, "nothing after its removal")
}

func TestAConcernSurvivesACopiedWardComputer(t *testing.T) {
	w := newSpeakUpTrust(t)
	one, two, shared := twins(t, w.ward, w.ward.Dir(), w.clock)
	w.ward = one
	w.raise()
	storetest.Do(t, two, pair())
	everywhere(t, one, two, shared, w.coordinator, w.guardian)
	expect.Equal(t, reissued(t, one).Left, 0)
	w.share(one, w.guardian)
	expect.Equal(t, w.onlyConcern(speakup.ForGuardian(w.guardian)).Messages[0].Text, concernText)
}

func TestNobodyElsePublishesAGuardiansKeyOrPhone(t *testing.T) {
	w := newSpeakUpTrust(t)
	gail, key := person(t, w.guardian), [32]byte{9}
	for s, fact := range map[*sqlite.Store]core.GuardianNamed{
		w.coordinator: {Org: "RA2", Person: gail, Key: key, Reads: true},
		w.ward:        {Org: "RA2", Person: person(t, w.ward), Key: key, Reads: true},
		w.guardian:    {Org: "RXX", Person: gail, Key: key, Reads: true},
	} {
		_, err := s.Do(t.Context(), members.NameGuardian{GuardianNamed: fact, Phone: "1"})
		expect.Equal(t, core.CodeOf(err), core.Changed, fact)
	}
	w.clock.Time = w.clock.Time.AddDate(0, 0, 1)
	storetest.Do(t, w.coordinator, members.NameGuardian{GuardianNamed: core.GuardianNamed{Org: "RA2", Person: gail}, Phone: "1"})
	expect.Equal(t, w.named("Gail Frost").Phone, "01632 960555")
	storetest.Do(t, w.coordinator, amend.ErasePerson{Person: gail})
	expect.Equal(t, w.named("A guardian").Phone, "")
}

// BenchmarkOpenLetters tries one key on a year's empty letters from 40 computers.
func BenchmarkOpenLetters(b *testing.B) {
	s, _ := storetest.Found(b)
	letter := members.SealLetter{Keys: [][32]byte{{9}}, Fields: map[core.Field]string{core.FieldLetterText: " "}}
	for range 40 {
		storetest.Do(b, s, command.Batch{Commands: slices.Repeat([]command.Command{letter}, 52)})
	}
	for b.Loop() {
		_, err := s.OpenLetters(b.Context(), letterrows.Query{Secrets: s.GuardianSecrets()})
		expect.NoError(b, err)
	}
}

func TestTheWriterIsAlwaysToldToCallTheSameGuardian(t *testing.T) {
	w := newSpeakUpTrust(t)
	w.addGuardian("Lena Marsh", "RXX")
	gail, lena := w.named("Gail Frost"), w.named("Lena Marsh")
	for _, to := range [][]members.Guardian{{gail, lena}, {lena, gail}} {
		raised, err := speakup.Raise(t.Context(), w.ward, speakup.Draft{Text: concernText, To: to})
		expect.NoError(t, err)
		writer, err := speakup.ForCode(w.ward, raised.Code)
		expect.NoError(t, err)
		c := w.onlyConcern(writer)
		expect.Equal(t, speakup.IfNoReply(c.ReplyDue, c.Readers), speakup.IfNoReply(c.ReplyDue, to))
	}
}

func TestANewGuardianIsAskedForTheirDetails(t *testing.T) {
	w := newSpeakUpTrust(t)
	deputy := storetest.Invite(t, w.coordinator, w.clock, t.TempDir(), "Dev Rao", "RA2", core.RoleGuardian)
	w.share(deputy)
	asked := func(s *sqlite.Store) bool {
		agenda, err := s.Agenda(t.Context(), today.Query{Summary: true})
		expect.NoError(t, err)
		return slices.ContainsFunc(agenda.FirstSteps, func(step command.Task) bool { return step.Kind == today.StepGuardian })
	}
	expect.Equal(t, []bool{asked(deputy), asked(w.ward)}, []bool{true, false})
	expect.Equal(t, asked(w.startReading(deputy)), false)
}

func writeEmptyLetters(tb testing.TB, s *sqlite.Store, n int) {
	text := map[core.Field]string{core.FieldLetterText: strings.Repeat(" ", 1500)}
	letter := members.SealLetter{Keys: [][32]byte{{9}}, Fields: text}
	storetest.Do(tb, s, command.Batch{Commands: slices.Repeat([]command.Command{letter}, n)})
}

func TestRaceAGuardianTriesEachEmptyLetterOnce(t *testing.T) {
	w := newSpeakUpTrust(t)
	other := w.addGuardian("Lena Marsh", "RA2")
	_, writer := w.raise()
	writeEmptyLetters(t, w.ward, 70)
	w.share(w.ward, w.guardian, other)
	triedInVain := func(s *sqlite.Store, secrets ...[32]byte) int {
		q := letterrows.Query{Secrets: append(s.GuardianSecrets(), secrets...), Failed: map[core.ID]bool{}, Remember: true}
		_, err := s.OpenLetters(t.Context(), q)
		expect.NoError(t, err)
		return len(q.Failed)
	}
	recordSize := func(s *sqlite.Store) int {
		record, err := s.Setting(t.Context(), "letters.tried")
		expect.NoError(t, err)
		return len(record)
	}
	w.onlyConcern(speakup.ForGuardian(w.guardian))
	expect.Equal(t, triedInVain(w.guardian), 0)
	w.onlyConcern(speakup.ForGuardian(w.guardian))

	expect.Equal(t, triedInVain(other), 71)
	expect.Equal(t, recordSize(other), recordSize(w.guardian), "with no concern and with one")
	expect.Equal(t, triedInVain(other, w.guardian.GuardianSecrets()...), 70, "a new key is tried on every letter")

	w.onlyConcern(writer)
	expect.Equal(t, recordSize(w.coordinator), 0, "a code leaves no trace")
}

// bytesOfALetter returns the disk space that a letter takes, and what is left of it after a year.
func bytesOfALetter(tb testing.TB, letters int) (kept, expired int) {
	s, clock := storetest.Found(tb)
	before := sqlite.BytesInUse(tb, s)
	writeEmptyLetters(tb, s, letters)
	kept = (sqlite.BytesInUse(tb, s) - before) / letters
	clock.RunOn(tb, 420, s)
	return kept, (sqlite.BytesInUse(tb, s) - before) / letters
}

func TestAnExpiredLetterGivesBackItsSpace(t *testing.T) {
	kept, expired := bytesOfALetter(t, 300)
	expect.AtLeast(t, kept, 2000)
	expect.AtMost(t, expired, 600)
}

// BenchmarkLetterSpace extrapolates to 5 years of the most empty letters that a system writes. Each is kept for a year.
func BenchmarkLetterSpace(b *testing.B) {
	const aYear = 120 * 365.25 / 7
	for b.Loop() {
		kept, expired := bytesOfALetter(b, 2000)
		b.ReportMetric(aYear*float64(kept+4*expired)/1e6, "MB")
	}
}
