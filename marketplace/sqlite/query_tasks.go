package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/today"
)

// maxTasks is how many tasks Today returns.
const maxTasks = 50

// Today implements [query.Queries]. [Store.Agenda] also reaches the tasks after the first 50.
func (s *Store) Today(ctx context.Context) (query.Today, error) {
	agenda, err := s.agenda(ctx, today.Query{Limit: maxTasks}, true)
	return agenda.Today, err
}

// Agenda returns the user's tasks.
func (s *Store) Agenda(ctx context.Context, q today.Query) (today.Agenda, error) {
	return s.agenda(ctx, q, q.Summary)
}

func (s *Store) agenda(ctx context.Context, q today.Query, withFigures bool) (agenda today.Agenda, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if _, err := a.readAgenda(ctx, &agenda, q, false); err != nil || !withFigures {
			return err
		}
		if err := a.tally(ctx, &agenda.Today); err != nil || !q.Summary {
			return err
		}
		return a.tallyLists(ctx, &agenda)
	})
	return agenda, err
}

// readAgenda returns the rows that it used. With everyJourney, they include every trust's journeys and their gaps.
func (a *asking) readAgenda(ctx context.Context, agenda *today.Agenda, q today.Query, everyJourney bool) (*today.Rows, error) {
	if q.Brief && a.me.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		q.Journeys = false // their tasks and the Arrivals page say the same
	}
	toRead := q
	toRead.Journeys = q.Journeys || everyJourney
	rows, err := a.taskRows(ctx, toRead)
	if err != nil {
		return nil, err
	}
	src := a.lookups(ctx)
	*agenda = today.AgendaOf(src, rows, q)
	return rows, src.err
}

// taskRows reads everything that may give the user a task.
func (a *asking) taskRows(ctx context.Context, q today.Query) (rows *today.Rows, err error) {
	rows = &today.Rows{}
	if a.me.Person.IsZero() {
		return rows, nil
	}
	readers := []func(context.Context, *today.Rows) error{
		a.readBookings, a.readTwins, a.readLodgers, a.readPairings, a.readChecks, a.readEdits, a.readGaps, a.readLandings,
		a.readUnled, a.readSearches, a.readNotedHelp, a.readWorkload, a.readExpired, a.readOutdatedHelp, a.readUnreadyRooms,
		a.readWrongClaims, a.readChangedRooms, a.readUnfinishedRooms, a.readOfferedRooms, a.readMembers, a.readSetup,
		a.readAreas, a.readMoves, a.readMessages,
	}
	if a.me.Device == a.self { // these depend on this device's keys and notes
		readers = append(readers, a.readHomes, a.readComputer, a.readUndone, a.readHeldUp, a.readAwaited, a.readEndedLogs,
			a.readStrayAnswers, a.readDelivery, a.readUncopied, a.readWaitingMatches)
	}
	for _, read := range readers {
		if err := read(ctx, rows); err != nil {
			return nil, err
		}
	}
	src := a.lookups(ctx)
	if today.Gather(src, rows, q); src.err != nil {
		return nil, src.err
	}

	coordinates := a.me.Roles.Has(core.RoleCoordinator)
	oversees := len(rows.OtherLeads) > 0
	if rows.Listings, err = a.listingsWithProblems(ctx, q.Every || oversees); err != nil {
		return nil, err
	}
	scope := journeyScope{withGaps: q.Journeys, everyOrg: q.Journeys && coordinates || oversees}
	if err := a.readJourneys(ctx, rows, scope); err != nil {
		return nil, err
	}
	if err := a.readClosedGuests(ctx, rows); err != nil {
		return nil, err
	}
	today.GatherEvents(src, rows)
	return rows, src.err
}

// MayHaveUndecidedStays is a quick test of whether the user could have a task about uncounted or disputed nights.
func (s *Store) MayHaveUndecidedStays(ctx context.Context) (bool, error) {
	return answer(ctx, s, func(l *lookups) bool {
		isDisputed := l.exists("SELECT 1 FROM booking WHERE disputed AND guest_org IN list(?)", list(l.Affairs().Orgs))
		return isDisputed || len(today.Uncounted(l)) > 0
	})
}
