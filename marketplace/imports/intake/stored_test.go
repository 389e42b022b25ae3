package intake_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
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

func TestFiguresFromAWorkbook(t *testing.T) {
	for _, c := range []struct{ headcount, harassment, format, want string }{
		{general("5200.0"), number("0.253"), "0.00%", "headcount:5200] }] map[all_harassment:253]"},
		{general("5200"), number("5.0E-3"), "0.0%", "harassment:5]"},
		{number("412.125"), general("25.3"), "#,##0", "headcount:412] }] map[all_harassment:253]"},
		{number("412.5"), "", "#,##0", "headcount:413]"},
		{number("411.999"), "", "0.0", "headcount:412]"},
		{general("412.125"), "", "", "must be a whole number"},
		{number("0.12"), "", "0%", "must be a whole number"},
		{"412.125", "", "", "headcount:412125]"},
	} {
		sheet := rawRow("Year", "Group", "Headcount", "Harassment") + rawRow(general("2026.0"), "All staff", c.headcount, c.harassment)
		years, _, err := figuresIn(t, string(rawBook(t, sheet, c.format)))
		expect.Contains(t, fmt.Sprint(years, err), c.want, c)
	}
}

func TestARejectedRowKeepsItsNumbers(t *testing.T) {
	o := newOffice(t)
	sheet := rawRow("Ref", "Postcode", "Weekly rent", "Sleeps") + rawRow(general("1.101"), "nowhere", general("95.125"), number("2.125"))
	p, err := o.plan(t, "rooms", rawBook(t, sheet, "0"))
	expect.NoError(t, err)
	var file bytes.Buffer
	expect.NoError(t, p.WriteRejects(&file))
	p, err = o.plan(t, "rooms", bytes.Replace(file.Bytes(), []byte("nowhere"), []byte("GU2"), 1))
	expect.NoError(t, err)
	expect.Len(t, p.Commands, 1)
	room := p.Commands[0].(imports.ImportRoom)
	expect.Equal(t, fmt.Sprint(room.Reference, " ", room.Week, " ", room.Facts.Guests), "1.101 £95.13 2")
}

// Earlier versions read a stored number like the same text typed.
func TestWhatEarlierVersionsImportedIsNotDoubled(t *testing.T) {
	lists := map[string]struct{ kind, heading, rest, values string }{
		"rooms":          {"rooms", "Ref", "Postcode,Weekly rent", "GU2,90"},
		"rooms by title": {"rooms", "Title", "Postcode,Weekly rent", "GU2,90"},
		"arrivals":       {"arrivals", "Ref", "Job title,Arrival date", "Nurse,18/02/2027"},
		"offers":         {"offers", "Ref", "Name,Kind", "Ben Cole,Buddy"},
	}
	for name, list := range lists {
		for _, c := range []struct{ earlier, now, format string }{
			{"7.0", general("7.0"), ""},
			{"7.0", general("7"), ""},
			{"7.0", "7", ""},
			{"R007.0", number("7.0"), `"R"000`},
			{"7.00", number("7.0"), "0.00"},
			{"1.2345678E7", general("1.2345678E7"), ""},
			{"2.0E7", general("20000000"), ""},
			{"1.23457E+11", general("1.23457E+11"), ""},
		} {
			t.Run(name+"/"+c.earlier, func(t *testing.T) {
				o := newOffice(t)
				bring := func(cell string) *intake.Plan {
					sheet := rawRow(strings.Split(list.heading+","+list.rest, ",")...) + rawRow(append([]string{cell}, strings.Split(list.values, ",")...)...)
					p, err := o.plan(t, list.kind, rawBook(t, sheet, c.format))
					expect.NoError(t, err)
					expect.Len(t, p.Rejected, 0)
					_, err = p.Apply(t.Context(), o.store, nil)
					expect.NoError(t, err)
					return p
				}
				expect.Equal(t, bring(c.earlier).New, 1)
				expect.Equal(t, bring(c.now).New, 0)
				expect.Equal(t, bring(c.now).Unchanged, 1)
			})
		}
	}
}

func TestAFormerReferenceNeverTakesAnotherRoom(t *testing.T) {
	o := newOffice(t)
	for _, step := range []struct {
		rows string
		want intake.Result
	}{
		{"1.0,GU2,90\n", intake.Result{Accepted: 1}},
		{"1,GU2,95\n1.0,GU2,90\n", intake.Result{Accepted: 1, Unchanged: 1}},
		{"1,GU2,95\n", intake.Result{Unchanged: 1}},
	} {
		p, err := o.plan(t, "rooms", []byte("Ref,Postcode,Weekly rent\n"+step.rows))
		expect.NoError(t, err)
		expect.Equal(t, p.Result(), step.want, step.rows)
		expect.Equal(t, p.Updated, 0)
		_, err = p.Apply(t.Context(), o.store, nil)
		expect.NoError(t, err)
	}
}

func TestAHostsNumberedRoomsStayApart(t *testing.T) {
	const host = ",Nora Field,nora@example.org,GU2,"
	for earlier, want := range map[string]intake.Result{
		"":                                     {Accepted: 2},
		"2" + host + "95":                      {Accepted: 1, Unchanged: 1},
		"2.0" + host + "95\n1.0" + host + "90": {Unchanged: 2},
	} {
		o := newOffice(t)
		bring := func(rows string) *intake.Plan {
			p, err := o.plan(t, "rooms", []byte("Room number,Host name,Host email,Postcode,Weekly rent\n"+rows))
			expect.NoError(t, err)
			_, err = p.Apply(t.Context(), o.store, nil)
			expect.NoError(t, err)
			return p
		}
		bring(earlier)
		now := "1" + host + "90\n2" + host + "95"
		p := bring(now)
		expect.Equal(t, p.Result(), want, earlier)
		expect.Equal(t, p.Updated, 0, earlier)
		expect.Equal(t, bring(now).Result(), intake.Result{Unchanged: 2}, earlier)
	}
}

func TestTheLinkBehindAWebsite(t *testing.T) {
	const address = "https://surgery.example.org/register?a=1&b=2"
	o := newOffice(t)
	for _, c := range []struct{ cell, link, want, says string }{
		{"Register here", `ref="C2" r:id="web"`, address, "is a link"},
		{"Register here", `ref="C1:C9" r:id="web" location="new"`, address + "#new", "is a link"},
		{"surgery.example.org/reg…", `ref="C2" r:id="web"`, address, "is a link"},
		{`<c t="str"><f>HYPERLINK(&quot;https://example.org/a&quot;,"Here")</f><v>Here</v></c>`, "", "https://example.org/a", "is a link"},
		{"www.example.org", `ref="C2" r:id="web"`, "www.example.org", ""},
		{"Register here", `ref="C2" r:id="file"`, "Register here", "is not a web address"},
		{"Register here", `ref="C2" location="Other!A1"`, "Register here", "is not a web address"},
		{"Register here", `ref="A2" r:id="web"`, "Register here", "is not a web address"},
	} {
		sheet := rawRow("Name", "Category", "Website") + rawRow("Riverside Surgery", "Service", c.cell) + "<hyperlink " + c.link + "/>"
		table, err := intake.ReadList("list", rawBook(t, sheet, ""), "", intake.DirectoryColumns)
		expect.NoError(t, err)
		p, err := intake.PlanDirectory(t.Context(), o.store, table, nil, o.answers)
		expect.NoError(t, err)
		expect.Len(t, p.Commands, 1, p.Refusals())
		expect.Equal(t, p.Commands[0].(directory.Save).Item.Website, c.want, c)
		expect.Contains(t, fmt.Sprint(p.Notes()), c.says, c)
	}
}

func TestOtherFormatsAreNamed(t *testing.T) {
	for part, says := range map[string]string{
		"content.xml": "such as .ods", "xl/workbook.bin": "(.xlsb)", "Index/Document.iwa": "Apple Numbers",
		"word/document.xml": "Word document", "anything.txt": "damaged",
	} {
		var file bytes.Buffer
		z := zip.NewWriter(&file)
		_, err := z.Create(part)
		expect.NoError(t, err)
		expect.NoError(t, z.Close())
		_, err = intake.ReadList("list.xlsx", file.Bytes(), "", nil)
		expect.Contains(t, fmt.Sprint(err), says)
	}
}
