package standing

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// statesOf returns each value of a type that has a label of its own. Unknown values all have the same label.
func statesOf[S interface {
	~uint8
	State
}]() (all []State) {
	for s := S(0); s.Label() != S(255).Label(); s++ {
		all = append(all, s)
	}
	return all
}

func TestEveryStateHasARow(t *testing.T) {
	var requests []State
	for r := range RequestOver + 1 {
		requests = append(requests, r)
	}
	rows := 0
	for _, states := range [][]State{
		statesOf[core.BookingState](), statesOf[core.RoomState](), statesOf[core.OfferState](),
		statesOf[core.PairingState](), requests,
		{payment.NotSent, payment.Sent, payment.Changed, payment.NoPayer, payment.Paid},
	} {
		for _, s := range states {
			if rows++; statuses[s].word == "" {
				t.Errorf("%T %d has no row", s, s)
			}
		}
	}
	if rows != len(statuses) {
		t.Errorf("checked %d states, and the table has %d", rows, len(statuses))
	}
}

func TestOnlyWhatIsSettledAndGoodIsGreen(t *testing.T) {
	good := map[string]bool{"Confirmed": true, "Accepted": true, "Done": true, "Live": true, "Available": true, "Paid": true}
	for state, s := range statuses {
		if (s.tone == look.Success) != good[s.word] {
			t.Errorf("%T %q is %v", state, s.word, s.tone)
		}
	}
}

func TestARequestLooksTheSameEverywhere(t *testing.T) {
	for _, s := range []State{core.StateRequested, core.PairingAsked, RequestWaiting} {
		if tone, word := Tag(s); tone != look.Warning || word != "Requested" {
			t.Errorf("%T: %v %q", s, tone, word)
		}
	}
}

func TestANeedHasTheColourOfItsWord(t *testing.T) {
	for _, c := range []struct {
		want  arrivals.Want
		state arrivals.Provision
		word  string
		tone  look.Tone
	}{
		{arrivals.WantBed, arrivals.ProvisionMissing, "No bed", look.Danger},
		{arrivals.WantBed, arrivals.ProvisionAsked, "Requested", Tone(core.StateRequested)},
		{arrivals.WantBed, arrivals.ProvisionToCheck, "Lead to confirm", Tone(core.StateAccepted)},
		{arrivals.WantBed, arrivals.ProvisionDone, "Staying", Tone(core.StateArrived)},
		{arrivals.WantPickup, arrivals.ProvisionMissing, "No pickup", look.Danger},
		{arrivals.WantBuddy, arrivals.ProvisionMissing, "No buddy", look.Warning},
		{arrivals.WantPack, arrivals.ProvisionDone, "Sent", look.Success},
		{arrivals.WantBuddy, arrivals.ProvisionNotNeeded, "Not needed", look.Neutral},
	} {
		if tone, word := NeedTag(c.want, arrivals.Provided{State: c.state, Label: c.word}); tone != c.tone || word != c.word {
			t.Errorf("%q is shown as %v %q, want %v", c.word, tone, word, c.tone)
		}
	}
}

const (
	tonePattern = `look\.(?P<tone>Neutral|Info|Success|Warning|Danger|Purple)\b`
	wordPattern = `"(?P<word>[A-Z][^"]*)"`
)

// The ways in which a screen writes a tag of its own.
var ownTags = []*regexp.Regexp{
	regexp.MustCompile(tonePattern + `, ` + wordPattern + `[)}\n]`),
	regexp.MustCompile(wordPattern + `, (?:Tone: )?` + tonePattern),
}

func TestNoWordHasTwoColours(t *testing.T) {
	tones, seenIn := map[string]string{}, map[string]string{}
	see := func(word, tone, where string) {
		if was, ok := tones[word]; !ok {
			tones[word], seenIn[word] = tone, where
		} else if was != tone {
			t.Errorf("%q is %s in %s, but %s in %s", word, tone, where, was, seenIn[word])
		}
	}
	for _, s := range statuses {
		see(s.word, s.tone.String(), "the table")
	}
	inTable, app := len(tones), os.DirFS("../..")
	var paths []string
	for _, pattern := range []string{"screen/*/*.go", "ui/*/*.go"} {
		found, _ := fs.Glob(app, pattern) // the pattern is valid
		if len(found) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		paths = append(paths, found...)
	}
	for _, path := range paths {
		source, err := fs.ReadFile(app, path)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		for _, pattern := range ownTags {
			for _, m := range pattern.FindAllStringSubmatch(string(source), -1) {
				see(m[pattern.SubexpIndex("word")], strings.ToLower(m[pattern.SubexpIndex("tone")]), path)
			}
		}
	}
	if len(tones) == inTable {
		t.Error("found no tags in the screens")
	}
}
