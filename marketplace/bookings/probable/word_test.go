package probable

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

func TestEveryOpenEmailFromAHostOrGuestPutsTheStayInDoubt(t *testing.T) {
	from := func(sender, quoted core.ID) edit {
		return reminder(diary.Note{About: sender, Email: diary.Email{Digest: "1", Booking: quoted}})
	}
	for name, c := range map[string]struct {
		edit edit
		want string
	}{
		"a reply":                {from(host, booking), "An email about this booking needs following up."},
		"a new email":            {from(host, core.ID{}), "An email from the host needs following up."},
		"a reply to an old one":  {from(host, other), "An email from the host needs following up."},
		"the guest's":            {email(arrivals.ArrivalMessage{Words: "I have moved out"}), fromGuest},
		"one that is dealt with": {email(arrivals.ArrivalMessage{Words: "Hello", FollowedUp: true}), ""},
		"another host's":         {from(other, core.ID{}), ""},
		"read by the host":       {all(readByTheHost, email(arrivals.ArrivalMessage{Words: "I am unhappy"})), ""},
	} {
		k := asBooked()
		c.edit(k)
		expect.Equal(t, k.stay(t).Word().Doubt, c.want, name)
		expect.Equal(t, k.stay(t).Doubt(), c.want, name)
	}
}
