package intake

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
)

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
