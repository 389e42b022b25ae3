package reply

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// SupportRequest is an email from the support page. Anyone can send one, so it is never saved with the replies. As a
// command it records the wish, and first adds the colleague if they have no record.
type SupportRequest struct {
	Kind    core.OfferKind
	Person  core.ID                  // the sender's open record, if they have one
	Details arrivals.RecordColleague // as far as the email gives them
}

// Decide implements [command.Command].
func (c SupportRequest) Decide(v command.View) ([]core.Draft, error) {
	if !c.Person.IsZero() {
		return waiting.Want{Arrival: c.Person, Kind: c.Kind}.Decide(v)
	}
	wish := waiting.Want{Arrival: core.SubjectOf(v.Next(0)), Kind: c.Kind}
	return command.Batch{Commands: []command.Command{c.Details, wish}}.Decide(v)
}

// openRecord is an arrival or colleague who can be given a volunteer.
type openRecord struct {
	id          core.ID
	name, email string
	isArrival   bool
}

// supportLink returns the link on the support page that the subject came from.
func (s subject) supportLink() (notice.GuestLink, bool) {
	i := slices.IndexFunc(notice.SupportLinks, func(l notice.GuestLink) bool { return strings.Contains(s.words, written.Fold(l.Subject)) })
	if i < 0 || s.tag.Reference != "" {
		return notice.GuestLink{}, false
	}
	return notice.SupportLinks[i], true
}

func (p *planner) fromSupportPage(m Message, s subject, link notice.GuestLink) (Item, error) {
	if s.replied {
		return p.aboutSupportRequest(m, s)
	}
	it := newItem(m, ToDecide, "")
	kind, _ := link.Topic.Help()
	name := cmp.Or(it.answerTo(notice.SupportNamePrompt), oneLine(organisation.ReplaceAllString(m.Name, ""), core.MaxName))
	if err := p.readOpenRecords(); err != nil {
		return it, err
	}
	known, isKnown := p.recordOf(m.Address, name)
	if known.isArrival { // in their first year it is a task, like a request from their guide
		task, err := p.aboutGuest(m, s, link, known.id)
		if err != nil || task.command != nil || task.Outcome == Unchanged {
			return task, err
		}
	}
	it.Support = &SupportRequest{Kind: kind, Person: known.id}
	who := &it.Support.Details.Personal
	who.Given, who.Family = written.Person(name)
	who.Phone = it.answerTo(notice.SupportPhonePrompt)
	who.Email, _ = members.CheckEmail(m.Address) // a copied row may have none
	it.Summary = cmp.Or(known.name, strings.TrimSpace(who.Given+" "+who.Family), "Someone") + " has " + link.Topic.Label() + "."
	it.lines = strings.Join(slices.DeleteFunc(strings.Split(it.lines, "\n"), link.IsPrompt), "\n")
	if !isKnown {
		it.Reason = p.beforeAdding(name)
		return it, nil
	}
	covered, err := match.Read(p.ctx, p.store, match.Covered, match.Need{Arrival: known.id, Kind: kind})
	switch {
	case err != nil && it.refusedBy(err):
		it.Support, err = nil, nil
	case covered != "":
		it.Outcome, it.Reason, it.Support = Unchanged, covered+".", nil
	default:
		it.Reason = "They already have a record with this email address. " + waiting.AnswerThem
	}
	return it, err
}

// aboutSupportRequest deals with a reply or a forwarded request, whose sender may not be the person who asked.
func (p *planner) aboutSupportRequest(m Message, s subject) (Item, error) {
	it, err := p.unasked(m, s, false)
	if it.Outcome == Ignored {
		it.Outcome = ToDecide
		it.Reason = "This email forwards or replies to a request from the support page. Read it in your mailbox, and import the original request."
	}
	return it, err
}

// answerTo returns what the sender typed after a prompt.
func (it *Item) answerTo(prompt string) string {
	for line := range strings.Lines(notice.OneQuestionALine(it.lines)) {
		if answer, found := strings.CutPrefix(line, prompt); found {
			return oneLine(it.quotable(answer), core.MaxName)
		}
	}
	return ""
}

func (p *planner) readOpenRecords() error {
	if err := p.readSenders(); err != nil || p.hasColleagues {
		return err
	}
	colleagues, err := match.Read(p.ctx, p.store, match.Colleagues, "")
	for _, c := range colleagues {
		p.open = append(p.open, openRecord{id: c.Colleague, name: c.Name, email: c.Personal.Email})
	}
	p.hasColleagues = true
	return err
}

// recordOf never goes by the name alone, which anyone can type. It only chooses between people who share an address.
func (p *planner) recordOf(address, name string) (openRecord, bool) {
	var found []openRecord
	for _, r := range p.open {
		if address != "" && strings.EqualFold(address, strings.TrimSpace(r.email)) {
			found = append(found, r)
		}
	}
	if len(found) > 1 {
		found = slices.DeleteFunc(found, func(r openRecord) bool { return !sameName(name, r.name) })
	}
	if len(found) == 0 {
		return openRecord{}, false
	}
	return found[0], true
}

func (p *planner) beforeAdding(name string) string {
	const check = "Anyone can use the support page, so check that they work for your trust before you add them."
	if slices.ContainsFunc(p.open, func(r openRecord) bool { return sameName(name, r.name) }) {
		return check + " Someone with this name already has a record, without this email address. If it is them, add the address to that record instead."
	}
	return check
}

// AddColleague adds the sender of the request from the support page that has a source. It fails if there is none.
func (p *Plan) AddColleague(ctx context.Context, store Store, source string) error {
	i := slices.IndexFunc(p.Items, func(it Item) bool { return it.Source == source && it.Support != nil })
	if i < 0 {
		return core.Errorf(core.Invalid, "There is no request from a colleague to add in “%s”. Use the name that the import shows.", source)
	}
	it := &p.Items[i]
	receipt, err := store.Do(ctx, *it.Support)
	if err != nil {
		return err
	}
	if it.Support.Person.IsZero() {
		it.Support.Person = receipt.Subjects[0]
	}
	it.Outcome, it.Reason = Saved, waiting.AnswerThem
	address := it.Support.Details.Personal.Email
	for _, other := range p.Items { // so that a second request does not add them again
		if r := other.Support; r != nil && r.Person.IsZero() && address != "" && strings.EqualFold(r.Details.Personal.Email, address) {
			r.Person = it.Support.Person
		}
	}
	return nil
}
