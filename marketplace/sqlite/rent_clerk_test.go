package sqlite_test

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// TestRentClerk has a clerk pay the To pay column of each current CSV file once, while stays change and payments bounce.
// Once the lead has done her tasks, every host has exactly what they are owed, and their statement agrees.
func TestRentClerk(t *testing.T) {
	for seed := range cmp.Or(*rentHistories, expect.Rounds[uint64](20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := newClerk(t, seed)
			send, pay := func() { c.send(c.anyMonth()) }, func() { c.payFile(c.anyMonth(), c.random.IntN(3) == 0) }
			steps := []func(){c.wait, c.wait, c.bookAny, c.changePayer, c.shorten, send, send, pay, pay, c.mislay, c.bounce, c.chase}
			for range 50 {
				steps[c.random.IntN(len(steps))]()
			}
			c.checkStatements()
			c.finish()
			c.checkStatements()
			for _, s := range c.stays {
				if !s.guestPays {
					c.bank[rentpaid.Reference(s.host)] -= nightly * m.Pence(s.nights.Nights())
				}
			}
			for host, extra := range c.bank {
				expect.Equal(t, extra, 0, host)
			}
		})
	}
}

func TestMergingHostsDoesNotDeductADebt(t *testing.T) {
	c := newClerk(t, 1)
	c.clock.runOn(t, 3, c.store)
	c.send(c.month(c.began))
	c.payFile(c.month(c.began), false)
	c.clock.runOn(t, 9, c.store)
	do(t, c.store, payment.Set{Booking: c.stays[0].id, Terms: m.PaymentTerms{Payer: m.PayerGuest}})
	c.send(c.month(c.today()))
	c.payFile(c.month(c.today()), false)
	do(t, c.store, membermerge.Merge{Keep: c.hosts[1], Duplicate: c.hosts[0]})
	expect.Equal(t, c.month(c.today()).Balances().Total().ToRecover, c.bank[rentpaid.Reference(c.hosts[0])])
}

func TestAnUnpaidHostIsNotAskedForMoneyBack(t *testing.T) {
	c := newClerk(t, 1)
	c.clock.runOn(t, 3, c.store)
	c.send(c.month(c.began))
	do(t, c.store, c.month(c.began).MarkPaidExcept(c.today(), nil, rentpaid.Payee{ID: c.hosts[0]}))
	c.clock.runOn(t, 30, c.store) // in the same month, the 2 amounts would cancel out
	for _, stay := range c.stays[:2] {
		do(t, c.store, payment.Set{Booking: stay.id, Terms: m.PaymentTerms{Payer: m.PayerGuest}})
	}
	c.send(c.month(c.today()))
	file := rentFile(t, sure(c.month(c.today()).Copy()))
	expect.Contains(t, file, "Nora Field is still owed rent for "+c.month(c.began).Name())
	expect.Equal(t, strings.Contains(file, "Omar Hill is still owed"), false)
}

// byReference is an amount for each payee reference.
type byReference map[string]m.Pence

type clerk struct {
	*rentHistory
	hosts  []m.ID
	tray   map[m.Date]byReference // each month's current file, until it is paid
	latest map[m.Date]byReference // the payments that can still bounce
	bank   byReference
}

func newClerk(t *testing.T, seed uint64) *clerk {
	c := &clerk{rentHistory: newRentHistory(t, seed), tray: map[m.Date]byReference{}, latest: map[m.Date]byReference{}, bank: byReference{}}
	for _, name := range []string{"Nora Field", "Omar Hill", "Pia Lane"} {
		host := m.PersonOf(do(t, c.store, m.InvitePerson{Name: name, Org: "RA2", Roles: m.RoleHost}).Refs[0])
		c.hosts = append(c.hosts, host)
		c.bookWith(host)
	}
	return c
}

func (c *clerk) anyHost() m.ID { return c.hosts[c.random.IntN(len(c.hosts))] }
func (c *clerk) bookAny()      { c.bookWith(c.anyHost()) }

func (c *clerk) month(day m.Date) *payment.Month {
	return sure(payment.ReadMonth(c.t.Context(), c.store, "RA2", day, c.today()))
}

// read adds up a column of either kind of CSV file.
func (c *clerk) read(month *payment.Month, column string) byReference {
	var file bytes.Buffer
	expect.NoError(c.t, month.Writer("csv", c.random.IntN(2) == 0, "Trial", c.clock.now)(&file))
	rows, sums := sure(csv.NewReader(&file).ReadAll()), byReference{}
	for _, row := range rows[1:] {
		pence := strings.Replace(row[slices.Index(rows[0], column+" (£)")], ".", "", 1)
		sums[row[slices.Index(rows[0], "Payee reference")]] += m.Pence(sure(strconv.ParseUint(pence, 10, 32)))
	}
	maps.DeleteFunc(sums, func(_ string, sum m.Pence) bool { return sum == 0 })
	return sums
}

func (c *clerk) send(month *payment.Month) {
	c.tray[month.Days.From] = c.read(month, "To pay")
	do(c.t, c.store, month.List)
}

func (c *clerk) mislay() {
	if month := c.anyMonth(); len(c.tray[month.Days.From]) > 0 {
		c.tray[month.Days.From] = c.read(sure(month.Copy()), "To pay")
	}
}

func (c *clerk) payFile(month *payment.Month, holdOne bool) {
	file, held := c.tray[month.Days.From], rentpaid.Payee{ID: c.anyHost()}
	if len(file) == 0 {
		return
	}
	var except []rentpaid.Payee
	if holdOne && file[held.Reference()] > 0 {
		except = append(except, held)
		delete(file, held.Reference())
	}
	for host, pence := range file {
		c.bank[host] += pence
	}
	do(c.t, c.store, month.MarkPaidExcept(c.today(), nil, except...))
	c.latest[month.Days.From], c.tray[month.Days.From] = file, nil
}

// bounce returns a payment. The lead replaces any file that is waiting, because its figure is then out of date.
func (c *clerk) bounce() {
	month, host := c.anyMonth(), rentpaid.Reference(c.anyHost())
	first := month.Days.From
	if c.latest[first][host] == 0 {
		return
	}
	c.bank[host] -= c.latest[first][host]
	delete(c.latest[first], host)
	do(c.t, c.store, month.MarkPayee(sure(month.FindPayee(host)), 0))
	if len(c.tray[first]) > 0 {
		c.send(c.month(first))
	}
}

func (c *clerk) tasks() []m.Task {
	all := sure(c.store.Agenda(c.t.Context(), today.Query{Every: true, Limit: 500})).Tasks
	return slices.DeleteFunc(all, func(t m.Task) bool { return today.KindOf(t.Kind).Topic != today.TopicPayments })
}

// chase settles the hosts whom Home names, from a copy of the list.
func (c *clerk) chase() {
	for _, task := range c.tasks() {
		for first := startOfMonth(c.began); first <= c.today(); first = startOfMonth(first + 31) {
			words := task.Title + task.Detail
			i := slices.IndexFunc(c.hosts, func(host m.ID) bool { return strings.Contains(words, rentpaid.Reference(host)) })
			if i < 0 || len(c.tray[first]) > 0 || !strings.Contains(words, first.Time().Format("January 2006")) {
				continue
			}
			month, host := c.month(first), rentpaid.Reference(c.hosts[i])
			c.bank[host] += c.read(sure(month.Copy()), "To pay")[host] - c.read(sure(month.Copy()), "To recover")[host]
			do(c.t, c.store, month.MarkPayee(sure(month.FindPayee(host)), c.today()))
			delete(c.latest[first], host)
		}
	}
}

// finish waits for every stay to end, and then only exports the months that need it.
func (c *clerk) finish() {
	c.clock.runOn(c.t, 130, c.store)
	c.wait()
	for first := startOfMonth(c.began); first <= c.today(); first = startOfMonth(first + 31) {
		month := c.month(first)
		if state := month.Progress().State; state == rentpaid.NotSent || state == rentpaid.Changed {
			c.send(month)
		}
		c.payFile(c.month(first), false)
	}
	c.chase()
	expect.Len(c.t, c.tasks(), 0)
}

func (c *clerk) checkStatements() {
	for _, host := range c.hosts {
		expect.Equal(c.t, sure(c.store.HostRent(c.t.Context(), host)).Total(rentpaid.Paid), c.bank[rentpaid.Reference(host)])
	}
}
