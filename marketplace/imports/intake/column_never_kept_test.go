package intake_test

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

// saves returns all that an import of a list would save, as text.
func (w *trust) saves(what, list string) (all string) {
	w.t.Helper()
	plans, _, err := w.plan(what, "list.csv", list)
	expect.NoError(w.t, err)
	for _, p := range plans {
		if p != nil {
			expect.Len(w.t, p.Rejected, 0, list)
			all += fmt.Sprintf("%+v %+v", p.Commands, p.Reminders)
		}
	}
	return all
}

func TestNoImportKeepsBankDetailsOrTheLike(t *testing.T) {
	w := withHosts(t, false)
	for what, list := range map[string]string{
		"arrivals":  "Name,Arrival date,%s\nAda Guest,2027-04-20,%s",
		"hosts":     "Host,Email,Address,Postcode,Rent pw,%s\nIvy Stone,ivy@example.org,1 May Road,GU2 7XX,90,%s",
		"form":      "Name,Email,How can you help?,%s\nIvy Stone,ivy@example.org,Buddy,%s",
		"stays":     "Guest,First night,Leaving date,Weekly rent,%s\nAda Guest,2027-01-01,2027-01-20,70,%s",
		"directory": "Name,Category,%s\nWelcome desk,service,%s",
	} {
		for headings, cells := range map[string]string{
			"Account No":             "21213029",
			"Sort Code,Account No":   "50-80-81,21213029",
			"SC,Number":              "50-80-81,21213029",
			"Share code":             "21213029",
			"Visa reference":         "21213029",
			"Health notes":           "Ward 21213029",
			"Description (medical)":  "Ward 21213029",
			"Bank address":           "21213029 High Street",
			"Notes":                  "Sort code 50-80-81 and account 21213029",
			"Description":            "Passport A21213029",
			"Reference":              "AB212130C",
			"DBS certificate number": "002121302900",
		} {
			saved := w.saves(what, fmt.Sprintf(list, headings, cells))
			expect.Lacks(t, saved, "212130", what, headings)
			expect.Lacks(t, saved, "50-80", what, headings)
		}
	}
}

func TestTheRestOfAListIsStillRead(t *testing.T) {
	w := newTrust(t)
	p := w.preview("arrivals", "Passport name,Arrival date,Employee number,Sort code,Account No,Contact,Notes\n"+
		"Ada Guest,2027-04-20,10000001,50-80-81,21213029,07700 900123,Vegetarian. DOB 03/04/1990")
	who := p.Commands[0].(imports.ImportArrival).Personal
	expect.Equal(t, []string{who.Given, who.Reference, who.Phone, who.Note}, []string{"Ada", "10000001", "07700 900123", "Vegetarian. DOB [removed]"})
	expect.Contains(t, fmt.Sprint(p.Notes()), "has not imported “Sort code” and “Account No”, because it never keeps bank details.")
	expect.Contains(t, fmt.Sprint(p.Notes()), "has removed them from “Notes” (line 2).")
	expect.Equal(t, p.Marked, 0, "“[removed]” is no status")
	expect.Len(t, w.preview("arrivals", "Name,Arrival date\nAda Guest AB212130C,2027-04-20").Commands, 1)
}

func TestAColumnThatIsNeverKeptCannotBeChosen(t *testing.T) {
	o := newOffice(t)
	const list = "Name,Arrival date,Account No\nAda Guest,2027-04-20,21213029\nBea Guest,TBC,70311713\n"
	o.arrivals.Mapping = intake.Mapping{"name": 0, "arrival_local": 1, "phone": 2} // as an earlier version remembered it
	p, err := o.plan(t, "arrivals", []byte(list))
	expect.NoError(t, err)
	expect.Equal(t, p.Commands[0].(imports.ImportArrival).Personal.Phone, "")

	var rejects bytes.Buffer
	expect.NoError(t, p.WriteRejects(&rejects))
	expect.Contains(t, rejects.String(), "Bea Guest")
	expect.Lacks(t, rejects.String(), "70311713")

	o.arrivals.Mapping, o.answers.Columns = nil, map[string]string{"note": "Account No"}
	_, said := o.outcome(t, "arrivals", []byte(list))
	expect.Contains(t, said, "If that column contains something else, change its heading.")

	o.answers.Columns = map[string]string{"note": "Desk"}
	records, _ := o.outcome(t, "arrivals", []byte(strings.Replace(list, "Account No", "Desk", 1)))
	expect.Len(t, records, 1)

	o.answers.Columns, o.answers.All = nil, map[string]string{"note": "Account 21213029"}
	_, said = o.outcome(t, "arrivals", []byte(list))
	expect.Contains(t, said, "Remove them from the value for all rows.")
}

func TestAnEmailedOfferKeepsNoBankDetails(t *testing.T) {
	w := newTrust(t)
	said := w.bring("form", "offer.txt", "No cats please. My sort code is 50-80-81.\n\nStart of offer for Settle\nYour full name: Nora Field\n"+
		"Work email: nora@example.org\nHow can you help? A spare room\nAddress: 4 Invented Road, NI AB212130C\nPostcode: GU2 7XX\n"+
		"Weekly rent: 90\nAccount number: 21213029\nEnd of offer for Settle")
	notes := &notesQuery{about: w.member("Nora Field")}
	w.do(notes)
	saved := fmt.Sprint(said, notes.found, must(w.here.RoomDetail(t.Context(), only(w, w.rooms()).Room))(w).Address)
	expect.Contains(t, fmt.Sprint(notes.found), "No cats please.")
	expect.Lacks(t, saved, "212130")
	expect.Lacks(t, saved, "50-80")
}

// documentedIn returns the headings in one column of the tables under a title of docs/lists.md.
func documentedIn(manual, title, tableHeading string) (headings []string) {
	_, section, _ := strings.Cut(manual, "\n## "+title+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	asides, column := regexp.MustCompile(` \(.*?\)|\? .*`), -1
	for line := range strings.Lines(section) {
		cells := strings.Split(line, " | ")
		cells[0] = strings.TrimPrefix(cells[0], "| ")
		cells[len(cells)-1] = strings.TrimRight(cells[len(cells)-1], " |\r\n")
		switch {
		case !strings.HasPrefix(line, "|"):
			column = -1
		case slices.Contains(cells, tableHeading):
			column = slices.Index(cells, tableHeading)
		case column >= 0 && cells[0] != "---":
			headings = append(headings, strings.Split(strings.ReplaceAll(asides.ReplaceAllString(cells[column], ""), " or ", ", "), ", ")...)
		}
	}
	return headings
}

func TestEveryDocumentedColumnIsRead(t *testing.T) {
	file, err := os.ReadFile("../../../docs/lists.md")
	expect.NoError(t, err)
	manual := strings.ReplaceAll(string(file), "\r", "")
	inSentences := func(headings ...string) []string {
		for _, heading := range headings {
			expect.Contains(t, strings.ReplaceAll(manual, "\n", " "), heading)
		}
		return headings
	}
	checks := inSentences("Identity checked", "Home visit", "Household agreed", "Reference received", "DBS check", "Date approved")
	for _, list := range []struct {
		kinds    []intake.Kind
		headings []string
	}{
		{[]intake.Kind{intake.Arrivals}, documentedIn(manual, "Arrivals", "Column")},
		{[]intake.Kind{intake.Arrivals}, inSentences("Manager email", "Passport name", "Sponsor", "Medical needs")},
		{[]intake.Kind{intake.Stays}, documentedIn(manual, "Stays", "Column")},
		{[]intake.Kind{intake.People, intake.Rooms, intake.Offers}, documentedIn(manual, "Sign-up forms", "These questions")},
		{[]intake.Kind{intake.Rooms}, documentedIn(manual, "Sign-up forms", "Heading")},
		{[]intake.Kind{intake.Rooms}, checks},
		{[]intake.Kind{intake.Rooms}, inSentences("Household", "Availability", "Only women live there", "Supply", "Minutes to Frimley Park Hospital")},
		{[]intake.Kind{intake.Directory}, inSentences("Category", "Date", "Last day", "Description", "Contact", "Phone", "Email", "Website",
			"Address", "Town", "Postcode", "Times", "Trust")},
	} {
		expect.Equal(t, len(list.headings) > 3, true, list.headings)
		for _, heading := range list.headings {
			cell := map[string]string{"Sponsor": "Royal Surrey"}[heading]
			if heading == "Status" { // it decides what becomes of a row, and is not a field
				continue
			}
			if slices.Contains(checks, heading) {
				cell = "1 March 2027"
			}
			isRead := slices.ContainsFunc(list.kinds, func(kind intake.Kind) bool {
				table, err := intake.ReadList("list.csv", []byte("Ref,"+heading+"\nA1,"+cell+"\n"), "", kind.Columns)
				expect.NoError(t, err)
				return intake.Understand(table, kind.Columns, intake.Answers{}).Columns[1].Field != ""
			})
			if !isRead {
				t.Errorf("%s does not read %q", list.kinds[0].Name, heading)
			}
		}
	}
}

func TestEveryFieldMayReadItsOwnHeadings(t *testing.T) {
	for _, kind := range []intake.Kind{intake.Arrivals, intake.Rooms, intake.Offers, intake.People, intake.Stays, intake.Directory} {
		for _, c := range kind.Columns {
			headings := append([]string{c.Field, c.Label}, c.Aliases...)
			table, err := intake.ReadList("list.csv", []byte(strings.Join(headings, "\t")+"\n1\t2\n"), "", kind.Columns)
			expect.NoError(t, err)
			for i, heading := range table.Header {
				expect.Equal(t, table.MayRead(i, c.Field), true, heading)
			}
		}
	}
}
