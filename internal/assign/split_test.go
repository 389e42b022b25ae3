package assign

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSplitMovesOthersAndPutsNobodyOut(t *testing.T) {
	for name, c := range map[string]struct {
		other []Option
		want  []Stay
	}{
		"the other can move":   {[]Option{{0, 1}, {2, 5}}, []Stay{{0, 30, 1}, {30, 50, 1}}},
		"the other has no way": {[]Option{{0, 1}}, nil},
	} {
		p := New(make([]Room, 3))
		other, long := p.Add(Party{Stay: Stay{0, 20, 1}, Options: c.other}), p.Add(Party{Stay: Stay{0, 50, 1}})
		p.Converge()
		var got []Stay
		for _, leg := range p.Split(long, []Window{{Option: Option{0, 1}, To: 50, Longest: 30}, {Option: Option{1, 2}, From: 20, To: 50}}) {
			got = append(got, p.Party(leg).Stay)
		}
		if diff := cmp.Diff(c.want, got); diff != "" || p.Room(other) == None {
			t.Errorf("%s: the other has room %d; legs (-want +got):\n%s", name, p.Room(other), diff)
		}
	}
}
