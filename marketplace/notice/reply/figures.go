package reply

import (
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
)

// A pattern hides any figure that someone has typed over, so the figures in a quotation are compared with today's.

const figuresDiffer = "The email that they quoted has different figures from today’s. Check whether they have corrected it."

// checkFigures makes a task of thanks if the figures below them have changed.
func (p *planner) checkFigures(it *Item, s subject, sent string) (err error) {
	month := s.rentMonth()
	if !it.isThanks || month.IsZero() && it.question.isOutdated(s) {
		return nil
	}
	_, quoted := it.divide()
	if !month.IsZero() && quoted != nil {
		sent, err = p.rentEmail(it.question, month)
	}
	if changed := changedLines(append(quoted, s.text), sent+"\n"+it.question.events()); changed != nil {
		it.lines += "\n" + strings.Join(changed, "\n")
		it.task.sender, it.task.advice, it.Reason = it.question.record, figuresDiffer, figuresDiffer
	}
	return err
}

// figuresIn returns what each 0 in a line's [pattern] stands for. Phone numbers are blank, as a colleague may have signed.
func figuresIn(line string) []string {
	all := make([]string, strings.Count(pattern(line), "0"))
	for i, found := range figure.FindAllString(withoutAdditions(line), len(all)) {
		if !phoneNumber.MatchString(found) {
			all[i] = found
		}
	}
	return all
}

// changedLines returns the quoted lines that have one of today's sentences with other figures. In a sentence that Settle
// no longer gives, they only have to be among today's.
func changedLines(quoted []string, today string) (changed []string) {
	var keys strings.Builder
	var figures []string
	var lineOf []int
	for i, line := range strings.Split(withoutNames(strings.Join(quoted, "\n")), "\n") {
		found := figuresIn(line)
		keys.WriteString(pattern(line))
		figures, lineOf = append(figures, found...), append(lineOf, slices.Repeat([]int{i}, len(found))...)
	}
	doubted, confirmed := make([]bool, len(figures)), make([]bool, len(figures))
	known := map[string]bool{"": true}
	for _, sentence := range sentencesOf(withoutNames(today)) {
		want := figuresIn(sentence)
		for _, first := range findFigures(keys.String(), pattern(sentence)) {
			same := slices.Equal(figures[first:first+len(want)], want)
			for i := range want {
				confirmed[first+i] = confirmed[first+i] || same
				doubted[first+i] = doubted[first+i] || figures[first+i] != want[i]
			}
		}
		for _, found := range want {
			known[found] = true
		}
	}
	for _, key := range ownPatterns() {
		for _, first := range findFigures(keys.String(), key) {
			for i := first; i < first+strings.Count(key, "0"); i++ {
				doubted[i] = doubted[i] || !known[figures[i]]
			}
		}
	}
	for i := range figures {
		if doubted[i] && !confirmed[i] {
			changed = append(changed, quoted[lineOf[i]])
		}
	}
	return slices.Compact(changed)
}

// findFigures returns how many figures come before each place where a sentence's pattern appears.
func findFigures(text, key string) (starts []int) {
	for passed := 0; strings.Trim(key, "0") != ""; passed += strings.Count(key, "0") {
		before, after, found := strings.Cut(text, key)
		if !found {
			break
		}
		passed += strings.Count(before, "0")
		starts, text = append(starts, passed), after
	}
	return starts
}

// rentMonth is one trust's list.
type rentMonth struct {
	org   string
	month time.Time
}

// rentEmail returns a month's email about a stay, as it would be today. It is empty if the user cannot read that list.
func (p *planner) rentEmail(q *question, month time.Time) (string, error) {
	if q.request == nil {
		return "", nil
	}
	key := rentMonth{q.guestOrg, month}
	if _, isRead := p.rent[key]; !isRead {
		list, err := payment.ReadMonth(p.ctx, p.store, q.guestOrg, core.DateOf(month), p.now.Date())
		if p.rent[key] = nil; err == nil {
			p.rent[key], err = thanks.Rent(p.ctx, p.store, list)
		}
		if err != nil && !isRuleRefusal(err) {
			return "", err
		}
	}
	for _, email := range p.rent[key] {
		for _, stay := range email.Stays {
			if stay.Booking == q.about {
				return q.request.RentLetter(email.Statement).Body, nil
			}
		}
	}
	return "", nil
}

// paymentEmail returns the news of a host's latest payment, if that is what they are answering.
func (p *planner) paymentEmail(s subject, host core.ID) (string, error) {
	if !strings.Contains(s.words, "your rent has been paid") {
		return "", nil
	}
	email, err := thanks.Paid(p.ctx, p.store, host, core.MaxDate)
	if isRuleRefusal(err) {
		return "", nil
	}
	return email.Body, err
}
