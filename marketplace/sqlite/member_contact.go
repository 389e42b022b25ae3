package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// projectContact lists a statement under the member whose contact details it holds; nil removes it.
func projectContact(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM member_contact WHERE statement = ?", a.id)
	}
	f, ok := e.Fact.(*core.MemberContact)
	if !ok {
		return nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err == nil && f.Phone != core.SwitchKept { // guests may need the new number
		err = t.touchWhere(ctx, `SELECT b.room FROM booking b WHERE b.room IN (SELECT room FROM room WHERE `+hostedBy+`)
				AND +b.state IN ({booking: accepted, confirmed, arrived})
			UNION SELECT o.offer FROM offer o CROSS JOIN pairing p ON p.offer = o.offer WHERE o.volunteer = ?1 AND p.state = {pairing: accepted}
			UNION SELECT o.offer FROM safety s CROSS JOIN entry merged ON merged.id = s.entry CROSS JOIN offer o
				WHERE s.list = ?2 AND instr(merged.body, ?1) AND instr(merged.body, o.volunteer)`, f.Person, int(safety.Merges))
	}
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO member_contact (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
}

func (x helpIndex) Contacts(person core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM member_contact WHERE person = ?)", person)
	sortEntries(entries)
	return foldable(entries), err
}

// EverReachedBy decrypts in bulk, because it runs for each key that is typed.
func (x helpIndex) EverReachedBy(matches func(phone, email string) bool) (found []core.ID, _ error) {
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

func (x helpIndex) HomesOf(person core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM home WHERE host = ?1 OR owner = ?1 AND host IS NULL ORDER BY id", person)
}

func (x helpIndex) Addresses(host core.ID) (all []command.AddressEntry, err error) {
	err = x.a.each(x.ctx, "SELECT id, last_entry FROM home WHERE host IS NULL OR host = ? ORDER BY id", []any{host}, func(scan scanner) error {
		var a command.AddressEntry
		var row int64
		err := scan(&a.Home, &row)
		if err == nil {
			a.In, err = refOfRow(x.ctx, x.a.querier, row)
		}
		all = append(all, a)
		return err
	})
	return all, err
}

func (a *asking) contactOf(ctx context.Context, person core.ID) (members.ContactDetails, error) {
	return members.ContactOf(trialView{ctx, a}, person)
}

func (a *asking) contactHistory(ctx context.Context, person core.ID) (members.ContactHistory, error) {
	return members.ContactHistoryOf(trialView{ctx, a}, person)
}

// hostsPhone returns the number that was sent with an acceptance, corrected if this computer can read the host's record.
func (a *asking) hostsPhone(ctx context.Context, r *core.Room, sent map[core.Field]string) (string, error) {
	history, err := a.contactHistory(ctx, r.HostPerson())
	return history.Current(sent[core.FieldPhone]), err
}

// Contact returns how to reach a member, as far as this computer may read it.
func (s *Store) Contact(ctx context.Context, person core.ID) (members.ContactDetails, error) {
	return get(ctx, s.ask, func(a *asking) (members.ContactDetails, error) {
		return a.contactOf(ctx, person)
	})
}

// Contacts returns the details of every member who has any.
func (s *Store) Contacts(ctx context.Context) (map[core.ID]members.ContactDetails, error) {
	all := map[core.ID]members.ContactDetails{}
	err := s.ask(ctx, func(a *asking) error {
		people, err := a.ids(ctx, "SELECT DISTINCT person FROM member_contact")
		for _, id := range people {
			if all[id], err = a.contactOf(ctx, id); err != nil {
				return err
			}
		}
		return err
	})
	return all, err
}
