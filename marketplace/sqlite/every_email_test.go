package sqlite_test

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"html"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-message/mail"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

var emailFolder = flag.String("emails", "", "a folder in which TestEveryEmail keeps its emails")

// postbag is one invented scheme, whose host, driver and buddy only have email.
type postbag struct {
	*mailing
	way, folder         string
	priya, graham, mira core.ID
	sent                []posted
}

type posted struct{ step, to, subject, text, page string }

// TestEveryEmail writes each email into a folder, in order, as text and as a web page.
func TestEveryEmail(t *testing.T) {
	for _, way := range []string{"draft", "relay"} {
		t.Run(way, func(t *testing.T) {
			b := newPostbag(t, way)
			b.delayedAndExtendedStay()
			toHost := slices.DeleteFunc(slices.Clone(b.sent), func(e posted) bool { return e.to != "priya" })
			total := 0
			for _, e := range toHost {
				total += e.words()
				limit := map[string]int{"request": 95, "confirmed": 190, "late": 125, "new-dates": 125, "longer": 100}[e.step]
				if extra := map[string]int{"relay": 45}[way]; limit > 0 && e.words() > limit+extra {
					t.Errorf("%d words are too many:\n%s", e.words(), e.text)
				}
			}
			t.Logf("The host of a delayed and extended stay gets %d emails and %d words", len(toHost), total)
			b.plansThatFail()
			b.hostWithSettle()
			for _, e := range b.sent { // by now, most of their dates, sums and names have changed
				b.checkThanks(e, "\nThank you\n\n-----Original Message-----\nFrom: Settle\n\n"+e.text)
			}
		})
	}
}

func newPostbag(t *testing.T, way string) *postbag {
	p := &mailing{plan: &plan{t: t}}
	p.founder, p.c = found(t)
	p.lead = invite(t, p.founder, p.c, t.TempDir(), "Ann Marsh", "RA2", core.RoleLead)
	p.node = invite(t, p.founder, p.c, t.TempDir(), "IT", "RA2", core.RoleVolunteer)
	p.host = p.lead // she answers for everyone
	evenAll(t, p.founder, p.lead, p.node)
	b := &postbag{mailing: p, way: way, folder: filepath.Join(cmp.Or(*emailFolder, t.TempDir()), way)}
	expect.NoError(t, os.MkdirAll(b.folder, 0o700))
	if way == "relay" {
		p.do(p.founder, members.NameNode{Device: p.node.Device()})
		p.do(p.lead, members.SetMailDomains{Domains: "example.org"})
	}
	b.priya, b.graham, b.mira = b.member("Priya Nair"), b.member("Graham Tull"), b.member("Mira Das")
	p.do(p.lead, amend.SetContact{Phone: new("01632 960101")})
	terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.WeeklyInAdvance}
	p.do(p.lead, payment.SetDefault{Org: "RA2", From: core.DateOf(p.c.now), Terms: terms})
	p.do(p.lead, pack.SetWords{Org: "RA2", Topic: command.TopicWhenPaid, Text: "We pay on the 26th of the next month"})
	listing, checked := room(), core.DateOf(p.c.now)-5
	listing.Facts.Home = p.do(p.lead, rooms.AddHome{For: b.priya, LodgerLimit: 2, Address: "4 Invented Road"})
	listing.Safety = rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
	listing.For, listing.Week, listing.Live, listing.Facts.Guests = b.priya, 105_00, true, 2
	p.room = p.do(p.lead, listing)
	p.dates = core.Range{From: core.DateOf(p.c.now) + 35, To: core.DateOf(p.c.now) + 63}
	p.guest = b.expect("Anjali", p.dates.From)
	return b
}

func (b *postbag) member(name string) core.ID {
	id := core.PersonOf(do(b.t, b.founder, imports.ImportPerson{Name: name, Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	b.do(b.founder, amend.SetContact{Person: id, Email: new(strings.ToLower(strings.Fields(name)[0]) + "@example.org")})
	return id
}

func (b *postbag) expect(name string, on core.Date) core.ID {
	return b.do(b.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(on.Time().Add(450 * time.Minute)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Thomas", Flight: "ZZ123", Phone: "07700 900200", Email: name + "@example.net"},
	})
}

func (b *postbag) ask(volunteer core.ID, kind core.OfferKind) core.ID {
	offer := b.do(b.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Volunteer: volunteer, Org: "RA2", Kind: kind, Capacity: 2}})
	return b.do(b.lead, volunteers.AskVolunteer{Offer: offer, Arrival: b.guest})
}

func (b *postbag) delayedAndExtendedStay() {
	b.booking = b.do(b.lead, bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{b.guest}, Dates: b.dates})
	pickup, buddy := b.ask(b.graham, core.OfferPickup), b.ask(b.mira, core.OfferBuddy)
	b.post("request")
	b.post("confirmed", bookings.AcceptBooking{Booking: b.booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.booking},
		volunteers.AcceptPairing{Pairing: pickup, Phone: "07700 900117"}, volunteers.AcceptPairing{Pairing: buddy})
	b.postPack("We are expecting you on Monday 7 December", "Meeting you: Graham (+44 7700 900117)", "You pay: No rent", "+44 1632 960101")
	b.at(-20, 9)
	b.post("check")
	b.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 7 * 24 * 3600 })
	b.post("late")
	b.dates = core.Range{From: b.dates.From + 7, To: b.dates.To + 7}
	b.post("new-dates", bookings.ProposeChange{Booking: b.booking, Side: core.SideGuest, Dates: b.dates})
	b.post("moved", bookings.AnswerChange{Booking: b.booking, Agree: true}, volunteers.StillGo{Pairing: pickup, Lands: b.page(b.lead).At, Airport: "LHR"})
	b.postPack("Monday 14 December")
	b.at(-1, 9)
	b.post("day-before")
	b.at(0, 15)
	b.post("arrived", bookings.MarkArrived{Booking: b.booking}, bookings.RecordRightToRent{Booking: b.booking, On: b.dates.From, ByHost: true})
	b.at(21, 9)
	b.dates.To += 24
	b.post("longer", bookings.ProposeChange{Booking: b.booking, Side: core.SideGuest, Dates: b.dates})
	b.post("extended", bookings.AnswerChange{Booking: b.booking, Agree: true})
	tasks := sure(b.lead.Agenda(b.t.Context(), today.Query{Every: true, Limit: 50})).Tasks
	update := slices.IndexFunc(tasks, func(t command.Task) bool { return t.Kind == "send_update" })
	expect.Contains(b.t, tasks[update].Detail, "Their share of the rent now comes to £360.")
	b.postPack("You pay rent from 11 January", "You pay your host: £360", "£105 a week")
}

func (b *postbag) plansThatFail() {
	b.post("lower-rent", bookings.ProposeChange{Booking: b.booking, Side: core.SideGuest, Week: 98_00})
	b.wait(40)
	b.post("unanswered")
	b.post("change-off", bookings.AnswerChange{Booking: b.booking})
	b.post("payer", payment.Set{Booking: b.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	b.post("already-agreed", bookings.CorrectBooking{Booking: b.booking, Dates: core.Range{To: b.dates.To + 2}, Agreed: true})
	b.post("corrected", bookings.CorrectBooking{Booking: b.booking, Dates: core.Range{From: b.dates.From + 1}})
	b.edit(func(a *arrivals.ArrivalSeen) { a.Personal.Family, a.Personal.Phone = "<b>Tomas</b>", "07700 900201" })
	b.post("new-details", amend.SetContact{Phone: new("01632 960102")})
	b.do(b.lead, bookings.MarkLeft{Booking: b.booking, On: core.DateOf(b.c.now)})
	b.postDraft("left", notice.CallSheet(sure(b.lead.Notices(b.t.Context(), b.booking)))[0])

	next := core.Range{From: b.dates.To + 7, To: b.dates.To + 35}
	b.guest = b.expect("Bina", next.From)
	request := bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{b.guest, b.expect("Cara", next.From)}, Dates: next}
	first, pickup := b.do(b.lead, request), b.ask(b.mira, core.OfferPickup)
	b.post("sharers")
	b.post("withdrawn", bookings.WithdrawBooking{Booking: first}, volunteers.AcceptPairing{Pairing: pickup})
	b.booking = b.do(b.lead, request)
	b.post("both-confirmed", bookings.AcceptBooking{Booking: b.booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.booking})
	b.post("one-fewer", bookings.RemoveGuest{Booking: b.booking, Arrival: request.Arrivals[1]})
	b.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 24 * 3600 })
	b.post("kept", arrivals.Arrange{Arrival: b.guest, Gap: core.GapAstray})
	b.post("cancelled", bookings.CancelBooking{Booking: b.booking, Side: core.SideGuest}, volunteers.TakeBackPairing{Pairing: pickup})
	toDriver := slices.IndexFunc(b.sent, func(e posted) bool { return e.step == "cancelled" && e.to == "mira" })
	expect.Contains(b.t, b.sent[toDriver].text, "do not go, even at the new time")
	b.post("new-address", amend.SetContact{Person: b.mira, Email: new("m.das@example.org")})
}

// hostWithSettle has the emails that are left.
func (b *postbag) hostWithSettle() {
	b.host = invite(b.t, b.founder, b.c, b.t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	b.meet()
	b.room = live(b.t, b.host, b.c, 0)
	b.do(b.host, amend.SetContact{Email: new("sian@example.org")})
	b.dates = core.Range{From: core.DateOf(b.c.now) + 10, To: core.DateOf(b.c.now) + 38}
	b.guest = b.expect("Dara", b.dates.From)
	b.post("ignored", bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{b.guest}, Dates: b.dates})
	b.at(-4, 9)
	b.post("expired")
	b.booking = b.do(b.lead, bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{b.guest}, Dates: b.dates})
	b.do(b.host, bookings.AcceptBooking{Booking: b.booking})
	b.post("booked", bookings.ConfirmBooking{Booking: b.booking})
	b.post("message", bookings.WriteLetter{About: b.booking, Text: "Three suitcases"})
	b.do(b.host, bookings.ProposeChange{Booking: b.booking, Dates: core.Range{From: b.dates.From, To: b.dates.To - 1}})
	b.post("her-change", bookings.AnswerChange{Booking: b.booking, Agree: true})
	ann := b.person(b.lead)
	b.lead = invite(b.t, b.founder, b.c, b.t.TempDir(), "Bea Moss", "RA2", core.RoleLead)
	b.meet()
	b.do(b.founder, leaver.Leave{Person: ann, Successor: b.person(b.lead), Phone: "01632 960103"})
	b.post("new-lead")
	b.at(2, 9)
	b.post("no-show", bookings.MarkNoShow{Booking: b.booking})
}

// post runs the lead's commands, and sends whatever is then due.
func (b *postbag) post(step string, commands ...command.Command) {
	b.t.Helper()
	for _, c := range commands {
		b.do(b.lead, c)
	}
	for _, e := range sure(b.node.DueEmailsOverTLS(b.t.Context(), 0)) {
		text, page := e.Parts("leads@example.org")
		b.do(b.node, e.Record(core.NoticeMailed))
		b.keep(posted{step, e.To, e.Subject, text, page})
	}
	for _, n := range notice.CallSheet(sure(b.lead.Notices(b.t.Context(), core.ID{}))) {
		if b.way == "draft" && len(notice.Drafts([]notice.Notice{n}, core.InstantOf(b.c.now))) > 0 {
			b.postDraft(step, n)
		}
	}
}

func (b *postbag) postDraft(step string, n notice.Notice) {
	if with, suits := n.WithAgreement(); suits {
		n = with
	}
	d := n.Draft(core.InstantOf(b.c.now))
	b.do(b.lead, d.Sent)
	b.keep(posted{step, d.To, d.Subject, d.Body, d.HTML})
}

func (b *postbag) postPack(wants ...string) {
	thePack := sure(pack.Read(b.t.Context(), b.lead, b.guest, b.c.now))
	var file bytes.Buffer
	onlyDraft := func(_ context.Context, path, _ string, write func(io.Writer) error) error {
		if filepath.Ext(path) != ".eml" {
			return nil
		}
		return write(&file)
	}
	sure(pack.Folder{Path: b.t.TempDir(), Web: true, Drafts: true, Write: onlyDraft}.Save(b.t.Context(), []pack.Member{thePack.WithGaps()}))
	draft := sure(mail.CreateReader(&file))
	part := func() string {
		return strings.ReplaceAll(string(sure(io.ReadAll(sure(draft.NextPart()).Body))), "\r", "")
	}
	e := posted{"pack", "anjali", sure(draft.Header.Subject()), part(), part()}
	for _, want := range wants {
		expect.Contains(b.t, e.text, want)
	}
	expect.Lacks(b.t, e.text, "Priya")
	b.keep(e)
	b.do(b.lead, thePack.MarkSent())
}

var (
	notRead    = regexp.MustCompile(`(?m)^.*practice system.*$|<mailto:\S+`)
	notLetters = regexp.MustCompile(`(?m)<mailto:\S+|^\d\. |[^\pL\d]`)
	markup     = regexp.MustCompile(`<style>.*</style>|<[^>]*>`)
	tagged     = regexp.MustCompile(`\(([0-9a-f]{10})\)`)
)

func (e posted) words() int { return len(strings.Fields(notRead.ReplaceAllString(e.text, ""))) }

// keep checks what holds for every email, and writes its files.
func (b *postbag) keep(e posted) {
	e.to, _, _ = strings.Cut(e.to, "@")
	name := filepath.Join(b.folder, fmt.Sprintf("%s-%02d-%s", e.to, len(b.sent), e.step))
	expect.NoError(b.t, os.WriteFile(name+".txt", []byte(e.subject+"\n\n"+e.text), 0o600))
	expect.NoError(b.t, os.WriteFile(name+".html", []byte(e.page), 0o600))
	b.check(e)
	b.sent = append(b.sent, e)
}

func (b *postbag) check(e posted) {
	inPage := html.UnescapeString(markup.ReplaceAllString(e.page, " "))
	expect.Equal(b.t, notLetters.ReplaceAllString(inPage, ""), notLetters.ReplaceAllString(e.text, ""), "the words of both parts")
	expect.Contains(b.t, e.page, "<h1")
	for _, unwanted := range []string{"<img", "<link", "url(", `="http`, "<b>Tomas", "Invented Road", "07700 90020"} {
		expect.Lacks(b.t, e.page, unwanted)
	}
	expect.Lacks(b.t, e.subject, "Anjali")
	expect.Equal(b.t, slices.ContainsFunc(b.sent, func(x posted) bool { return x.subject == e.subject }), false, e.subject, "is repeated")
	if e.to == "priya" {
		expect.Lacks(b.t, e.text, "ZZ123")
		expect.Lacks(b.t, e.text, "after each month")
	}
	if slices.Contains([]string{"request", "new-dates", "longer"}, e.step) && strings.HasSuffix(e.subject, "]") {
		b.checkReplies(e)
	}
	b.checkThanks(e, "Content-Type: text/html; charset=utf-8\n\n<p>Thank you</p><blockquote>"+e.page)
}

// checkThanks thanks the lead for an email that asked for no answer, and then types some news inside it.
func (b *postbag) checkThanks(e posted, body string) {
	if e.step == "pack" || strings.HasSuffix(e.subject, "]") || strings.Contains(e.text, "Accept") || !strings.Contains(e.text, "Reference:") {
		return
	}
	if strings.Contains(e.text, "<b>") { // that is not the pattern of a name, so the lead has to read it
		return
	}
	var inbox reply.Mail
	for _, added := range []string{"", "Not on Sundays. "} {
		quoted := strings.Replace(body, "Reference:", added+"Reference:", 1)
		inbox.Add("reply.eml", strings.NewReader("From: "+e.to+"@example.org\nSubject: RE: "+e.subject+"\n"+quoted))
	}
	for _, item := range sure(reply.Preview(b.t.Context(), b.founder, inbox)).Items {
		if item.AddsTask() != strings.Contains(item.Body, "Not on Sundays") {
			b.t.Errorf("%s to %s: the task is wrong for %s", e.step, e.to, item.Text())
		}
	}
}

// checkReplies answers above each part of a question. The lead has to read a quotation in the words of 0.10.0.
func (b *postbag) checkReplies(e posted) {
	earlier := string(sure(os.ReadFile(filepath.Join("testdata", "emails-0.10.0", b.way+"-"+e.to+"-"+e.step+".txt"))))
	earlier = strings.ReplaceAll(earlier, "REF", tagged.FindStringSubmatch(e.subject)[1])
	const plain = "\nYes\n\n-----Original Message-----\nFrom: Settle\n\n"
	for _, body := range []string{plain + e.text, plain + earlier, "Content-Type: text/html; charset=utf-8\n\n<p>Yes</p><blockquote>" + e.page} {
		for added, want := range map[string]bool{"": true, "Not on Sundays. ": false} {
			var inbox reply.Mail
			quoted := strings.Replace(body, "Recruitment lead:", added+"Recruitment lead:", 1)
			inbox.Add("reply.eml", strings.NewReader("From: "+e.to+"@example.org\nSubject: RE: "+e.subject+"\n"+quoted))
			item := sure(reply.Preview(b.t.Context(), b.lead, inbox)).Items[0]
			expect.Equal(b.t, item.Outcome == reply.Ready, want && body != plain+earlier, e.step, item.Reason, item.Text())
		}
	}
}

func TestATrustSaysWhenItPaysItsOwnGuestsHosts(t *testing.T) {
	p := newMailing(t)
	p.do(p.lead, p.trustPays())
	note := func() string { return sure(p.host.WhoPays(t.Context(), p.booking)).Rows(payment.ToHost).Trust.Note }
	p.do(p.founder, pack.SetWords{Org: "RA2", Topic: command.TopicWhenPaid, Text: "The host’s trust pays weekly."})
	expect.Equal(t, note(), "We send this to finance after each month ends.")
	p.do(p.lead, pack.SetWords{Org: "RXX", Topic: command.TopicWhenPaid, Text: "We pay on the 26th,\nsee pay.example/now"})
	expect.Equal(t, note(), "We pay on the 26th, see [link removed].")
	_, err := p.lead.Do(t.Context(), pack.SetWords{Org: "RXX", Topic: command.TopicWhenPaid, Text: strings.Repeat("Soon. ", 30)})
	expect.Contains(t, core.Sentence(err), "one sentence")
}
