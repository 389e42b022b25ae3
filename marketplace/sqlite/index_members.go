package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

func (x storeIndex) Left(person core.ID, since core.Instant) ([]*core.Entry, error) {
	statements := "SELECT entry FROM naming WHERE kind = :kind AND record = :person"
	if person.IsZero() {
		statements = "SELECT entry FROM statement WHERE kind = :kind"
	}
	return x.entries("id IN ("+statements+") AND instant(clock) >= :since",
		params{"kind": core.MemberLeft{}.Kind(), "person": person, "since": since})
}

func (x storeIndex) ArrivalsOf(person core.ID) ([]command.OpenArrival, error) {
	return collect(x.ctx, x.a, `SELECT id, lead, pastoral, org FROM arrival WHERE at >= :landedSince AND closed = 0 AND :person IN (lead, pastoral)
		ORDER BY at DESC, id`, params{"person": person, "landedSince": x.a.now - guests.JourneyLasts*day}.Args(),
		func(a *command.OpenArrival) []any { return []any{&a.ID, &a.Lead, &a.Pastoral, &a.Org} })
}

func (x storeIndex) AgreementsOf(person core.ID) ([]command.OpenAgreement, error) {
	return collect(x.ctx, x.a, `SELECT arrival, lead, ifnull(host, owner), guest_org, asked_at FROM booking
			WHERE state IN ({booking: requested, accepted, confirmed, arrived}) AND :person IN (lead, ifnull(host, owner))
			AND ends >= :today AND (deadline = 0 OR deadline >= :now)
		UNION ALL SELECT p.arrival, p.lead, o.volunteer, p.guest_org, p.asked_at FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
			WHERE (p.state = {pairing: accepted} AND (p.at = 0 OR p.at >= :yesterday) OR p.state = {pairing: asked} AND p.deadline >= :now)
			AND :person IN (p.lead, o.volunteer)`, params{"person": person, "today": x.a.today, "now": x.a.now, "yesterday": x.a.now - day}.Args(),
		func(g *command.OpenAgreement) []any {
			return []any{&g.Arrival, &g.Lead, &g.Person, &g.GuestOrg, &g.Asked}
		})
}

func (x storeIndex) KeptOn(devices []core.DeviceID) ([]command.KeptRecords, error) {
	if len(devices) == 0 {
		return nil, nil
	}
	return x.a.keptBy(x.ctx, devices)
}

func (x storeIndex) Contacts(person core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM member_contact WHERE person = ?)", person)
	sortEntries(entries)
	return foldable(entries), err
}

// EverReachedBy decrypts in bulk, because it runs for each key that is typed.
func (x storeIndex) EverReachedBy(matches func(phone, email string) bool) (found []core.ID, _ error) {
	var people []core.ID
	var entries []int64
	err := x.a.each(x.ctx, "SELECT person, entry FROM member_contact", nil, func(scan scanner) error {
		var person core.ID
		var entry int64
		err := scan(&person, &entry)
		people, entries = append(people, person), append(entries, entry)
		return err
	})
	if err != nil {
		return nil, err
	}
	opened, err := x.a.openedAll(x.ctx, entries)
	for i, fields := range opened {
		if matches(fields[core.FieldPhone], fields[core.FieldEmail]) {
			found = append(found, people[i])
		}
	}
	return found, err
}

func (x storeIndex) Erasures(person core.ID) ([]*core.Entry, error) {
	return x.entries("id IN (SELECT entry FROM member_erased WHERE person = ? OR ?)", person, person.IsZero())
}

func (x storeIndex) NoticesTo(person core.ID) ([]*core.Entry, error) {
	records, err := x.a.withDuplicates(x.ctx, person)
	if err != nil {
		return nil, err
	}
	var hidden []core.ID // their dates would show where a guest went
	if m := x.a.mask; m != nil {
		hidden = slices.Concat(m.agreements, m.frozen)
	}
	return x.entries("aggregate IN (SELECT statement FROM notice WHERE person IN ids(:records)"+
		" AND ifnull(about, '') NOT IN ids(:hidden))", params{"records": records, "hidden": list(hidden)})
}

// Merges are cached with the stops, which depend on them.
func (x storeIndex) Merges() (command.Merges, error) {
	cache, err := x.Cache()
	if err != nil {
		return command.Merges{}, err
	}
	if merges, ok := cache.Load(safety.ListMerges); ok {
		return merges.(command.Merges), nil
	}
	statements, err := x.entries("id IN (SELECT entry FROM safety WHERE list = ?)", int(safety.ListMerges))
	if err != nil {
		return command.Merges{}, err
	}
	merges := members.MergesIn(x.a.sys, statements)
	cache.Store(safety.ListMerges, merges)
	return merges, nil
}

func (x storeIndex) MemberName(person core.ID) (string, error) {
	return x.a.person(x.ctx, person)
}

// UnsentRent includes the stays whose arrival nobody has recorded yet.
func (x storeIndex) UnsentRent(host core.ID) (core.Date, error) {
	return decide(x.ctx, x.a, func(l *lookups) core.Date { return l.Rent().FirstUnsent(host) })
}

// Keeper lets a command say whose computer it waits for.
func (x storeIndex) Keeper(id core.DeviceID) (command.KeeperRow, error) {
	return x.a.keeper(x.ctx, id, core.ID{})
}
