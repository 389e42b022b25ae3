package export_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// layout is how a lead keeps her lists.
type layout struct {
	references, titlesAreAddresses, hostEmails bool
	sorted, extraColumn                        bool     // these only change the second time
	misspelt                                   []string // so do these words
}

var slips = map[string]string{"Chestnut": "Chesnut", "Garden": "Gardn", "Orchard": "Orchid", "Okonkwo": "Okonkow", "Marsh": "Marsch"}

func (h *recordsHistory) begin() {
	h.layout = layout{references: h.events.IntN(2) == 0, titlesAreAddresses: h.events.IntN(2) == 0, hostEmails: h.events.IntN(4) > 0}
	for _, word := range []string{"Chestnut", "Garden", "Orchard", "Okonkwo", "Marsh"} {
		if h.tidies(40) {
			h.layout.misspelt = append(h.layout.misspelt, word)
		}
	}
	h.note("%+v", h.layout)
	terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 10 * h.events.IntN(2)}
	h.hasLimit = terms.Nights > 0
	h.do(payment.SetDefault{Org: "RA2", From: h.today(), Terms: terms})
	h.homes = []*home{
		{host: "Lou Marsh", street: "41 Chestnut Road", title: "Garden room", week: 70_00},
		{host: "Lou Marsh", street: "8 Orchard Road", title: "Loft", week: 71_00},
		{host: "Nora Field", street: "2 Mill Road", title: "Loft", week: 72_00},
		{host: "Omar Reed", street: "19 Station Road", title: "Box room", week: 73_00},
	}
	h.importRooms("The first list")
	for _, place := range h.homes {
		place.room = h.rooms()[slices.IndexFunc(h.rooms(), func(r rooms.RoomRow) bool { return r.Week == place.week })].Room
	}
	for i, family := range []string{"Okonkwo", "Reyes", "Thomas", "Moyo"} {
		h.guests = append(h.guests, &guest{family: family, lands: h.today() + core.Date(2+3*i)})
	}
	h.importArrivals()
	for _, g := range h.guests {
		g.record = h.arrivals()[slices.IndexFunc(h.arrivals(), func(a guests.ArrivalRow) bool { return a.At.Date() == g.lands })].Arrival
	}
	h.load(intake.People, "help.csv", buddies)
	h.load(intake.Offers, "help.csv", buddies)
}

const buddies = "Name,Email,How can you help?\nBea Kind,bea@example.org,Buddy\n"

// save writes a list as the lead has it now.
func (h *recordsHistory) save(rows [][]string) string {
	if h.layout.sorted {
		slices.Reverse(rows[1:])
	}
	var lines []string
	for i, row := range rows {
		if !h.layout.references {
			row = row[1:]
		}
		if h.layout.extraColumn {
			row = append(row, []string{"Checked by finance", "Sam"}[min(i, 1)])
		}
		lines = append(lines, strings.Join(row, ","))
	}
	text := strings.Join(lines, "\n") + "\n"
	for _, word := range h.layout.misspelt {
		text = strings.ReplaceAll(text, word, slips[word])
	}
	return text
}

// loadAnswering gives the true answer to anything that Settle asks, and follows its advice.
func (h *recordsHistory) loadAnswering(kind intake.Kind, name, text string) {
	h.now, h.all = h.now.Add(time.Minute), map[string]string{}
	for _, question := range h.plan(kind, name, text).Asks {
		if slices.Contains([]string{intake.AskSamePerson, intake.AskRename, intake.AskSameRoom}, question) {
			h.note("    Settle asks: %s", question)
			h.all[question] = "yes"
		}
	}
	for _, row := range h.plan(kind, name, text).OtherAddresses { // only asked once Settle knows which room a row is
		h.all[row.Field()] = "no" // nobody moves house
	}
	plan := h.plan(kind, name, text)
	must(plan.Apply(h.t.Context(), h.Store, nil))
	h.note("    %s: %d new, %d updated %v %v", name, plan.New, plan.Updated, plan.Changes, plan.Refusals())
	h.all = nil
	if strings.HasPrefix(name, "export-") {
		expect.Equal(h.t, plan.Accepted(), 0, strings.Join(h.diary, "\n"))
	}
	for _, change := range plan.Changes {
		if strings.Contains(change.String(), "record their home visit again") {
			h.do(safety.Approve{People: []core.ID{h.hostOf(&home{room: change.Subject})}, Checks: safety.AllChecks})
		}
	}
}

func (h *recordsHistory) importRooms(why string) {
	h.note("%s", why)
	rows := [][]string{{"Ref", "Host", "Email", "Phone", "Title", "Postcode", "Address", "Weekly rent", "Bathroom"}}
	for i, place := range h.homes {
		given, _, _ := strings.Cut(place.host, " ")
		email, title := "", place.title
		if h.layout.hostEmails {
			email = strings.ToLower(given) + "@example.org"
		}
		if h.layout.titlesAreAddresses {
			title = "Room at " + place.street
		}
		phone := fmt.Sprintf("07700 900%03d", given[0])
		rows = append(rows, []string{fmt.Sprint("R", 11+i*7), place.host, email, phone, title, "GU1 1XX", place.street, place.week.String(), "Shared"})
	}
	h.loadAnswering(intake.Rooms, "rooms.csv", h.save(rows))
}

func (h *recordsHistory) importArrivals() {
	rows := [][]string{{"Candidate ID", "Given name", "Family name", "Email", "Profession", "Arrival date", "Nights"}}
	for i, g := range h.guests {
		rows = append(rows, []string{fmt.Sprint("C", 101+i*7), "Ada", g.family, fmt.Sprintf("guest%d@example.org", i), "Nurse", g.lands.String(), "90"})
	}
	h.loadAnswering(intake.Arrivals, "arrivals.csv", h.save(rows))
}

func (h *recordsHistory) tidyings() []func() {
	again := func(why string, change func()) func() {
		return func() {
			change()
			h.importRooms(why)
			h.importArrivals()
		}
	}
	return []func(){
		again("The same lists", func() {}),
		again("The lists are sorted", func() { h.layout.sorted = !h.layout.sorted }),
		again("The lists have another column", func() { h.layout.extraColumn = true }),
		h.correctSpelling, h.importOwnExport, h.enterHostAgain,
		func() { g := pick(h.tidier, h.guests); h.merge(g, h.enterAgain(g)) },
	}
}

func (h *recordsHistory) correctSpelling() {
	if words := h.layout.misspelt; len(words) > 0 {
		h.layout.misspelt = words[1:]
		h.importRooms(words[0] + " is corrected")
		h.importArrivals()
	}
}

func (h *recordsHistory) correctSpellings() {
	for len(h.layout.misspelt) > 0 {
		h.correctSpelling()
	}
}

func (h *recordsHistory) importOwnExport() {
	folder, all := h.t.TempDir(), h.tidies(50)
	h.note("Settle’s own export is imported (all: %t)", all)
	must(export.Save(h.t.Context(), h.Store, folder, export.Options{All: all, Today: h.today(), Reference: must(assets.Builtin())}))
	for _, file := range []struct {
		name string
		kind intake.Kind
	}{
		{"hosts.csv", intake.People},
		{"volunteers.csv", intake.People},
		{"rooms.csv", intake.Rooms},
		{"arrivals.csv", intake.Arrivals},
		{"past-arrivals.csv", intake.Arrivals},
		{"offers.csv", intake.Offers},
		{"stays.csv", intake.Stays},
	} {
		if text, err := os.ReadFile(filepath.Join(folder, file.name)); err == nil && strings.Count(string(text), "\n") > 1 {
			h.loadAnswering(file.kind, "export-"+file.name, string(text))
		}
	}
}

func (h *recordsHistory) enterAgain(g *guest) core.ID {
	detail := must(h.ArrivalDetail(h.t.Context(), h.recordsOf(g)[0]))
	seen := detail.Seen()
	seen.Facts.Import, seen.Personal.Reference = [16]byte{}, ""
	h.now = h.now.Add(time.Hour) // or else it would be taken for a double click
	return h.do(arrivals.RecordArrival{Facts: seen.Facts, Personal: seen.Personal}).Began[0]
}

func (h *recordsHistory) merge(g *guest, duplicate core.ID) {
	h.note("%s is entered twice, and merged", g.family)
	var said written.MergeChoices
	h.do(amend.SamePerson{Arrival: h.recordsOf(g)[0], Other: duplicate, Choices: &said})
	g.losesTerms = g.losesTerms || slices.ContainsFunc(said.Found, func(d written.MergeDifference) bool {
		return d.Label == "Payment terms" || h.hasLimit && strings.Contains(d.Label, "limit on what the trust pays")
	})
}

func (h *recordsHistory) enterHostAgain() {
	place := pick(h.tidier, h.homes)
	host, name := h.hostOf(place), ""
	for _, member := range must(h.Members(h.t.Context())) {
		if member.Person.ID == host {
			name = member.Name
		}
	}
	expect.NotEqual(h.t, name, "")
	duplicate := core.PersonOf(h.do(imports.ImportPerson{Name: name + " Again", Org: "RA2", Roles: core.RoleHost}).Refs[0])
	h.do(members.RenameMember{Person: duplicate, Name: name})
	theMerge := merge.Merge{Keep: host, Duplicate: duplicate}
	if h.tidies(50) {
		theMerge = merge.Merge{Keep: duplicate, Duplicate: host}
	}
	h.note("%s is entered twice, and merged (into the new record: %t)", place.host, theMerge.Keep == duplicate)
	h.try(theMerge)
}
