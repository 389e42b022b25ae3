package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func (x helpIndex) Left(person core.ID, since core.Instant) ([]*core.Entry, error) {
	return x.entries("id IN (SELECT entry FROM statement WHERE kind = ?1) AND (?2 OR instr(body, ?3)) AND (clock >> 16) / 1000 >= ?4",
		core.MemberLeft{}.Kind(), person.IsZero(), person[:], since)
}

func (x helpIndex) ArrivalsOf(person core.ID) ([]command.OpenArrival, error) {
	return collect(x.ctx, x.a, `SELECT id, lead, pastoral, org FROM arrival WHERE at >= ?2 AND closed = 0 AND ?1 IN (lead, pastoral)
		ORDER BY at DESC, id`, []any{person, x.a.now - guests.JourneyLasts*day},
		func(a *command.OpenArrival) []any { return []any{&a.ID, &a.Lead, &a.Pastoral, &a.Org} })
}

func (x helpIndex) AgreementsOf(person core.ID) ([]command.OpenAgreement, error) {
	return collect(x.ctx, x.a, `SELECT arrival, lead, ifnull(host, owner), guest_org, asked_at FROM booking
			WHERE state IN ({booking: requested, accepted, confirmed, arrived}) AND ?1 IN (lead, ifnull(host, owner))
			AND ends >= ?2 AND (deadline = 0 OR deadline >= ?3)
		UNION ALL SELECT p.arrival, p.lead, o.volunteer, p.guest_org, p.asked_at FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
			WHERE (p.state = {pairing: accepted} AND (p.at = 0 OR p.at >= ?4) OR p.state = {pairing: asked} AND p.deadline >= ?3)
			AND ?1 IN (p.lead, o.volunteer)`, []any{person, x.a.today, x.a.now, x.a.now - day},
		func(g *command.OpenAgreement) []any {
			return []any{&g.Arrival, &g.Lead, &g.Person, &g.GuestOrg, &g.Asked}
		})
}

func (x helpIndex) KeptOn(devices []core.DeviceID) ([]command.KeptRecords, error) {
	if len(devices) == 0 {
		return nil, nil
	}
	return x.a.keptBy(x.ctx, devices)
}

// leaverDuties hands over the work of people who have left.
type leaverDuties struct{ people []core.ID }

// Duties implements dutySource.
func (d *leaverDuties) Duties(v command.View) ([]core.Draft, error) {
	return leaver.Duties(v, d.people)
}

// watchHandovers notes what a folded aggregate may leave to do for a later computer, or after someone has left.
func (t *tx) watchHandovers(ctx context.Context, f *folded) error {
	switch {
	case f.arrival != nil && !f.arrival.Closed:
		t.watchLeaver(f.arrival.Lead())
		t.watchLeaver(f.arrival.Pastoral())
	case f.room != nil && f.room.State != core.RoomRetired:
		t.watchKeeper(f.room.Keeper)
	case f.offer != nil && f.offer.State != core.OfferClosed:
		t.watchKeeper(f.offer.Keeper)
	case f.statement != nil:
		if left, ok := f.statement.Fact.(*core.MemberLeft); ok {
			t.watchLeaver(left.Person)
		}
	}
	if err := t.watchDiary(ctx, f); err != nil {
		return err
	}
	return t.watchKeys(ctx, f)
}

func (t *tx) watchKeeper(id core.DeviceID) {
	if d := t.sys.Devices[id]; d != nil && d.Revoked {
		t.watchLeaver(d.Person)
	}
}

func (t *tx) watchLeaver(person core.ID) {
	if !t.sys.HasLeft(person, 0) {
		return
	}
	d, ok := t.dutySources[dutyKey{turn: leaverTurn}].(*leaverDuties)
	if !ok {
		d = &leaverDuties{}
		t.dutySources[dutyKey{turn: leaverTurn}] = d
	}
	if !slices.Contains(d.people, person) {
		d.people = append(d.people, person)
	}
}

func (a *asking) readHandovers(ctx context.Context, rows *today.Rows) (err error) {
	if rows.Granters, err = a.granters(ctx); err != nil {
		return err
	}
	if rows.Awaited, err = a.countAwaited(ctx); err == nil {
		rows.Leavers, err = leaver.NewsFor(trialView{ctx, a})
	}
	for i := 0; i < len(rows.Leavers) && err == nil; i++ {
		if n := &rows.Leavers[i]; !n.Contact.IsZero() {
			err = a.addSuccessorsPhone(ctx, n)
		}
	}
	return err
}

// addSuccessorsPhone adds the new contact's number, if it has been shared for one of the user's arrangements.
func (a *asking) addSuccessorsPhone(ctx context.Context, n *leaver.News) error {
	stays, err := a.stayPlans(ctx, `b.room IN (SELECT room FROM room WHERE host = ?) AND b.ends >= ?
		AND b.state IN ({booking: requested, accepted, confirmed, arrived})`, a.me.Person, a.today)
	if err != nil {
		return err
	}
	help, err := a.helpPlans(ctx, "p.state IN ({pairing: asked, accepted}) AND o.volunteer = ?", a.me.Person)
	for _, p := range append(stays, help...) {
		if err != nil || p.Lead != n.Contact {
			continue
		}
		if err = a.describeLead(ctx, &p); p.LeadPhone.Text != "" {
			n.Detail += " " + p.LeadName + "’s phone number is " + p.LeadPhone.Text + "."
			break
		}
	}
	return err
}

// recentLeavers selects the statements that are still news. ?4 is as in agreementBookings.
const recentLeavers = `SELECT e.body FROM statement s CROSS JOIN entry e ON e.id = s.entry
	WHERE s.kind = 'member.left' AND (e.clock >> 16) / 1000 > ?4`

// fillNewLeads names whoever has taken over from a lead who has left.
func (a *asking) fillNewLeads(ctx context.Context, all []notice.Agreement) error {
	v := trialView{ctx, a}
	recent, err := leaver.RecentOf(v)
	for i := 0; i < len(all) && err == nil; i++ {
		g := &all[i]
		var c leaver.Contact
		if c, err = recent.ContactFor(g.Lead, g.Arrival, g.GuestOrg, g.Since); err == nil && c.Person.IsZero() {
			c, err = leaver.ContactFor(v, g.Lead, g.GuestOrg)
		}
		if !c.Person.IsZero() {
			g.Lead, g.LeadPhone, g.LeadChanged = c.Person, c.Phone, c.Since
		}
	}
	return err
}
