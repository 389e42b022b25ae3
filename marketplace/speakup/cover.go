package speakup

import (
	"context"
	cryptorand "crypto/rand"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// CoverSource is a Source with this computer's preferences.
type CoverSource interface {
	Source
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
	CountComputers(ctx context.Context) (int, error)
}

const (
	coverEvery = 7 * 24 * time.Hour // on average
	// coverInAll is how many letters a large system writes in that time. Every full computer stores them all.
	coverInAll = 120
	// settingDrawn is the time of the last draw, whatever its result, so it does not show which letters are empty.
	settingDrawn = "letters.drawn"
)

// WriteCover writes an empty letter up to once a week, at random, until ctx ends. Without these, a letter from someone
// with no booking or pairing could only be a concern. Only programs that stay open call it. It writes nothing in a
// practice system, or before a guardian has read concerns in Settle.
func WriteCover(ctx context.Context, src CoverSource) {
	var seed [32]byte
	cryptorand.Read(seed[:]) // never fails
	random := rand.New(rand.NewChaCha8(seed))
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-time.After(time.Minute + time.Duration(random.ExpFloat64()*float64(5*time.Minute))):
			_ = drawCover(ctx, src, now, random) // logging a failure would show which letters are empty
		}
	}
}

// drawCover may write a letter. The chance grows with the time since the last draw, so that a computer which is rarely on
// has cover too.
func drawCover(ctx context.Context, src CoverSource, now time.Time, random *rand.Rand) error {
	me, err := src.Me(ctx)
	if err != nil || me.Rehearsal {
		return err
	}
	guardians, err := src.Guardians(ctx)
	if err != nil || len(withComputers(guardians, func(c members.GuardianComputer) bool { return c.Trusted })) == 0 {
		return err
	}
	drawn, err := src.Setting(ctx, settingDrawn)
	if err != nil {
		return err
	}
	last, err := time.Parse(time.RFC3339, drawn)
	if err != nil {
		last = now.Add(-coverEvery)
	}
	if err := src.SetSetting(ctx, settingDrawn, now.UTC().Format(time.RFC3339)); err != nil {
		return err
	}
	computers, err := src.CountComputers(ctx)
	if err != nil {
		return err
	}
	due := float64(now.Sub(last)) / float64(coverEvery)
	due *= coverInAll / float64(max(computers, coverInAll))
	if random.Float64() > math.Exp(-due) {
		_, err = src.Do(ctx, withCopies(ctx, src, coverLetter(random, guardians)))
	}
	return err
}

// coverLetter returns a letter that nobody can open. It can have any size that a concern can.
func coverLetter(random *rand.Rand, guardians []members.Guardian) members.SealLetter {
	size := int(random.ExpFloat64()*1200) % (members.MaxLetter + 1000)
	if random.IntN(10) == 0 { // as in scripts with up to 4 bytes a character
		size = random.IntN(maxLetterBytes)
	}
	l := members.SealLetter{Fields: map[core.Field]string{core.FieldLetterText: strings.Repeat(" ", size)}}
	for range 1 + coverReaders(random, guardians) { // and the code
		var secret [32]byte
		cryptorand.Read(secret[:]) // never fails
		l.Keys = append(l.Keys, publicKey(secret))
	}
	return l
}

// coverReaders returns how many computers a concern written here might go to, because anyone can count a letter's
// recipients in fours. Most writers keep the guardians that the form selects, and some choose others.
func coverReaders(random *rand.Rand, guardians []members.Guardian) (computers int) {
	all := Reading(guardians)
	chosen := Local(all)
	if len(all) > 0 && (len(chosen) == 0 || random.IntN(10) == 0) {
		one := all[random.IntN(len(all))]
		if chosen = filter(chosen, func(g members.Guardian) bool { return g.Person != one.Person }); random.IntN(2) == 0 {
			chosen = nil
		}
		chosen = append(chosen, one)
	}
	for _, g := range chosen {
		computers += len(g.Reading())
	}
	return min(computers, maxComputers)
}
