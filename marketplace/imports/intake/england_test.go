package intake

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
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

func rentsIn(t *testing.T, text string, rates bool) (*rentcap.File, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "rents.csv")
	expect.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return ReadRents(path, "", rates)
}

var rentTables = []struct {
	text  string
	rates bool
	unit  written.Unit
	april core.Date
}{
	{"BRMA,Monthly UC LHA rates 2027 to 2028 - SAR,1 Bed 2027 to 2028\nLeeds,£400.50,\"£1,097.80\"\nYork,£410,£700\n", true, written.Month, core.NewDate(2027, 4, 1)},
	{",Monthly UC LHA rates 27/28,,\r\nBRMA,SAR,1 Bed,2 bed\r\nLeeds,\xa3400.50,\xa3700,\xa3800\r\nYork,\xa3410,\xa3700,\xa3800\r\n", true, written.Month, core.NewDate(2027, 4, 1)},
	{"BRMA;CAT A;CAT B\nLeeds;400,50;700\nYork;410;700\n", true, written.Week, 0},
	{"Weekly rates\n\nBRMA;CAT A;CAT B\nLeeds;400,50;700\nYork;410;700\n", true, written.Week, 0},
	{"Area,Number of rents,Median rent (pcm)\nLeeds,12,400.5\nYork,14,410\n", false, written.Month, 0},
	{"Rental area,Average,Per\nLeeds,400.50,month\nYork,100,week\n", false, written.Month, 0},
	{"Area,Average\nLeeds,400.50\nYork,100\n", false, written.Unsaid, 0},
}

func TestRentsAreReadAsTheyArePublished(t *testing.T) {
	for _, c := range rentTables {
		f, err := rentsIn(t, c.text, c.rates)
		expect.NoError(t, err, c.text)
		expect.Len(t, f.Rows, 2, c.text)
		expect.Equal(t, f.Rows[0], rentcap.Row{Line: f.Rows[0].Line, Area: "Leeds", Amount: 40050, Unit: c.unit}, c.text)
		expect.Equal(t, f.April, c.april, c.text)
	}
	_, err := rentsIn(t, "Area,Mean,Median\nLeeds,100,95\n", false)
	expect.Contains(t, core.Sentence(err), "Both “Mean” and “Median”")
}

func FuzzRents(f *testing.F) {
	for _, c := range rentTables {
		f.Add(c.text, c.rates)
	}
	f.Fuzz(func(t *testing.T, text string, rates bool) {
		if _, err := rentsIn(t, text, rates); err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
		}
	})
}
