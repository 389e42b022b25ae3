package reply_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/volunteers"
)

const (
	asked   = "RE: Can you host a guest? TAG"
	accepts = "Accepts."
	unclear = "For you to decide. Settle is not sure of their answer."
	quoted  = "Your guest only gets your address once we confirm.\nReference: REF"
)

func starts(t *testing.T, plan *reply.Plan, want string, about ...any) {
	t.Helper()
	got := statuses(plan)
	expect.Equal(t, got[:min(len(got), len(want))], want, append(about, got)...)
}

func TestOnlyAPlainAnswerCounts(t *testing.T) {
	o := newOffice(t)
	for want, bodies := range map[string][]string{
		accepts: {
			"yes", "YES!", "Yes please.", "Hi Bea,\n\nYes, I can.\n\nThanks,\nNora", "Dear Bea, yes",
			"Yes\n\nSent from my iPhone\n\n> On 4 Jan 2027, at 09:00, Settle <s@example.org> wrote:\n>\n> Reference: REF",
			"Yes\n\nOn Mon, 4 Jan 2027 at 09:00, Settle <\ns@example.org> wrote:\n\n> Reference: REF",
			"On 4 Jan 2027, at 09:00, Settle wrote:\n> Reference: REF\n\nYes",
			"Yes\n\nGet Outlook for iOS<https://aka.ms/o0ukef>\n________________\nFrom: Settle <s@example.org>\nSent: Monday\n\n" + quoted,
			"Yes\n\nOn 1/4/27 09:00, Rooms team wrote:\n> Accept <mailto:leads@example.org? \n> subject=Accept%20%28REF%29> \t\tDecline \n" +
				"> <mailto:leads@example.org?subject=Decline%20%28REF%29> \t\n> \n> Reference: REF", // Thunderbird
			"Yes\n-----Original Message-----\nFrom: Settle\n" + quoted,
			"This message originated from outside of NHSmail. Please do not click links or open\nattachments unless you know it is safe.\n\nYes",
			"Yes\n\nKind regards\n\nNora Field\nStaff nurse, Ward 5\nTel: 01632 960123 | nora@example.org\n\n*******\n\n" +
				"This message may contain confidential information. If you are not the intended recipient please inform the sender.",
		},
		"Declines.": {"no", "No, sorry.", "No thank you\nNora"},

		"For you to decide. They seem to accept.":  {"Yes, that is fine with me."},
		"For you to decide. They seem to decline.": {"Sorry, I am unable to help."},
		unclear: {
			"Yes, but not until the 10th", "Yes\n\nBut only for a week", "Yes?", "yes...", "Yes 👎", "No problem", "Yes and no", "Yes\nNo",
			"Not sure", "Yes\nThanks\nNora\nPS only until March", "Yes\nNora\nThe boiler is broken", "Yes\nNora\nNo", "Yes\nNora\nFrom March",
			"Yes\nNora\nFemale preferred", "Hi Sorry\nyes",
			"Yes\n\nOn 4 Jan 2027, at 09:00, Settle wrote:\n> Dates\nI cannot do these dates", "Yes\nSent from my iPhone\nif I am back",
			"I am out of the office until Monday. Yes, really.", "Yes from 3 March",
			"> yes", "Thanks\n\nFrom: Settle\nSent: Monday\n\nyes", "On 4 Jan, Settle wrote:\nyes", "Yes\n> No",
		},
		"For you to decide. Settle could not find a yes or no.": {"", "Thanks"},
	} {
		for _, body := range bodies {
			starts(t, o.preview(o.email(asked, body)), want, body)
		}
	}
}

func TestSubjectsSendersAndFormats(t *testing.T) {
	o := newOffice(t)
	const rows, export = "From\tSubject\tReceived\tSize\tCategories\t\r\n", `"Subject","Body","From: (Name)","From: (Address)","From: (Type)"` + "\r\n"
	const automatic, decide = "For you to decide. This is an automatic", "For you to decide. "
	mixed := func(parts string) string {
		return o.email("Accept TAG", parts, "Content-Type: multipart/alternative; boundary=b")
	}
	for name, c := range map[string]struct{ file, want string }{
		"the accept link":         {o.email("Accept TAG", ""), accepts},
		"the decline link":        {o.email("[EXTERNAL] Decline TAG", "Sent from my iPhone"), "Declines."},
		"a link with a condition": {o.email("Accept TAG", "but only for a week"), unclear},
		"a link contradicted":     {o.email("Accept TAG", "No"), unclear},
		"an edited subject":       {o.email("Accept TAG if no pets", ""), unclear},
		"a negated subject":       {o.email("Cannot Accept TAG", ""), decide},
		"a reply to a link":       {o.email("Re: Accept TAG", "Thanks"), decide},
		"other terms":             {o.email("Accept (REF) [0000]", ""), decide + "The details have changed"},
		"no check":                {o.email("Re: Can you host a guest? (REF)", "yes"), decide + "The subject does not show"},
		"several updates":         {o.email("Re: You have 2 updates from Settle", "yes\n> Reference: REF"), decide + "The subject has no reference"},
		"an unknown reference":    {o.email("Accept (0123456789) [0000]", ""), decide + "Settle cannot find"},
		"forwarded":               {o.email("FW: Accept TAG", ""), decide + "This email was forwarded"},
		"out of office":           {o.email(asked, "Yes", "Auto-Submitted: auto-replied"), automatic},
		"out of office by name":   {o.email("Automatic reply: Accept TAG", "Yes"), automatic},
		"not automatic":           {o.email(asked, "Yes", "X-Auto-Response-Suppress: All", "Auto-Submitted: no"), accepts},
		"a bounce":                {o.email("Undeliverable: Can you host a guest? TAG", ""), decide + "The request has not been delivered"},
		"her name, not her address": {
			strings.Replace(o.email("Accept TAG", ""), "Nora@", "other@", 1), decide + "This email is not from the address",
		},
		"her address as a name": {
			o.fill("From: \"nora@example.org\" <other@example.org>\nSubject: Accept TAG\n\n"), decide + "This email is not from the address",
		},
		"encoded": {o.email(asked, "WWVz", "Content-Type: text/plain; charset=windows-1252", "Content-Transfer-Encoding: base64"), accepts},
		"only HTML": {
			o.email(asked, "<style>p{}</style><p>Yes&nbsp;</p><blockquote><p>Reference: REF</p></blockquote>", "Content-Type: text/html"), accepts,
		},
		"two parts":      {mixed("--b\r\n\r\nThanks\r\n--b\r\nContent-Type: text/html\r\n\r\n<p>Thanks</p>\r\n--b--\r\n"), accepts},
		"cut short":      {mixed("--b\r\n\r\nThanks"), "file1 is damaged"},
		"copied rows":    {o.fill(rows + "FIELD, Nora (EXAMPLE NHS TRUST)\tAccept TAG\tFri 7:58 PM\t77 KB\t\t\r\n"), accepts},
		"another's row":  {o.fill(rows + "Norman Field\tAccept TAG\t09:00\t7 KB\t\t"), decide + "The sender’s name"},
		"a reply's row":  {o.fill(rows + "Nora Field\t" + asked + "\t09:00\t7 KB\t\t"), decide + "The row does not include"},
		"unrelated rows": {rows + "Canteen\t\"Pie\" day\t09:00\t7 KB\t\t", "Ignored. This email has no reference"},
		"no headings":    {o.fill("Nora Field\tAccept TAG\tMon 04/01/2027 09:00\t7 KB"), accepts},
		"with a preview": {o.fill("Nora Field\nAccept TAG\n09:00\nbut not in May"), unclear},
		"an export":      {o.fill(export + `"` + asked + `","Yes` + "\r\n\r\n" + `Nora","Nora Field","/O=EXCHANGELABS/CN=NORA","EX"`), accepts},
		"semicolons":     {o.fill("\xef\xbb\xbfReplies\n\nFrom;Subject\nnora@example.org;Decline TAG\n"), "Declines."},
		"a split cell":   {o.fill("From,Subject,Body\nNora Field," + asked + ",Yes, but later"), decide},
		"a damaged row": {
			o.fill("From,Subject,Body\nAnn,Hello,\"open\nNora Field,Accept TAG,\n"), accepts + "\nfile1, line 2 is missing a closing",
		},
		"an Outlook file": {"\xd0\xcf\x11\xe0\x00", "file1 is a damaged"},
		"too large":       {strings.Repeat("x", 25<<20+1), "file1 is larger than 25 MB"},
		"empty":           {"\r\n", "file1 is empty"},
	} {
		starts(t, o.preview(c.file), c.want, name)
	}
}

func TestImportingTwiceChangesNothing(t *testing.T) {
	o := newOffice(t)
	yes, no := o.email(asked, "Yes\nNora"), o.email("Decline TAG", "")
	expect.Equal(t, o.save("\x00", yes, yes).String(), "1 reply saved, 1 already recorded.")
	expect.Equal(t, o.save(yes).String(), "1 reply already recorded.")
	expect.Contains(t, statuses(o.save(no)), "already been accepted, but this reply says the opposite")
}

func TestContradictionsAreLeftToTheLead(t *testing.T) {
	o := newOffice(t)
	yes := o.email("Accept TAG", "")
	for _, other := range []string{o.email("Decline TAG", ""), o.email(asked, "Actually, I am away"), o.email("Sorry", "I cannot host")} {
		plan := o.save(yes, other)
		expect.Equal(t, plan.String(), "2 replies for you to decide.")
		expect.Equal(t, plan.Items[0].Request.ID, o.asked[0].ID)
	}
	stranger := strings.Replace(o.email("Decline TAG", ""), "Nora@", "other@", 1)
	expect.Equal(t, o.save(yes, stranger, o.email("Out of office", "No")).String(), "1 reply saved, 1 for you to decide, 1 ignored.")
}

func TestLateReplies(t *testing.T) {
	o := newOffice(t)
	inTime := o.email("Accept TAG", "", "Date: "+o.lead.View().Now().Format(time.RFC1123Z))
	undated := o.email("Accept TAG", "")
	o.world.Advance(2 * time.Hour)
	starts(t, o.preview(inTime), accepts)
	starts(t, o.preview(undated), "For you to decide. An answer was needed by")
	o.world.Advance(20 * 24 * time.Hour)
	o.asked[0].Stage = notice.Over
	starts(t, o.save(inTime), "For you to decide. This reply is too late")
}

func TestTheCallSheetsRulesApply(t *testing.T) {
	for want, edit := range map[string]func(*notice.Agreement){
		"answer requests themselves": func(a *notice.Agreement) { a.InPerson = true },
		"Only a lead at":             func(a *notice.Agreement) { a.MayAnswer = false },
		"have been stopped":          func(a *notice.Agreement) { a.Stopped = true },
	} {
		o := newOffice(t)
		edit(o.asked[0])
		plan := o.save(o.email("Accept TAG", ""))
		expect.Contains(t, statuses(plan), want)
		expect.Equal(t, plan.Items[0].Request == nil, true, want)
	}
	o := newOffice(t)
	o.lead = o.host
	_, err := reply.Preview(t.Context(), o, reply.Mail{})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestTermsThatChangeAfterThePreviewAreNotAccepted(t *testing.T) {
	o := newOffice(t)
	shown := o.preview(o.email("Accept TAG", ""))
	o.asked[0].People = 2
	saved, err := shown.Save(t.Context(), o)
	expect.NoError(t, err)
	starts(t, saved, "For you to decide. The details have changed")
}

func TestADriversNumberGoesInThePack(t *testing.T) {
	o := newOffice(t)
	pickup := o.add(notice.Agreement{ID: o.lead.Ask(o.host.Offer(), o.lead.Arrival()), Help: core.OfferPickup, Lands: 1, Airport: "LHR"})
	before := o.email("Accept TAG", "")
	pickup.Airport = "LGW"
	starts(t, o.preview(before), "For you to decide. The details have changed")
	pickup.Airport, pickup.Phone = "LHR", "ext 12"
	starts(t, o.preview(before), "For you to decide. The phone number recorded for this driver is not valid")
	pickup.Phone = "07700 900123"
	expect.Equal(t, statuses(o.save(before)), "Accepted. The arrival pack will include their phone number, 07700 900123.")
	offer, err := o.lead.View().OfferOfPairing(pickup.ID)
	expect.NoError(t, err)
	details, err := volunteers.ReadPairingDetails(o.lead.View().Opened, offer.Pairings[0].DetailsIn())
	expect.NoError(t, err)
	expect.Equal(t, details.VolunteerPhone, "07700 900123")
	expect.Equal(t, o.save(before).String(), "1 reply already recorded.")
}
