package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
)

// node is the view of the founder's computer, which sends the trust's emails.
type node struct {
	command.View
	t *testing.T
	w *markettest.World
}

func newNode(t *testing.T) node {
	w := markettest.NewWorldWith(t, markettest.Options{Now: asked.Time()})
	w.Founder.Do(members.NameNode{Device: w.Founder.ID})
	return node{w.Founder.View(), t, w}
}

// contacts adds the node's copies of addresses, which a world does not index.
type contacts struct {
	command.Index
	w *markettest.World
}

func (n node) Index() command.Index {
	return contacts{n.View.Index(), n.w}
}

func (c contacts) Contacts(person core.ID) ([]*core.Entry, error) {
	all, err := c.Index.Contacts(person)
	for _, written := range c.w.Written() {
		if f, ok := written.Entry.Fact.(*core.AddressCopied); ok && f.Person == person {
			all = append(all, written.Entry)
		}
	}
	return all, err
}

// reach gives the node its copy of a member's address.
func (n node) reach(person core.ID) notice.Reach {
	contact, err := members.ContactOf(n, person)
	expect.NoError(n.t, err)
	copies, err := contact.Duties(n)
	expect.NoError(n.t, err)
	n.w.Founder.Write(copies...)
	return notice.Reach{Contact: contact, Node: n.System().NodeOf("RA2", asked.Date())}
}

// host returns a new host, and a request for their room.
func (n node) host(name string) (*markettest.Device, notice.Agreement) {
	host, a := n.w.Join(name, "RA2", core.RoleHost), request()
	host.Do(amend.SetContact{Email: new(strings.ToLower(name) + "@example.org")})
	a.Room = host.Room(func(c *rooms.ListRoom) { c.Words.Title = "Loft <b>" })
	a.ID, a.Person, a.Lead, a.Org, a.GuestOrg, a.Reach = a.Room, host.Person, n.Actor().Person, "RA2", "RA2", n.reach(host.Person)
	return host, a
}

func (n node) emails(began core.Instant, byPerson ...[]notice.Agreement) []notice.Email {
	var people []notice.Recipient
	for _, all := range byPerson {
		people = append(people, notice.Recipient{Reach: all[0].Reach, Notices: notice.Of(all, asked)})
	}
	emails, err := notice.Emails(n, people, began)
	expect.NoError(n.t, err)
	return emails
}

func TestWhoIsEmailed(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	for name, c := range map[string]struct {
		edit  edit
		began core.Instant
		want  int
	}{
		"a confirmation":             {stage(notice.Confirmed), asked, 1},
		"news from before the relay": {stage(notice.Confirmed), asked + 2*hour, 0},
		"a request from before it":   {stage(notice.Asked), asked + 2*hour, 1},
		"emailed already":            {given(core.NoticeMailed, 0), asked, 0},
		"phoned already":             {given(core.NoticePhoned, 0), asked, 0},
		"they have left":             {func(a *notice.Agreement) { a.HasLeft = true }, asked, 0},
		"they want no emails":        {func(a *notice.Agreement) { a.Contact.MailOff = true }, asked, 0},
		"the address was refused":    {func(a *notice.Agreement) { a.Refused = true }, asked, 0},
		"another computer sends":     {func(a *notice.Agreement) { a.Node.Device = core.DeviceID{9} }, asked, 0},
	} {
		expect.Len(t, n.emails(c.began, []notice.Agreement{edited(a, c.edit)}), c.want, name)
	}
}

func TestEachPersonGetsOneEmailAndTheMostUrgentGoesFirst(t *testing.T) {
	n := newNode(t)
	_, sam := n.host("Sam")
	_, uma := n.host("Uma")
	_, bo := n.host("Bo")
	urgent := edited(uma, func(a *notice.Agreement) { a.ID, a.AnswerBy = core.ID{8}, asked+hour })
	buddy := edited(bo, help(core.OfferBuddy), stage(notice.Confirmed)) // which has no deadline
	emails := n.emails(asked, []notice.Agreement{buddy}, []notice.Agreement{sam}, []notice.Agreement{uma, urgent})
	expect.Len(t, emails, 3)
	expect.Equal(t, []string{emails[0].To, emails[1].To, emails[2].To}, []string{"uma@example.org", "sam@example.org", "bo@example.org"})
	expect.Len(t, emails[0].Record(core.NoticeMailed), 2, "so that neither request is sent again")
}

func TestAnEmailHasTheTermsAndNothingThatIsEncrypted(t *testing.T) {
	n := newNode(t)
	host, a := n.host("Sam")
	host.Do(amend.SetContact{Phone: new("07700 900321")})
	a.Guest, a.Needs, a.Pays = "Adaeze Nwosu", core.NeedStepFree, "The trust pays."
	email := n.emails(asked, []notice.Agreement{a})[0]
	text, page := email.Parts("team@example.org")
	for _, want := range []string{"Sam", "Loft", "7 July 2027", "4 August 2027", "£95 a week", "The trust pays.", "Maya Okafor", "mailto:team@example.org"} {
		expect.Contains(t, text, want)
		expect.Contains(t, page, want)
	}
	for _, secret := range []string{"Adaeze", core.NeedStepFree.Labels()[0], "Mill Lane", "900321", "555 0100", "blue door", "http"} {
		expect.Lacks(t, email.Subject+text+page, secret)
	}
	expect.Contains(t, page, "Loft &lt;b&gt;")
	expect.Lacks(t, email.Subject, "Loft")

	host.Do(amend.SetContact{LeadsAnswer: core.SwitchOff})
	text, _ = n.emails(asked, []notice.Agreement{a})[0].Parts("team@example.org")
	expect.Lacks(t, text, "mailto:", "no lead may record this host's answer")
}

func TestAChangeOfContactDetailsIsEmailedToTheOldAddress(t *testing.T) {
	for name, c := range map[string]struct {
		change    amend.SetContact
		own, sent bool
		want      int
	}{
		"by a lead":            {amend.SetContact{Email: new("other@example.org")}, false, false, 1},
		"removed by a lead":    {amend.SetContact{Email: new("")}, false, false, 1},
		"with emails off":      {amend.SetContact{Email: new("other@example.org"), Mail: core.SwitchOff}, false, false, 1},
		"by the member":        {amend.SetContact{Email: new("other@example.org")}, true, false, 0},
		"emailed already":      {amend.SetContact{Email: new("other@example.org")}, false, true, 0},
		"a first phone number": {amend.SetContact{Phone: new("07700 900321")}, false, false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			by, a := n.host("Sam")
			if c.change.Person = a.Person; !c.own {
				by = n.w.Founder
			}
			by.Do(c.change)
			n.reach(a.Person)
			emails, err := notice.ContactEmails(n, a.Person, asked, func(core.NoticeKey) bool { return c.sent })
			expect.NoError(t, err)
			expect.Len(t, emails, c.want)
			for _, e := range emails {
				expect.Equal(t, e.To, "sam@example.org")
				expect.Contains(t, e.Body, "Maya Okafor")
				expect.Lacks(t, e.Body, "other@")
			}
		})
	}
}

func TestAnOutingIsOneQuestionWithEveryKey(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Nora")
	a.Room, a.People, a.Lands, a.Help, a.Offer, a.Meeting = core.ID{}, 0, 0, core.OfferTour, core.ID{9}, asked+10*86400
	var tour []notice.Agreement
	var keys bookings.RecordNotices
	for i := range byte(6) {
		a.ID = core.ID{1, i}
		tour = append(tour, a)
		keys = append(keys, n.emails(asked, []notice.Agreement{a})[0].Record(core.NoticeMailed)...)
	}
	email := n.emails(asked, tour)[0]
	text, _ := email.Parts("leads@example.org")
	expect.Contains(t, text, "Guests: 6")
	expect.Equal(t, strings.Count(text, "Accept: <"), 1)
	expect.Equal(t, email.Record(core.NoticeMailed), keys)

	tour[5].Meeting += 86400
	expect.Contains(t, n.emails(asked, tour)[0].Subject, "2 requests")
}

func (n node) emailTo(r notice.Recipient) notice.Email {
	n.t.Helper()
	emails, err := notice.Emails(n, []notice.Recipient{r}, asked)
	expect.NoError(n.t, err)
	expect.Len(n.t, emails, 1)
	return emails[0]
}

func TestTheDigestSaysWhatToDoAndByWhen(t *testing.T) {
	for kind, c := range map[core.TaskKind]struct {
		count, recorded int // a lead's count is repeated daily, so only the digest is recorded
		want            string
	}{
		command.TaskReconfirm:      {0, 2, `"Loft" still available? Please confirm before 7 June`},
		command.TaskRenewCheck:     {0, 2, "expires on 7 June"},
		command.TaskRightToRent:    {0, 2, "Do not email any documents"},
		notice.TaskConfirmOffer:    {0, 2, "still available to help"},
		notice.TaskTelephone:       {3, 1, "3 phone calls"},
		command.TaskConfirmBooking: {3, 1, "3 bookings to confirm"},
	} {
		t.Run(string(kind), func(t *testing.T) {
			n := newNode(t)
			_, a := n.host("Sam")
			chore := notice.Chore{Key: core.NoticeKey{Kind: kind}, Title: "Loft", By: asked.Date(), Count: c.count}
			e := n.emailTo(notice.Recipient{Reach: a.Reach, Chores: []notice.Chore{chore}})
			expect.Contains(t, e.Body, c.want)
			expect.Len(t, e.Record(core.NoticeMailed), c.recorded)
		})
	}
}
