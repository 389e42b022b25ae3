package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
)

// unhappyDays is how long a host's answers can stay a task. It bounds what Home has to decrypt.
const unhappyDays = 60

// HostsLatest returns the host's latest answer to each question.
func (f Feedback) HostsLatest() (latest GivenAnswers) {
	for _, a := range f.Given {
		if a.From == marketplace.SideHost {
			a.Going, a.Again = cmp.Or(a.Going, latest.Going), cmp.Or(a.Again, latest.Again)
			latest = a
		}
	}
	return latest
}

// needFollowingUp leaves out a host who does not feel safe, because that has opened an incident.
func (c Answers) needFollowingUp() bool {
	return c.From == marketplace.SideHost && c.Safe != marketplace.WishNo && (c.Going == GoingBadly || c.Again == marketplace.WishNo)
}

// openComplaint returns the event of the host's last unhappy answers, unless they were replaced or followed up.
func (f Feedback) openComplaint() marketplace.ID {
	if !f.HostsLatest().needFollowingUp() || slices.Contains(f.followedUp, f.complaint) {
		return marketplace.ID{}
	}
	return f.complaint
}

// FollowUpHost records that a lead has spoken to a host who said that a stay is going badly, or that they would not
// host again. The host never sees it.
type FollowUpHost struct {
	Booking marketplace.ID
}

// Decide implements [marketplace.Command].
func (c FollowUpHost) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return decide(v, func(d *desk) error {
		r, b, err := d.booking(c.Booking)
		if err != nil {
			return err
		}
		if d.mayAnswer(r, b, marketplace.SideGuest) != nil {
			return marketplace.Errorf(marketplace.NotAllowed, "Only a lead at the guest’s trust or a coordinator can follow this up, "+
				"and they must not be the host.")
		}
		complaint := d.feedback(r, b).openComplaint()
		if complaint.IsZero() {
			return marketplace.Errorf(marketplace.Refused, "This host has no answers that need following up.")
		}
		m := d.matterOfBooking(r, b, marketplace.SideHost)
		// It names the answers, so that it does not cover later ones that this computer has not received.
		d.addAnswers(&m, fields{fieldAct: actFollowUp, fieldText: idLines(complaint)})
		return nil
	})
}

// unhappyHosts returns the recent answers that the leads of some trusts have to follow up.
func (d *desk) unhappyHosts(orgs []string) (all []GivenAnswers) {
	for _, booking := range d.complainedOf() {
		r, b, err := d.booking(booking)
		if !d.found(err) || r.HostPerson() == d.me.Person || !slices.Contains(orgs, d.guestOrg(b.Facts.GuestOrg, b.Facts.People[0])) {
			continue
		}
		if f := d.feedback(r, b); !f.openComplaint().IsZero() && f.HostsLatest().At >= d.now-unhappyDays*day { // a recent entry may be a copy
			all = append(all, f.HostsLatest())
		}
	}
	return all
}

// contented is the cache's key for an entry that has been read, and needs no following up.
type contented marketplace.Ref

// complainedOf narrows the recent answers to a few bookings, without folding any room.
func (d *desk) complainedOf() (bookings []marketplace.ID) {
	entries, err := d.index.ListedSince(safetyrows.Answers, d.now-unhappyDays*day)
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
