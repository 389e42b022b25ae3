package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// unhappyDays is how long answers can stay a task and a warning. It bounds what has to be decrypted.
const unhappyDays = 60

// HostsLatest returns the host's latest answer to each question.
func (f Feedback) HostsLatest() GivenAnswers { return f.latest(hostSpeaker) }

// hostSpeaker is the speaker of a host's answers.
var hostSpeaker core.ID

// speaker tells apart the people who answer about one booking.
func (c Answers) speaker() core.ID {
	if c.From == core.SideHost {
		return hostSpeaker
	}
	return c.Guest
}

func (f Feedback) latest(speaker core.ID) (latest GivenAnswers) {
	for _, a := range f.Given {
		if a.speaker() == speaker && !a.Misfiled {
			a.Going, a.Again = cmp.Or(a.Going, latest.Going), cmp.Or(a.Again, latest.Again)
			latest = a
		}
	}
	return latest
}

// needFollowingUp leaves out someone who does not feel safe, because that has opened an incident.
func (c Answers) needFollowingUp() bool {
	return c.Safe != core.WishNo && (c.Going == GoingBadly || c.Again == core.WishNo)
}

// Complaint says what is unhappy about the answers, and when they were given.
func (a GivenAnswers) Complaint() string {
	who, verb := "guest", "stay"
	if a.From == core.SideHost {
		who, verb = "host", "host"
	}
	var said []string
	if a.Going == GoingBadly {
		said = append(said, "that the stay was going badly")
	}
	if a.Again == core.WishNo {
		said = append(said, "that they would not "+verb+" again")
	}
	return "On " + a.At.Date().Long() + ", the " + who + " said " + plural.And(said) + "."
}

// openComplaint returns the event of someone's last unhappy answers, unless they were replaced or followed up.
func (f Feedback) openComplaint(speaker core.ID) core.ID {
	if !f.latest(speaker).needFollowingUp() || slices.Contains(f.followedUp, f.complaints[speaker]) {
		return core.ID{}
	}
	return f.complaints[speaker]
}

// FollowUpHost records that a lead has spoken to a host who said that a stay is going badly, or that they would not
// host again. The host never sees it.
type FollowUpHost struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c FollowUpHost) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error { return d.followUp(Answers{Booking: c.Booking, From: core.SideHost}) })
}

// FollowUpGuest is [FollowUpHost] for a guest's answers.
type FollowUpGuest struct {
	Booking core.ID
	Guest   core.ID // needed for a shared room
}

// Decide implements [command.Command].
func (c FollowUpGuest) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		return d.followUp(Answers{Booking: c.Booking, From: core.SideGuest, Guest: c.Guest})
	})
}

func (d *desk) followUp(whose Answers) error {
	r, b, err := d.booking(whose.Booking)
	if err != nil {
		return err
	}
	if d.mayAnswer(r, b, core.SideGuest) != nil {
		return core.Errorf(core.NotAllowed, "Only a lead at the guest’s trust or a coordinator can follow this up, "+
			"and they must not be the host.")
	}
	who := "host"
	if whose.From == core.SideGuest {
		who = "guest"
		if whose.Guest, err = whichGuest(b, whose.Guest); err != nil {
			return err
		}
	}
	complaint := d.feedback(r, b).openComplaint(whose.speaker())
	if complaint.IsZero() {
		return core.Errorf(core.Refused, "This %s has no answers that need following up.", who)
	}
	m := d.matterOfBooking(r, b, core.SideHost)
	// It names the answers, so that it does not cover later ones that this computer has not received.
	d.addAnswers(&m, fields{fieldAct: actFollowUp, fieldText: idLines(complaint)})
	return nil
}

// complaint is unhappy answers that nobody has followed up.
type complaint struct {
	GivenAnswers
	room, host core.ID
	org        string // whose leads follow it up
}

// complaints returns the recent ones that the actor may read.
func (d *desk) complaints() (all []complaint) {
	for _, booking := range d.complainedOf() {
		r, b, err := d.booking(booking)
		if !d.found(err) || r.HostPerson() == d.me.Person || b.Facts.People[0].IsZero() { // zero if the actor is kept from the guest
			continue
		}
		f, org := d.feedback(r, b), d.guestOrg(b.Facts.GuestOrg, b.Facts.People[0])
		for _, speaker := range append(ids(b.Facts.People...), hostSpeaker) {
			if said := f.latest(speaker); !f.openComplaint(speaker).IsZero() && d.isRecent(said.At) {
				all = append(all, complaint{said, r.ID, r.HostPerson(), org})
			}
		}
	}
	return all
}

// isRecent takes the time of the answers themselves, because a recent entry may be a copy.
func (d *desk) isRecent(answered core.Instant) bool { return answered >= d.now-unhappyDays*day }

// unhappy returns the answers that the leads of some trusts have to follow up.
func (d *desk) unhappy(orgs []string) (hosts, guests []GivenAnswers) {
	for _, c := range d.complaints() {
		switch {
		case !slices.Contains(orgs, c.org):
		case c.From == core.SideHost:
			hosts = append(hosts, c.GivenAnswers)
		default:
			guests = append(guests, c.GivenAnswers)
		}
	}
	return hosts, guests
}

// passOnComplaints copies a booking's answers for new leads, if any recent ones are unhappy. The others go too, because
// they may replace those or follow them up.
func (d *desk) passOnComplaints(booking core.ID) {
	isComplaint := func(e *event) bool {
		return e.fields[fieldAct] == actAnswers && answersIn(booking, e).needFollowingUp() && d.isRecent(e.clock.Instant())
	}
	for _, t := range d.threads(core.NoteAnswers, booking) {
		if !d.actsFor(d.me, t.org) || !d.anyLacking(t) {
			continue
		}
		read := slices.DeleteFunc(d.opened(t), func(e *event) bool { return !d.readsAnswers(t, e) })
		if !slices.ContainsFunc(read, isComplaint) {
			continue
		}
		r, _, err := d.booking(booking)
		if !d.found(err) {
			continue
		}
		hidden := d.coverOfRoom(r).hidden // the new lead may live there
		for _, e := range read {
			hidden = with(hidden, e.ids(fieldHidden)...)
		}
		d.copyForNewReaders(t, read, hidden)
	}
}

// contented is the cache's key for an entry that has been read, and needs no following up.
type contented core.Ref

// complainedOf narrows the recent answers to a few bookings, without folding any room.
func (d *desk) complainedOf() (bookings []core.ID) {
	entries, err := d.index.ListedSince(ListAnswers, d.now-unhappyDays*day)
	if !d.found(err) || len(entries) == 0 {
		return nil
	}
	cache, err := d.index.Cache()
	if !d.found(err) {
		return nil
	}
	for _, e := range entries {
		fact := factOf(e)
		if _, known := cache.Load(contented(e.Ref)); known || !d.actsFor(d.me, fact.Org) {
			continue
		}
		said := &event{fields: d.open(e.Ref)}
		if answersIn(fact.Thread, said).needFollowingUp() {
			bookings = with(bookings, fact.Thread)
		} else if len(said.fields) > 0 {
			cache.Store(contented(e.Ref), true)
		}
	}
	return bookings
}
