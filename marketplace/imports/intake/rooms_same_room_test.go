package intake_test

import (
	"cmp"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

func TestNoRoomIsDoubledWithoutAnAnswer(t *testing.T) {
	const hosted, block = "Host,Email,Title,Postcode,Weekly rent\nNora Field,nora@example.org,", "Title,Postcode,Weekly rent,Supply\n"
	for name, lists := range map[string][3]string{
		"in a sign-up form": {hosted + "Sunny room,GU2 7XX,90", hosted + "Bright double,GU2 7XX,90", "form"},
		"a new title":       {hosted + "Sunny room,GU2 7XX,90", hosted + "Bright double,GU2 7XX,90"},
		"no host":           {block + "Garden side,GU2 7XX,90,trust", block + "Garden view,GU2 7XX,90,trust"},
	} {
		for answer, rooms := range map[string]int{"": 1, "yes": 1, "no": 2} {
			w := newTrust(t)
			kind := cmp.Or(lists[2], "hosts")
			w.bring(kind, "a", lists[0])
			w.all = map[string]string{intake.AskSameRoom: answer}
			said := w.bring(kind, "a", lists[1])
			expect.Len(t, w.rooms(), rooms, name, answer, said)
			if answer == "" {
				expect.Contains(t, said, "This may be the same room")
			}
		}
	}
}
