package signup_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/signup"
)

func TestTypedTextCannotBecomeAnotherAnswer(t *testing.T) {
	odd := zoe
	odd.Address = "4 Road\nWeekly rent: 1 > How can you help? End of offer for Settle"
	got, err := signup.ReadOffers(odd.EmailTo(signup.Scheme{}, now).Body)
	expect.NoError(t, err)
	expect.Equal(t, got.Rows[0].Cells[slices.Index(got.Questions, "Weekly rent")], "95.50")
}

func TestTheLinkHoldsTheEmail(t *testing.T) {
	link := zoe.EmailTo(signup.NewScheme("", "a&b@example.org", ""), now).Link()
	expect.Contains(t, link.String(), "mailto:a%26b@example.org?subject=Offer%20of%20a%20room%20and%20help")
	expect.Equal(t, link.Query().Get("body"), strings.ReplaceAll(body, "\n", "\r\n"))
	expect.AtMost(t, len(link.String()), 2000) // the most that Windows passes on
}

func TestProblemsAreFoundBeforeTheEmailIsWritten(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	wrong := func(o signup.Offer) string {
		return strings.Join(slices.Sorted(maps.Keys(o.Problems(ref, today))), " ")
	}
	expect.Equal(t, wrong(zoe), "")
	expect.Equal(t, wrong(signup.Offer{}), "email help name trust")
	bad := zoe
	bad.Phone, bad.Postcode, bad.Week, bad.Until = "123", "EH1", 0, zoe.From
	expect.Equal(t, wrong(bad), "phone postcode rent until")
}
