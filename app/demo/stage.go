package demo

import (
	"cmp"
	"context"
	"errors"
	"math"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// stage runs the demo's year. It holds a store for each person with a computer, and their shared clock.
type stage struct {
	ctx   context.Context
	ref   *assets.Reference
	today core.Date
	clock time.Time // the current time of every store
	end   time.Time // the real now, where the year ends
	dir   string    // the folder of all stores

	founder *player
	players map[string]*player // by name
	persons map[string]core.ID

	rooms    map[string]*demoRoom // by key
	order    []*demoRoom
	orgs     map[string]string // each guest's organisation
	arrivals map[string]core.ID
	booked   map[string]*bookingScript // each guest's last booking
	hadBuddy []string                  // of the earlier guests
	scripts  []*bookingScript
	events   []event
}

// player is a person with a computer.
type player struct {
	name  string
	store *sqlite.Store
}

// event is a scheduled event: a person's command, or any function.
type event struct {
	day, hour int    // the day counted from today; negative is past
	who       string // the actor; empty for a function
	command   func() command.Command
	began     func(core.ID) // receives the id that the command created; may be nil
	do        func() error
}

// on schedules a function.
func (s *stage) on(day, hour int, do func() error) {
	s.events = append(s.events, event{day: day, hour: hour, do: do})
}

// act schedules a command, which is built when it is due. began, if not nil, receives the id that it created.
func (s *stage) act(day, hour int, who string, command func() command.Command, began func(core.ID)) {
	if who == shownLead && day < handoverDay {
		who = founderName
	}
	s.events = append(s.events, event{day: day, hour: hour, who: who, command: command, began: began})
}

// play runs the events in order and advances the clock. It batches a person's commands of the same hour.
func (s *stage) play(progress func(done, total int)) error {
	slices.SortStableFunc(s.events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.day, b.day), cmp.Compare(a.hour, b.hour), cmp.Compare(a.who, b.who))
	})
	for done := 0; done < len(s.events); {
		if err := s.ctx.Err(); err != nil {
			return err
		}
		m := s.events[done]
		if s.clock = s.time(m.day, m.hour); s.clock.After(s.end) {
			s.clock = s.end
		}
		if m.who == "" {
			if err := m.do(); err != nil {
				return err
			}
			done++
		} else {
			same := done + 1
			for same < len(s.events) && s.events[same].day == m.day && s.events[same].hour == m.hour && s.events[same].who == m.who {
				same++
			}
			if err := s.runBatch(s.players[m.who], s.events[done:same]); err != nil {
				return err
			}
			done = same
		}
		progress(done, len(s.events))
	}
	return nil
}

// runBatch runs one person's commands as a batch.
func (s *stage) runBatch(p *player, acts []event) error {
	return s.with(p, func() error {
		commands := make([]command.Command, len(acts))
		for i, m := range acts {
			commands[i] = m.command()
		}
		began, err := p.do(s.ctx, commands...)
		for i, m := range acts {
			if err == nil && m.began != nil {
				m.began(began[i])
			}
		}
		return err
	})
}

// time returns an hour of a day in the United Kingdom.
func (s *stage) time(day, hour int) time.Time {
	y, m, d := s.date(day).Time().Date()
	return time.Date(y, m, d, hour, 0, 0, 0, core.London)
}

// date returns a day counted from today.
func (s *stage) date(day int) core.Date { return s.today + core.Date(day) }

// created is the id that one command of a batch created, or zero.
type created []core.ID

// do runs commands as a batch and returns the id that each created.
func (p *player) do(ctx context.Context, commands ...command.Command) (created, error) {
	if len(commands) == 0 {
		return nil, nil
	}
	counts := make([]int, len(commands))
	var refused error
	receipt, err := p.store.Do(ctx, command.Batch{Commands: commands, Each: func(i int, drafts []core.Draft, err error) {
		counts[i] = len(drafts)
		refused = cmp.Or(refused, err)
	}})
	if err = errors.Join(refused, err); err != nil {
		return nil, err
	}
	began, at := make(created, len(commands)), 0
	for i, n := range counts {
		if n > 0 {
			began[i] = receipt.Began[at]
		}
		at += n
	}
	return began, nil
}

// join invites a person and lets them join with a computer of their own.
func (s *stage) join(name, org string, roles core.Roles) error {
	i, err := s.founder.store.Invite(s.ctx, members.InvitePerson{Name: name, Org: org, Roles: roles})
	if err != nil {
		return err
	}
	store, err := sqlite.Join(s.ctx, filepath.Join(s.dir, name), i, sqlite.Options{Now: s.now})
	if err != nil {
		return err
	}
	p := &player{name, store}
	s.players[name], s.persons[name] = p, core.PersonOf(core.Ref{Device: core.DeviceID(i.Inviter), Seq: i.Seq})
	return errors.Join(store.SkipFlushes(s.ctx), s.syncStores(p))
}

// with syncs a person with the founder before and after they act.
func (s *stage) with(p *player, act func() error) error {
	if p == s.founder {
		return act()
	}
	if err := s.copyEntries(s.founder, p); err != nil {
		return err
	}
	if err := act(); err != nil {
		return err
	}
	return s.copyEntries(p, s.founder)
}

// syncStores syncs a person with the founder, and brings back what their computer wrote in reply.
func (s *stage) syncStores(p *player) error {
	isPartial, err := p.store.IsPartial(s.ctx)
	if err != nil {
		return err
	}
	if isPartial {
		return s.visit(p)
	}
	return errors.Join(s.copyEntries(p, s.founder), s.copyEntries(s.founder, p), s.copyEntries(p, s.founder))
}

// visit is syncStores for a host or volunteer. It leaves their computer with only their own records.
func (s *stage) visit(p *player) error {
	if err := s.copyEntries(p, s.founder); err != nil {
		return err
	}
	heads, err := p.store.Heads(s.ctx)
	if err != nil {
		return err
	}
	held := &excerpt.List{Whole: heads}
	if err := p.store.FillList(s.ctx, held); err != nil {
		return err
	}
	answer, err := s.founder.store.AnswerFor(s.ctx, oplog.Place{Device: oplog.DeviceID(p.store.Device())}, held)
	if err != nil {
		return err
	}
	runs, err := s.founder.store.ReadRuns(s.ctx, answer.Ranges, math.MaxInt)
	if err != nil {
		return err
	}
	taken, err := p.store.TakeExcerpt(s.ctx, answer.Excerpt, runs...)
	return errors.Join(append(taken.Faults, err, s.copyEntries(p, s.founder))...)
}

// copyEntries copies the entries that one store has and another lacks.
func (s *stage) copyEntries(from, to *player) error {
	has, err := from.store.Vector(s.ctx)
	if err != nil {
		return err
	}
	knows, err := to.store.Vector(s.ctx)
	if err != nil {
		return err
	}
	var runs []*oplog.Run
	for _, missing := range knows.Missing(has) {
		if err := from.store.Runs(s.ctx, missing, func(r *oplog.Run) error {
			runs = append(runs, r)
			return nil
		}); err != nil {
			return err
		}
	}
	if len(runs) == 0 {
		return nil
	}
	taken, err := to.store.Append(s.ctx, runs...)
	return errors.Join(append(taken.Faults, err)...)
}

func (s *stage) now() time.Time { return s.clock }

// close closes every store.
func (s *stage) close() error {
	var errs []error
	for _, p := range s.players {
		errs = append(errs, p.store.Close())
	}
	return errors.Join(errs...)
}
