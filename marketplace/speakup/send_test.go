package speakup_test

import (
	"context"
	"crypto/ecdh"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// The people. Each guardian starts with one computer, which has the same number.
const (
	gail byte = iota
	lena
	writer
)

// trust is what all its computers share. A letter opens with a key that it was sealed to, or with its file key.
type trust struct {
	*testing.T
	guardians []members.Guardian
	letters   []letterrows.Letter
	sealedTo  [][][32]byte
	losses    []letterrows.Loss
}

func newTrust(t *testing.T) *trust {
	s := &trust{T: t, guardians: []members.Guardian{{Name: "Gail"}, {Name: "Lena"}}}
	for _, n := range []byte{gail, lena} {
		g := &s.guardians[n]
		g.Person, g.Serving, g.Local = core.ID{1, n}, true, true
		s.addComputer(n, n)
	}
	return s
}

func publicKey(secret [32]byte) [32]byte {
	key, _ := ecdh.X25519().NewPrivateKey(secret[:]) // any 32 bytes will do
	return [32]byte(key.PublicKey().Bytes())
}

// computer is a [Source].
type computer struct {
	*trust
	person, number byte
}

func (s *trust) at(person byte) computer { return computer{s, person, person} }

func (s *trust) addComputer(guardian, number byte) computer {
	c, g := computer{s, guardian, number}, &s.guardians[guardian]
	published := members.GuardianComputer{ID: core.ID{2, number}, Key: publicKey(c.GuardianSecrets()[0]), Trusted: true, Reads: true}
	g.Computers = append(slices.Clip(g.Computers), published)
	return c
}

func (c computer) actor() core.Actor {
	if c.person == writer {
		return core.Actor{Person: core.ID{1, writer}, Roles: core.RoleCoordinator | core.RoleRegistrar}
	}
	return core.Actor{Person: core.ID{1, c.person}, Roles: core.RoleGuardian}
}

func (c computer) Me(context.Context) (command.Me, error)                { return command.Me{Actor: c.actor()}, nil }
func (c computer) Guardians(context.Context) ([]members.Guardian, error) { return c.guardians, nil }
func (c computer) GuardianSecrets() [][32]byte                           { return [][32]byte{{1: c.number}} }

func (c computer) Do(_ context.Context, seal command.Command) (command.Receipt, error) {
	letter, n := seal.(members.SealLetter), byte(len(c.letters))
	c.sealedTo = append(c.sealedTo, letter.Keys)
	c.letters = append(c.letters, letterrows.Letter{
		ID: core.ID{n}, Clock: core.Clock(markettest.Start.UnixMilli()) << 16, Author: c.actor(), Fields: letter.Fields, FileKey: slices.Repeat([]byte{n}, 16),
	})
	return command.Receipt{Refs: []core.Ref{{}}}, nil
}

func (c computer) OpenLetters(_ context.Context, q letterrows.Query) (opened []letterrows.Letter, _ error) {
	if q.Losses != nil {
		*q.Losses = slices.Clone(c.losses)
		return nil, nil
	}
	for i, l := range c.letters {
		opens := func(secret [32]byte) bool { return slices.Contains(c.sealedTo[i], publicKey(secret)) }
		if slices.ContainsFunc(q.Secrets, opens) || slices.Equal(q.FileKeys[l.ID], l.FileKey) {
			opened = append(opened, l)
		}
	}
	return opened, nil
}

// canOpen counts the letters that are sealed to the computer, whatever Settle shows there.
func (c computer) canOpen() int {
	opened, _ := c.OpenLetters(c.Context(), letterrows.Query{Secrets: c.GuardianSecrets()})
	return len(opened)
}

// raise writes to Gail, and returns the writer's inbox.
func (s *trust) raise(text string) (*speakup.Inbox, core.ID) {
	raised, err := speakup.Raise(s.Context(), s.at(writer), speakup.Draft{Text: text, To: s.guardians[:1]})
	expect.NoError(s, err)
	in, err := speakup.ForCode(s.at(writer), raised.Code)
	expect.NoError(s, err)
	c, err := in.Concern(s.Context(), core.ID{})
	expect.NoError(s, err)
	return in, c.ID
}

// reads returns what people wrote in all the concerns of an inbox.
func (s *trust) reads(in *speakup.Inbox) (texts []string) {
	all, err := in.Concerns(s.Context())
	expect.NoError(s, err)
	for _, c := range all {
		for _, message := range c.Messages {
			if !message.Event {
				texts = append(texts, message.Text)
			}
		}
	}
	return texts
}

func TestOnlyTheWriterAndTheChosenGuardianCanOpenAConcern(t *testing.T) {
	s := newTrust(t)
	mine, id := s.raise("Unsafe staffing")
	another, _ := s.raise("Bullying")
	gails := speakup.ForGuardian(s.at(gail))
	expect.NoError(t, gails.Reply(t.Context(), id, "Thank you"))

	expect.Equal(t, s.reads(mine), []string{"Unsafe staffing", "Thank you"})
	expect.Equal(t, s.reads(another), []string{"Bullying"})
	expect.Equal(t, s.reads(gails), []string{"Bullying", "Unsafe staffing", "Thank you"}, "the unanswered one comes first")
	expect.Equal(t, s.at(lena).canOpen()+s.at(writer).canOpen(), 0)
	expect.Equal(t, core.CodeOf(another.Reply(t.Context(), id, "Hello")), core.NotFound)
	_, err := speakup.ForGuardian(s.at(writer)).Concerns(t.Context())
	expect.Equal(t, core.CodeOf(err), core.NotAllowed, "a coordinator and registrar")
}

func TestAConcernThatCannotBeSent(t *testing.T) {
	stopsReading := func(g *members.Guardian) {
		g.Computers = []members.GuardianComputer{{ID: g.Computers[0].ID, Trusted: true}}
	}
	for name, c := range map[string]struct {
		change func(*trust, *speakup.Draft)
		want   core.Code
	}{
		"no text":                {func(_ *trust, d *speakup.Draft) { d.Text = " \x1b\n" }, core.Invalid},
		"over 4,000 characters":  {func(_ *trust, d *speakup.Draft) { d.Text += "ഒ" }, core.Invalid},
		"not UTF-8":              {func(_ *trust, d *speakup.Draft) { d.Text = "caf\xe9" }, core.Invalid},
		"nobody is selected":     {func(_ *trust, d *speakup.Draft) { d.To = nil }, core.Refused},
		"one has stopped":        {func(s *trust, _ *speakup.Draft) { stopsReading(&s.guardians[lena]) }, core.Refused},
		"there are no guardians": {func(s *trust, _ *speakup.Draft) { s.guardians = nil }, core.Refused},
		"8 computers": {func(s *trust, d *speakup.Draft) {
			for n := range byte(6) {
				s.addComputer(gail, 10+n)
			}
			d.To = s.guardians
		}, core.Refused},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTrust(t)
			d := speakup.Draft{Text: strings.Repeat("ഒ", 4000), To: slices.Clone(s.guardians)}
			_, err := speakup.Raise(t.Context(), s.at(writer), d)
			expect.NoError(t, err)
			c.change(s, &d)
			_, err = speakup.Raise(t.Context(), s.at(writer), d)
			expect.Equal(t, core.CodeOf(err), c.want)
			expect.Len(t, s.letters, 1)
		})
	}
}

func TestAComputerThatTheWriterDidNotSeeNeedsAHandOver(t *testing.T) {
	s := newTrust(t)
	seen := slices.Clone(s.guardians[:1])
	second := s.addComputer(gail, 9)
	_, err := speakup.Raise(t.Context(), s.at(writer), speakup.Draft{Text: "Bullying", To: seen})
	expect.NoError(t, err)
	expect.Equal(t, second.canOpen(), 0)

	first := speakup.ForGuardian(s.at(gail))
	all, err := first.Concerns(t.Context())
	expect.NoError(t, err)
	warnings, err := first.Warnings(t.Context(), all)
	expect.NoError(t, err)
	expect.Len(t, warnings, 1, "about the other computer")
	expect.NoError(t, first.HandOver(t.Context(), all[0].ID, s.guardians[gail]))
	expect.Equal(t, s.reads(speakup.ForGuardian(second)), []string{"Bullying"})
}

func TestASuccessorReadsAConcernOnlyOnceTheWriterAgrees(t *testing.T) {
	s := newTrust(t)
	mine, id := s.raise("Bullying")
	gails := speakup.ForGuardian(s.at(gail))
	expect.NoError(t, gails.HandOver(t.Context(), id, s.guardians[lena]))
	expect.NoError(t, gails.Reply(t.Context(), id, "I am leaving"))
	expect.Equal(t, s.at(lena).canOpen(), 0)
	c, err := mine.Concern(t.Context(), id)
	expect.NoError(t, err)
	expect.Equal(t, speakup.Names(c.Proposed), "Lena")

	expect.NoError(t, mine.HandOver(t.Context(), id, c.Proposed[0]))
	expect.Equal(t, s.reads(speakup.ForGuardian(s.at(lena))), []string{"Bullying", "I am leaving"})
	expect.Equal(t, core.CodeOf(mine.HandOver(t.Context(), id, s.guardians[lena])), core.Refused, "a second time")
}

func TestAGuardianWhoIsAwayStillGetsRepliesAndOneWhoHasLeftDoesNot(t *testing.T) {
	s := newTrust(t)
	mine, id := s.raise("Bullying")
	g := &s.guardians[gail]
	g.Computers[0].Reads = false
	expect.NoError(t, mine.Reply(t.Context(), id, "It happened again"))
	expect.Equal(t, s.at(gail).canOpen(), 2)

	g.Serving, g.Computers[0].Trusted = false, false
	_, err := speakup.ForGuardian(s.at(gail)).Concerns(t.Context())
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	expect.Equal(t, core.CodeOf(mine.Reply(t.Context(), id, "Is anyone there?")), core.Refused)
	expect.NoError(t, mine.HandOver(t.Context(), id, s.guardians[lena]))
	expect.NoError(t, mine.Close(t.Context(), id))
	expect.Equal(t, s.at(gail).canOpen(), 2)
}

func TestWhatCountsAsWaiting(t *testing.T) {
	s, written := newTrust(t), core.DateOf(markettest.Start)
	gails := speakup.ForGuardian(s.at(gail))
	waiting := func(days core.Date) int {
		n, err := gails.Waiting(t.Context(), written+days)
		expect.NoError(t, err)
		return n
	}
	_, id := s.raise("Bullying")
	expect.Equal(t, waiting(0), 1, "unanswered")
	expect.NoError(t, gails.Reply(t.Context(), id, "Thank you"))
	expect.Equal(t, waiting(337), 0, "answered")
	expect.NoError(t, gails.Close(t.Context(), id))
	expect.Equal(t, waiting(337), 0, "closed")

	s.losses = []letterrows.Loss{{Concern: core.ID{7}, Written: written, Noticed: written, Cause: letterrows.Erased}, {Cause: letterrows.Erased}}
	expect.Equal(t, waiting(1), 1, "erased")
	warnings, err := gails.Warnings(t.Context(), nil)
	expect.NoError(t, err)
	expect.Len(t, warnings, 1)
	expect.Contains(t, warnings[0], written.Long())
}

func TestWhoMayChangeAGuardiansDetails(t *testing.T) {
	s := newTrust(t)
	mayEdit := func(editor byte) bool {
		_, err := speakup.DetailsOf(t.Context(), s.at(editor), s.guardians[gail].Person)
		return err == nil
	}
	expect.Equal(t, []bool{mayEdit(gail), mayEdit(lena), mayEdit(writer)}, []bool{true, false, true})

	details, err := speakup.DetailsOf(t.Context(), s.at(writer), s.guardians[gail].Person)
	expect.NoError(t, err)
	details.Phone, details.ReadsHere = "01632 960140", true
	_, err = markettest.NewWorld(t).Founder.Try(details)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed, "a registrar cannot turn on reading")

	s.guardians[gail].OwnDetails = true
	expect.Equal(t, []bool{mayEdit(gail), mayEdit(writer)}, []bool{true, false}, "once she has entered her own")
}

func TestAGuardianWhoMovesTrustLeavesTheirConcernsBehind(t *testing.T) {
	s := newTrust(t)
	s.raise("Bullying")
	before := &s.guardians[gail]
	before.Serving, before.Local, before.Computers[0].Trusted = false, false, false
	s.guardians = append(s.guardians, members.Guardian{Person: before.Person, Serving: true, Local: true})
	expect.Len(t, s.reads(speakup.ForGuardian(s.at(gail))), 0)
}

func TestARemovedComputerCannotAnswerAConcern(t *testing.T) {
	s := newTrust(t)
	s.addComputer(gail, 9)
	mine, id := s.raise("Bullying")
	lost := speakup.ForGuardian(s.at(gail))
	expect.NoError(t, lost.Reply(t.Context(), id, "Drop it"))
	s.guardians[gail].Computers[0].Trusted = false
	expect.Equal(t, core.CodeOf(lost.Reply(t.Context(), id, "Drop it now")), core.Refused)

	s.letters[0].Removed, s.letters[1].Removed = true, true
	expect.Equal(t, s.reads(mine), []string{"Bullying"}, "the code still vouches for the writer")
	c, err := mine.Concern(t.Context(), id)
	expect.NoError(t, err)
	expect.Equal(t, c.FromRemoved, true)
}
