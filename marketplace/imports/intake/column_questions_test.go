package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func adaWith(heading, cell string) string {
	return fmt.Sprintf("Name,Arrival date,%s\nAda Guest,2027-04-20,%q", heading, cell)
}

func TestOnlyALikelyColumnIsAskedAbout(t *testing.T) {
	w := newTrust(t)
	for _, c := range []struct{ what, list, want string }{
		{"rooms", noraWith("Gas cert date", "1 March 2027"), "gas_checked"},
		{"rooms", noraWith("Smoke alarm", "1 March 2027"), "smoke_tested"},
		{"rooms", noraWith("EICR", "1 March 2027"), "wiring_checked"},
		{"rooms", noraWith("Is it your main residence?", "Yes"), "premises"},
		{"rooms", noraWith("Gas cert expiry", "1 March 2027"), ""},
		{"rooms", noraWith("Gas cert,Smoke alarm", "Yes,Yes"), ""},
		{"rooms", noraWith("Gas cert date,Last gas check", "1 March 2027,2 March 2027"), ""},
		{"arrivals", adaWith("Transport", "Wey Cars 01632 960123"), "taxi"},
		{"arrivals", adaWith("Transport", "Train"), ""},
		{"arrivals", adaWith("Who pays", "Trust"), "rent_payer"},
		{"rooms", noraWith("DBS applied for", "1 March 2027"), "dbs_checked"},
		{"rooms", noraWith("ID verified", "01/03/2027"), "identity_checked"},
		{"rooms", noraWith("DBS expiry", "1 March 2027"), ""},
	} {
		got := ""
		for _, q := range w.preview(c.what, c.list).Questions {
			got += q.Field
		}
		expect.Equal(t, got, c.want, c.list)
	}
}

func TestAPreviewSaysWhereToRecordWhatItLeavesOut(t *testing.T) {
	w := newTrust(t)
	expect.Contains(t, w.preview("hosts", noraWith("DBS", "Yes")).Cautions[0], "Record checks")
	expect.Contains(t, w.preview("arrivals", adaWith("Who pays", "Ward 4")).Cautions[0], "Change who pays")
}

func TestOnlyAYesUnderMainHomeIsAMainHome(t *testing.T) {
	w := newTrust(t)
	for column, want := range map[[2]string]core.Premises{
		{"Main home?", "Y"}:                      core.MainHome,
		{"Main home", "No"}:                      core.SecondHome,
		{"Main home?", "No - annexe"}:            core.Annexe,
		{"Main home?", "No - main home"}:         core.PremisesUnknown,
		{"Main home?", "Not sure"}:               core.PremisesUnknown,
		{"Type of home", "Yes"}:                  core.PremisesUnknown,
		{"Main home,Type of home", "Yes,Annexe"}: core.Annexe,
	} {
		room := w.preview("rooms", noraWith(column[0], column[1])).Commands[0].(imports.ImportRoom)
		expect.Equal(t, room.Declared.Premises, want, column)
	}
}

func TestATaxiAndItsNumberCanShareACell(t *testing.T) {
	w := newTrust(t)
	person := func(heading, cell string) core.Personal {
		return w.preview("arrivals", adaWith(heading, cell)).Commands[0].(imports.ImportArrival).Personal
	}
	for cell, want := range map[string]string{
		"Wey Cars 01632 960123":            "Wey Cars|01632 960123",
		"A1 Cars (tel. 01632 960123)":      "A1 Cars|01632 960123",
		"Wey Cars, +44 1632 960123":        "Wey Cars|+44 1632 960123",
		"Wey Cars, ref 123456":             "Wey Cars, ref 123456|",
		"Wey 01632 960123 or 01632 960124": "Wey 01632 960123 or 01632 960124|",
	} {
		p := person("Taxi", cell)
		expect.Equal(t, p.Taxi+"|"+p.TaxiPhone+p.Phone, want)
	}
	expect.Equal(t, person("Who pays for the taxi?", "The trust").TaxiFare, "The trust")
}

func TestNewerSafetyDatesAreOffered(t *testing.T) {
	for _, what := range []string{"hosts", "form"} {
		w := newTrust(t)
		list := func(smoke, gas string) string {
			return noraWith("Smoke alarm tested,Gas check,CO alarm test,Shared space,Furnished,Permission to let",
				smoke+","+gas+",Not needed,Yes,Yes,Yes")
		}
		dates := func() string {
			room := must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)
			return fmt.Sprint(room.SafetyAnswers().SmokeAlarm, room.SafetyAnswers().Gas, room.CheckedUntil.Time().Year())
		}
		w.bring(what, "a.csv", list("2027-02-01", "2026-06-01"))
		corrected := list("2027-01-01", "2027-03-01")
		expect.Equal(t, w.preview(what, corrected).Asks, []string{intake.AskRenew})
		w.bring(what, "a.csv", corrected)
		expect.Equal(t, dates(), "2027-02-01 2026-06-01 2027")

		w.all = map[string]string{intake.AskRenew: "yes"}
		expect.Contains(t, w.bring(what, "a.csv", corrected), "kept its own safety check dates")
		expect.Equal(t, dates(), "2027-02-01 2027-03-01 2028")
		expect.Len(t, w.preview(what, corrected).Asks, 0)
		w.undo()
		expect.Equal(t, dates(), "2027-02-01 2026-06-01 2027")
	}
}
