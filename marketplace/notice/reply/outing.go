package reply

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// readOutings finds the requests that each email answers, if it is about a whole outing. It follows readQuestions.
func (p *planner) readOutings(messages []Message) error {
	p.outings = map[notice.Tag][]string{}
	var references []string
	err := p.store.WithView(p.ctx, func(v command.View) error {
		for _, m := range messages {
			tag := readSubject(m.Subject).tag
			asked := p.known[tag.Reference]
			if len(asked) == 0 || asked[0].booking {
				continue
			}
			offer, err := v.OfferOfPairing(asked[0].about)
			if err != nil {
				return err
			}
			p.outings[tag] = covered(waiting.OutingRequestsFrom(offer, asked[0].about), tag)
			references = append(references, p.outings[tag]...)
		}
		return nil
	})
	if err != nil || references == nil {
		return err
	}
	return p.readQuestions(references)
}

// covered returns the references of the requests that a tag stands for, or nil if it is not an outing's.
func covered(requests []*core.Pairing, tag notice.Tag) (references []string) {
	for i, last := range requests {
		references = append(references, notice.TagOf(last.ID).Reference)
		if i > 0 && tag == notice.TagOfOuting(requests[0].ID, last.ID, last.Facts.At) {
			return references
		}
	}
	return nil
}

// decideOuting reads one email as the answer to each of its requests.
func (p *planner) decideOuting(m Message, s subject, references []string) (items []Item) {
	var all []*question
	for _, reference := range references {
		if known := p.known[reference]; len(known) > 0 {
			all = append(all, known[0])
		}
	}
	sent := "Reference: " + s.tag.Reference + "\n" + groupWordings(all)
	for _, q := range all {
		if q.open != nil {
			s.tag.Check = q.open.Check() // the outing's check has matched
		}
		it := p.decide(m, s, q, q.sent+sent)
		it.First = it.About
		items = append(items, it)
	}
	return items
}

// groupWordings has the email for each size of group, because some requests may have been closed before it was sent.
func groupWordings(all []*question) (sent string) {
	i := slices.IndexFunc(all, func(q *question) bool { return q.request != nil })
	for people := 2; i >= 0 && people <= len(all); people++ {
		group := all[i].request.Request()
		group.People = people
		sent += group.Wordings()
	}
	return sent
}

// sharesRow reports whether both items are from one email about an outing, with the same result.
func (it *Item) sharesRow(other Item) bool {
	sameEmail := it.Source == other.Source && it.Subject == other.Subject && it.Body == other.Body && it.Address == other.Address
	sameResult := it.Outcome == other.Outcome && it.Reason == other.Reason && it.Choice() == other.Choice() && it.rank == other.rank
	oneAnswer := it.Request == other.Request || it.Request != nil && other.Request != nil && it.Request.SharesCall(other.Request)
	return sameEmail && sameResult && oneAnswer
}

func (p *Plan) groupOutings() {
	for i := range p.Items {
		if it := &p.Items[i]; !it.First.IsZero() {
			it.First = p.Items[slices.IndexFunc(p.Items, it.sharesRow)].About
		}
	}
}

// Rows returns the plan as people read it, with one item for an answer about a whole outing. It is not for saving.
func (p *Plan) Rows() *Plan {
	rows := &Plan{mail: p.mail}
	for _, it := range p.Items {
		if it.First.IsZero() {
			rows.Items = append(rows.Items, it)
		} else if it.First == it.About {
			rows.Items = append(rows.Items, p.outingRow(it))
		}
	}
	return rows
}

func (p *Plan) outingRow(first Item) Item {
	party := slices.DeleteFunc(slices.Clone(p.Items), func(it Item) bool { return !first.sharesRow(it) })
	if n := first.question.open; n != nil { // its own summary has one guest's landing
		first.Summary = n.Label() + ": " + n.Help.Label() + ", " + n.Help.When(n.Meeting) + "."
	}
	first.Summary += " This is for " + plural.Count(len(party), "person", "people") + "."
	if first.Request != nil {
		var requests []notice.Notice
		for _, it := range party {
			requests = append(requests, *it.Request)
		}
		first.Request = first.Request.WithOuting(requests)
	}
	return first
}
