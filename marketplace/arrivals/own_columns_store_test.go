package arrivals_test

import (
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func setCell(guest core.ID, heading, text string) arrivals.SetOwnColumns {
	return arrivals.SetOwnColumns{Arrival: guest, Cells: guests.OwnColumns{{Heading: heading, Text: text}}}
}

func ownCells(k *storetest.KeptAway, s *sqlite.Store) guests.OwnColumns {
	return storetest.Must(s.ArrivalDetail(k.T.Context(), k.Guest)).Own
}

// withPrivateDetails books the guest with Hana, gives her a ward, and then a hotel.
func withPrivateDetails(t *testing.T) *storetest.KeptAway {
	t.Helper()
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.Do(k.Lead, setCell(k.Guest, "Ward", "Juniper"))
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: k.Dates.To, To: k.Dates.To + 5}, Place: millHotel})
	return k
}

// sealedSteps returns how many entries a computer holds for own columns and hotels, and all that it can read in them.
func sealedSteps(k *storetest.KeptAway, s *sqlite.Store) (entries int, text string) {
	k.T.Helper()
	var refs []core.Ref
	expect.NoError(k.T, k.Lead.WithView(k.T.Context(), func(v command.View) error {
		for _, e := range storetest.Must(v.Index().OwnColumns(k.Guest)) {
			refs = append(refs, e.Ref)
		}
		for _, x := range storetest.Must(v.Arrival(k.Guest)).Arranged {
			refs = append(refs, x.Said)
		}
		return nil
	}))
	expect.NoError(k.T, s.WithView(k.T.Context(), func(v command.View) error {
		entries = len(storetest.Must(v.Index().OwnColumns(k.Guest)))
		for _, ref := range refs {
			fields, _ := v.Opened(ref) // it may not have the entry at all
			text += fmt.Sprint(fields)
		}
		return nil
	}))
	return entries, text
}

func TestOwnColumnsAndHotelsAreOnlyForTheTrustsLeads(t *testing.T) {
	k := withPrivateDetails(t)
	pastoral := k.Join("Pia Care", core.RoleVolunteer)
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(pastoral)})
	stranger := k.Add(storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Otto Other", "RA2", core.RoleLead))
	for _, s := range []*sqlite.Store{k.Lead, k.Coordinator} {
		_, text := sealedSteps(k, s)
		k.WantAll("a lead's computer", text, "Juniper", "Mill Hotel", "7950")
		expect.Equal(t, storetest.Must(s.OwnHeadings(t.Context())), []string{"Ward"})
	}

	storetest.Visit(t, k.Hana, k.Coordinator)
	entries, _ := sealedSteps(k, k.Hana)
	expect.Equal(t, entries, 0, "a host's computer is not sent them")
	for who, s := range map[string]*sqlite.Store{"her host": k.Hana, "her pastoral contact": pastoral, "another trust's lead": stranger} {
		_, text := sealedSteps(k, s)
		k.WantNone(who, text+k.Pages(s), "Juniper", "Mill Hotel", "7950", "79.50")
		expect.Len(t, storetest.Must(s.OwnHeadings(t.Context())), 0, who)
		expect.Len(t, storetest.Must(s.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Juniper"})), 0, who)
	}
}

func TestAPackHasTheHotelButNotItsPriceOrOwnColumns(t *testing.T) {
	k := withPrivateDetails(t)
	p := storetest.Must(pack.Read(t.Context(), k.Lead, k.Guest, k.Clock.Time))
	var guide, pdf strings.Builder
	expect.NoError(t, p.WriteHTML(&guide))
	expect.NoError(t, p.WritePDF(&pdf))
	for where, text := range map[string]string{"the guide": guide.String(), "the pack": strings.Join(expect.PDFPages(t, pdf.String()), " ")} {
		k.WantAll(where, text, "Mill Hotel", k.Dates.To.DayAndMonth()+" to "+(k.Dates.To+5).DayAndMonth())
		k.WantNone(where, text, "Juniper", "79.50")
	}
}

func TestOwnColumnsRefuseWhatIsNeverKept(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	for heading, text := range map[string]string{
		"Passport no": "pending", "Visa expiry": "March", "Date of birth": "3 May", "Nationality": "Invented", "Religion": "None",
		"Reference": "QQ 12 34 56 C", "Remarks": "sort code 12-34-56, account 12345678",
	} {
		k.WantRefused(k.Lead, setCell(k.Guest, heading, text), "Settle never keeps")
	}
	k.WantRefused(k.Lead, setCell(k.Guest, " ", "Elm"), "Enter a heading")
	expect.Len(t, ownCells(k, k.Lead), 0)

	k.Do(k.Lead, setCell(k.Guest, "Payroll number", "12345678"))
	expect.Equal(t, ownCells(k, k.Lead).Text("payroll  NUMBER"), "12345678", "8 digits alone are not a bank account")
}

func TestTwoOfflineLeadsBothKeepTheirCells(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	other := k.Join("Sam Hart", core.RoleLead)
	k.Do(k.Lead, arrivals.SetOwnColumns{Arrival: k.Guest, Cells: guests.OwnColumns{
		{Heading: "Ward", Text: "Elm"}, {Heading: "Band", Text: "4"}, {Heading: "Uniform", Text: "Ordered"},
	}})
	storetest.Do(t, k.Lead, setCell(k.Guest, "Ward", "Oak"))
	storetest.Do(t, other, setCell(k.Guest, "band", "5"))
	storetest.Do(t, other, setCell(k.Guest, "Uniform", ""))
	k.Share()
	for _, s := range []*sqlite.Store{k.Lead, other} {
		expect.Equal(t, ownCells(k, s), guests.OwnColumns{{Heading: "Ward", Text: "Oak"}, {Heading: "Band", Text: "5"}})
	}
	expect.Len(t, storetest.Must(other.Do(t.Context(), setCell(k.Guest, "Ward", " Oak "))).Refs, 0, "the same text again")
}

func TestMergingCarriesOwnColumnsAndErasingRemovesThem(t *testing.T) {
	k := withPrivateDetails(t)
	twin := k.SecondRecord("Ada")
	k.Do(k.Lead, setCell(twin, "Cohort", "Spring"))
	k.Do(k.Lead, amend.SamePerson{Arrival: k.Guest, Other: twin})
	expect.Equal(t, ownCells(k, k.Lead), guests.OwnColumns{{Heading: "Ward", Text: "Juniper"}, {Heading: "Cohort", Text: "Spring"}})

	k.Do(k.Lead, amend.EraseSubject{Subject: k.Guest})
	for _, s := range []*sqlite.Store{k.Lead, k.Coordinator} {
		_, text := sealedSteps(k, s)
		k.WantNone("after erasing", text+k.Pages(s), "Juniper", "Spring", "Mill Hotel", "7950")
		expect.Len(t, storetest.Must(s.OwnHeadings(t.Context())), 0, "even in the duplicate")
	}
}

func TestSearchExportAndHeldHaveOwnColumns(t *testing.T) {
	k := withPrivateDetails(t)
	k.Do(k.Lead, setCell(k.Guest, "=Sum", "=1+1"))
	k.SecondRecord("Bea")
	found := storetest.Must(k.Lead.Roster(t.Context(), roster.Filter{Text: "junip", First: 9}))
	expect.Equal(t, roster.IDs(found.People), []core.ID{k.Guest})

	ref := storetest.Must(assets.Builtin())
	record := storetest.Must(held.Read(t.Context(), k.Lead, ref, k.Guest))
	k.WantAll("her own copy", fmt.Sprint(record.Sections), "Ward: Juniper", "Mill Hotel", "£79.50 a night")

	folder := filepath.Join(t.TempDir(), "export")
	storetest.Must(export.Save(t.Context(), k.Lead, folder, export.Options{All: true, Today: core.DateOf(k.Clock.Time), Reference: ref}))
	table := storetest.Must(csv.NewReader(strings.NewReader(string(storetest.Must(os.ReadFile(filepath.Join(folder, "arrivals.csv")))))).ReadAll())
	ward := slices.Index(table[0], "Ward")
	expect.Equal(t, slices.ContainsFunc(table[1:], func(row []string) bool { return row[ward] == "Juniper" }), true)
	for _, cell := range slices.Concat(table...) {
		expect.Equal(t, strings.HasPrefix(cell, "="), false, "a formula:", cell)
	}
}
