package safety

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Going is how a stay is going. Empty means that it was not asked.
type Going string

// The answers.
const (
	GoingWell  Going = "well"
	GoingOK    Going = "ok"
	GoingBadly Going = "badly"
)

// Label returns the answer as people read it.
func (g Going) Label() string {
	return map[Going]string{GoingWell: "Well", GoingOK: "OK", GoingBadly: "Badly"}[g]
}

// Answers are the three questions that guests and hosts are asked. As a command, it records them. "I do not feel safe"
// opens a safety incident.
type Answers struct {
	Booking core.ID
	From    core.Side
	Guest   core.ID // needed for a guest's answers about a shared room
	Safe    core.Wish
	Going   Going
	Again   core.Wish
}

// Decide implements [command.Command].
func (c Answers) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		r, b, err := d.booking(c.Booking)
		if err != nil {
			return err
		}
		var unnamed error
		c.Guest, unnamed = whichGuest(b, c.Guest)
		if err := cmp.Or(c.check(b), d.mayAnswer(r, b, c.From)); err != nil {
			return err
		}
		if b.ConfirmedAt.IsZero() && b.ArrivedOn.IsZero() && c.Safe != core.WishNo {
			return core.Errorf(core.Refused, "These questions are about a stay, and this booking has not been "+
				"confirmed. Ask them after the guest has moved in.")
		}
		m := d.matterOfBooking(r, b, otherSide(c.From))
		if len(d.readersFor(m.org, m.hidden)) == 0 && c.Safe != core.WishNo { // a safety report is always saved
			return core.Errorf(core.Refused, "These answers have not been saved, because every lead and coordinator "+
				"who would get them is involved. %s", d.guardianAdvice(&m))
		}
		if unnamed != nil && c.From == core.SideGuest {
			if c.Safe != core.WishNo {
				return unnamed
			}
			d.raise(m, "", "One of the guests said that they do not feel safe there.") // this must not wait for a name
			return nil
		}
		d.addAnswers(&m, fields{
			fieldAct: actAnswers, fieldFrom: digits(c.From), fieldGuests: idLines(c.Guest),
			fieldSafe: digits(c.Safe), fieldGoing: string(c.Going), fieldAgain: digits(c.Again),
		})
		switch {
		case c.Safe != core.WishNo:
		case c.From == core.SideHost:
			d.raise(m, "", "The host said that they do not feel safe.")
		case len(b.Facts.People) > 1:
			d.raise(m, "", d.guestNames(ids(c.Guest))+" said that they do not feel safe there.")
		default:
			d.raise(m, "", "The guest said that they do not feel safe there.")
		}
		return nil
	})
}

// whichGuest returns the guest who was named, or else the first. The error says that this would be a guess.
func whichGuest(b *core.Booking, named core.ID) (_ core.ID, err error) {
	if named.IsZero() && len(b.Guests()) > 1 {
		err = core.Errorf(core.Refused, "This room is shared. Select the guest who answered (in settlectl, use --guest).")
	}
	return cmp.Or(named, b.Guests()[0]), err
}

func (c Answers) check(b *core.Booking) error {
	invalid := func(field, sentence string) error {
		return core.Errorf(core.Invalid, "%s", sentence).On(field)
	}
	switch {
	case c.From != core.SideHost && c.From != core.SideGuest:
		return invalid("from", "Select whether the answers are from the guest or the host.")
	case !slices.Contains(b.Facts.People, c.Guest):
		return invalid("guest", "Select a guest who is in this booking.")
	case c.Safe != core.WishYes && c.Safe != core.WishNo:
		return invalid("safe", "Select “Yes” or “No” for the question about feeling safe.")
	case c.Going != "" && c.Going.Label() == "":
		return invalid("going", "Select whether the stay is going well, OK or badly.")
	case c.Again > core.WishNo:
		return invalid("again", "Select “Yes” or “No” for the question about doing it again.")
	}
	return nil
}

// mayAnswer checks that the actor may record what one side says.
func (d *desk) mayAnswer(r *core.Room, b *core.Booking, from core.Side) error {
	isHost, org := r.HostPerson() == d.me.Person, d.guestOrg(b.Facts.GuestOrg, b.Facts.People[0])
	switch {
	case from == core.SideHost && (isHost || d.actsFor(d.me, r.Facts.HostOrg)):
	case isHost:
		return core.Errorf(core.NotAllowed, "You cannot record what your own guest says. "+
			"Ask another lead or a coordinator to speak to them.")
	case !d.actsFor(d.me, org) && d.supports(b.Facts.People...):
		return core.Errorf(core.NotAllowed, "Only a lead or a coordinator can record these answers. "+
			"If you are worried about this stay, report a problem instead (in settlectl, use incident add).")
	case !d.actsFor(d.me, org):
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can record this.", command.OrgLabel(org))
	}
	return nil
}

func (d *desk) addAnswers(m *matter, content fields) {
	content[fieldHidden] = idLines(m.hidden...)
	d.add(&thread{id: m.booking, topic: core.NoteAnswers, org: m.org}, d.keptUntil(m.org), m.hidden, content)
}

// RecordChoice records what a guest said after seeing a room. The host never sees it.
type RecordChoice struct {
	Booking core.ID
	Agreed  bool // otherwise they would like another room
}

// Decide implements [command.Command].
func (c RecordChoice) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		r, b, err := d.booking(c.Booking)
		if err != nil {
			return err
		}
		if err := d.mayAnswer(r, b, core.SideGuest); err != nil {
			return err
		}
		choice := core.WishNo
		if c.Agreed {
			choice = core.WishYes
		}
		if m := d.matterOfBooking(r, b, core.SideHost); choice != d.feedback(r, b).Choice {
			d.addAnswers(&m, fields{fieldAct: actChoice, fieldFrom: digits(core.SideGuest), fieldAgain: digits(choice)})
		}
		return nil
	})
}

// GivenAnswers is one set of answers.
type GivenAnswers struct {
	Answers
	At         core.Instant
	RecordedBy string
	Misfiled   bool // they, or the incident that they opened, were filed by mistake, so they do not count
}

// Words gives the answers in short sentences, after any correction.
func (a GivenAnswers) Words() string {
	if a.Misfiled {
		return "Recorded here by mistake: " + a.Answers.Words()
	}
	return a.Answers.Words()
}

// Words gives the answers in short sentences.
func (c Answers) Words() string {
	return strings.Join(with(nil,
		map[core.Wish]string{core.WishYes: "Felt safe.", core.WishNo: "Did not feel safe."}[c.Safe],
		map[Going]string{GoingWell: "Going well.", GoingOK: "Going OK.", GoingBadly: "Going badly."}[c.Going],
		map[core.Wish]string{core.WishYes: "Would do it again.", core.WishNo: "Would not do it again."}[c.Again],
	), " ")
}

// Feedback is what has been said about a booking, as far as the actor may read it. A host reads only what they entered.
type Feedback struct {
	Given []GivenAnswers // oldest first

	Choice core.Wish // after seeing the room: yes is agreed, and no is that they would like another
	Chosen core.Instant

	ForGuest, ForHost bool // whose answers the actor may record

	complaints map[core.ID]core.ID // by speaker, the event of their last unhappy answers
	followedUp []core.ID
	sources    []answersSource // of each of Given
}

// FeedbackOn returns what has been said about a booking.
func FeedbackOn(v command.View, booking core.ID) (Feedback, error) {
	return withDesk(v, func(d *desk) (Feedback, error) {
		r, b, err := d.booking(booking)
		if err != nil {
			return Feedback{}, err
		}
		f := d.feedback(r, b)
		f.ForGuest, f.ForHost = d.mayAnswer(r, b, core.SideGuest) == nil, d.mayAnswer(r, b, core.SideHost) == nil
		return f, nil
	})
}

// LastAnswered returns when each guest of some bookings last answered the 3 questions, as far as the actor may read.
func LastAnswered(v command.View, bookings []core.ID) (map[core.ID]core.Instant, error) {
	return withDesk(v, func(d *desk) (map[core.ID]core.Instant, error) {
		last := map[core.ID]core.Instant{}
		for _, booking := range bookings {
			r, b, err := d.booking(booking)
			if !d.found(err) {
				continue
			}
			for _, a := range d.feedback(r, b).Given {
				if a.From == core.SideGuest && !a.Misfiled {
					last[a.Guest] = max(last[a.Guest], a.At)
				}
			}
		}
		return last, nil
	})
}

// GuestsSaid returns what earlier guests said about a room, the latest first.
func GuestsSaid(v command.View, room core.ID) ([]GivenAnswers, error) {
	return withDesk(v, func(d *desk) (all []GivenAnswers, _ error) {
		r, err := d.Room(room)
		if err != nil {
			return nil, err
		}
		for _, b := range r.Bookings {
			all = append(all, slices.DeleteFunc(d.feedback(r, b).Given, func(a GivenAnswers) bool { return a.From != core.SideGuest || a.Misfiled })...)
		}
		slices.SortStableFunc(all, func(a, b GivenAnswers) int { return cmp.Compare(b.At, a.At) })
		return all, nil
	})
}

func (d *desk) feedback(r *core.Room, b *core.Booking) (f Feedback) {
	f.complaints = map[core.ID]core.ID{}
	for _, t := range d.threads(core.NoteAnswers, b.ID) {
		for _, e := range d.opened(t) {
			if !d.isGenuineAnswer(r, t, e) || !d.maySeeAnswer(r, t, e) {
				continue
			}
			switch e.fields[fieldAct] {
			case actChoice:
				f.Choice, f.Chosen = core.Wish(e.number(fieldAgain)), e.clock.Instant()
			case actFollowUp:
				f.followedUp = append(f.followedUp, e.fields.id(fieldText))
			case actAnswers:
				said, misfiled := answersIn(b.ID, e), d.isMarkedMisfiled(t, e)
				if said.needFollowingUp() && !misfiled {
					f.complaints[said.speaker()] = e.id
				}
				f.Given = append(f.Given, GivenAnswers{said, e.clock.Instant(), d.personName(e.by), misfiled || d.isMisfiled(said, e)})
				f.sources = append(f.sources, answersSource{e.id, t.org})
			}
		}
	}
	return f
}

// isGenuineAnswer reports whether its author may speak for that side. A host never speaks for her guest, even if she is a lead.
func (d *desk) isGenuineAnswer(r *core.Room, t *thread, e *event) bool {
	author := d.authorOf(e.entries[0])
	isByHost := author.Person == r.HostPerson()
	isHostsSide := core.Side(e.number(fieldFrom)) == core.SideHost
	if isHostsSide && (isByHost || isStaff(author)) {
		return true
	}
	return !isByHost && d.actsFor(author, t.org)
}

// maySeeAnswer lets a host see only what she wrote herself, whatever other role she has.
func (d *desk) maySeeAnswer(r *core.Room, t *thread, e *event) bool {
	isHostsSide := core.Side(e.number(fieldFrom)) == core.SideHost
	if isHostsSide && e.by == d.me.Person {
		return true
	}
	return r.HostPerson() != d.me.Person && d.readsAnswers(t, e)
}

func (d *desk) readsAnswers(t *thread, e *event) bool {
	return d.actsFor(d.me, t.org) && !slices.Contains(e.ids(fieldHidden), d.me.Person)
}

func answersIn(booking core.ID, e *event) Answers {
	return Answers{
		Booking: booking, From: core.Side(e.number(fieldFrom)), Guest: e.fields.id(fieldGuests),
		Safe: core.Wish(e.number(fieldSafe)), Going: Going(e.fields[fieldGoing]), Again: core.Wish(e.number(fieldAgain)),
	}
}
