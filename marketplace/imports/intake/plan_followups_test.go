package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

// checks describes a host's recorded checks, and those that are missing.
func (w *trust) checks(name string) string {
	var said []string
	a := must(safety.Read(w.t.Context(), w.here, safety.ApprovalOf, w.member(name)))(w)
	for _, c := range a.Made {
		said = append(said, fmt.Sprint(c.Check.Codes()[0], " ", c.On))
	}
	return fmt.Sprint(strings.Join(said, ", "), "; missing ", a.Missing.Codes())
}

func TestHostsChecksAreRecordedOnceTheTrustConfirmsThem(t *testing.T) {
	for _, what := range []string{"hosts", "form"} {
		w := newTrust(t)
		list := noraWith("Shared space,Furnished,Permission to let,ID seen,DBS date,Home visit,Ref received",
			"Yes,Yes,Yes,1 March 2027,2 March 2027,3 March 2027,booked 30 March 2027")
		expect.Equal(t, w.preview(what, list).Asks, []string{intake.AskChecked})
		w.bring(what, "a.csv", list)
		expect.Equal(t, w.checks("Nora Field"), "; missing [identity home household reference]")

		w.all = map[string]string{intake.AskChecked: "yes"}
		expect.Contains(t, w.bring(what, "a.csv", list), "Checked on 3 March 2027: home visit.")
		expect.Equal(t, w.checks("Nora Field"), "identity 2027-03-01, home 2027-03-03, dbs 2027-03-02; missing [household reference]")
		expect.Len(t, w.preview(what, list).Asks, 0)
	}
}

func TestADateOfApprovalStandsForTheChecksWithoutAColumn(t *testing.T) {
	w := newTrust(t)
	w.all = map[string]string{intake.AskChecked: "yes"}
	w.bring("hosts", "a.csv", noraWith("Date approved,Home visit,Ref received", "5 March 2027,3 March 2027,"))
	expect.Equal(t, w.checks("Nora Field"), "identity 2027-03-05, home 2027-03-03, household 2027-03-05; missing [reference]")
}

func TestAnOldListCannotRestoreACheckOrPassAVisitOn(t *testing.T) {
	w := newTrust(t)
	w.all = map[string]string{intake.AskChecked: "yes"}
	list := noraWith("ID seen,Home visit", "1 March 2027,3 March 2027")
	w.bring("hosts", "a.csv", list)
	w.do(safety.Approve{People: []core.ID{w.member("Nora Field")}, Checks: safety.CheckIdentity, Withdraw: true})
	moved := strings.Replace(list, "4 Invented Road", "9 Other Street", 1)
	w.bring("hosts", "a.csv", moved)
	expect.Contains(t, w.checks("Nora Field"), "missing [identity home household reference]")
	w.bring("hosts", "a.csv", strings.Replace(moved, "3 March", "19 March", 1))
	expect.Contains(t, w.checks("Nora Field"), "missing [identity household reference]")
}

func TestAListCorrectsAHostsNameOnRequest(t *testing.T) {
	w := newTrust(t)
	w.all = map[string]string{intake.AskChecked: "yes"}
	list := noraWith("Shared space,Furnished,Permission to let,ID seen", "Yes,Yes,Yes,1 March 2027")
	w.bring("hosts", "a.csv", list)
	corrected := strings.Replace(list, "Nora Field", "Nora Fielding", 1)
	expect.Equal(t, w.preview("hosts", corrected).Asks, []string{intake.AskRename})
	w.bring("hosts", "a.csv", corrected)
	expect.Equal(t, w.rooms()[0].HostName, "Nora Field")

	w.all[intake.AskRename] = "yes"
	expect.Contains(t, w.bring("hosts", "a.csv", corrected), "from Nora Field to Nora Fielding")
	for _, again := range []string{corrected, list} {
		expect.Equal(t, w.preview("hosts", again).Unchanged, 1)
	}
	expect.Len(t, w.rooms(), 1)
	expect.Equal(t, w.rooms()[0].HostName, "Nora Fielding")
	expect.Equal(t, must(w.here.Contact(t.Context(), w.member("Nora Fielding")))(w).Email, "nora@example.org")
	expect.Contains(t, w.checks("Nora Fielding"), "identity 2027-03-01")
}

func TestAListOfArrivalsSaysWhoPays(t *testing.T) {
	for said, want := range map[string]core.PaymentTerms{
		"Self":      {Payer: core.PayerGuest},
		"The trust": {Payer: core.PayerTrust, Nights: 14},
		"Ward 4":    {Payer: core.PayerTrust, Nights: 14},
	} {
		w, ctx := newTrust(t), t.Context()
		w.bring("hosts", "hosts.csv", noraWith("Pets", "No"))
		w.bring("arrivals", "a.csv", adaWith("Rent paid by", said))
		w.do(payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14}})
		expect.Equal(t, w.preview("arrivals", adaWith("Rent paid by", said)).Unchanged, 1)
		w.bring("stays", "s.csv", stayHeadings+"Ada Guest,Nora Field,2027-04-20,2027-05-18,70,Confirmed")
		booking := must(w.here.Bookings(ctx, bookings.BookingFilter{}))(w)[0].Booking
		terms := func() []core.PaymentTerms { // as the lead and the host are told
			detail := must(w.here.BookingDetail(ctx, booking))(w)
			return []core.PaymentTerms{must(payment.ReadStay(ctx, w.here, &detail))(w).Terms, must(w.here.WhoPays(ctx, booking))(w).Terms}
		}
		expect.Equal(t, terms(), []core.PaymentTerms{want, want}, said)

		other := map[core.Payer]string{core.PayerGuest: "Trust", core.PayerTrust: "Guest"}[want.Payer]
		expect.Contains(t, w.bring("arrivals", "a.csv", adaWith("Rent paid by", other)), "a room has already been requested")
		expect.Equal(t, terms(), []core.PaymentTerms{want, want}, said)
	}
}

func TestAHouseholdCanBeInOneCell(t *testing.T) {
	w := newTrust(t)
	for cell, want := range map[string]core.Household{
		"1 adult": {Adults: 1}, "2 adults, 1 child": {Adults: 2, Children: 1}, "2 adults + 2 kids": {Adults: 2, Children: 2},
		"2 adults and a baby": {}, "3": {},
	} {
		room := w.preview("rooms", noraWith("Household", fmt.Sprintf("%q", cell))).Commands[0].(imports.ImportRoom)
		expect.Equal(t, room.Facts.Household, want, cell)
	}
}

func TestHostsChecksFollowTheOrderOfTheListsOtherDates(t *testing.T) {
	w := newTrust(t)
	w.all = map[string]string{intake.AskChecked: "yes"}
	w.bring("hosts", "a.csv", noraWith("ID seen,Home visit", "02/01/2027,02/25/2027"))
	expect.Contains(t, w.checks("Nora Field"), "identity 2027-02-01, home 2027-02-25")
}

func TestEachUnreadCheckIsPointedOut(t *testing.T) {
	list := noraWith("Home visit,DBS date", "1 March 2027,2 March 2027\nIan Jons,ian@example.org,9 May Road,GU2 7XX,80,booked,applied")
	said := fmt.Sprint(newTrust(t).preview("hosts", list).Notes())
	expect.Contains(t, said, "Line 3: Settle has not recorded “booked” in the Home visit column")
	expect.Contains(t, said, "Line 3: Settle has not recorded “applied” in the DBS check column")
}
