package reply

import (
	"slices"

	"settle.example/settle/internal/feature/outing"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/replylink"
)

// readOutings finds the requests that each email answers, if it is about a whole outing. It follows readQuestions.
func (p *planner) readOutings(messages []Message) error {
	p.outings = map[replylink.Tag][]string{}
	var references []string
	err := p.store.WithView(p.ctx, func(v marketplace.View) error {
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
			p.outings[tag] = covered(outing.AskedFrom(offer, asked[0].about), tag)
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
func covered(requests []*marketplace.Pairing, tag replylink.Tag) (references []string) {
	for i, last := range requests {
		references = append(references, replylink.TagOf(last.ID).Reference)
		if i > 0 && tag == replylink.OfOuting(requests[0].ID, last.ID, last.Facts.At) {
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
		own := q.sent
		q.sent += sent
		items = append(items, p.decide(m, s, q))
		q.sent = own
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
