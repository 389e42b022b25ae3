package probable

import (
	"testing"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestEveryOpenEmailFromAHostOrGuestPutsTheStayInDoubt(t *testing.T) {
	from := func(sender, quoted m.ID) edit {
		return reminder(diary.Note{About: sender, Email: diary.Email{Digest: "1", Booking: quoted}})
	}
	for name, c := range map[string]struct {
		edit edit
		want string
	}{
		"a reply":                {from(host, booking), "An email about this booking needs following up."},
		"a new email":            {from(host, m.ID{}), "An email from the host needs following up."},
		"a reply to an old one":  {from(host, other), "An email from the host needs following up."},
		"the guest's":            {email(m.ArrivalMessage{Words: "I have moved out"}), fromGuest},
		"one that is dealt with": {email(m.ArrivalMessage{Words: "Hello", FollowedUp: true}), ""},
		"another host's":         {from(other, m.ID{}), ""},
		"read by the host":       {all(readByTheHost, email(m.ArrivalMessage{Words: "I am unhappy"})), ""},
	} {
		k := asBooked()
		c.edit(k)
		expect.Equal(t, k.stay(t).Word().Doubt, c.want, name)
		expect.Equal(t, k.stay(t).Doubt(), c.want, name)
	}
}
