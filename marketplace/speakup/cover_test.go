package speakup

import (
	"context"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// coverStore counts letters.
type coverStore struct {
	Source
	me        command.Me
	guardians []members.Guardian
	drawn     string
	letters   int
	computers int
}

func (s *coverStore) CountComputers(context.Context) (int, error) { return s.computers, nil }

func (s *coverStore) Me(context.Context) (command.Me, error) { return s.me, nil }

func (s *coverStore) Guardians(context.Context) ([]members.Guardian, error) {
	return s.guardians, nil
}

func (s *coverStore) Setting(context.Context, string) (string, error) { return s.drawn, nil }

func (*coverStore) GuardianSecrets() [][32]byte { return nil }

func (s *coverStore) SetSetting(_ context.Context, _, value string) error {
	s.drawn = value
	return nil
}

func (s *coverStore) Do(context.Context, command.Command) (command.Receipt, error) {
	s.letters++
	return command.Receipt{}, nil
}

func TestCoverIsAboutWeeklyHoweverOftenTheComputerIsOn(t *testing.T) {
	for _, every := range []time.Duration{time.Hour, 24 * time.Hour} {
		s, random := &coverStore{guardians: testGuardians}, rand.New(rand.NewPCG(1, 2))
		for at := time.Duration(0); at < 100*coverEvery; at += every {
			expect.NoError(t, drawCover(t.Context(), s, time.Unix(0, 0).Add(at), random))
		}
		expect.AtLeast(t, s.letters, 70)
		expect.AtMost(t, s.letters, 130)
	}
}

func TestALargeSystemWritesNoMoreCoverThanOneOf120Computers(t *testing.T) {
	const weeks = 4
	for _, computers := range []int{120, 2000} {
		letters, random := 0, rand.New(rand.NewPCG(1, 2))
		for range computers {
			s := &coverStore{guardians: testGuardians, computers: computers, drawn: "1970-01-01T00:00:00Z"}
			for day := range 7 * weeks {
				expect.NoError(t, drawCover(t.Context(), s, time.Unix(0, 0).AddDate(0, 0, day+1), random))
			}
			letters += s.letters
		}
		expect.AtLeast(t, letters/weeks, 100)
		expect.AtMost(t, letters/weeks, 135)
	}
}

func TestCoverNeedsARealSystemWithAGuardian(t *testing.T) {
	const longAgo = "1970-01-01T00:00:00Z" // makes the first draw certain
	for s, want := range map[*coverStore]bool{
		{drawn: longAgo, guardians: testGuardians}: true,
		{drawn: longAgo}: false,
		{drawn: longAgo, guardians: testGuardians, me: command.Me{Rehearsal: true}}: false,
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
			defer cancel()
			WriteCover(ctx, s)
			expect.Equal(t, s.letters > 0, want)
		})
	}
}

func TestCoverHasEverySizeOfAConcern(t *testing.T) {
	random, sizes := rand.New(rand.NewPCG(1, 2)), map[int]bool{}
	for range 1000 {
		sizes[len(coverLetter(random, testGuardians).Fields[core.FieldLetterText])/1024] = true
	}
	expect.Equal(t, len(sizes), 17)
}

func TestCoverHasAsManyRecipientsAsAConcernFromHere(t *testing.T) {
	guardian := func(id byte, local bool, computers int) members.Guardian {
		g := members.Guardian{Person: core.ID{id}, Serving: true, Local: local}
		for range computers {
			g.Computers = append(g.Computers, members.GuardianComputer{Trusted: true, Reads: true})
		}
		return g
	}
	for name, c := range map[string]struct {
		guardians   []members.Guardian
		least, most int // of 1,000 letters, how many are padded to 8
	}{
		"one guardian":              {[]members.Guardian{guardian(1, true, 1)}, 0, 0},
		"none who reads":            {nil, 0, 0},
		"4 local computers":         {[]members.Guardian{guardian(1, true, 2), guardian(2, true, 2)}, 900, 990},
		"8 only with another trust": {[]members.Guardian{guardian(1, true, 2), guardian(2, false, 2)}, 5, 60},
	} {
		random, eights := rand.New(rand.NewPCG(1, 2)), 0
		for range 1000 {
			if len(coverLetter(random, c.guardians).Keys) > 4 {
				eights++
			}
		}
		expect.Equal(t, min(max(eights, c.least), c.most), eights, name)
	}
}
