package reply

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/privacy/neverkept"
	"settle.example/settle/marketplace/signup"
)

// Outcome is what becomes of a reply.
type Outcome string

// The outcomes.
const (
	Ready     Outcome = "ready" // to be saved
	Saved     Outcome = "saved"
	ToDecide  Outcome = "to_decide" // by the lead
	Unchanged Outcome = "unchanged"
	Ignored   Outcome = "ignored"
)

// Item is one email about one request. An email without a reference may be listed under several.
type Item struct {
	Message
	Outcome Outcome
	Reason  string // for the outcome; of a reply that can be saved, anything else that the lead should know

	About     core.ID // zero if it is not known
	IsBooking bool
	IsArrival bool // the email is from or to an arrival, and About is the arrival
	Summary   string
	Request   *notice.Notice // set while the user can record an answer
	Ticked    bool           // set it to have [Plan.Save] save the [Item.Choice] too
	Decided   bool           // set it if the lead has dealt with the email, so that saving adds no task

	First core.ID // of an outing: the request whose row also stands for this one. See [Plan.Rows]

	Support *SupportRequest // set if it came from the support page, and the lead has to find a volunteer

	question *question
	task     task
	command  command.Command
	message  arrivals.RecordMessage
	says     meaning
	theirs   bool // it is from the person who was asked

	lines, doubtful   string // that Settle did not write, and those of them that it cannot classify
	declines, isOffer bool
	contradicts       bool // they selected Accept, but their words refuse
	isThanks          bool // unless they have changed a quoted figure
	away              bool // it is an automatic reply from someone who owes an answer
	rank              rank
}

// newItem lists an email that is not an answer.
func newItem(m Message, outcome Outcome, reason string) Item {
	return Item{Message: m, Outcome: outcome, Reason: reason, lines: m.readWriting("").all()}
}

// Choice returns "accept" or "decline" if the lead can tick a doubtful reply to save it as that answer.
func (it *Item) Choice() string {
	switch {
	case it.Outcome != ToDecide || it.question == nil || it.command == nil || it.contradicts:
		return ""
	case it.declines:
		return "decline"
	}
	return "accept"
}

// SignatureOnly reports whether the only doubt about an answer is text that seems to be a signature or a courtesy.
// Whoever ticks it must first be shown [Item.Doubtful].
func (it *Item) SignatureOnly() bool { return it.rank == signed && it.Choice() != "" }

// WithNote reports whether the answer is certain, and its other words are more than a signature but show no sign of a
// condition. They may still be one, so whoever ticks it must first be shown [Item.Doubtful].
func (it *Item) WithNote() bool { return it.rank == noted && it.Choice() != "" }

// Rank orders the replies that can be read as a list and saved together, from 1 for the plainest. It is 0 for any other.
func (it *Item) Rank() int {
	if it.rank == withCondition || it.Choice() == "" {
		return 0
	}
	return int(it.rank)
}

// Answer returns "accept" or "decline", or nothing if the email is not a plain answer.
func (it *Item) Answer() string {
	return map[meaning]string{saysYes: "accept", saysNo: "decline"}[it.says]
}

// Status returns the outcome in a word or two: "Accepts" before saving, and "Accepted" afterwards.
func (it *Item) Status() string {
	if it.bounced && it.command != nil {
		return "Not delivered"
	}
	if status := map[Outcome]string{Ready: "New task", Saved: "Saved as a task"}[it.Outcome]; it.IsArrival && status != "" {
		return status
	}
	if it.Support != nil && it.Outcome == Saved {
		return "Added as a colleague"
	}
	if it.automatic && it.command != nil {
		return "May be away"
	}
	switch it.Outcome {
	case Ready:
		return map[meaning]string{saysYes: "Accepts", saysNo: "Declines"}[it.says]
	case Saved:
		return map[meaning]string{saysYes: "Accepted", saysNo: "Declined"}[it.says]
	case ToDecide:
		return "For you to decide"
	case Unchanged:
		return "Already recorded"
	}
	return "Ignored"
}

// Limits on the text that a preview shows, in characters. A reply whose doubtful lines might be cut is decided separately.
const (
	maxExcerpt  = 600
	maxDoubtful = 4000
)

// Excerpt returns the start of the words that Settle did not write, without the NHSmail footer.
func (it *Item) Excerpt() string { return it.excerpt(withoutFooter(it.lines), maxExcerpt) }

// Doubtful returns the lines that stop the email from being a plain answer.
func (it *Item) Doubtful() string { return it.excerpt(it.doubtful, maxDoubtful) }

// Text returns all the words that Settle did not write.
func (it *Item) Text() string { return it.excerpt(it.lines, 4*len(it.Body)) }

// picture is what Outlook writes in place of a logo.
var picture = regexp.MustCompile(`\[cid:[^\]\s]*\]`)

// quotable returns part of an email without the details that Settle never keeps. Anything that is saved must pass through it.
func (it *Item) quotable(part string) string {
	return neverkept.RemoveFrom(it.Subject+"\n"+withoutFooter(startOf(it.lines, 0)), part)
}

// startOf returns more than enough of a text for an excerpt, so that the rest of a long email is not searched for nothing.
func startOf(text string, excerpt int) string {
	const spare = 8 << 10
	if len(text) <= 4*excerpt+spare {
		return text
	}
	return strings.ToValidUTF8(text[:4*excerpt+spare], "")
}

func (it *Item) excerpt(text string, most int) string {
	text = picture.ReplaceAllString(it.quotable(startOf(text, most)), "(picture)")
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return strings.Trim(line, "_-*= ") == "" })
	return oneLine(strings.Join(lines, " / "), most)
}

// Plan is what importing some emails would do, or has done.
type Plan struct {
	Items []Item
	mail  Mail
}

type planner struct {
	ctx     context.Context
	store   Store
	now     core.Instant
	known   map[string][]*question  // by reference
	outings map[notice.Tag][]string // the references that an outing's tag covers
	senders map[string]sender       // by address and by name; nil until they are needed
	former  map[string]sender       // by an address that has since been corrected; nil until there is a bounce
	notices []notice.Notice         // read with the senders
	user    string                  // whose name a host may thank; read with the senders
	rent    map[rentMonth][]thanks.RentEmail
	open    []openRecord // those of arrivals are read with the senders

	hasColleagues bool // in open
}

// Preview decides each email, and saves nothing.
func Preview(ctx context.Context, store Store, mail Mail) (*Plan, error) {
	p := planner{ctx: ctx, store: store, known: map[string][]*question{}, rent: map[rentMonth][]thanks.RentEmail{}}
	err := store.WithView(ctx, func(v command.View) error {
		if roles := v.Actor().Roles; !roles.Has(core.RoleLead) && !roles.Has(core.RoleCoordinator) {
			return core.Errorf(core.NotAllowed, "Only a lead or coordinator can import replies. Ask one of them.")
		}
		p.now = core.InstantOf(v.Now())
		return nil
	})
	if err != nil {
		return nil, err
	}
	mail = mail.withoutRepeats()
	plan := &Plan{mail: mail}
	references := make([][]string, len(mail.Messages))
	for i := range mail.Messages {
		if references[i], err = p.referencesOf(&mail.Messages[i]); err != nil {
			return nil, err
		}
	}
	if err := p.readQuestions(slices.Concat(references...)); err != nil {
		return nil, err
	}
	if err := p.readOutings(mail.Messages); err != nil {
		return nil, err
	}
	for i, m := range mail.Messages {
		items, err := p.itemsOf(m, references[i])
		if err != nil {
			return nil, err
		}
		plan.Items = append(plan.Items, items...)
	}
	reconcile(plan.Items)
	ignoreAnsweredAbsences(plan.Items)
	reconcileMessages(plan.Items)
	defer plan.groupOutings()
	return plan, store.WithView(ctx, plan.tryCommands)
}

func (p *planner) itemsOf(m Message, references []string) (items []Item, err error) {
	s := readSubject(m.Subject)
	m.Source, m.Subject = oneLine(m.Source, maxShown), oneLine(m.Subject, maxShown)
	m.Name, m.Address = oneLine(m.Name, maxShown), oneLine(m.Address, maxShown)
	if m.bounced = m.bounced || s.bounced; (m.automatic || s.automatic) && !m.bounced {
		it, err := p.automatic(m, s)
		return []Item{it}, err
	}
	if link, ok := s.guestLink(); ok && !m.bounced {
		it, err := p.fromArrival(m, s, link)
		return []Item{it}, err
	}
	if link, ok := s.supportLink(); ok && !m.bounced {
		it, err := p.fromSupportPage(m, s, link)
		return []Item{it}, err
	}
	if group := p.outings[s.tag]; group != nil {
		items, references = p.decideOuting(m, s, group), nil
	}
	each, err := p.decideEach(m, s, references)
	items = append(items, each...)
	switch {
	case err != nil:
		return nil, err
	case m.bounced:
		return p.bounces(m, items)
	case s.tag.Reference == "" && signup.IsEmail(m.Body):
		return append(items, offer(m)), nil
	case items != nil:
		return items, nil
	}
	it, err := p.unasked(m, s, references != nil)
	return []Item{it}, err
}

// decideEach lists an email under each record that it refers to. They share one task.
func (p *planner) decideEach(m Message, s subject, references []string) (items []Item, _ error) {
	var asked []*question
	var bookings []core.ID
	var sent strings.Builder
	for _, reference := range references {
		if all := p.known[reference]; len(all) > 0 {
			asked = append(asked, choose(all, s))
			sent.WriteString(all[0].sent)
			if all[0].booking {
				bookings = append(bookings, all[0].about)
			}
		}
	}
	for _, q := range asked {
		it := p.decide(m, s, q, sent.String())
		it.task.bookings = &bookings
		if err := p.checkFigures(&it, s, sent.String()); err != nil {
			return nil, err
		}
		items = append(items, it)
	}
	return items, nil
}

const unknownReference = "Settle cannot find a request with this reference. " +
	"Check that this computer is up to date, then import the reply again."

// referencesOf returns the reference in the subject, or those that the email quotes, or those of the sender's open requests.
func (p *planner) referencesOf(m *Message) (all []string, _ error) {
	if reference := readSubject(m.Subject).tag.Reference; reference != "" {
		return []string{reference}, nil
	} else if all = quotedReferences(m.Body); all != nil {
		return all, nil
	}
	err := p.readSenders()
	who, _ := p.senderOf(m)
	for _, n := range notice.CallSheet(who.notices) {
		if n.NeedsAnswer() && m.isFrom(n.Name, n.Email) && len(all) < maxQuoted {
			all = append(all, n.ID.String()[:10])
		}
	}
	return all, err
}

// tryCommands finds the answers that Settle would refuse, so that the preview does not promise them.
func (p *Plan) tryCommands(v command.View) error {
	for i := range p.Items {
		if it := &p.Items[i]; it.Outcome == Ready || it.Choice() != "" {
			if _, err := it.command.Decide(v); err != nil && !it.refusedBy(err) {
				return err
			}
		}
		if err := p.Items[i].planTask(v); err != nil {
			return err
		}
	}
	return nil
}

func isRuleRefusal(err error) bool {
	return slices.Contains([]core.Code{
		core.Invalid, core.NotFound, core.Refused, core.NotAllowed, core.NotFree,
		core.OverCap, core.Changed,
	}, core.CodeOf(err))
}

// refusedBy leaves the reply to the lead if a rule refused it. It returns false for any other error.
func (it *Item) refusedBy(err error) bool {
	if !isRuleRefusal(err) {
		return false
	}
	it.Outcome, it.Reason = ToDecide, core.Sentence(err)
	if core.CodeOf(err) == core.Invalid && it.Request != nil && it.Request.AsksDriver() {
		it.command = nil
		it.Reason = "The phone number recorded for this driver is not valid. Record their answer with the right number."
	} else {
		it.Request, it.command = nil, nil // the same answer by hand would be refused too
	}
	return true
}

// Save saves the replies that were ready or ticked in this preview and still are. Each is saved separately, because one answer
// can take the nights or the place that another needs. Undecided news becomes a task. It returns the result, even after an error.
func (p *Plan) Save(ctx context.Context, store Store) (*Plan, error) {
	return p.SaveWithProgress(ctx, store, func(int, int) {})
}

// SaveWithProgress is like [Plan.Save], and reports how many of the emails it has been through.
func (p *Plan) SaveWithProgress(ctx context.Context, store Store, progress func(done, total int)) (*Plan, error) {
	fresh, err := Preview(ctx, store, p.mail)
	if err != nil {
		return p, err
	}
	defer fresh.groupOutings()
	// A command is only saved for the email, and with the doubts, that the lead was shown.
	key := func(it *Item) string {
		return fmt.Sprintf("%s %s %s %#v", it.Source, it.Outcome, it.Reason, it.command)
	}
	wanted, decided := map[string]bool{}, map[Message]bool{}
	for i := range p.Items {
		decided[p.Items[i].Message] = p.Items[i].Decided
		if it := &p.Items[i]; it.Outcome == Ready || it.Ticked && it.Choice() != "" {
			wanted[key(it)] = true
		}
	}
	for i := range fresh.Items {
		progress(i, len(fresh.Items))
		it := &fresh.Items[i]
		if !wanted[key(it)] {
			continue
		}
		if _, err := store.Do(ctx, it.command); err == nil {
			if it.Choice() != "" {
				it.says, it.Reason = map[bool]meaning{false: saysYes, true: saysNo}[it.declines], ""
			}
			it.Outcome, it.Request = Saved, nil
		} else if !it.refusedBy(err) {
			return fresh, err
		}
	}
	for i := 0; i < len(fresh.Items) && err == nil; i++ {
		it := &fresh.Items[i]
		it.Decided = decided[it.Message]
		err = it.saveTask(ctx, store)
	}
	return fresh, err
}

// SaveAnyway saves the doubtful messages from arrivals that have a source. It fails if there are none.
func (p *Plan) SaveAnyway(ctx context.Context, store Store, source string) error {
	found := false
	for i := range p.Items {
		it := &p.Items[i]
		if command := it.SaveAnyway(); it.Source == source && command != nil {
			if _, err := store.Do(ctx, command); err != nil {
				return err
			}
			it.Outcome, it.Reason = Saved, ""
		}
		found = found || it.Source == source && it.IsArrival
	}
	if !found {
		return core.Errorf(core.Invalid, "There is no message from an arrival in “%s”. Use the name that the import shows.", source)
	}
	return nil
}

// Problems returns a sentence for each file or row that could not be read.
func (p *Plan) Problems() []string { return p.mail.Problems }

// Count returns how many replies have an outcome.
func (p *Plan) Count(o Outcome) (n int) {
	for i := range p.Items {
		if p.Items[i].Outcome == o {
			n++
		}
	}
	return n
}

// HidesText reports whether any answer that counts comes from a row without the email's text.
func (p *Plan) HidesText() bool {
	return slices.ContainsFunc(p.Items, func(it Item) bool { return it.unseen && (it.Outcome == Ready || it.Outcome == Saved) })
}

// HiddenText is the warning to show if [Plan.HidesText] is true.
const HiddenText = "Copied rows only show the subject of each email, so they can hide a condition such as “but not in May”. " +
	"Check your inbox for anyone who also wrote a message, or import the saved emails instead."

// String returns "12 replies ready to save, 2 for you to decide, 1 already recorded."
func (p *Plan) String() string {
	var parts []string
	for _, o := range []struct {
		Outcome
		words string
	}{{Saved, "saved"}, {Ready, "ready to save"}, {ToDecide, "for you to decide"}, {Unchanged, "already recorded"}, {Ignored, "ignored"}} {
		if n := p.Count(o.Outcome); n > 0 && parts == nil {
			parts = append(parts, plural.Count(n, "reply", "replies")+" "+o.words)
		} else if n > 0 {
			parts = append(parts, plural.Number(n)+" "+o.words)
		}
	}
	if parts == nil {
		return "No replies were found."
	}
	return strings.Join(parts, ", ") + "."
}

// WriteUndecided writes the replies that are left for the lead as CSV. Its headings are not ones that can be imported,
// because it lacks some of what made them doubtful.
func (p *Plan) WriteUndecided(w io.Writer) error {
	out := written.NewCSV(w, written.CSVForm{Mark: true, CRLF: true})
	out.Row([]string{"Where", "Who wrote", "Email subject", "What they wrote", "Request", "Reason"})
	for i := range p.Items {
		if it := &p.Items[i]; it.Outcome == ToDecide {
			out.Text([]string{it.Source, it.Sender(), it.quotable(it.Subject), it.Excerpt(), it.Summary, it.Reason})
		}
	}
	return out.Close()
}
