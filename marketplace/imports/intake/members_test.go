package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func TestWhoIsWhoInAListOfPeople(t *testing.T) {
	for name, tc := range map[string]struct{ rows, people, refused string }{
		"namesakes":          {"Ann Lee,a@example.org,,\nAnn Lee,b@example.org,,", "Ann Lee a@example.org; Ann Lee b@example.org", ""},
		"answered twice":     {"Ann Lee,a@example.org,07700 900001,\nAnn Moss,A@example.org,,", "Ann Moss A@example.org 07700 900001", ""},
		"copied from a mail": {`"Lee, Ann",Ann Lee <a@example.org>;,,`, "Ann Lee a@example.org", ""},
		"not signed in":      {"Ann Lee,anonymous,07700 900001,", "Ann Lee 07700 900001", ""},
		"a ward's mailbox":   {"Ann Lee,ward@example.org,,\nBen Cole,ward@example.org,,", "Ann Lee ward@example.org", "also listed for Ann Lee"},
		"two addresses":      {"Ann Lee,a@example.org; b@example.org,,", "", "not an email address"},
		"namesakes by phone": {"Ann Lee,,07700 900001,\nAnn Lee,,07700 900002,", "Ann Lee 07700 900001", "Add an email address for each of them"},
		"a lead's role":      {"Ann Lee,a@example.org,,lead", "", "cannot give someone the role “lead”"},
		"no name":            {",a@example.org,07700 900001,host", "", "name is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			s := storeOf(markettest.NewWorld(t))
			list := read(t, "Name,Email,Mobile,Roles\n"+tc.rows+"\n")
			p, err := intake.PlanPeople(t.Context(), s, list, nil, intake.Answers{Org: "RA2"})
			expect.NoError(t, err)
			var people []string
			for _, c := range p.Commands {
				c := c.(imports.ImportPerson)
				people = append(people, strings.Join(strings.Fields(c.Name+" "+c.Email+" "+c.Phone), " "))
			}
			expect.Equal(t, strings.Join(people, "; "), tc.people)
			expect.Equal(t, len(p.Rejected) > 0, tc.refused != "")
			expect.Contains(t, fmt.Sprint(p.Rejected), tc.refused)
			apply(t, s, p)
			again, err := intake.PlanPeople(t.Context(), s, list, nil, intake.Answers{Org: "RA2"})
			expect.NoError(t, err)
			expect.Equal(t, again.Accepted(), 0)
		})
	}
}

func TestARoleColumnOnlyMakesHostsAndVolunteers(t *testing.T) {
	const host, volunteer = core.RoleHost, core.RoleVolunteer
	for cells, want := range map[[2]string][2]core.Roles{
		{"Host", "Volunteer"}:               {host, volunteer},
		{"Registrar", "Coordinator"}:        {host | volunteer, host | volunteer},
		{"Lead and volunteer", "Registrar"}: {volunteer, host | volunteer},
	} {
		list := read(t, "Name,Email,Role\nAnn Lee,a@example.org,"+cells[0]+"\nBen Cole,b@example.org,"+cells[1]+"\n")
		p, err := intake.PlanPeople(t.Context(), storeOf(markettest.NewWorld(t)), list, nil, intake.Answers{Org: "RA2"})
		expect.NoError(t, err)
		expect.Len(t, p.Commands, 2, cells)
		for i, c := range p.Commands {
			expect.Equal(t, c.(imports.ImportPerson).Roles, want[i], cells)
		}
	}
}

func TestALeadAloneCannotImportPeople(t *testing.T) {
	lead := storeOf(markettest.NewWorld(t))
	lead.d = lead.w.Join("Tom Price", "RA2", core.RoleLead)
	_, err := intake.PlanPeople(t.Context(), lead, read(t, "Name,Email\nAnn Lee,a@example.org\n"), nil, intake.Answers{Org: "RA2"})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestARoomsTitleAndAddress(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	for name, tc := range map[string]struct{ list, title, address string }{
		"a name beside an email":  {"Name,Email,Postcode,Rent\nNora Hall,n@example.org,GU2 7XX,90", "Room, GU2", ""},
		"a name alone":            {"Full name,Postcode,Rent\nNora Field,GU2 7XX,90", "Room, GU2", ""},
		"a name within the title": {"Host,Title,Postcode,Rent\nNora Field,Nora Field's loft,GU2 7XX,90", "Room, GU2", ""},
		"a room's name":           {"Name,Email,Postcode,Rent\nRoom A,n@example.org,GU2 7XX,90", "Room A", ""},
		"a building's name":       {"Name,Postcode,Rent\nOak House,GU2 7XX,90", "Oak House", ""},
		"address with postcode":   {"Title,Address,Rent\nLoft,\"4 Invented Road, Guildford GU2 7XX\",90", "Loft", "4 Invented Road, Guildford GU2 7XX"},
		"a tab in the address":    {"Title,Address,Postcode,Rent\nLoft,\"4\tInvented Road\",GU2,90", "Loft", "4 Invented Road"},
		"only an area":            {"Title,Address,Rent\nLoft,\"Guildford, GU2\",90", "Loft", ""},
		"address to follow":       {"Title,Address,Postcode,Rent\nLoft,TBC,GU2 7XX,90", "Loft", ""},
		"address in parts": {
			"Title,Email address,Address line 1,Address line 2,Town,Postcode,Rent\nLoft,n@example.org,4 Invented Road,,Guildford,gu2 7xx,90",
			"Loft", "4 Invented Road, Guildford, GU2 7XX",
		},
		"two addresses": {"Title,Work address,Home address,Postcode,Rent\nLoft,Ward 7,4 Invented Road,GU2,90", "Loft", "4 Invented Road"},
	} {
		t.Run(name, func(t *testing.T) {
			o := intake.RoomsBy(ref)
			o.Org = "RA2"
			p, err := planInHomes(t.Context(), storeOf(markettest.NewWorld(t)), read(t, tc.list+"\n"), o)
			expect.NoError(t, err)
			expect.Len(t, p.Commands, 1, p.Rejected)
			room := p.Commands[0].(imports.ImportRoom)
			expect.Equal(t, room.Title(), tc.title)
			expect.Equal(t, room.Address, tc.address)
		})
	}
}

func TestANameAloneDoesNotGiveSomeoneAMembersChecks(t *testing.T) {
	const form = "Name,Email,Mobile,How can you help?,Address,Postcode,Weekly rent\n" +
		"Mary Jones,other.mary@example.org,07700 900222,\"Spare room, Buddy\",4 Invented Road,GU2 7XX,70"
	for _, c := range []struct {
		what, answer string
		checked      bool
		want         string // whose record gets the row
	}{
		{"form", "", false, "hers"},
		{"form", "", true, ""},
		{"form", "yes", true, "hers"},
		{"form", "no", true, "new"},
		{"hosts", "", true, ""},
		{"hosts", "yes", true, "hers"},
		{"hosts", "no", true, "new"},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			w := newTrust(t)
			w.bring("form", "people.csv", "Name,Roles\nMary Jones,both")
			mary := w.member("Mary Jones")
			if c.checked {
				w.do(safety.Approve{People: []core.ID{mary}, Checks: safety.AllChecks})
			}
			w.all = map[string]string{intake.AskSamePerson + ":2": c.answer}
			expect.Equal(t, slices.Contains(w.preview(c.what, form).Asks, intake.AskSamePerson), c.want == "")
			w.bring(c.what, "form.csv", form)
			got := ""
			for _, room := range w.rooms() {
				got += map[bool]string{true: "hers", false: "new"}[room.Owner == mary]
				expect.Equal(t, room.Owner.IsZero(), false)
			}
			expect.Equal(t, got, c.want)
			isHers := c.what == "form" && c.want == "hers"
			expect.Equal(t, must(w.here.Contact(t.Context(), mary))(w).Email != "", isHers)
			expect.Equal(t, len(must(w.here.Offers(t.Context(), volunteers.OfferFilter{Volunteer: mary}))(w)) > 0, isHers)
		})
	}
}
