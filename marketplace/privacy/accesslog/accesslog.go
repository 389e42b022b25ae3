// Package accesslog shows who was given access to what, and who erased or exported personal details. It also finds the
// changes that a member must hear of, because they affect them.
//
// Both come from entries that every full computer already has. Only exports have an entry of their own. Nothing here reads a
// letter, an incident or a stop, so neither the log nor an alert can reveal one.
package accesslog

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Source is the store.
type Source interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Kind is a type of event, by which the log can be filtered.
type Kind string

// The kinds.
const (
	kindInvitation Kind = "invitation"
	kindComputer   Kind = "computer"
	kindRole       Kind = "role"
	kindGuardian   Kind = "guardian"
	kindApproval   Kind = "approval"
	kindErasure    Kind = "erasure"
	kindExport     Kind = "export"
	kindMove       Kind = "move"
	kindMerge      Kind = "merge"
)

// Kinds returns the kinds in the order in which they are offered.
func Kinds() []Kind {
	return []Kind{kindInvitation, kindComputer, kindRole, kindGuardian, kindApproval, kindErasure, kindExport, kindMove, kindMerge}
}

// Label names the kind.
func (k Kind) Label() string { return plural.Capital(string(k)) }

// Event is one line of the log.
type Event struct {
	At   core.Instant
	Kind Kind
	What string // a sentence without its subject or full stop: "Removed computer 3f2a9c01 (lost)"

	By, About     string  // names, or a description such as "The recovery file"; About may be empty
	ByID, AboutID core.ID // members; zero for anything else
	Org, OrgName  string  // of whoever it is about, or else of whoever did it
	Computer      core.DeviceID

	alsoKind Kind     // that a filter finds it under
	orgs     []string // every organisation that it involves
	clock    core.Clock
}

// Filter selects events. A zero field selects all.
type Filter struct {
	Kind     Kind
	Person   core.ID // who did it, or whom it is about
	Org      string
	From, To core.Date // both included
}

// Log is a list of events, newest first.
type Log []Event

// Where returns the events that a filter selects.
func (l Log) Where(f Filter) (selected Log) {
	for i := range l {
		e := &l[i]
		switch {
		case f.Kind != "" && f.Kind != e.Kind && f.Kind != e.alsoKind:
		case !f.Person.IsZero() && f.Person != e.ByID && f.Person != e.AboutID:
		case f.Org != "" && !slices.Contains(e.orgs, f.Org):
		case !f.From.IsZero() && e.At.Date() < f.From, !f.To.IsZero() && e.At.Date() > f.To:
		default:
			selected = append(selected, *e)
		}
	}
	return selected
}

// managers may change who has access, and may read the log.
const managers = core.RoleRegistrar | core.RoleCoordinator

// Read returns the whole log. It fails with NotAllowed for anyone but a coordinator or registrar.
func Read(ctx context.Context, src Source) (log Log, err error) {
	err = src.WithView(ctx, func(v command.View) error {
		if !v.Actor().Roles.Has(managers) {
			return core.Errorf(core.NotAllowed, "Only a coordinator or a Settle registrar (who manages access) "+
				"can view the access log. Ask one of them.")
		}
		w := &logWriter{history: newHistory(v)}
		w.addMembership()
		w.addLeavers()
		w.addGuardians()
		w.addApprovals()
		w.addErasures(w.addArrivals())
		w.addMerges()
		w.addExports()
		w.addRecoveryFiles()
		slices.Reverse(w.log)
		slices.SortStableFunc(w.log, func(a, b Event) int { return cmp.Compare(b.clock, a.clock) })
		log = w.log
		return w.err
	})
	if err != nil {
		return nil, err
	}
	return log, nil
}
