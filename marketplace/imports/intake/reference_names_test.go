package intake

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
)

func namesOfBoard(t *testing.T, board string) *names {
	t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	return namesIn(ref.With(assets.Local{Organisations: ref.SystemOf(board)}))
}

func TestAWorkplaceIsFoundNearItsEmployer(t *testing.T) {
	for _, c := range []struct{ board, employer, text, postcode string }{
		{"QWO", "RR8", "St James", "LS9 7TF"},
		{"QWO", "RR8", "SJUH", "LS9 7TF"},
		{"QWO", "RR8", "LGI", "LS1 3EX"},
		{"QWO", "RR8", "St James's Hospital, Leeds", "LS9 7TF"},
		{"QWO", "RR8", "Ward 9, Great George Street, Leeds LS1 3EX", "LS1 3EX"},
		{"QWO", "RR8", "Leeds", ""},
		{"QWO", "RR8", "Oak Surgery, Leeds", ""},
		{"QWO", "RR8", "St Peter's Hospital", ""},
		{"QWO", "RR8", "St James, BD1 1AA", ""},
		{"S9B9J", "RTK", "St Peter's Hospital", "KT16 0PZ"},
		{"D7T5G", "RAJ", "St Peter's Hospital", "CM9 6EG"},
		{"Z9B2Z", "RYJ", "St Mary's", "W2 1NY"},
		{"QRL", "R1F", "St Mary's", "PO30 5TG"},
		{"QYG", "RBS", "Alder Hey Children's Hospital", "L12 2AP"},
		{"QYG", "RBS", "Children's Health Park", "L12 2AP"},
		{"QUY", "RA7", "Bristol Children's Hospital", "BS2 8BJ"},
		{"QUA", "RXK", "Midland Metropolitan", "B66 2QT"},
		{"QRL", "RHM", "St Mary's", ""},
	} {
		n := namesOfBoard(t, c.board)
		code, _ := n.siteOf(c.employer, c.text)
		site, _ := n.ref.Site(code)
		if site.Postcode != c.postcode {
			t.Errorf("%q for %s is %v, want the postcode %q", c.text, c.employer, site, c.postcode)
		}
	}
}

func TestPartOfAnotherTrustsHospitalNameIsAGuess(t *testing.T) {
	n := builtinNames()
	for text, want := range map[string]bool{
		"Queen Victoria Hospital": true, "Queen Victoria Memorial, Herne Bay": false, "Queen Victoria, CT6 6EB": false, "RYYC3": false,
	} {
		expect.Equal(t, n.isGuess("RWF", text, "RYYC3"), want, text)
	}
	expect.Equal(t, n.isGuess("RYY", "Queen Victoria Hospital", "RYYC3"), false, "the employer's own")
}

func TestEveryOrganisationIsFoundByItsName(t *testing.T) {
	n := namesOfBoard(t, "QWO")
	want := map[string]string{"LTHT": "RR8", "Leeds Teaching": "RR8", "Leeds": "", "West Yorkshire": "QWO", "Pinderfields": "RXF"}
	for _, o := range n.ref.Organisations() {
		if o.Until.IsZero() {
			want[o.Name] = o.Code
		}
	}
	for text, code := range want {
		if got, _ := n.trust(text); got != code {
			t.Errorf("%q is %q, want %q", text, got, code)
		}
	}
}

func TestLocalInitialsWinOverADistantShortName(t *testing.T) {
	for board, want := range map[string]string{"QWO": "RAE", "QOP": "RMC"} {
		got, _ := namesOfBoard(t, board).trust("BTHFT")
		expect.Equal(t, got, want, board)
	}
}
