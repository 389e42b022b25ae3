package held_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/volunteers"
)

func saved(record *held.Record, name string) (string, error) {
	var file strings.Builder
	err := record.Writer(name)(&file)
	return file.String(), err
}

// everyDetail fills each text of an arrival with a different value, so that the test covers a field that is added later.
func everyDetail(p *core.Personal) (values []string) {
	fields := reflect.ValueOf(p).Elem()
	for i := range fields.NumField() {
		value := fmt.Sprintf("Z%d9", i)
		if fields.Type().Field(i).Name == "Email" {
			value += "@example.org"
		}
		fields.Field(i).SetString(value)
		values = append(values, value)
	}
	return values
}

func TestAnArrivalsCopyHasEverythingAboutThemAndNothingAboutOthers(t *testing.T) {
	w := newWorld(t)
	var personal core.Personal
	want := everyDetail(&personal)
	facts := core.ArrivalFacts{
		Org: "RA2", Group: "nurse", At: core.InstantOf(now), Airport: "LHR", Nights: 28, Budget: 12300, Needs: core.NeedStepFree, Languages: []string{"ml"},
	}
	twin := w.do(w.lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Anjali", Family: "Kurien"}})
	w.do(w.lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Bea", Family: "Second"}})
	buddy := w.do(w.coordinator, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	w.do(w.coordinator, volunteers.AcceptPairing{Pairing: w.do(w.lead, volunteers.AskVolunteer{Offer: buddy, Arrival: w.guest}), Phone: "07700 900555"})
	for _, c := range []command.Command{
		amend.SamePerson{Arrival: w.guest, Other: twin},
		arrivals.ChangeArrival{Arrival: w.guest, Facts: facts, Personal: &personal},
		arrivals.RecordAnswers{Arrival: w.guest, Texts: map[core.Field]string{core.FieldWorries: "The cold"}},
		arrivals.NameTeam{Arrival: w.guest, Role: core.TeamManager, Name: "Olive Hart"},
		bookings.WriteLetter{About: w.booking, Text: "She will be late"},
		payment.Set{Booking: w.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}, Deposit: 4500},
	} {
		w.do(w.lead, c)
	}
	w.do(w.host, bookings.MarkLeft{Booking: w.booking, Reason: core.ReasonHostUnwell})

	record, _ := w.read(w.lead)
	file, err := saved(record, "copy.csv")
	expect.NoError(t, err)
	for _, detail := range append(want, "Anju", "Kurien", "Malayalam", core.NeedStepFree.Labels()[0], "£123.00", "Heathrow", "The cold",
		"Olive Hart", "She will be late", "Attic", "£90.00", "£45.00", "Cora Price", "730 days") {
		expect.Contains(t, file, detail)
	}
	for _, others := range []string{"Elm Road", "900555", "Second", core.ReasonHostUnwell.Label()} {
		expect.Lacks(t, file, others)
	}
	expect.Equal(t, record.Unreadable, 0)

	record, file = w.read(w.coordinator)
	expect.Lacks(t, file, "The cold")
	expect.AtLeast(t, record.Unreadable, 1, "a coordinator is told that the file is incomplete")
}

func TestACopyOfASharedBookingNamesNoOtherGuest(t *testing.T) {
	w := newWorld(t)
	today := core.DateOf(now)
	facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(now), Nights: 90, Needs: core.NeedStepFree}
	bea := w.do(w.lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Bea", Family: "Second"}})
	area, _ := w.ref.AreaOf("GU1")
	twin := w.do(w.lead, imports.ImportRoom{Week: 9000, Facts: core.RoomFacts{
		HostOrg: "RA2", Supply: core.SupplyTrust, Outcode: "GU1", Area: area.Area, Guests: 2, Features: core.StepFree, Import: [16]byte{1},
	}})
	w.do(w.lead, bookings.RequestBooking{Room: twin, Arrivals: []core.ID{w.guest, bea}, Dates: core.Range{From: today + 28, To: today + 35}, Note: "A late train"})
	_, file := w.read(w.lead)
	expect.Contains(t, file, "A late train")
	expect.Lacks(t, file, "Second")
	expect.Lacks(t, file, core.NeedStepFree.Labels()[0])
}

func TestAHostsCopyDoesNotSayWhyTheGuestLeft(t *testing.T) {
	w := newWorld(t)
	w.do(w.lead, bookings.MarkLeft{Booking: w.booking, Reason: core.ReasonPlansChanged})
	host, err := w.host.Me(t.Context())
	expect.NoError(t, err)
	_, guests := w.read(w.lead)
	_, hosts := w.readMember(w.lead, host.Person, "copy.json")
	expect.Contains(t, guests, core.ReasonPlansChanged.Label())
	expect.Lacks(t, hosts, core.ReasonPlansChanged.Label())
}
