package intake

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/safety"
)

// trackerStep is the commands for one kind of record, each with what to do about its outcome.
type trackerStep struct {
	*Plan
	then []func(outcome)
}

func (t *Tracker) newStep() *trackerStep {
	step := &trackerStep{}
	step.Plan = &Plan{
		table: &Table{Name: t.name}, Reading: t.sheets[0].reading,
		one: reimport.Tracker, list: trackerList, memory: t.memory,
		took: func(i int, o outcome) { step.then[i](o) },
	}
	return step
}

func (s *trackerStep) add(o origin, c command.Command, then func(outcome)) {
	s.Commands = append(s.Commands, c)
	s.rows = append(s.rows, o.row)
	s.then = append(s.then, then)
}

// trackerRun writes the steps of one import, so that they share one undo and one count of progress.
type trackerRun struct {
	*Tracker
	store    Store
	progress func(done, all int)
	done     int
	written  int // the commands that have changed something
}

// Apply writes the tracker, and calls progress, if set, after each transaction. It refuses while [Tracker.Unanswered] has
// any questions. If it is stopped, importing the file again continues from there. A tracker can only be applied once.
func (t *Tracker) Apply(ctx context.Context, store Store, progress func(done, all int)) (TrackerCounts, error) {
	if missing := t.Unanswered(); len(missing) > 0 {
		return TrackerCounts{}, invalid("Answer this question first: %s", missing[0].Text)
	}
	run := &trackerRun{Tracker: t, store: store, progress: progress}
	err := run.saveRecords(ctx)

	// Even if the import is stopped, the stays that it has booked must not look unpaid.
	err = cmp.Or(err, run.savePayments(context.WithoutCancel(ctx)))
	if errors.Is(err, context.Canceled) && run.written > 0 {
		stopped := core.Errorf(core.Unavailable, "The import was stopped before it had finished. Import the same file again to continue.")
		stopped.Err = err
		err = stopped
	}
	return t.saved, err
}

func (r *trackerRun) saveRecords(ctx context.Context) error {
	// Each step needs the IDs of the records that the earlier ones have made.
	for _, plan := range []func() *trackerStep{r.planHosts, r.planRooms, r.planChecks} {
		if err := r.apply(ctx, plan().Plan); err != nil {
			return err
		}
	}
	if err := r.saveGuests(ctx); err != nil {
		return err
	}
	if err := r.apply(ctx, r.planUsualPayer().Plan); err != nil {
		return err
	}
	if err := r.saveHistory(ctx); err != nil {
		return err
	}
	for _, plan := range []func(context.Context, Store) (*trackerStep, error){r.planStays, r.planOtherStays} {
		step, err := plan(ctx, r.store)
		if err != nil {
			return err
		}
		if err := r.apply(ctx, step.Plan); err != nil {
			return err
		}
	}
	return nil
}

func (r *trackerRun) apply(ctx context.Context, p *Plan) error {
	p.partOf, p.rowsBefore = reimport.Tracker, r.written
	r.noteUnchanged(p)
	result, err := p.Apply(ctx, r.store, func(done, _ int) {
		if r.progress != nil {
			r.progress(min(r.done+done, r.steps), r.steps)
		}
	})
	r.done += len(p.Commands)
	r.written += result.Accepted
	return err
}

// noteUnchanged makes an undo of an earlier import keep the records that this one also lists.
func (r *trackerRun) noteUnchanged(p *Plan) {
	if r.written > 0 || len(p.Commands) == 0 {
		return
	}
	for _, room := range r.roomsInUse() {
		if room.stored != nil {
			p.reliesOn(room.id)
			p.reliesOn(room.host.id)
		}
	}
	for _, s := range r.stays {
		if s.booking != nil {
			p.reliesOn(s.booking.ID)
			p.reliesOn(s.guests[0].id)
		}
	}
}

func (t *Tracker) planHosts() *trackerStep {
	step := t.newStep()
	for _, h := range t.hostsInUse() {
		c := t.hostCommand(h)
		if c == nil {
			continue
		}
		step.add(h.first, c, func(o outcome) {
			switch {
			case o.err != nil && h.member == nil:
				for _, room := range h.rooms {
					t.refuseRoom(room, "Settle could not add the host. "+core.Sentence(o.err))
				}
			case o.err != nil:
				t.remark(h.first, core.Sentence(o.err))
			case h.member == nil:
				h.id = core.PersonOf(o.first)
				t.saved.Hosts++
			case o.drafts > 0:
				t.saved.Changed++
			}
		})
	}
	return step
}

func (t *Tracker) planRooms() *trackerStep {
	step := t.newStep()
	for _, room := range t.roomsInUse() {
		rents := room.unlistedRents()
		if room.stored != nil && len(rents) == 0 && !room.gainsAddress() {
			continue
		}
		step.add(room.host.first, saveRoom{room, rents}, func(o outcome) {
			switch {
			case o.err != nil && room.stored == nil:
				t.refuseRoom(room, core.Sentence(o.err))
			case o.err != nil:
				t.remark(room.host.first, core.Sentence(o.err))
			case room.stored == nil:
				room.id = o.id
				t.saved.Rooms++
			case o.drafts > 0:
				t.saved.Changed++
			}
		})
	}
	return step
}

func (t *Tracker) planChecks() *trackerStep {
	step := t.newStep()
	if !t.areChecked {
		return step
	}
	for _, h := range t.hostsToCheck() {
		approve := safety.Approve{People: []core.ID{h.id}, Checks: t.policy.Host, AllHomes: true, OnlyNewer: true}
		step.add(h.first, approve, func(o outcome) {
			if o.err != nil {
				h.inDoubt = true
				t.remark(h.first, "Settle has not recorded the checks of “"+h.name+"”. "+core.Sentence(o.err))
			}
		})
	}
	return step
}

func (r *trackerRun) saveGuests(ctx context.Context) error {
	for _, p := range r.guestPlans {
		p.took = func(i int, o outcome) {
			switch g := p.rows[i].tracked; {
			case o.err != nil:
				g.refusal, g.isNew = core.Sentence(o.err), false
			case g.isNew:
				g.id = cmp.Or(g.id, o.id)
				r.saved.Guests++
			case o.drafts > 0:
				r.saved.Changed++
			}
		}
		if err := r.apply(ctx, p); err != nil {
			return err
		}
	}
	for _, s := range r.stays {
		if !s.isHistory(r.today) && slices.ContainsFunc(s.guests, func(g *trackedGuest) bool { return g.id.IsZero() }) {
			s.refuse(noGuest)
		}
	}
	return nil
}

func (r *trackerRun) saveHistory(ctx context.Context) error {
	p, err := r.planHistory(ctx, r.store)
	if p == nil || err != nil {
		return err
	}
	before := r.written
	err = r.apply(ctx, p)
	r.saved.Stays += r.written - before
	return err
}

// savePayments also remembers what only a tracker's undo reverses.
func (r *trackerRun) savePayments(ctx context.Context) error {
	step, err := r.planPaidMonths(ctx, r.store)
	if err != nil {
		return err
	}
	before := r.written
	if err := r.apply(ctx, step.Plan); err != nil || r.written == 0 {
		return err
	}
	wasAsked := slices.ContainsFunc(r.Questions, func(q TrackerQuestion) bool { return q.Field == AskPaidUntil })
	if wasAsked && len(step.Rejected) == 0 {
		if _, err := r.store.Do(ctx, reimport.PaidMonthsGiven{}); err != nil {
			return err
		}
	}

	last, _, err := LastImport(ctx, r.store)
	if err != nil {
		return err
	}
	last.At, last.Defaults = r.answers.Today, r.defaults
	if r.written > before {
		last.Paid, last.PaidTrusts = last.Runs[len(last.Runs)-1:], r.trusts()
	}
	return last.save(ctx, r.store)
}

func (t *Tracker) trusts() []string {
	var orgs []string
	for _, s := range t.paidStays() {
		orgs = appendOnce(orgs, s.org())
	}
	return orgs
}
