package notice_test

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
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

var emailFolder = flag.String("emails", "", "a folder in which TestEveryEmail keeps its emails")

// postbag is one invented scheme, whose host, driver and buddy only have email.
type postbag struct {
	*storetest.Mailing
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
	p := &storetest.Mailing{Plan: &storetest.Plan{T: t}}
	p.Founder, p.Clock = storetest.Found(t)
	p.Lead = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ann Marsh", "RA2", core.RoleLead)
	p.Node = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "IT", "RA2", core.RoleVolunteer)
	p.Host = p.Lead // she answers for everyone
	storetest.ExchangeAll(t, p.Founder, p.Lead, p.Node)
	b := &postbag{Mailing: p, way: way, folder: filepath.Join(cmp.Or(*emailFolder, t.TempDir()), way)}
	expect.NoError(t, os.MkdirAll(b.folder, 0o700))
	if way == "relay" {
		p.Do(p.Founder, members.NameNode{Device: p.Node.Device()})
		p.Do(p.Lead, members.SetMailDomains{Domains: "example.org"})
	}
	b.priya, b.graham, b.mira = b.member("Priya Nair"), b.member("Graham Tull"), b.member("Mira Das")
	p.Do(p.Lead, amend.SetContact{Phone: new("01632 960101")})
	terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.WeeklyInAdvance}
	p.Do(p.Lead, payment.SetDefault{Org: "RA2", From: core.DateOf(p.Clock.Time), Terms: terms})
	p.Do(p.Lead, pack.SetWords{Org: "RA2", Topic: command.TopicWhenPaid, Text: "We pay on the 26th of the next month"})
	listing, checked := storetest.Listing(), core.DateOf(p.Clock.Time)-5
	listing.Facts.Home = p.Do(p.Lead, rooms.AddHome{For: b.priya, LodgerLimit: 2, Address: "4 Invented Road"})
	listing.Safety = rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
	listing.For, listing.Week, listing.Live, listing.Facts.Guests = b.priya, 105_00, true, 2
	p.Room = p.Do(p.Lead, listing)
	p.Dates = core.Range{From: core.DateOf(p.Clock.Time) + 35, To: core.DateOf(p.Clock.Time) + 63}
	p.Guest = b.expect("Anjali", p.Dates.From)
	return b
}

func (b *postbag) member(name string) core.ID {
	id := core.PersonOf(storetest.Do(b.T, b.Founder, imports.ImportPerson{Name: name, Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	b.Do(b.Founder, amend.SetContact{Person: id, Email: new(strings.ToLower(strings.Fields(name)[0]) + "@example.org")})
	return id
}

func (b *postbag) expect(name string, on core.Date) core.ID {
	return b.Do(b.Lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(on.Time().Add(450 * time.Minute)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Thomas", Flight: "ZZ123", Phone: "07700 900200", Email: name + "@example.net"},
	})
}

func (b *postbag) ask(volunteer core.ID, kind core.OfferKind) core.ID {
	offer := b.Do(b.Lead, volunteers.MakeOffer{Facts: core.OfferFacts{Volunteer: volunteer, Org: "RA2", Kind: kind, Capacity: 2}})
	return b.Do(b.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: b.Guest})
}

func (b *postbag) delayedAndExtendedStay() {
	b.Booking = b.Do(b.Lead, bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{b.Guest}, Dates: b.Dates})
	pickup, buddy := b.ask(b.graham, core.OfferPickup), b.ask(b.mira, core.OfferBuddy)
	b.post("request")
	b.post("confirmed", bookings.AcceptBooking{Booking: b.Booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.Booking},
		volunteers.AcceptPairing{Pairing: pickup, Phone: "07700 900117"}, volunteers.AcceptPairing{Pairing: buddy})
	b.postPack("We are expecting you on Monday 7 December", "Meeting you: Graham (+44 7700 900117)", "You pay: No rent", "+44 1632 960101")
	b.SetHour(-20, 9)
	b.post("check")
	b.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 7 * 24 * 3600 })
	b.post("late")
	b.Dates = core.Range{From: b.Dates.From + 7, To: b.Dates.To + 7}
	b.post("new-dates", bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Dates: b.Dates})
	b.post("moved", bookings.AnswerChange{Booking: b.Booking, Agree: true}, volunteers.StillGo{Pairing: pickup, Lands: b.Page(b.Lead).At, Airport: "LHR"})
	b.postPack("Monday 14 December")
	b.SetHour(-1, 9)
	b.post("day-before")
	b.SetHour(0, 15)
	b.post("arrived", bookings.MarkArrived{Booking: b.Booking}, bookings.RecordRightToRent{Booking: b.Booking, On: b.Dates.From, ByHost: true})
	b.SetHour(21, 9)
	b.Dates.To += 24
	b.post("longer", bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Dates: b.Dates})
	b.post("extended", bookings.AnswerChange{Booking: b.Booking, Agree: true})
	tasks := storetest.Must(b.Lead.Agenda(b.T.Context(), today.Query{Every: true, Limit: 50})).Tasks
	update := slices.IndexFunc(tasks, func(t command.Task) bool { return t.Kind == "send_update" })
	expect.Contains(b.T, tasks[update].Detail, "Their share of the rent now comes to £360.")
	b.postPack("You pay rent from 11 January", "You pay your host: £360", "£105 a week")
}

func (b *postbag) plansThatFail() {
	b.post("lower-rent", bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Week: 98_00})
	b.Wait(40)
	b.post("unanswered")
	b.post("change-off", bookings.AnswerChange{Booking: b.Booking})
	b.post("payer", payment.Set{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	b.post("already-agreed", bookings.CorrectBooking{Booking: b.Booking, Dates: core.Range{To: b.Dates.To + 2}, Agreed: true})
	b.post("corrected", bookings.CorrectBooking{Booking: b.Booking, Dates: core.Range{From: b.Dates.From + 1}})
	b.Edit(func(a *arrivals.ArrivalSeen) { a.Personal.Family, a.Personal.Phone = "<b>Tomas</b>", "07700 900201" })
	b.post("new-details", amend.SetContact{Phone: new("01632 960102")})
	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking, On: core.DateOf(b.Clock.Time)})
	b.postDraft("left", notice.CallSheet(storetest.Must(b.Lead.Notices(b.T.Context(), b.Booking)))[0])

	next := core.Range{From: b.Dates.To + 7, To: b.Dates.To + 35}
	b.Guest = b.expect("Bina", next.From)
	request := bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{b.Guest, b.expect("Cara", next.From)}, Dates: next}
	first, pickup := b.Do(b.Lead, request), b.ask(b.mira, core.OfferPickup)
	b.post("sharers")
	b.post("withdrawn", bookings.WithdrawBooking{Booking: first}, volunteers.AcceptPairing{Pairing: pickup})
	b.Booking = b.Do(b.Lead, request)
	b.post("both-confirmed", bookings.AcceptBooking{Booking: b.Booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.Booking})
	b.post("one-fewer", bookings.RemoveGuest{Booking: b.Booking, Arrival: request.Arrivals[1]})
	b.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 24 * 3600 })
	b.post("kept", arrivals.Arrange{Arrival: b.Guest, Gap: core.GapAstray})
	b.post("cancelled", bookings.CancelBooking{Booking: b.Booking, Side: core.SideGuest}, volunteers.TakeBackPairing{Pairing: pickup})
	toDriver := slices.IndexFunc(b.sent, func(e posted) bool { return e.step == "cancelled" && e.to == "mira" })
	expect.Contains(b.T, b.sent[toDriver].text, "do not go, even at the new time")
	b.post("new-address", amend.SetContact{Person: b.mira, Email: new("m.das@example.org")})
}

// hostWithSettle has the emails that are left.
func (b *postbag) hostWithSettle() {
	b.Host = storetest.Invite(b.T, b.Founder, b.Clock, b.T.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	b.Share()
	b.Room = storetest.AddRoom(b.T, b.Host, b.Clock, 0)
	b.Do(b.Host, amend.SetContact{Email: new("sian@example.org")})
	b.Dates = core.Range{From: core.DateOf(b.Clock.Time) + 10, To: core.DateOf(b.Clock.Time) + 38}
	b.Guest = b.expect("Dara", b.Dates.From)
	b.post("ignored", bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{b.Guest}, Dates: b.Dates})
	b.SetHour(-4, 9)
	b.post("expired")
	b.Booking = b.Do(b.Lead, bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{b.Guest}, Dates: b.Dates})
	b.Do(b.Host, bookings.AcceptBooking{Booking: b.Booking})
	b.post("booked", bookings.ConfirmBooking{Booking: b.Booking})
	b.post("message", bookings.WriteLetter{About: b.Booking, Text: "Three suitcases"})
	b.Do(b.Host, bookings.ProposeChange{Booking: b.Booking, Dates: core.Range{From: b.Dates.From, To: b.Dates.To - 1}})
	b.post("her-change", bookings.AnswerChange{Booking: b.Booking, Agree: true})
	ann := b.Person(b.Lead)
	b.Lead = storetest.Invite(b.T, b.Founder, b.Clock, b.T.TempDir(), "Bea Moss", "RA2", core.RoleLead)
	b.Share()
	b.Do(b.Founder, leaver.Leave{Person: ann, Successor: b.Person(b.Lead), Phone: "01632 960103"})
	b.post("new-lead")
	b.SetHour(2, 9)
	b.post("no-show", bookings.MarkNoShow{Booking: b.Booking})
}

// post runs the lead's commands, and sends whatever is then due.
func (b *postbag) post(step string, commands ...command.Command) {
	b.T.Helper()
	for _, c := range commands {
		b.Do(b.Lead, c)
	}
	for _, e := range storetest.Must(b.Node.DueEmailsOverTLS(b.T.Context(), 0)) {
		text, page := e.Parts("leads@example.org")
		b.Do(b.Node, e.Record(core.NoticeMailed))
		b.keep(posted{step, e.To, e.Subject, text, page})
	}
	for _, n := range notice.CallSheet(storetest.Must(b.Lead.Notices(b.T.Context(), core.ID{}))) {
		if b.way == "draft" && len(notice.Drafts([]notice.Notice{n}, core.InstantOf(b.Clock.Time))) > 0 {
			b.postDraft(step, n)
		}
	}
}

func (b *postbag) postDraft(step string, n notice.Notice) {
	if with, suits := n.WithAgreement(); suits {
		n = with
	}
	d := n.Draft(core.InstantOf(b.Clock.Time))
	b.Do(b.Lead, d.Sent)
	b.keep(posted{step, d.To, d.Subject, d.Body, d.HTML})
}

func (b *postbag) postPack(wants ...string) {
	made := storetest.Must(pack.Read(b.T.Context(), b.Lead, b.Guest, b.Clock.Time))
	var file bytes.Buffer
	onlyDraft := func(_ context.Context, path, _ string, write func(io.Writer) error) error {
		if filepath.Ext(path) != ".eml" {
			return nil
		}
		return write(&file)
	}
	storetest.Must(pack.Folder{Path: b.T.TempDir(), Web: true, Drafts: true, Write: onlyDraft}.Save(b.T.Context(), []pack.Member{made.WithGaps()}))
	draft := storetest.Must(mail.CreateReader(&file))
	part := func() string {
		return strings.ReplaceAll(string(storetest.Must(io.ReadAll(storetest.Must(draft.NextPart()).Body))), "\r", "")
	}
	e := posted{"pack", "anjali", storetest.Must(draft.Header.Subject()), part(), part()}
	for _, want := range wants {
		expect.Contains(b.T, e.text, want)
	}
	expect.Lacks(b.T, e.text, "Priya")
	b.keep(e)
	b.Do(b.Lead, made.MarkSent())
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
	expect.NoError(b.T, os.WriteFile(name+".txt", []byte(e.subject+"\n\n"+e.text), 0o600))
	expect.NoError(b.T, os.WriteFile(name+".html", []byte(e.page), 0o600))
	b.check(e)
	b.sent = append(b.sent, e)
}

func (b *postbag) check(e posted) {
	inPage := html.UnescapeString(markup.ReplaceAllString(e.page, " "))
	expect.Equal(b.T, notLetters.ReplaceAllString(inPage, ""), notLetters.ReplaceAllString(e.text, ""), "the words of both parts")
	expect.Contains(b.T, e.page, "<h1")
	for _, unwanted := range []string{"<img", "<link", "url(", `="http`, "<b>Tomas", "Invented Road", "07700 90020"} {
		expect.Lacks(b.T, e.page, unwanted)
	}
	expect.Lacks(b.T, e.subject, "Anjali")
	expect.Equal(b.T, slices.ContainsFunc(b.sent, func(x posted) bool { return x.subject == e.subject }), false, e.subject, "is repeated")
	if e.to == "priya" {
		expect.Lacks(b.T, e.text, "ZZ123")
		expect.Lacks(b.T, e.text, "after each month")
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
	for _, item := range storetest.Must(reply.Preview(b.T.Context(), b.Founder, inbox)).Items {
		if item.AddsTask() != strings.Contains(item.Body, "Not on Sundays") {
			b.T.Errorf("%s to %s: the task is wrong for %s", e.step, e.to, item.Text())
		}
	}
}

// checkReplies answers above each part of a question. The lead has to read a quotation in the words of 0.10.0.
func (b *postbag) checkReplies(e posted) {
	earlier := string(storetest.Must(os.ReadFile(filepath.Join("testdata", "emails-0.10.0", b.way+"-"+e.to+"-"+e.step+".txt"))))
	earlier = strings.ReplaceAll(earlier, "REF", tagged.FindStringSubmatch(e.subject)[1])
	const plain = "\nYes\n\n-----Original Message-----\nFrom: Settle\n\n"
	for _, body := range []string{plain + e.text, plain + earlier, "Content-Type: text/html; charset=utf-8\n\n<p>Yes</p><blockquote>" + e.page} {
		for added, want := range map[string]bool{"": true, "Not on Sundays. ": false} {
			var inbox reply.Mail
			quoted := strings.Replace(body, "Recruitment lead:", added+"Recruitment lead:", 1)
			inbox.Add("reply.eml", strings.NewReader("From: "+e.to+"@example.org\nSubject: RE: "+e.subject+"\n"+quoted))
			item := storetest.Must(reply.Preview(b.T.Context(), b.Lead, inbox)).Items[0]
			expect.Equal(b.T, item.Outcome == reply.Ready, want && body != plain+earlier, e.step, item.Reason, item.Text())
		}
	}
}
