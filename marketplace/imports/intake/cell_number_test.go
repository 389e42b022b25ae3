package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// number is a cell of rawRow with a stored number, in the workbook's number format.
func number(stored string) string { return `<c s="2"><v>` + stored + "</v></c>" }

// general is a cell of rawRow with a stored number and no format.
func general(stored string) string { return "<c><v>" + stored + "</v></c>" }

func TestAStoredNumberMeansWhatItsColumnNeeds(t *testing.T) {
	const day, noon = "18/02/2027", "Mina+Rao 2027-02-18 12:00"
	o := newOffice(t)
	rooms := func(heading, rent string, more ...string) string {
		return rawRow("Postcode", heading, "Minimum stay (weeks)") + rawRow(append([]string{"GU2", rent}, more...)...)
	}
	arrivals := func(heading string, cells ...string) string {
		return rawRow("Name", "Arrival date", heading) + rawRow(append([]string{"Mina Rao"}, cells...)...)
	}
	for name, c := range map[string]struct{ kind, sheet, format, want, says string }{
		"a rent with three decimals": {"rooms", rooms("Weekly rent", number("95.125")), `"£"#,##0.00`, "GU2 £95.13", ""},
		"under a vague heading":      {"rooms", rooms("Standard weekly charge", general("95.125")), "", "GU2 £95.13", ""},
		"with its period":            {"rooms", rooms("Rent", number("412.125")), `0" pcm"`, "GU2 £95.11", ""},
		"the same typed":             {"rooms", rooms("Weekly rent", "95.125"), "", "", "not an amount"},
		"a percentage is no rent":    {"rooms", rooms("Weekly rent", number("0.9")), "0%", "", "“90%” is not an amount"},
		"a stay as it is shown":      {"rooms", rooms("Weekly rent", "90", number("4.125")), "0", "GU2 £90.00 28", ""},
		"a stay as it is stored":     {"arrivals", arrivals("Nights", day, general("1.125")), "", noon + " 2", ""},
		"a budget":                   {"arrivals", arrivals("Weekly budget", day, general("95.125")), "", noon + " £95.13", ""},
		"a time from Google Sheets":  {"arrivals", arrivals("Arrival time", day, general("1430.0")), "", "Mina+Rao 2027-02-18 14:30", ""},
		"a hidden time":              {"arrivals", arrivals("Notes", number("46436.25")), "dd/mm/yyyy", "Mina+Rao 2027-02-18 06:00", "only shows the date"},
		"a hidden and a shown time":  {"arrivals", arrivals("Arrival time", number("46436.25"), "14:30"), "dd/mm/yyyy", "Mina+Rao 2027-02-18 14:30", ""},
		"a rounded phone number":     {"arrivals", arrivals("Phone", day, general("4.47701E11")), "", noon, "has rounded it"},
		"a linked email address": {
			"arrivals", arrivals("Email", day, "Write to Mina") + `<hyperlink ref="C2" r:id="mail"/>`, "", noon + " mina@example.org", "is a link",
		},
		"beside an empty column, and repeated": {
			"rooms", rawRow("", "Postcode", "Weekly rent") + rawRow("", "GU2", general("95.125")) + rawRow("", "GU1", "ditto") + rawRow("", "GU3") +
				`<mergeCell ref="C3:C4"/>`, "", "GU2 £95.13, GU1 £95.13, GU3 £95.13", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, said := o.outcome(t, c.kind, rawBook(t, c.sheet, c.format))
			expect.Equal(t, strings.Join(got, ", "), c.want, said)
			expect.Contains(t, said, c.says)
		})
	}
}
