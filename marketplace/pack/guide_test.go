package pack_test

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

const anju = "Anju Kurian <anju@example.org>"

func newGuide(t *testing.T) *world {
	w := newWorld(t, landing(1, 11, 9))
	w.arrival = w.do(arrivals.RecordArrival{Facts: nurse(landing(1, 12, 9)), Personal: core.Personal{Given: "Anju", Family: "Kurian", Email: "anju@example.org"}}).Began[0]
	w.do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "leads@example.org"})
	return w
}

func (w *world) webPage() string {
	var page strings.Builder
	expect.NoError(w.t, w.pack().WriteHTML(&page))
	return page.String()
}

// selects returns the email that a button starts, with some words added.
func (w *world) selects(page, button, from, words string) string {
	w.t.Helper()
	found := regexp.MustCompile(`href="mailto:leads@example.org\?([^"]+)">` + button + `<`).FindStringSubmatch(page)
	expect.Len(w.t, found, 2, button)
	query, err := url.ParseQuery(html.UnescapeString(found[1]))
	expect.NoError(w.t, err)
	return "From: " + from + "\nSubject: " + query.Get("subject") + "\n\n" + query.Get("body") + words
}

func (w *world) imports(emails ...string) *reply.Plan {
	w.t.Helper()
	var mail reply.Mail
	for _, email := range emails {
		mail.Add("email", strings.NewReader(email))
	}
	plan, err := reply.Preview(w.t.Context(), w.store, mail)
	expect.NoError(w.t, err)
	plan, err = plan.Save(w.t.Context(), w.store)
	expect.NoError(w.t, err)
	return plan
}

func (w *world) tasks(kind core.TaskKind) []command.Task {
	agenda, err := w.store.Agenda(w.t.Context(), today.Query{Kind: kind, Limit: 20})
	expect.NoError(w.t, err)
	return agenda.Tasks
}

func TestEachButtonBecomesOneTask(t *testing.T) {
	w := newGuide(t)
	page := w.webPage()
	var emails []string
	for _, button := range []string{
		"My flight has changed", "I would like a buddy", "I would like a mentor", "I would like a coach", "Please call me",
		"Things are not going well", "Things are going well",
	} {
		emails = append(emails, w.selects(page, button, anju, "\nThanks, Anju"))
	}
	expect.Equal(t, w.imports(emails...).String(), "7 replies saved.")
	expect.Equal(t, w.imports(emails...).String(), "7 replies already recorded.")
	expect.Len(t, w.tasks("arrival_says"), 1)
	asks := w.tasks("arrival_asks")
	expect.Len(t, asks, 6)
	for _, task := range asks {
		expect.Contains(t, task.Title, "Anju Kurian has ")
		expect.Lacks(t, task.Detail, "They wrote")
	}
}

func TestAGuestCanAskForEachKindOfHelpThatIsOffered(t *testing.T) {
	w := newGuide(t)
	expect.Lacks(t, w.webPage(), "I would like help with")
	person := core.PersonOf(w.do(members.InvitePerson{Name: "Bindu Mathai", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	var emails []string
	for _, topic := range arrivals.PracticalHelp() {
		button := "I would like help with " + topic.HelpWith()
		kind, _ := topic.Help()
		w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Volunteer: person, Capacity: 1}})
		page := w.webPage()
		emails = append(emails, w.selects(page, regexp.QuoteMeta(button), anju, ""))
		expect.Equal(t, strings.Count(page, ">I would like help with"), len(emails))
	}
	w.imports(emails...)

	wanted := map[core.OfferKind]string{}
	for _, task := range w.tasks("arrival_asks") {
		expect.Equal(t, task.Ways()[0].Label, "Find a volunteer")
		wanted[task.Ways()[0].Do.(volunteers.AskVolunteer).Wanted] = task.Title
	}
	expect.Equal(t, len(wanted), len(emails))
	expect.Equal(t, wanted[core.OfferBank], "Anju Kurian has asked for help with a bank account")
}

func TestEachLinkInTheGuideLeadsToItsPart(t *testing.T) {
	w := newGuide(t)
	lands := landing(1, 12, 9).Date()
	w.do(payment.SetDefault{Org: "RA2", From: core.DateOf(now), Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	w.do(arrivals.Arrange{Arrival: w.arrival, Gap: core.GapBed, Nights: core.Range{From: lands, To: lands + 3}, Place: guests.OtherPlace{Address: "Invented Hotel"}})
	w.confirmedBed(lands + 3)
	page := w.webPage()
	for anchor, heading := range map[string]string{"next-address": "You move on", "payments": "Your payments", "ask": "Ask us for"} {
		expect.Contains(t, page, `href="#`+anchor+`"`)
		expect.Contains(t, page, `id="`+anchor+`"><summary><h2>`+heading)
	}
}

func TestAMessageIsFollowedUpAndCanBeSentAgain(t *testing.T) {
	w := newGuide(t)
	call := w.selects(w.webPage(), "Please call me", anju, "After 6pm")
	dated := "Date: Mon, 30 Nov 2026 09:00:00 +0000\n" + call
	w.imports(dated)
	task := w.tasks("arrival_asks")[0]
	expect.Contains(t, task.Detail, "They wrote: “After 6pm”")
	done := task.Ways()[1].Do.(arrivals.FollowUpMessage)
	undo, _ := done.Undo(w.do(done))
	expect.Len(t, w.tasks("arrival_asks"), 0)
	w.do(undo)
	expect.Len(t, w.tasks("arrival_asks"), 1)
	w.do(done)

	expect.Equal(t, w.imports(dated).String(), "1 reply already recorded.")
	expect.Contains(t, w.imports(call).Items[0].Reason, "Only save it if it is new")
	expect.Equal(t, w.imports(strings.Replace(dated, "09:00", "18:00", 1)).String(), "1 reply saved.")
	w.do(amend.EraseSubject{Subject: w.arrival})
	expect.Len(t, w.tasks("arrival_asks"), 0)
}

func TestAMessageFromAnotherAddressIsForTheLeadToDecide(t *testing.T) {
	w := newGuide(t)
	email := w.selects(w.webPage(), "I would like a buddy", "Anju Kurian <other@example.org>", "")
	item := w.imports(email).Items[0]
	expect.Len(t, w.tasks("arrival_asks"), 0)
	w.do(item.SaveAnyway())
	expect.Len(t, w.tasks("arrival_asks"), 1)
	expect.Equal(t, w.imports(email).String(), "1 reply already recorded.")
}

func TestTheGuestAnswersAboutARoom(t *testing.T) {
	w := newGuide(t)
	_, booking := w.confirmedBed(landing(1, 12, 9).Date())
	doc, err := pack.RoomPageFor(t.Context(), w.store, booking, core.ID{}, "", now)
	expect.NoError(t, err)
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, doc))
	agree, move := w.selects(page.String(), "I agree to this room", anju, ""), w.selects(page.String(), "I would like another room", anju, "")
	choice := func() (said safety.Feedback) {
		expect.NoError(t, w.store.WithView(t.Context(), func(v command.View) (err error) {
			said, err = safety.FeedbackOn(v, booking)
			return err
		}))
		return said
	}
	expect.Contains(t, w.imports(agree + "if it has a desk").Items[0].Reason, "added some words")
	expect.Contains(t, w.imports(regexp.MustCompile(`\[\w+\]`).ReplaceAllString(agree, "[0000]")).Items[0].Reason, "dates or rent have changed")
	expect.Equal(t, w.imports(agree).String(), "1 reply saved.")
	expect.Equal(t, choice().Choice, core.WishYes)
	expect.Equal(t, w.imports(move, agree).String(), "1 reply saved, 1 already recorded.")
	expect.Equal(t, choice().Choice, core.WishNo)
}

func TestTheGuideOnlyPromisesWhatItHas(t *testing.T) {
	w := newGuide(t)
	expect.Lacks(t, w.webPage(), "a mentor, another room")
	expect.Contains(t, w.selects(w.webPage(), "I would like a buddy", anju, ""), "\nAnju Kurian")
	_, booking := w.confirmedBed(landing(1, 12, 9).Date())
	w.do(payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	page := w.webPage()
	for _, want := range []string{"a mentor, another room", "Bills are not included.", "how to pay", "about any rent for the rest of your stay"} {
		expect.Contains(t, page, want)
	}
	expect.Lacks(t, page, "pay your host")
	expect.Lacks(t, page, "in total")
}

func TestSafetyAdviceIsNeverFoldedAndGivesPhoneNumbers(t *testing.T) {
	w := newGuide(t)
	w.do(pack.SetWords{Topic: "out_of_hours", Text: "01632 960150"})
	open, folded, _ := strings.Cut(w.webPage(), "<details>")
	for _, want := range []string{"tel:999", "441632960150", "tel:116123", "tel:08000121700", "tel:08082000247", "Do not go with a driver"} {
		expect.Contains(t, open, want)
	}
	expect.Lacks(t, open, "mailto:")
	expect.Contains(t, folded, "phone instead of emailing")
	expect.Lacks(t, w.webPage(), "<script")

	plain := newWorld(t, landing(1, 11, 9))
	expect.Lacks(t, plain.webPage(), "?subject=")
	expect.Contains(t, plain.pack().LinksWarning(), "Add your team’s mailbox")
}
