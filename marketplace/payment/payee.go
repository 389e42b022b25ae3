package payment

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// markPayee records or undoes one payee's payment.
type markPayee struct {
	month  *Month
	payee  Balance
	on     core.Date // zero undoes
	latest Step      // the payment to undo, or whose date to correct

	repaidEarly bool // before any list asked for the money
}

// MarkPayee returns the command that records when one payee of the exported list was paid, or repaid the trust. If they are
// settled, it corrects the date of the last of their Payments. A zero date undoes that payment.
func (m *Month) MarkPayee(payee Balance, on core.Date) command.Command {
	c := markPayee{month: m, payee: payee, on: on}
	var lastPaid core.Date
	if n := len(payee.Payments); n > 0 {
		c.latest, lastPaid = payee.Payments[n-1].Marked, payee.Payments[n-1].On
	}
	open := slices.DeleteFunc(sentRows(m.List.sent), func(r sentRow) bool { return r.payee != payee.Payee || r.paid != nil })
	asked := slices.ContainsFunc(open, func(r sentRow) bool { return r.sent.on <= on })
	begun := slices.ContainsFunc(open, func(r sentRow) bool { return monthOf(r.From).From <= on })
	c.repaidEarly = payee.ToRecover > 0 && on > lastPaid && begun && !asked
	return c
}

// Decide implements [command.Command].
func (c markPayee) Decide(v command.View) (drafts []core.Draft, _ error) {
	m := c.month
	on := c.on
	if c.repaidEarly { // perhaps in an earlier month, which the list corrects
		on = max(on, m.Days.From)
	}
	if err := cmp.Or(m.refuseMarking(v), m.refuseDate(v, on)); err != nil {
		return nil, err
	}
	for _, list := range m.List.sent {
		fact := core.PayeePaid{Org: m.Org, List: list.ref, On: c.on}
		drafts = append(drafts, aboutRows(fact, list.history(), func(r sentRow) bool { return c.covers(list, r) })...)
	}
	switch {
	case len(drafts) > 0:
		return drafts, nil
	case c.on.IsZero():
		return nil, core.Errorf(core.Refused, "%s is not marked as paid for %s. Check the month.", c.payee.Name, m.Name())
	}
	return nil, core.Errorf(core.Invalid, "The amount for %s was sent to finance after %s. Check the date.",
		c.payee.Name, c.on.Long()).On("paid")
}

func (c markPayee) correctsDate() bool {
	return c.payee.Owed == c.payee.Paid && len(c.payee.Payments) > 0
}

func (c markPayee) covers(list *exported, r sentRow) bool {
	switch {
	case r.payee != c.payee.Payee:
		return false
	case c.on.IsZero() || c.correctsDate():
		return r.paid != nil && r.paid.step == c.latest
	}
	return r.paid == nil && (c.repaidEarly || r.sent.number <= list.sentBy(c.on).number)
}

// aboutRows returns a statement like the given one for each payee among the wanted rows of a list.
func aboutRows(like core.PayeePaid, rows []sentRow, wanted func(sentRow) bool) (drafts []core.Draft) {
	facts := map[Payee]*core.PayeePaid{}
	for i, r := range rows {
		if !wanted(r) {
			continue
		}
		if facts[r.payee] == nil {
			fact := like
			fact.Host = r.payee.ID
			facts[r.payee] = &fact
			drafts = append(drafts, core.Draft{Fact: &fact})
		}
		facts[r.payee].Rows = append(facts[r.payee].Rows, uint(i))
	}
	return drafts
}

// FindPayee returns the payee of the exported list who has a name, payee reference or ID.
func (m *Month) FindPayee(typed string) (none Balance, _ error) {
	recorded, err := m.Copy()
	if err != nil {
		return none, cmp.Or(m.List.Refusal(), m.notExported())
	}
	return recorded.FindHost(typed)
}

// FindHost is like [Month.FindPayee], for a list that need not have been exported.
func (m *Month) FindHost(typed string) (none Balance, _ error) {
	const fewestDigits = 6
	typed = strings.TrimSpace(typed)
	digits := strings.TrimPrefix(strings.ToLower(typed), "h-")
	isTyped := func(id core.ID) bool {
		return len(digits) >= fewestDigits && strings.HasPrefix(id.String(), digits)
	}
	found := m.Balances().Where(func(b Balance) bool {
		return strings.EqualFold(b.Name, typed) || strings.EqualFold(b.Reference(), typed) ||
			slices.ContainsFunc(m.audit.merges.Records(b.ID), isTyped)
	})
	switch len(found) {
	case 0:
		return none, core.Errorf(core.NotFound, "The list for %s has no host called %q. "+
			"Check the month, and enter the host’s full name or payee reference.", m.Name(), typed)
	case 1:
		return found[0], nil
	}
	return none, core.Errorf(core.Invalid, "More than one host matches %q. Enter the payee reference instead.", typed)
}

// Payee is who receives some rent. It tells hosts apart, even if they have the same name or none.
type Payee struct {
	ID  core.ID // a member, or else the home or room of a host who is not one
	Org string  // instead, for an organisation's room
}

// Reference identifies the payee to finance. An organisation's is its code.
func (p Payee) Reference() string {
	if p.ID.IsZero() {
		return p.Org
	}
	return PayeeReference(p.ID)
}

const referencePrefix, referenceDigits = "H-", 10

// PayeeReference returns what identifies a host in the lists for finance. The letter stops a spreadsheet reading it as a number.
func PayeeReference(host core.ID) string { return referencePrefix + host.String()[:referenceDigits] }

// ParsePayeeReference returns a typed payee reference as [PayeeReference] writes it, or "" for any other text.
func ParsePayeeReference(text string) string {
	digits, found := strings.CutPrefix(strings.ToUpper(strings.TrimSpace(text)), referencePrefix)
	if !found || len(digits) != referenceDigits || strings.Trim(digits, "0123456789ABCDEF") != "" {
		return ""
	}
	return referencePrefix + strings.ToLower(digits)
}
