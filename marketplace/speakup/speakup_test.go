package speakup

import (
	"context"
	"crypto/ed25519"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
)

func TestReplyIsDueAfterFiveWorkingDays(t *testing.T) {
	for written, due := range map[core.Date]string{
		core.NewDate(2027, 2, 1): "8 February 2027", core.NewDate(2027, 2, 6): "12 February 2027",
		core.NewDate(2027, 3, 24): "2 April 2027", // Easter, and the clocks change
	} {
		expect.Equal(t, members.GuardianReplyDue(written).Long(), due)
	}
}

var (
	testSigner    = ed25519.NewKeyFromSeed(make([]byte, 32))
	gail, lena    = core.ID{1}, core.ID{2} // also the ids of their computers
	testGuardians = []members.Guardian{
		{Person: gail, Name: "Gail", Computers: []members.GuardianComputer{{ID: gail, Trusted: true, Reads: true}}},
		{Person: lena, Name: "Lena", Computers: []members.GuardianComputer{{ID: lena, Trusted: true, Reads: true}}},
	}
	testRaise = header{Action: actionRaise, ReplyKey: make([]byte, 32), Readers: gail[:]}
)

// testRow returns a letter from a guardian, or from the writer if author is zero.
func testRow(t testing.TB, author core.ID, h header) letterrows.Letter {
	var signer ed25519.PrivateKey
	if h.Writer = testSigner[32:]; author.IsZero() {
		signer = testSigner
	}
	fields, err := encodeLetter(h, "Text", signer)
	expect.NoError(t, err)
	return letterrows.Letter{Fields: fields, Author: core.Actor{Person: author, Roles: core.RoleGuardian}}
}

func foldRows(t testing.TB, rows ...letterrows.Letter) Concern {
	var letters []letter
	for i, row := range append([]letterrows.Letter{testRow(t, core.ID{}, testRaise)}, rows...) {
		row.Clock, row.FileKey = core.Clock(i), []byte{byte(i)}
		if l, ok := decodeLetter(row); ok {
			letters = append(letters, l)
		}
	}
	c, _ := foldConcern(letters, testGuardians)
	return c
}

func TestWhatALetterDoes(t *testing.T) {
	var writer core.ID
	from := func(author core.ID, act action, position int) letterrows.Letter {
		return testRow(t, author, header{Action: act, Position: position, Readers: lena[:]})
	}
	altered := from(writer, actionReply, 1)
	altered.Fields[core.FieldLetterText] = "I withdraw it"
	type rows = []letterrows.Letter
	type result struct {
		State    State
		Messages int
		Waiting  bool
		Readers  string
	}
	for name, c := range map[string]struct {
		rows rows
		want result
	}{
		"a reply":                       {rows{from(gail, actionReply, 1)}, result{Open, 2, false, "Gail"}},
		"closing":                       {rows{from(gail, actionClose, 1)}, result{Closed, 2, false, "Gail"}},
		"reopening":                     {rows{from(gail, actionClose, 1), from(writer, actionReply, 2)}, result{Open, 3, true, "Gail"}},
		"closing crosses with messages": {rows{from(writer, actionReply, 1), from(gail, actionClose, 1)}, result{New, 3, true, "Gail"}},
		"a guardian who is no reader":   {rows{from(lena, actionClose, 1)}, result{New, 1, true, "Gail"}},
		"a guardian adds another":       {rows{from(gail, actionShare, 1)}, result{New, 1, true, "Gail"}},
		"the writer adds another":       {rows{from(writer, actionShare, 1)}, result{New, 2, true, "Gail and Lena"}},
		"altered text":                  {rows{altered}, result{New, 1, true, "Gail"}},
		"a letter twice":                {rows{from(writer, actionReply, 1), from(writer, actionReply, 1)}, result{New, 2, true, "Gail"}},
		"an action of a newer version":  {rows{from(writer, "escalate", 1)}, result{New, 1, true, "Gail"}},
	} {
		got := foldRows(t, c.rows...)
		expect.Equal(t, result{got.State, len(got.Messages), got.ReplyDue != 0, Names(got.Readers)}, c.want, name)
	}
}

// FuzzLetter checks that nothing a guardian's computer writes adds a reader or reaches a terminal as an escape.
func FuzzLetter(f *testing.F) {
	for _, h := range []header{testRaise, {Action: actionShare, Readers: lena[:]}, {Action: actionReply}, {Action: actionShare, Readers: []byte{1}}} {
		f.Add(testRow(f, gail, h).Fields[core.FieldConcernHeader], "\x1b[2J")
	}
	f.Fuzz(func(t *testing.T, encoded, text string) {
		row := testRow(t, gail, header{})
		row.Fields[core.FieldConcernHeader], row.Fields[core.FieldLetterText] = encoded, text
		c := foldRows(t, row)
		expect.Equal(t, Names(c.Readers), "Gail")
		expect.Lacks(t, c.Messages[len(c.Messages)-1].Text, "\x1b")
	})
}

func TestAGuardianTakesNoUnsignedCopyFromTheWriter(t *testing.T) {
	signed, unsigned := testRow(t, core.ID{}, testRaise).Copy(), testRow(t, gail, header{Action: actionClose}).Copy()
	carrier := func(author core.ID) letter {
		l, _ := decodeLetter(testRow(t, author, header{Action: actionReply}))
		l.copies = []letterrows.Copy{signed, unsigned}
		return l
	}
	expect.Equal(t, carrier(core.ID{}).trustedCopies(false), []letterrows.Copy{signed})
	expect.Len(t, carrier(core.ID{}).trustedCopies(true), 2)
	expect.Len(t, carrier(gail).trustedCopies(false), 2)
}

// oldConcern is a guardian's computer that holds one letter.
type oldConcern struct {
	coverStore
	raised letterrows.Letter
}

func (*oldConcern) GuardianSecrets() [][32]byte { return [][32]byte{{1}} }

func (s *oldConcern) OpenLetters(context.Context, letterrows.Query) ([]letterrows.Letter, error) {
	return []letterrows.Letter{s.raised}, nil
}

func TestCopiesChangeNeitherTheSizeNorTheRecipientsOfAnEmptyLetter(t *testing.T) {
	guardian := testGuardians[0]
	guardian.Serving, guardian.Local = true, true
	s := &oldConcern{raised: testRow(t, core.ID{}, testRaise)}
	s.me.Person, s.guardians = gail, []members.Guardian{guardian}
	size := func(l members.SealLetter) int {
		return len(l.Fields[core.FieldLetterText] + l.Fields[core.FieldConcernHeader] + l.Fields[core.FieldConcernCopies])
	}
	for age, isDue := range map[core.Date]bool{copyAfter - 1: false, copyAfter: true} {
		s.raised.Age = age
		random, filled := rand.New(rand.NewPCG(1, 2)), 0
		for range 100 {
			empty := coverLetter(random, s.guardians)
			sent := withCopies(t.Context(), s, empty)
			expect.Equal(t, []int{size(sent), len(sent.Keys)}, []int{size(empty), len(empty.Keys)})
			if sent.Fields[core.FieldConcernCopies] != "" {
				filled++
			}
		}
		expect.Equal(t, filled > 25, isDue, filled)
	}
}
