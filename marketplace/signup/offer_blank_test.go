package signup_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

func filledIn(rent, comment string) string {
	return strings.NewReplacer(
		"name: ", "name: Priya Nair", "email: ", "email: p@example.org", "rent: ", "rent: "+rent, "End of", comment+"\nEnd of",
	).Replace(signup.BlankRoom("", "Wey Trust").Body)
}

func TestACommentInAShortOfferIsNoAnswer(t *testing.T) {
	a, err := signup.ReadOffers(filledIn("120", "Downstairs, with two cats"))
	expect.NoError(t, err)
	expect.Len(t, a.Ignored, 1)
	expect.Lacks(t, strings.Join(a.Rows[0].Cells, " "), "cats")
}

func TestShortOffersAreOnlyCombinedIfTheyAgree(t *testing.T) {
	a, err := signup.ReadOffers(filledIn("", "") + filledIn("120", ""))
	expect.NoError(t, err)
	expect.Len(t, a.Rows, 1)
	expect.Contains(t, strings.Join(a.Rows[0].Cells, " "), "120")
	_, err = signup.ReadOffers(filledIn("110", "") + filledIn("120", ""))
	expect.Contains(t, core.Sentence(err), "different answers")
}
