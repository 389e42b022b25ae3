package forms_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// confirmedStay is a confirmed booking with a host who has no computer, and the desk of the guest's lead.
type confirmedStay struct {
	*uitest.Desk
	scheme              *smallscheme.Scheme
	lead                *storetest.Computer
	host, room, booking core.ID
}

func newConfirmedStay(t *testing.T) *confirmedStay {
	t.Helper()
	scheme := smallscheme.New(t)
	s := &confirmedStay{lead: scheme.Join("Lea Lead", "RA2", core.RoleLead), host: scheme.Member("Hana Host")}
	s.scheme, s.room = scheme.As(s.lead), scheme.Room(s.host)
	s.booking = s.scheme.Book(s.room, s.scheme.Guest("Ada", 35), 35)
	s.Desk = scheme.Desk(s.lead)
	t.Cleanup(func() { expect.Len(t, s.Failed, 0) })
	return s
}

func (s *confirmedStay) dialog() *uitest.Shown { return &s.Dialogs[len(s.Dialogs)-1] }

func (s *confirmedStay) submit() { s.dialog().Verbs[len(s.dialog().Verbs)-1].Do() }

func input[W fyne.CanvasObject](s *confirmedStay, n int) W {
	return uitest.All[W](s.dialog().Content)[n]
}

func read[A any](t *testing.T, on *storetest.Computer, query func(command.View) (A, error)) A {
	t.Helper()
	answer, err := safety.ReadAll(t.Context(), on, query)
	expect.NoError(t, err)
	return answer
}

func TestARefusedIncidentKeepsItsText(t *testing.T) {
	s := newConfirmedStay(t)
	var saved core.ID
	forms.ReportProblem(s, s.lead, safety.Report{Booking: s.booking}, func(id core.ID) { saved = id })
	uitest.Wants(t, s.dialog().Content, "call 999", "Only the coordinators", "stops all placements with Hana Host")
	expect.Len(t, uitest.Unlabelled(s.dialog().Content), 0)
	long := strings.Repeat("Locked out. ", safety.MaxText/12+1)
	input[*xwidget.TextField](s, 0).SetText(long)
	s.submit()
	uitest.Wants(t, s.dialog().Content, "Select the type")
	input[*xwidget.Select](s, 0).SetValue(string(safety.KindSafety))
	s.submit()
	uitest.Wants(t, s.dialog().Content, "too long")
	expect.Equal(t, input[*xwidget.TextField](s, 0).Text(), long)
	expect.Equal(t, s.dialog().Closed, false)

	input[*xwidget.TextField](s, 0).SetText("Locked out.")
	s.submit()
	expect.Equal(t, s.dialog().Closed, true)
	expect.Equal(t, read(t, s.lead, safety.Incidents)[0].ID, saved)
	expect.Len(t, read(t, s.lead, safety.Stops), 1)
}

func TestAnIncidentAboutTheGuestStopsNobody(t *testing.T) {
	s := newConfirmedStay(t)
	forms.ReportProblem(s, s.lead, safety.Report{Booking: s.booking, Kind: safety.KindSafety, Text: "Threats."}, nil)
	about := input[*xwidget.RadioGroup](s, 0)
	about.OnChanged(about.Options[1])
	uitest.Lacks(t, s.dialog().Content, "stops all placements")
	s.submit()
	expect.Len(t, read(t, s.lead, safety.Incidents), 1)
	expect.Len(t, read(t, s.lead, safety.Stops), 0)
}

func TestAHostReportsAProblem(t *testing.T) {
	s := newConfirmedStay(t)
	host := s.scheme.Invite(s.scheme.Founder, members.InvitePerson{Person: s.host})
	s.Desk = s.scheme.Desk(host)
	forms.ReportProblem(s, host, safety.Report{Booking: s.booking}, nil)
	expect.Equal(t, s.dialog().Title, "Report a problem")
	uitest.Lacks(t, s.dialog().Content, "Who is it about?", "placements")
	input[*xwidget.Select](s, 0).SetValue(string(safety.KindMoney))
	input[*xwidget.TextField](s, 0).SetText("The rent is late.")
	uitest.Answer(t, s.Desk, "Send report")
	expect.Equal(t, read(t, s.lead, safety.Incidents)[0].Text, "The rent is late.")
}

func TestAStopNeedsNoReason(t *testing.T) {
	s := newConfirmedStay(t)
	forms.StopPlacements(s, s.room, "Hana Host", nil)
	uitest.Wants(t, s.dialog().Content, "Nothing is cancelled", "does not tell the host")
	input[*xwidget.TextField](s, 0).SetText(" \n")
	s.submit()
	expect.Len(t, read(t, s.lead, safety.Incidents), 0)
	expect.Equal(t, read(t, s.lead, forms.StoppedBookings), map[core.ID]bool{s.booking: true})
}

func TestNotFeelingSafeSaysWhatHappensNext(t *testing.T) {
	s := newConfirmedStay(t)
	forms.AskSafetyQuestions(s, s.lead, safety.Answers{Booking: s.booking, From: core.SideGuest}, nil)
	s.submit()
	uitest.Wants(t, s.dialog().Content, "the question about feeling safe")
	input[*xwidget.RadioGroup](s, 0).SetValue("no")
	s.submit()
	uitest.Wants(t, s.dialog().Content, "Placements with Hana Host have been stopped", "somewhere else to sleep", "999")
	s.dialog().Verbs[1].Do()
	expect.Equal(t, s.Routes[0].ID, read(t, s.lead, safety.Incidents)[0].ID)
	s.submit()
	expect.Equal(t, s.Routes[1].ID, s.booking)
}

func TestASharedRoomAsksWhichGuest(t *testing.T) {
	s := newConfirmedStay(t)
	scheme := s.scheme
	twin := scheme.Room(scheme.Member("Tess Host"), func(c *rooms.ListRoom) { c.Facts.Guests, c.Facts.Bed = 2, core.BedTwin })
	first, second := scheme.Guest("Bola", 35), scheme.Guest("Chi", 35)
	nights := core.Range{From: scheme.Today() + 35, To: scheme.Today() + 63}
	shared := scheme.Do(s.lead, bookings.RequestBooking{Room: twin, Arrivals: []core.ID{first, second}, Dates: nights}).Began[0]
	scheme.Do(scheme.Founder, bookings.AcceptBooking{Booking: shared, Via: core.ViaPhone})
	scheme.Do(s.lead, bookings.ConfirmBooking{Booking: shared})

	guests := []xwidget.Option{{Value: first.String(), Label: "Bola"}, {Value: second.String(), Label: "Chi"}}
	forms.AskSafetyQuestions(s, s.lead, safety.Answers{Booking: shared, From: core.SideGuest}, guests)
	input[*xwidget.RadioGroup](s, 0).SetValue("yes")
	s.submit()
	uitest.Wants(t, s.dialog().Content, "Select the guest who is answering.")
	expect.Len(t, s.Done, 0)
	uitest.Choose(t, s.Desk, "Chi")
	s.submit()
	expect.Equal(t, s.Done, []command.Command{safety.Answers{Booking: shared, From: core.SideGuest, Guest: second, Safe: core.WishYes}})
	expect.Equal(t, s.Toasts, []string{"The answers have been saved."})
}

func TestALongReportShowsOnlyItsStart(t *testing.T) {
	d := uitest.New(t)
	row := forms.IncidentRow(d, safety.Incident{ReporterOnly: true, Text: "First. " + strings.Repeat("Cold. ", 600) + "Last."})
	uitest.Wants(t, row, "First.")
	uitest.Lacks(t, row, "Last.")
	uitest.All[*xwidget.Link](row)[0].OnTapped()
	uitest.Wants(t, d.Dialogs[0].Content, "First.", "Last.")
}

func TestAReportOnAGuestAsksWhetherSheIsAtRisk(t *testing.T) {
	for _, answer := range []string{"yes", "no"} {
		s := newConfirmedStay(t)
		forms.ReportProblem(s, s.lead, safety.Report{Person: s.scheme.Guest("Bola", 35), Kind: safety.KindSafety, Text: "Threats."}, nil)
		s.submit()
		uitest.Wants(t, s.dialog().Content, "Select whether they are the person at risk")
		expect.Len(t, read(t, s.lead, safety.Incidents), 0)

		input[*xwidget.RadioGroup](s, 0).SetValue(answer)
		s.submit()
		expect.Equal(t, read(t, s.lead, safety.Incidents)[0].AtRisk, answer == "yes")
	}
}

func TestAGuestWithABookingCanBeAtRiskElsewhere(t *testing.T) {
	s := newConfirmedStay(t)
	forms.ReportProblem(s, s.lead, safety.Report{Booking: s.booking, Kind: safety.KindSafety, Text: "A man at her hotel."}, nil)
	about := input[*xwidget.RadioGroup](s, 0)
	about.OnChanged(about.Options[2])
	uitest.Lacks(t, s.dialog().Content, "stops all placements")
	s.submit()
	expect.Equal(t, read(t, s.lead, safety.Incidents)[0].AtRisk, true)
	expect.Len(t, read(t, s.lead, safety.Stops), 0)
}

func TestSomeoneIsToldBeforeTheyWriteIfNobodyCanReadTheirReport(t *testing.T) {
	s := &confirmedStay{scheme: smallscheme.New(t)}
	vic := s.scheme.Join("Vic Buddy", "RA2", core.RoleVolunteer)
	guest, founder := s.scheme.Guest("Ada", 35), s.scheme.Founder
	me := storetest.Must(founder.Me(t.Context()))
	s.scheme.Do(founder, members.ChangeRoles{Person: me.Person, Org: me.Org, Roles: me.Roles | core.RoleVolunteer})
	mentor := s.scheme.Do(founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferMentor, Capacity: 1}}).Began[0]
	s.scheme.Do(founder, volunteers.AskVolunteer{Offer: mentor, Arrival: guest})
	offer := s.scheme.Do(vic, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}).Began[0]
	match := s.scheme.Do(founder, volunteers.AskVolunteer{Offer: offer, Arrival: guest}).Began[0]
	s.Desk = s.scheme.Desk(vic)

	forms.ReportProblem(s, vic, safety.Report{Pairing: match, Kind: safety.KindSafety, Text: "She is afraid of her mentor."}, nil)
	uitest.Wants(t, s.dialog().Content, "Nobody in Settle can read this report yet", "safeguarding team")
	s.submit()
	expect.Len(t, s.Done, 1)
}
