package reply

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup"
)

// sender is someone whose address or name the user can read.
type sender struct {
	name     string
	person   core.ID
	arrivals []core.ID       // all that have this address or name
	helps    bool            // as a host or volunteer
	notices  []notice.Notice // the current ones
	isFormer bool            // those went to an address that has since been corrected
}

// with adds someone who has the same address or name.
func (s sender) with(other sender) sender {
	return sender{
		cmp.Or(s.name, other.name), cmp.Or(s.person, other.person), slices.Concat(s.arrivals, other.arrivals),
		s.helps || other.helps, append(s.notices, other.notices...), s.isFormer || other.isFormer,
	}
}

// readSenders lists everyone by address and by name. It is only needed for an email that no reference explains.
func (p *planner) readSenders() error {
	if p.senders != nil {
		return nil
	}
	p.senders = map[string]sender{}
	add := func(address string, who sender) {
		for _, key := range []string{strings.ToLower(strings.TrimSpace(address)), nameKey(who.name)} {
			if key != "" {
				p.senders[key] = p.senders[key].with(who)
			}
		}
	}
	notices, err := p.store.Notices(p.ctx, core.ID{})
	p.notices = notices
	for i, n := range notices {
		add(n.Email, sender{name: n.Name, person: n.Person, notices: notices[i : i+1]})
	}
	arrivals, arrivalsErr := p.store.Arrivals(p.ctx, guests.ArrivalFilter{Closed: true})
	for _, a := range arrivals {
		who := sender{name: a.Name, arrivals: []core.ID{a.Arrival}}
		if !a.JoinedTo.IsZero() {
			who.arrivals = nil
		} else if !a.Closed {
			p.open = append(p.open, openRecord{id: a.Arrival, name: a.Name, email: a.Personal.Email, isArrival: true})
		}
		add(a.Personal.Email, who)
	}
	rooms, roomsErr := p.store.Rooms(p.ctx, rooms.RoomFilter{})
	for _, r := range rooms {
		add(r.Email, sender{})
	}
	if err := cmp.Or(err, arrivalsErr, roomsErr); err != nil {
		return err
	}
	return p.store.WithView(p.ctx, func(v command.View) error {
		for id, person := range v.System().Persons {
			text, textErr := v.Text(person.Name)
			contact, err := members.ContactOf(v, id)
			if err := cmp.Or(textErr, err); err != nil {
				return err
			}
			if id == v.Actor().Person {
				p.user = text[core.FieldName]
			}
			add(contact.Email, sender{name: text[core.FieldName], person: id, helps: person.Roles.Has(core.RoleHost | core.RoleVolunteer)})
		}
		return nil
	})
}

// senderOf also goes by name, because people write from addresses that are not recorded.
func (p *planner) senderOf(m *Message) (sender, bool) {
	who, known := p.senders[strings.ToLower(m.Address)]
	if !known {
		who, known = p.senders[nameKey(m.Name)]
	}
	return who, known
}

var anyAddress = regexp.MustCompile(`\w[\w.+'-]*@[\w.-]*\w`)

// mentioned returns the known people whose addresses are in a text.
func (p *planner) mentioned(text string) (all []sender) {
	seen := map[string]bool{}
	for _, address := range anyAddress.FindAllString(strings.ToLower(text), -1) {
		who, known := p.senders[address]
		if !known {
			who, known = p.former[address]
		}
		if known && !seen[address] && len(all) < maxQuoted {
			who.name = cmp.Or(who.name, address)
			seen[address], all = true, append(all, who)
		}
	}
	return all
}

// guestAmong returns the only record, or the only open one of someone who has come back. Otherwise it is zero.
func (p *planner) guestAmong(arrivals []core.ID) core.ID {
	if len(arrivals) > 1 {
		arrivals = slices.DeleteFunc(slices.Clone(arrivals), func(id core.ID) bool {
			return !slices.ContainsFunc(p.open, func(r openRecord) bool { return r.id == id })
		})
	}
	if len(arrivals) != 1 {
		return core.ID{}
	}
	return arrivals[0]
}

// unasked deals with an email that answers no request.
func (p *planner) unasked(m Message, s subject, hasReference bool) (Item, error) {
	it, err := newItem(m, ToDecide, ""), p.readSenders()
	who, known := p.senderOf(&m)
	switch guest := p.guestAmong(who.arrivals); {
	case err != nil:
	case !guest.IsZero():
		return p.aboutGuest(m, s, notice.GuestLink{Topic: arrivals.MessageOther}, guest)
	case hasReference:
		it.Reason = unknownReference
	case known:
		it.Reason = "This email seems to be from " + cmp.Or(who.name, "a host") + ", and does not answer a request. " +
			"Read it and reply from your mailbox."
		it.nameAgreements(who)
		if who.helps {
			err = p.checkNews(&it, s, who)
		}
	case m.unsorted:
		it.Reason = "Settle cannot tell who sent the first rows. Copy them again with the From and Subject headings."
	case s.forwarded && p.mentioned(m.Body) != nil:
		it.Reason = "This forwarded email mentions " + p.mentioned(m.Body)[0].name + ". Read it in your mailbox."
	default:
		it.Outcome, it.Reason = Ignored, "This email has no reference from Settle, and Settle does not know the sender."
	}
	return it, err
}

// checkNews only reads the figures of a quotation, because Settle cannot tell what was sent. An "OK" may answer a question in it.
func (p *planner) checkNews(it *Item, s subject, who sender) error {
	own, quoted := it.divide()
	sent, err := p.paymentEmail(s, who.person)
	r := read(own, p.user, who.name)
	answers := strings.Contains(it.Subject+it.Body, "?") && r.isNews(s, saysNothing, false)
	isHidden := it.unseen || it.partial || typed(own) == nil && quoted != nil
	keepsSubject := s.replied && it.quotesSubject(s) || s.isHarmless("", who.name, p.user)
	if changedLines(quoted, sent) != nil {
		it.task.advice = figuresDiffer
	}
	if answers || isHidden || !keepsSubject || it.task.advice != "" || !(writing{own: own}).isOnlyThanks(p.user+" "+leadIn(it.Body), who.name) {
		it.task.sender = who.person
	}
	return err
}

// quotesSubject reports whether the email that is being answered had the same subject.
func (m *Message) quotesSubject(s subject) bool {
	found := quotedSubject.FindStringSubmatch(m.Body)
	return found != nil && letters(readSubject(found[1]).text) == letters(s.text)
}

var quotedSubject = regexp.MustCompile(`(?im)^[>* ]*subject:\*?(.*)`)

const isAutomatic = "This is an automatic email, such as an out-of-office reply."

// automatic ignores an automatic email, unless a guest is relying on its sender or waiting for their answer.
func (p *planner) automatic(m Message, s subject) (Item, error) {
	it, err := newItem(m, Ignored, isAutomatic), p.readSenders()
	who, _ := p.senderOf(&m)
	asked := slices.IndexFunc(who.notices, func(n notice.Notice) bool { return n.Current && n.NeedsAnswer() })
	switch {
	case s.receipt:
	case it.nameAgreements(who):
		it.Outcome, it.automatic = ToDecide, true
		it.Reason = "This is an automatic reply, so " + who.name + " may not have read your email. Phone them to check that they can still help."
		if n := who.notices[0]; m.isFrom(n.Name, n.Email) {
			p.untell(&it, who)
		}
	case asked >= 0:
		n := &who.notices[asked]
		it.away = true
		it.Outcome, it.About, it.IsBooking, it.Summary = ToDecide, n.ID, !n.Room.IsZero(), n.Summary()
		it.Reason = "This is an automatic reply, so " + who.name + " may not answer in time. Phone them, or ask someone else."
	}
	return it, err
}

// ignoreAnsweredAbsences spares the lead a call to someone who is away, but has answered all the same.
func ignoreAnsweredAbsences(items []Item) {
	answered := map[core.ID]bool{}
	for i := range items {
		if items[i].theirs {
			answered[items[i].About] = true
		}
	}
	for i := range items {
		if it := &items[i]; it.away && answered[it.About] {
			it.Outcome, it.Reason = Ignored, isAutomatic
		}
	}
}

// nameAgreements adds the sender's confirmed bookings and pairings, and reports whether there are any.
func (it *Item) nameAgreements(who sender) bool {
	seen := map[core.ID]bool{}
	for _, n := range who.notices {
		if n.Stage == notice.Confirmed && n.Current && !seen[n.ID] {
			seen[n.ID], it.Summary = true, strings.TrimSpace(it.Summary+" "+n.Summary())
			it.About, it.IsBooking = n.ID, !n.Room.IsZero()
		}
	}
	return len(seen) > 0
}

// untell makes saving the item record that news did not reach someone. It is false if none was emailed.
func (p *planner) untell(it *Item, who sender) bool {
	sent := p.now
	if !it.sent.IsZero() {
		sent = core.InstantOf(it.sent)
	}
	untold := notice.Bounced(who.notices, who.person, sent)
	for i := 0; i < len(untold) && who.isFormer; i++ {
		untold[i].Address = core.Ref{} // their present address has not failed
	}
	if len(untold) > 0 {
		it.Outcome, it.command = Ready, untold
		it.Summary = cmp.Or(it.Summary, who.name+" has not had the latest news.")
		it.Reason += " Saving this puts them on the Requests page."
	}
	return len(untold) > 0
}

func undelivered(what, who string) string {
	return what + " has not been delivered to " + who + ". Phone them, and check their email address."
}

// offer is never saved with the replies, because anyone can write one.
func offer(m Message) Item {
	it := newItem(m, ToDecide, "This is an offer of a room or help. Check it before you add it.")
	_, err := signup.ReadOffers(m.Body)
	if it.isOffer = err == nil; err != nil {
		it.Reason = core.Sentence(err)
	}
	return it
}

// OfferFiles returns the paths of the files that [Plan.Offers] came from, which may have photos.
func (p *Plan) OfferFiles() (paths []string) {
	for i := range p.Items {
		if it := &p.Items[i]; it.isOffer && it.path != "" {
			paths = append(paths, it.path)
		}
	}
	return slices.Compact(paths)
}

// Offers returns the text of the emails that offer a room or help, for package intake. It is empty if there are none.
func (p *Plan) Offers() string {
	var texts []string
	for i := range p.Items {
		if p.Items[i].isOffer {
			texts = append(texts, p.Items[i].AsOffer())
		}
	}
	return strings.Join(texts, "\n")
}

// AsOffer returns the text and sender for package intake. Several can be joined with line breaks.
func (m *Message) AsOffer() string { return mailfile.Closed(m.Body, m.Address) }
