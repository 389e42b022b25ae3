package payment_test

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// TestRentClerk has the clerks of 2 trusts pay the To pay column of each current CSV file once, and read its notes. Stays
// change, payments are held or bounce, and debts are invoiced or repaid early. No export asks for held rent back. Once the
// lead has done her tasks, every host has exactly what each trust owes, and their statement agrees.
func TestRentClerk(t *testing.T) {
	for seed := range cmp.Or(*rentHistories, expect.Rounds[uint64](20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			first := newClerk(t, seed)
			second := first.colleagueAt("RXX")
			steps := slices.Concat(first.steps(), first.steps(), second.steps())
			for range 60 {
				steps[first.random.IntN(len(steps))]()
			}
			first.checkStatements(second)
			first.finish()
			second.finish()
			first.checkStatements(second)
		})
	}
}

func (c *clerk) steps() []func() {
	send, pay := func() { c.send(c.anyMonth()) }, func() { c.payFile(c.anyMonth(), c.random.IntN(2) == 0) }
	return []func(){
		c.wait, c.bookAny, c.changePayer, c.changePayer, c.shorten, send, send, c.sendAsVersion7, pay, pay, pay,
		c.mislay, c.bounce, c.bounce, c.invoice, c.repayEarly, c.query, c.chase,
	}
}

func TestMergingHostsDoesNotDeductADebt(t *testing.T) {
	c := newClerk(t, 1)
	c.clock.RunOn(t, 3, c.store)
	c.send(c.month(c.began))
	c.payFile(c.month(c.began), false)
	c.clock.RunOn(t, 9, c.store)
	storetest.Do(t, c.store, payment.Set{Booking: c.stays[0].id, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	c.send(c.month(c.today()))
	c.payFile(c.month(c.today()), false)
	storetest.Do(t, c.store, merge.Merge{Keep: c.hosts[1], Duplicate: c.hosts[0]})
	expect.Equal(t, c.month(c.today()).Balances().Total().ToRecover, c.bank[payment.PayeeReference(c.hosts[0])])
}

func TestAnUnpaidHostIsNotAskedForMoneyBack(t *testing.T) {
	c := newClerk(t, 1)
	c.clock.RunOn(t, 3, c.store)
	c.send(c.month(c.began))
	storetest.Do(t, c.store, c.month(c.began).MarkPaidExcept(c.today(), nil, payment.Payee{ID: c.hosts[0]}))
	c.clock.RunOn(t, 30, c.store) // in the same month, the 2 amounts would cancel out
	for _, stay := range c.stays[:2] {
		storetest.Do(t, c.store, payment.Set{Booking: stay.id, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	}
	expect.Equal(t, c.read(c.month(c.today()), "To recover")[payment.PayeeReference(c.hosts[0])], 0)
	c.sendAsVersion7()
	for _, day := range []core.Date{c.began, c.today()} {
		file := rentFile(t, storetest.Must(c.month(day).Copy()))
		expect.Contains(t, file, "Nora Field is still owed rent for "+c.month(c.began).Name())
		expect.Equal(t, strings.Contains(file, "Omar Hill is still owed"), false)
	}
}

// byReference is an amount for each payee reference.
type byReference map[string]core.Pence

type clerk struct {
	*rentHistory
	hosts  []core.ID
	tray   map[core.Date]byReference // each month's current file, until it is paid
	latest map[core.Date]byReference // the payments that can still bounce
	bank   byReference

	invoiced map[hostMonth]bool // debts that must not be deducted
}

type hostMonth struct {
	host  string
	month core.Date
}

func clerkOf(h *rentHistory) *clerk {
	return &clerk{
		rentHistory: h, tray: map[core.Date]byReference{}, latest: map[core.Date]byReference{}, bank: byReference{}, invoiced: map[hostMonth]bool{},
	}
}

// colleagueAt returns the clerk of another trust that uses the same hosts.
func (c *clerk) colleagueAt(org string) *clerk {
	other := clerkOf(&rentHistory{t: c.t, random: c.random, store: c.store, clock: c.clock, began: c.began, org: org})
	other.hosts = c.hosts
	storetest.Do(c.t, c.store, payment.SetDefault{Org: org, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	other.bookAny()
	return other
}

func newClerk(t *testing.T, seed uint64) *clerk {
	c := clerkOf(newRentHistory(t, seed))
	for _, name := range []string{"Nora Field", "Omar Hill", "Pia Lane"} {
		host := core.PersonOf(storetest.Do(t, c.store, members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleHost}).Refs[0])
		c.hosts = append(c.hosts, host)
		c.bookWith(host)
	}
	return c
}

func (c *clerk) anyHost() core.ID { return c.hosts[c.random.IntN(len(c.hosts))] }
func (c *clerk) bookAny()         { c.bookWith(c.anyHost()) }

func (c *clerk) month(day core.Date) *payment.Month {
	return storetest.Must(payment.ReadMonth(c.t.Context(), c.store, c.org, day, c.today()))
}

// column returns each payee's cells in either kind of CSV file.
func (c *clerk) column(month *payment.Month, title string) map[string][]string {
	var file bytes.Buffer
	expect.NoError(c.t, month.Writer("csv", c.random.IntN(2) == 0, "Trial", c.clock.Time)(&file))
	rows, cells := storetest.Must(csv.NewReader(&file).ReadAll()), map[string][]string{}
	for _, row := range rows[1:] {
		host := row[slices.Index(rows[0], "Payee reference")]
		cells[host] = append(cells[host], row[slices.Index(rows[0], title)])
	}
	return cells
}

func (c *clerk) notes(month *payment.Month, host string) string {
	return strings.Join(c.column(month, "Check before paying")[host], " ")
}

// penceIn returns the first amount in some words, or zero.
func penceIn(words string) core.Pence {
	amount := regexp.MustCompile(`-?[\d,]+\.\d\d`).FindString(words)
	return core.Pence(storetest.Must(strconv.ParseUint("0"+strings.NewReplacer(",", "", ".", "").Replace(amount), 10, 32)))
}

// read adds up a column.
func (c *clerk) read(month *payment.Month, column string) byReference {
	sums := byReference{}
	for host, cells := range c.column(month, column+" (£)") {
		for _, cell := range cells {
			sums[host] += penceIn(cell)
		}
	}
	maps.DeleteFunc(sums, func(_ string, sum core.Pence) bool { return sum == 0 })
	return sums
}

func (c *clerk) send(month *payment.Month) {
	first, debts := month.Days.From, c.read(month, "To recover")
	for _, was := range month.Progress().Balances {
		if host := was.Reference(); c.invoiced[hostMonth{host, first}] && debts[host] < was.ToRecover {
			expect.Contains(c.t, c.notes(month, host), "already recovered or invoiced")
			c.settle(first, host)
			month = c.month(first)
		}
	}
	c.checkAgainstOtherLists(month)
	c.tray[first] = c.read(month, "To pay")
	storetest.Do(c.t, c.store, month.List)
}

// lowers reports whether a list's new rows lower any rent that another list has still to pay to a host.
func lowers(list payment.List, other *payment.Month, host string) bool {
	return slices.ContainsFunc(storetest.Must(other.Copy()).Stays(), func(s payment.StayBalance) bool {
		var change core.Pence
		for _, r := range list.Rows[len(list.Rows)-list.New:] {
			if r.Booking == s.Booking && startOfMonth(r.From) == s.Month {
				change += r.Owed
			}
		}
		return s.Reference() == host && s.ToPay > 0 && change < 0
	})
}

func (c *clerk) checkAgainstOtherLists(month *payment.Month) {
	toPay, debts := c.read(month, "To pay"), c.read(month, "To recover")
	for _, other := range month.Months.Where(func(each payment.MonthProgress) bool { return each.First != month.Days.From }) {
		for _, b := range other.Balances {
			host := b.Reference()
			heldHere := slices.ContainsFunc(month.Progress().Missed(), func(own payment.Balance) bool { return own.Payee == b.Payee })
			if b.Missed > 0 && debts[host] > 0 && !heldHere {
				expect.Equal(c.t, lowers(month.List, c.month(other.First), host), false, "held rent is to be recovered")
			}
			if b.ToRecover > 0 && toPay[host] > 0 {
				expect.Contains(c.t, c.notes(month, host), other.Name())
			}
		}
	}
}

// sendAsVersion7 exports this month for the first time as 0.7.0 does, without regard to what other lists have paid.
func (c *clerk) sendAsVersion7() {
	books := storetest.Must(c.store.PaymentBooks(c.t.Context(), c.org))
	books.Paid, books.Payees = nil, nil
	if list := books.List(c.today()); list.Before.IsZero() {
		storetest.Do(c.t, c.store, list)
		c.tray[startOfMonth(c.today())] = c.read(storetest.Must(c.month(c.today()).Copy()), "To pay")
	}
}

// query holds a host's rent while a stay is checked, until after the next export. Single steps seldom fall in this order.
func (c *clerk) query() {
	first := c.anyMonth().Days.From
	c.send(c.month(first))
	c.payFile(c.month(first), true)
	c.changePayer()
	c.wait()
	if c.random.IntN(2) == 0 {
		c.sendAsVersion7()
	}
	c.send(c.month(c.today()))
}

func (c *clerk) invoice() {
	month := c.anyMonth().Progress()
	for _, b := range month.Balances {
		c.invoiced[hostMonth{b.Reference(), month.First}] = b.ToRecover > 0
	}
}

// repayEarly has a host return an overpayment the day before any list asks for it. The lead follows the warning.
func (c *clerk) repayEarly() {
	month := c.anyMonth()
	first, debts := month.Days.From, c.read(month, "To recover")
	for _, b := range month.Progress().Balances {
		host, repaid := b.Reference(), c.today()+1
		if debts[host] == 0 || b.Owed != b.Paid || len(b.Payments) == 0 {
			continue
		}
		c.clock.RunOn(c.t, 2, c.store)
		month = c.month(first)
		debt := c.read(month, "To recover")[host]
		if debt == 0 {
			return
		}
		expect.Contains(c.t, fmt.Sprint(month.MarkPayee(b, repaid).(payment.Marking).Surprises()), "export "+month.Name()+" again")
		c.send(month)
		month = c.month(first)
		storetest.Do(c.t, c.store, month.MarkPayee(storetest.Must(month.FindPayee(host)), repaid))
		c.bank[host] -= debt
		delete(c.latest[first], host)
		return
	}
}

func (c *clerk) mislay() {
	if month := c.anyMonth(); len(c.tray[month.Days.From]) > 0 {
		c.tray[month.Days.From] = c.read(storetest.Must(month.Copy()), "To pay")
	}
}

func (c *clerk) payFile(month *payment.Month, holdOne bool) {
	file, held := c.tray[month.Days.From], payment.Payee{ID: c.anyHost()}
	if len(file) == 0 {
		return
	}
	var except []payment.Payee
	if holdOne && file[held.Reference()] > 0 {
		except = append(except, held)
		delete(file, held.Reference())
	}
	for host, pence := range file {
		c.bank[host] += pence
	}
	storetest.Do(c.t, c.store, month.MarkPaidExcept(c.today(), nil, except...))
	c.latest[month.Days.From], c.tray[month.Days.From] = file, nil
}

// bounce returns a payment. The lead replaces any file that is waiting, because its figure is then out of date.
func (c *clerk) bounce() {
	month, host := c.anyMonth(), payment.PayeeReference(c.anyHost())
	first := month.Days.From
	if c.latest[first][host] == 0 || c.invoiced[hostMonth{host, first}] {
		return
	}
	c.bank[host] -= c.latest[first][host]
	delete(c.latest[first], host)
	storetest.Do(c.t, c.store, month.MarkPayee(storetest.Must(month.FindPayee(host)), 0))
	if len(c.tray[first]) > 0 {
		c.send(c.month(first))
	}
}

func (c *clerk) tasks() []command.Task {
	all := storetest.Must(c.store.Agenda(c.t.Context(), today.Query{Every: true, Limit: 500})).Tasks
	return slices.DeleteFunc(all, func(t command.Task) bool {
		return today.KindOf(t.Kind).Topic != today.TopicPayments || strings.HasPrefix(t.Detail, "This is for") == (c.org == "RA2")
	})
}

// chase does the tasks that name a host. Each one may change the others.
func (c *clerk) chase() {
	for done := 0; slices.ContainsFunc(c.tasks(), c.follow); done++ {
		if done > 50 {
			c.t.Fatal("the tasks never end:", c.tasks())
		}
	}
}

// follow reports whether it did a task. It leaves a month whose file is waiting to be paid.
func (c *clerk) follow(task command.Task) bool {
	host, invoiced := regexp.MustCompile(`H-\w+`).FindString(task.Detail), false
	var months []core.Date
	for first := startOfMonth(c.began); first <= c.today(); first = startOfMonth(first + 31) {
		if strings.Contains(task.Title+task.Detail, first.Time().Format("January 2006")) {
			months = append(months, first)
			invoiced = invoiced || c.invoiced[hostMonth{host, first}]
		}
	}
	switch {
	case host == "" || slices.ContainsFunc(months, func(first core.Date) bool { return len(c.tray[first]) > 0 }):
		return false
	case strings.HasPrefix(task.Title, "Export"):
		month := c.month(months[0])
		expect.Contains(c.t, c.notes(storetest.Must(month.Copy()), host), "Do not pay this host from this copy")
		expect.Contains(c.t, c.notes(month, host), "replaces")
		c.send(month)
	case len(months) > 1 && !invoiced:
		net := penceIn(task.Title)
		if strings.Contains(task.Title, "recovered") {
			net = -net
		}
		c.bank[host] += net
		storetest.Do(c.t, c.store, task.Ways()[0].Do)
		for _, first := range months {
			delete(c.latest[first], host)
		}
	default:
		for _, first := range months {
			c.settle(first, host)
		}
	}
	return true
}

// settle pays or collects one host's amount, from a copy of the list.
func (c *clerk) settle(first core.Date, host string) {
	month := c.month(first)
	expect.Equal(c.t, lowers(month.List, month, host), false, "held rent is paid after it was lowered")
	c.bank[host] += c.read(storetest.Must(month.Copy()), "To pay")[host] - c.read(storetest.Must(month.Copy()), "To recover")[host]
	storetest.Do(c.t, c.store, month.MarkPayee(storetest.Must(month.FindPayee(host)), c.today()))
	delete(c.latest[first], host)
	delete(c.invoiced, hostMonth{host, first})
}

// finish waits for every stay to end, and then only exports the months that need it.
func (c *clerk) finish() {
	c.clock.RunOn(c.t, 130, c.store)
	c.wait()
	for first := startOfMonth(c.began); first <= c.today(); first = startOfMonth(first + 31) {
		month := c.month(first)
		if state := month.Progress().State; state == payment.NotSent || state == payment.Changed {
			c.send(month)
		}
		c.payFile(c.month(first), false)
	}
	c.chase()
	expect.Len(c.t, c.tasks(), 0)
	extra := maps.Clone(c.bank)
	for _, s := range c.stays {
		if !s.guestPays {
			extra[payment.PayeeReference(s.host)] -= storetest.NightlyRent * core.Pence(s.nights.Nights())
		}
	}
	for host, pence := range extra {
		expect.Equal(c.t, pence, 0, host)
	}
}

func (c *clerk) checkStatements(other *clerk) {
	for _, id := range c.hosts {
		host := payment.PayeeReference(id)
		expect.Equal(c.t, storetest.Must(c.store.HostRent(c.t.Context(), id)).Total(payment.Paid), c.bank[host]+other.bank[host])
	}
}
