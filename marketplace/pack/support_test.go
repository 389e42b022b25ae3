package pack_test

import (
	"context"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// withOffers is a store whose volunteers are given.
type withOffers struct {
	*sqlite.Store
	offers []volunteers.OfferRow
}

func (s withOffers) Offers(_ context.Context, f volunteers.OfferFilter) (all []volunteers.OfferRow, _ error) {
	for _, o := range s.offers {
		if o.Facts.Kind == *f.Kind {
			all = append(all, o)
		}
	}
	return all, nil
}

func offerOf(kind core.OfferKind) volunteers.OfferRow {
	return volunteers.OfferRow{Facts: core.OfferFacts{Kind: kind}, State: core.OfferOpen, Title: "Joan’s help", Volunteer: "Joan Mensah"}
}

func newTrust(t *testing.T) *world {
	w := newWorld(t, landing(1, 25, 9))
	w.do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "team@example.org"})
	return w
}

func (w *world) supportPage(offers ...volunteers.OfferRow) (string, error) {
	w.t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(w.t, err)
	page, err := pack.ReadSupportPage(w.t.Context(), withOffers{w.store, offers}, ref, w.now)
	expect.NoError(w.t, err)
	var out strings.Builder
	err = page.WriteHTML(&out)
	return out.String(), err
}

func (w *world) supportHTML(offers ...volunteers.OfferRow) string {
	w.t.Helper()
	page, err := w.supportPage(offers...)
	expect.NoError(w.t, err)
	return page
}

// emailFrom returns what a mail program makes of a button.
func emailFrom(t *testing.T, page, button, sender string) string {
	t.Helper()
	found := regexp.MustCompile(`href="mailto:team@example.org\?([^"]*)">` + button).FindStringSubmatch(page)
	expect.Len(t, found, 2)
	query, err := url.ParseQuery(html.UnescapeString(found[1]))
	expect.NoError(t, err)
	return "From: " + sender + "\r\nSubject: " + query.Get("subject") + "\r\n\r\n" + query.Get("body")
}

func (w *world) importReply(email string) *reply.Plan {
	w.t.Helper()
	var mail reply.Mail
	mail.Add("request.eml", strings.NewReader(email))
	plan, err := reply.Preview(w.t.Context(), w.store, mail)
	expect.NoError(w.t, err)
	expect.Len(w.t, plan.Items, 1)
	return plan
}

func TestTheSupportPageOnlyOffersHelpThatSomeoneGives(t *testing.T) {
	w := newTrust(t)
	for name, c := range map[string]struct {
		change func(*volunteers.OfferRow)
		shown  bool
	}{
		"open":         {func(*volunteers.OfferRow) {}, true},
		"full":         {func(o *volunteers.OfferRow) { o.State = core.OfferFull }, true},
		"paused":       {func(o *volunteers.OfferRow) { o.State = core.OfferPaused }, false},
		"closed":       {func(o *volunteers.OfferRow) { o.State = core.OfferClosed }, false},
		"not begun":    {func(o *volunteers.OfferRow) { o.Facts.From = core.DateOf(now) + 1 }, false},
		"stopped":      {func(o *volunteers.OfferRow) { o.Clearance.Stopped = true }, false},
		"confidential": {func(o *volunteers.OfferRow) { o.Title = "Counselling" }, false},
	} {
		coach := offerOf(core.OfferCoach)
		c.change(&coach)
		page := w.supportHTML(offerOf(core.OfferMentor), coach)
		expect.Contains(t, page, "Ask for a mentor")
		expect.Lacks(t, page, "Ask for a buddy")
		if strings.Contains(page, "Ask for a career coach") != c.shown {
			t.Errorf("%s: the button should be shown: %v", name, c.shown)
		}
	}
}

func TestTheSupportPageIsAboutNobody(t *testing.T) {
	page := newTrust(t).supportHTML(offerOf(core.OfferMentor))
	for _, text := range []string{"Joan", "Anju", "Ada Price", "this pack", "your stay", "to travel", "<script"} {
		expect.Lacks(t, page, text)
	}
	for _, text := range []string{"Several people may read it", "Everything here is made up", "Call Samaritans", "call 999"} {
		expect.Contains(t, page, text)
	}
}

func TestTheSupportPageGivesEachServicesOwnDetails(t *testing.T) {
	w := newTrust(t)
	for _, c := range directory.Categories() {
		details := directory.Details{Category: c, Name: "Our <" + string(c) + ">", Phone: "01632 960222", Email: string(c) + "@example.org"}
		if c == directory.Event {
			details.Date = core.DateOf(now) + 7
		}
		listed, err := w.store.Directory(t.Context(), "RA2")
		expect.NoError(t, err)
		w.do(listed.Save(directory.Item{Details: details}))
	}
	w.do(pack.SetWords{Org: "RA2", Topic: "harassment", Text: "Tell the <b>dignity</b> team."})
	page := w.supportHTML()
	for _, c := range directory.Categories() {
		expect.Contains(t, page, "Our &lt;"+string(c)+"&gt;")
		expect.Contains(t, page, "mailto:"+string(c)+"@example.org")
	}
	expect.Contains(t, page, "Call Our &lt;wellbeing&gt;")
	expect.Contains(t, page, "Tell the &lt;b&gt;dignity")
	beforeRooms, _, _ := strings.Cut(page, "Finding somewhere to live")
	expect.Lacks(t, beforeRooms, "team@example.org")
}

func TestTheSupportPageSaysHowToAskAboutARoom(t *testing.T) {
	_, rooms, _ := strings.Cut(newTrust(t).supportHTML(), "Finding somewhere to live")
	rooms, _, _ = strings.Cut(rooms, "</details>")
	expect.Contains(t, rooms, "Ask about a room")
	expect.Contains(t, rooms, "team@example.org")
	expect.Contains(t, rooms, "subject=A%20question%20about%20somewhere%20to%20live")
}

func TestWithoutAMailboxTheSupportPageGivesAPhoneNumber(t *testing.T) {
	w := newWorld(t, landing(1, 25, 9))
	w.do(pack.SetWords{Topic: "mailbox", Text: "another.trust@example.org"})
	w.do(pack.SetWords{Org: "RA2", Topic: "phone", Text: "Ask the switchboard"})
	_, err := w.supportPage(offerOf(core.OfferMentor))
	expect.Equal(t, core.CodeOf(err), core.Refused)
	w.do(pack.SetWords{Org: "RA2", Topic: "phone", Text: "Our office, 01632 960100"})
	page := w.supportHTML(offerOf(core.OfferMentor))
	expect.Contains(t, page, "01632 960100</a>")
	expect.Contains(t, page, "Call the team to ask about a room.")
	expect.Lacks(t, page, "mailto:")
}

func TestEachButtonLeadsToAColleagueWhoWaitsForThatHelp(t *testing.T) {
	for _, kind := range []core.OfferKind{core.OfferMentor, core.OfferCoach, core.OfferBuddy} {
		w := newTrust(t)
		email := emailFrom(t, w.supportHTML(offerOf(kind)), "Ask for a "+strings.ToLower(kind.Label()), "rc <remi@example.org>")
		email = strings.NewReplacer("name: ", "name: Remi Cole", "number: ", "number: 07700 900321").Replace(email)
		expect.Equal(t, signup.IsEmail(email), false)
		request := *w.importReply(email).Items[0].Support
		request.Details.ContactBy = "After 6pm"
		id := w.do(request).Subjects[0]

		colleagues, err := match.Read(t.Context(), w.store, match.Colleagues, "")
		expect.NoError(t, err)
		expect.Len(t, colleagues, 1)
		expect.Equal(t, colleagues[0].Personal, core.Personal{Given: "Remi", Family: "Cole", Email: "remi@example.org", Phone: "07700 900321"})
		proposal, err := match.Read(t.Context(), w.store, match.Rank, match.Need{Arrival: id, Kind: kind})
		expect.NoError(t, err)
		expect.Equal(t, proposal.Caution, "")
		expect.Equal(t, w.awaited(id), []string{kind.Label()})
		arrivals, err := w.store.CountArrivals(t.Context(), guests.ArrivalFilter{Closed: true})
		expect.NoError(t, err)
		expect.Equal(t, arrivals, 1)
	}
}

func (w *world) awaited(person core.ID) (labels []string) {
	list, err := w.store.WaitingForHelp(w.t.Context(), waiting.Filter{})
	expect.NoError(w.t, err)
	for _, p := range list.People {
		for _, h := range p.Awaited {
			if p.Arrival == person {
				labels = append(labels, h.Label())
			}
		}
	}
	return labels
}

func TestAnArrivalWhoUsesTheSupportPageIsNotAddedAgain(t *testing.T) {
	w := newTrust(t)
	email := emailFrom(t, w.supportHTML(offerOf(core.OfferMentor)), "Ask for a mentor", "Anju Kurian <anju@example.org>")
	it := w.importReply(email).Items[0]
	expect.Equal(t, it.Support.Person, core.ID{}) // her name is not enough
	expect.Contains(t, it.Reason, "already has a record")

	w.do(arrivals.EditPersonal{Arrival: w.arrival, Edit: func(p *core.Personal) { p.Email = "anju@example.org" }})
	it = w.importReply(email).Items[0]
	expect.Equal(t, it.Status()+": "+it.Summary, "New task: Anju Kurian has asked for a mentor.")

	w.do(arrivals.CloseArrival{Arrival: w.arrival})
	expect.Equal(t, w.importReply(email).Items[0].Support.Person, core.ID{})
}

func TestSomeoneWhoArrivedOverAYearAgoKeepsTheirRecord(t *testing.T) {
	w := newTrust(t)
	w.do(arrivals.ChangeArrival{
		Arrival: w.arrival, Facts: core.ArrivalFacts{Org: "RA2", Group: "nurse", At: landing(1, 25, 9), Airport: "LHR", Nights: 365},
		Personal: &core.Personal{Given: "Anju", Family: "Kurian", Email: "anju@example.org"},
	})
	w.now = landing(1, 25, 9).Time().AddDate(0, 0, int(guests.JourneyLasts)+1)
	it := w.importReply(emailFrom(t, w.supportHTML(offerOf(core.OfferMentor)), "Ask for a mentor", "anju@example.org")).Items[0]
	expect.Equal(t, it.Support.Person, w.arrival)
	w.do(*it.Support)
	ranking, err := match.Read(t.Context(), w.store, match.Rank, match.Need{Arrival: w.arrival, Kind: core.OfferMentor})
	expect.NoError(t, err)
	expect.Equal(t, ranking.Caution, "")
}

func TestTheSupportPagesOffersCanBeImported(t *testing.T) {
	w := newTrust(t)
	for _, button := range []string{"Offer a room", "Offer to be a mentor", "Offer to be a buddy"} {
		email := emailFrom(t, w.supportHTML(), button, "remi@example.org")
		expect.Contains(t, w.importReply(strings.Replace(email, "name: ", "name: Remi Cole", 1)).Offers(), "Remi Cole")
	}
}
