package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
)

func noraWith(headings, cells string) string {
	return "Host,Email,Address,Postcode,Rent pw," + headings + "\nNora Field,nora@example.org,4 Invented Road,GU2 7XX,90," + cells
}

func TestOnlyPlainColumnsArePublished(t *testing.T) {
	w := newTrust(t)
	for heading, published := range map[string]bool{
		"Description": true, "Room description": true, "House rules": true, "Room name": true,
		"Notes": false, "Comments": false, "Details": false, "Anything else?": false, "Description of concerns": false,
		"Property notes": false, "House keys": false, "Pets": false, "Parking": false, "Beds": false, "Rent includes": false,
	} {
		room := w.preview("rooms", noraWith(heading, "key safe 4471")).Commands[0].(imports.ImportRoom)
		expect.Equal(t, room.Words != rooms.RoomWords{}, published, heading)
	}
	expect.Contains(t, w.preview("rooms", noraWith("Notes", "divorcing")).Cautions[0], "left out “Notes”")
	expect.Equal(t, w.preview("rooms", noraWith("Property", "4 Invented Road")).Commands[0].(imports.ImportRoom).Title(), "Room, GU2")

	w.bring("hosts", "a.csv", noraWith("Description", "divorcing"))
	expect.Contains(t, w.bring("hosts", "a.csv", noraWith("Notes", "divorcing")), "can already read the text")
}

func TestOnlyPlainAnswersMakeClaimsAboutAHome(t *testing.T) {
	w := newTrust(t)
	for column, want := range map[[2]string]core.Features{
		{"Only women live there", "Yes"}:                               core.WomenOnly,
		{"Women only", "Yes"}:                                          core.WomenGuests,
		{"Women only", "No"}:                                           0,
		{"Women guests only", "No men please"}:                         core.WomenGuests,
		{"Women guests only", "Yes please as I live with my daughter"}: core.WomenGuests,
		{"Women guests only", "No - men are fine"}:                     0,
		{"Women guests only", "No men are fine"}:                       0,
		{"Gender", "Female"}:                                           0,
		{"Notes", "will only take a woman"}:                            core.WomenGuests,
		{"Notes", "no longer women only"}:                              0,
		{"Notes,Women guests only", "women only,No"}:                   0,
		{"Gender preference", "Female"}:                                core.WomenGuests,
		{"Description", "women only"}:                                  core.WomenGuests,
		{"Pets", "None"}:                                               core.NoPets,
		{"Do you have pets?", "No"}:                                    core.NoPets,
		{"Pets", "No pets"}:                                            core.NoPets,
		{"Pets", "Cat"}:                                                0,
		{"Pets", "No dogs"}:                                            0,
		{"Pets", "-"}:                                                  0,
		{"Pets", "Not provided"}:                                       0,
		{"Pets allowed", "No"}:                                         0,
		{"Smoking", "No - only outside"}:                               0,
		{"Ground floor", "Yes"}:                                        0,
		{"Step-free", "Yes but 2 steps"}:                               0,
	} {
		p := w.preview("rooms", noraWith(column[0], column[1]))
		expect.Equal(t, p.Commands[0].(imports.ImportRoom).Facts.Features, want, column)
	}
	flat := w.preview("rooms", "host_org,Postcode,Rent pw,Women only\nRA2,GU2,90,Yes").Commands[0].(imports.ImportRoom)
	expect.Equal(t, flat.Facts.Features, core.WomenOnly, "a list without hosts")
	expect.Lacks(t, fmt.Sprint(w.preview("rooms", noraWith("Pets", "Cat")).Notes()), "Cat")
	for heading, read := range map[string]bool{"Gas safety check date": true, "Gas check due": false, "Gas check (expiry)": false} {
		room := w.preview("rooms", noraWith(heading, "1 March 2027")).Commands[0].(imports.ImportRoom)
		expect.Equal(t, !room.Checks.Gas.IsZero(), read, heading)
	}
}

func TestAPreviewNamesTheAnswerThatIsMissing(t *testing.T) {
	w := newTrust(t)
	for shared, want := range map[string]string{
		"": "Answer “Shared space”", "No": "date of an electrical check", "Yes": "Permission to let",
	} {
		list := noraWith("Smoke alarm tested,Gas check,CO alarm test,Shared space", "5 March 2027,No gas,Not needed,"+shared)
		said := fmt.Sprint(w.preview("hosts", list).Cautions)
		expect.Contains(t, said, want)
		expect.Lacks(t, said, "Last gas check")
	}
	whole := noraWith("Smoke alarm tested,Gas check,CO alarm test,Shared space,Furnished,Permission to let,Household",
		"5 March 2027,No gas,Not needed,Yes,Yes,Yes,1 adult")
	expect.Len(t, w.preview("hosts", whole).Cautions, 0)
	expect.Contains(t, fmt.Sprint(w.preview("hosts", noraWith("Main home?", "N")).Cautions), "as a second home (line 2)")
}

func TestChecksAreReadUnderAGroupHeading(t *testing.T) {
	w := newTrust(t)
	for group, read := range map[string]bool{"Checks": true, "Next due": false} {
		list := "Details,,,,," + group + ",\n" + noraWith("Smoke alarm tested,Gas check", "1 March 2027,2 March 2027")
		expect.Equal(t, !w.preview("rooms", list).Commands[0].(imports.ImportRoom).Checks.Gas.IsZero(), read, group)
	}
}

func TestAnEarlierVersionsGuessIsNotRemembered(t *testing.T) {
	w, ctx := newTrust(t), t.Context()
	table := read(t, "Postcode,Rent pw,Notes\nGU2,90,divorcing\n")
	expect.NoError(t, w.here.SetSetting(ctx, "import.choices",
		`[{"make":"rooms\nnotes\npostcode\nrent pw","hosts":true,"columns":{"description":{"text":"Notes"}}}]`))
	_, _, ok, err := intake.Remembered(ctx, w.here, "rooms", table, intake.Answers{})
	expect.NoError(t, err)
	expect.Equal(t, ok, false)

	chosen := intake.Answers{Columns: map[string]string{"description": "Notes"}}
	expect.NoError(t, intake.Remember(ctx, w.here, "rooms", table, intake.Understand(table, intake.RoomColumns, chosen), chosen))
	r, _, _, err := intake.Remembered(ctx, w.here, "rooms", table, intake.Answers{})
	expect.NoError(t, err)
	expect.Equal(t, r.Mapping["description"], 2)
}

func TestACorrectedSheetCompletesItsRooms(t *testing.T) {
	w := newTrust(t)
	room := func() *rooms.RoomDetail { return new(must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)) }
	said := w.bring("hosts", "a.csv", noraWith("Smoke alarm tested", "1 March 2027"))
	expect.Contains(t, said, "without safety check dates (line 2)")
	expect.Contains(t, said, "who lives in the home (line 2)")
	expect.Equal(t, w.rooms()[0].HostName, "Nora Field")

	w.bring("hosts", "a.csv", noraWith("Gas check,Type of home", "2 March 2027,Annexe"))
	w.undo()
	expect.Equal(t, room().SafetyAnswers().Gas, 0)

	whole := noraWith("Smoke alarm tested,Gas check,CO alarm test,Shared space,Furnished,Permission to let,Type of home,"+
		"Adults in the home,Children in the home", "5 March 2027,No gas,Not needed,Yes,Yes,Yes,Main home,2,0")
	cautions := w.preview("hosts", whole).Cautions
	expect.Len(t, cautions, 1)
	expect.Contains(t, cautions[0], "has newer safety check dates")
	w.bring("hosts", "a.csv", whole)
	expect.Equal(t, room().Facts.Guards, core.AllGuards)
	expect.Equal(t, room().SafetyAnswers().SmokeAlarm.Long(), "1 March 2027")
	expect.Equal(t, w.preview("hosts", whole).Unchanged, 1)
}

func TestOneUndoRemovesRoomsAndTheirHosts(t *testing.T) {
	w := newTrust(t)
	expect.Equal(t, w.preview("hosts", twoHosts+"\nPia Lane,pia@example.org,1 Dear Street,GU1 3AA,900").Hosts.New, 2)
	w.bring("hosts", "a.csv", twoHosts)
	w.undo()
	for _, member := range must(w.here.Members(t.Context()))(w) {
		expect.Equal(t, member.Person.Roles.Has(core.RoleHost), false, member.Name)
	}
}

func TestANamesakeWithAnotherPhoneIsAnotherHost(t *testing.T) {
	w := newTrust(t)
	w.bring("hosts", "a.csv", "Host,Phone,Postcode,Rent pw\nNora Field,07700 900101,GU1,80")
	expect.Contains(t, w.bring("hosts", "b.csv", noraWith("Phone", "07700 900202")), "treated them as 2 people")
	expect.Equal(t, w.rooms()[0].Owner == w.rooms()[1].Owner, false)
}

func TestAListDoesNotRestoreAWishThatWasRemoved(t *testing.T) {
	w, list := newTrust(t), noraWith("Notes", "women only please")
	room := func() rooms.RoomDetail { return must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w) }
	expect.Contains(t, w.bring("hosts", "a.csv", list), "for women (line 2)")
	facts := room().Facts
	expect.Equal(t, facts.Features, core.WomenGuests)
	facts.Features = 0
	w.do(rooms.ChangeRoom{Room: room().ID, Facts: facts})
	w.bring("hosts", "a.csv", list)
	expect.Equal(t, room().Facts.Features, 0)
}

func TestAHostsOwnWordsAreNotLost(t *testing.T) {
	w := newTrust(t)
	summer := w.preview("rooms", noraWith("Availability", "From 1 June 2047 to 31 August 2047")).Commands[0].(imports.ImportRoom)
	expect.Equal(t, summer.Unavailable[0].To, core.NewDate(2047, 6, 1))
	expect.Equal(t, summer.Unavailable[1].From, core.NewDate(2047, 8, 31))
	expect.Contains(t, strings.Join(w.preview("rooms", noraWith("Notes", "Would prefer a female")).Cautions, " "), "prefer a woman")
}

func TestAnOrganisationsHomeIsAResidence(t *testing.T) {
	w := newTrust(t)
	for said, want := range map[string]core.Supply{
		"Student homes": core.SupplyUniversity, "Trust-owned home": core.SupplyTrust, "Hosted by the trust": core.SupplyTrust,
		"Trust staff home": core.SupplyHome, "Hosted by trust staff": core.SupplyHome,
	} {
		room := w.preview("rooms", "Ref,Title,Postcode,Rent pw,Supply\nR1,Attic,GU2 7XX,90,"+said).Commands[0].(imports.ImportRoom)
		expect.Equal(t, room.Facts.Supply, want, said)
	}
}
