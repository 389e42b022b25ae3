package reply_test

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/rooms"
)

// office is a lead's store, with one request to the host Nora Field.
type office struct {
	reply.Store // for rent, which these tests do not ask about

	t          testing.TB
	world      *markettest.World
	lead, host *markettest.Device
	room       core.ID
	asked      []*notice.Agreement
}

func newOffice(t testing.TB) *office {
	o := &office{t: t, world: markettest.NewWorld(t)}
	o.lead, o.host = o.world.Join("Bea Moss", "RA2", core.RoleLead), o.world.Join("Nora Field", "RA2", core.RoleHost|core.RoleVolunteer)
	o.room = o.host.Room()
	o.request(30)
	return o
}

func (o *office) add(a notice.Agreement) *notice.Agreement {
	a.Stage, a.Since = notice.Asked, core.InstantOf(o.lead.View().Now())
	a.AnswerBy = a.Since + 3600
	a.Details = notice.Details{Name: "Nora Field", Email: "nora@example.org", Phone: "07700 900123", MayAnswer: true}
	o.asked = append(o.asked, &a)
	return &a
}

func (o *office) request(inDays int) *notice.Agreement {
	dates := o.world.Stay(inDays, 28)
	return o.add(notice.Agreement{ID: o.lead.Request(o.room, o.lead.Arrival(), dates), Room: o.room, Dates: dates, People: 1})
}

func (o *office) Notices(_ context.Context, about core.ID) (all []notice.Notice, _ error) {
	for _, a := range o.asked {
		if about.IsZero() || a.ID == about {
			all = append(all, notice.Of([]notice.Agreement{*a}, core.InstantOf(o.lead.View().Now()))...)
		}
	}
	return all, nil
}

func (o *office) Requests(ctx context.Context, ids []core.ID) (_ map[core.ID][]notice.Notice, err error) {
	all := map[core.ID][]notice.Notice{}
	for _, id := range ids {
		if all[id], err = o.Notices(ctx, id); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (*office) Arrivals(context.Context, guests.ArrivalFilter) ([]guests.ArrivalRow, error) {
	return nil, nil
}
func (*office) Rooms(context.Context, rooms.RoomFilter) ([]rooms.RoomRow, error) { return nil, nil }

func (o *office) Referenced(_ context.Context, reference string) ([]core.ID, error) {
	if i := slices.IndexFunc(o.asked, func(a *notice.Agreement) bool { return strings.HasPrefix(a.ID.String(), reference) }); i >= 0 {
		return []core.ID{o.asked[i].ID}, nil
	}
	return nil, nil
}

func (o *office) WithView(ctx context.Context, read func(command.View) error) error {
	return o.lead.WithView(ctx, read)
}

func (o *office) Do(_ context.Context, c command.Command) (command.Receipt, error) {
	return o.lead.Try(c)
}

// fill replaces TAG and REF with those of the latest request.
func (o *office) fill(text string) string {
	id := o.asked[len(o.asked)-1].ID
	notices, _ := o.Notices(o.t.Context(), id)
	reference := id.String()[:10]
	return strings.NewReplacer("TAG", fmt.Sprintf("(%s) [%s]", reference, notices[len(notices)-1].Check()), "REF", reference).Replace(text)
}

func (o *office) preview(files ...string) *reply.Plan {
	o.t.Helper()
	var mail reply.Mail
	for i, text := range files {
		mail.Add(fmt.Sprint("file", i+1), strings.NewReader(text))
	}
	plan, err := reply.Preview(o.t.Context(), o, mail)
	expect.NoError(o.t, err)
	return plan
}

func (o *office) save(files ...string) *reply.Plan {
	o.t.Helper()
	plan, err := o.preview(files...).Save(o.t.Context(), o)
	expect.NoError(o.t, err)
	return plan
}

// email returns a saved message from Nora.
func (o *office) email(subject, body string, headers ...string) string {
	return o.fill(strings.Join(append(headers, "From: Nora Field <Nora@example.org>", "Subject: "+subject, "", body), "\r\n"))
}

// statuses returns the status of each reply, with its reason, and then the problems.
func statuses(plan *reply.Plan) string {
	var all []string
	for _, it := range plan.Items {
		all = append(all, strings.TrimSpace(it.Status()+". "+it.Reason))
	}
	return strings.Join(append(all, plan.Problems()...), "\n")
}

// The memory that reading allocates stands for its work, because it does not depend on the computer's load.
func TestTheWorkOfReadingGrowsWithLength(t *testing.T) {
	o := newOffice(t)
	o.save(o.email("Accept TAG", ""))
	for name, part := range map[string]string{
		"one paragraph": "She came home late, made some tea, and went to bed. ",
		"clauses":       "ok, ",
		"short lines":   "Thanks\n",
		"a signature":   "Staff Nurse | Ward 5\n",
		"deep quoting":  "> > > > > > Leaves: Monday 4 January\n",
		"headers":       "From: Bea\nSent: today\nSubject: Room\n\n",
	} {
		allocated := func(size int) float64 {
			email := o.email("Re: Your booking is confirmed (REF)", "Thanks\nNora Field\n"+strings.Repeat(part, size/len(part)))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			o.preview(email)
			runtime.ReadMemStats(&after)
			return float64(after.TotalAlloc - before.TotalAlloc)
		}
		allocated(len(part)) // compiles the patterns
		fixed := allocated(len(part))
		for _, size := range []int{1500, 6000} { // only a short reply is checked for thanks
			expect.AtMost(t, (allocated(10*size)-fixed)/(allocated(size)-fixed), 30, name, size)
		}
	}
}

func FuzzRead(f *testing.F) {
	o := newOffice(f)
	f.Add(o.email(asked, "Yes\n\nOn 4 Jan, Settle wrote:\n> Hello"))
	f.Add(o.email("Accept TAG", "--b\r\nContent-Type: text/html\r\n\r\n<p>Yes\r\n--b--", "Content-Type: multipart/mixed; boundary=b"))
	f.Add(o.fill("From,Subject,Body\n\"Field, Nora\",Accept TAG,\"a\nb\"\n"))
	f.Add(o.fill("Nora Field\tDecline TAG\t09:00"))
	f.Add(o.email("Re: Your rent for May", "OK\n> Guest *Ada Obi*\n> For: 2 nights, 1 to 2 May\n> Recruitment lead: Bea\n> Reference: REF"))
	f.Fuzz(func(t *testing.T, text string) {
		var mail reply.Mail
		mail.Add("file", strings.NewReader(text))
		expect.AtLeast(t, len(mail.Messages)+len(mail.Problems), 1)
		plan, err := reply.Preview(t.Context(), o, mail)
		expect.NoError(t, err)
		for _, it := range plan.Items {
			expect.Equal(t, strings.ContainsAny(it.Sender()+it.Subject+it.Excerpt(), "\n\r\x1b"), false)
		}
	})
}

func TestPastedEmailsAreReadSeparately(t *testing.T) {
	o := newOffice(t)
	pasted := func(from, subject, body string) string {
		return o.fill(strings.Join([]string{"From:\t" + from, "Sent: 04 January 2021 09:00", "To: Leads", "Subject: " + subject, "", body, ""}, "\r\n"))
	}
	yes := pasted("Nora Field", asked, "Yes") + pasted("Leads", "Can you host a guest? TAG", quoted)
	expect.Equal(t, o.preview(pasted("Canteen", "Pies", "")+yes).String(), "1 reply ready to save, 1 ignored.")
	expect.Equal(t, o.preview(yes+pasted("Nora Field", "Decline TAG", "")).String(), "1 reply for you to decide.")
}

func TestOneEmailIsNotAMailbox(t *testing.T) {
	o := newOffice(t)
	one := "From nora@example.org  Mon Mar  2 08:30:00 2037\r\n" + o.email("My room", "From Monday we are away.\r\n")
	expect.Len(t, o.preview(one).Items, 1)
	expect.Contains(t, statuses(o.preview(one+one)), "is a whole mailbox")
}
