package intake

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// SignUps imports the export of a sign-up form in one pass: its people, then their rooms and offers. One undo reverts
// all three.
type SignUps struct {
	People *Plan
	// Rooms and Offers are nil if the list has no columns for them. Set one to nil to leave it out. Before Apply they are
	// previews, because their people do not exist yet.
	Rooms, Offers *Plan
	// RoomsProblem says why a list that seems to describe rooms cannot be read as rooms.
	RoomsProblem error
	// Photos are added to the room on each line. Set them before Apply, once the store has their bytes.
	Photos map[int][]core.RoomPhotoAdded

	table   *Table
	answers Answers
	planned bool // for real, after the people were added
}

// PlanSignUps makes a dry run. m and a are those of the list of people.
func PlanSignUps(ctx context.Context, store Store, t *Table, m Mapping, a Answers) (s *SignUps, err error) {
	s = &SignUps{table: t, answers: a}
	if s.People, err = PlanPeople(ctx, store, t, m, a); err != nil {
		return nil, err
	}
	s.answers.Reference = s.People.Reading.reference
	if rooms := Understand(t, RoomColumns, s.answersFor("host_org", "host")); rooms.says("rent_week") || rooms.says("address") ||
		slices.ContainsFunc(t.Rows, t.OffersRoom) {
		s.Rooms, err = s.planRooms(ctx, store, s.People.people)
		if code := core.CodeOf(err); err != nil && code != core.Invalid && code != core.Refused {
			return nil, err
		}
		s.RoomsProblem = err
	}
	if listsOffers(Understand(t, OfferColumns, s.answersFor("trust_ods", "volunteer"))) {
		if s.Offers, err = s.planOffers(ctx, store, s.People.people); err != nil {
			return nil, err
		}
	}
	for _, part := range s.plans()[1:] {
		for _, field := range part.Asks {
			s.People.ask(field) // the answers are given for the whole form
		}
	}
	if t.emailed {
		s.People.quoteEmails()
	}
	s.mergeRemarks()
	return s, nil
}

// mergeRemarks says each thing once, and calls a column unread only if no part reads it.
func (s *SignUps) mergeRemarks() {
	var readings []*Reading
	for _, p := range s.plans() {
		readings = append(readings, p.Reading)
	}
	unread := unreadColumns(s.table, readings...)
	for _, p := range s.plans() {
		said := slices.Concat(unread, unreadColumns(s.table, p.Reading))
		if p != s.People {
			said = append(said, s.People.Remarks...)
		}
		p.Remarks = slices.DeleteFunc(p.Remarks, func(r Remark) bool { return slices.Contains(said, r) })
	}
	s.People.Remarks = append(s.People.Remarks, unread...)
}

// answersFor passes the user's choices on to a list that has other names for the organisation and the person.
func (s *SignUps) answersFor(org, name string) Answers {
	a := s.answers
	a.All, a.Columns = map[string]string{}, map[string]string{}
	for from, to := range map[string]string{"trust_ods": org, "name": name, "email": "email", AskMarked: AskMarked} {
		a.All[to], a.Columns[to] = s.answers.All[from], s.answers.Columns[from]
	}
	for _, field := range []string{AskSender, AskPrivate, AskDraft, AskRenew, AskChecked, AskSharedSpace, AskFurnished, AskPermission} {
		a.All[field] = s.answers.All[field]
	}
	for field, answer := range s.answers.All {
		if slices.Contains(askedOfRows, WithoutLine(field)) {
			a.All[field] = answer
		}
	}
	for _, chosen := range []map[string]string{a.All, a.Columns} {
		maps.DeleteFunc(chosen, func(_, value string) bool { return value == "" })
	}
	return a
}

func (s *SignUps) planRooms(ctx context.Context, store Store, expected map[string]imports.ImportPerson) (*Plan, error) {
	o := RoomsBy(s.answers.Reference)
	o.Answers, o.expected, o.onePass = s.answersFor("host_org", "host"), expected, true
	o.photos = s.Photos
	return PlanRooms(ctx, store, s.table, o)
}

func (s *SignUps) planOffers(ctx context.Context, store Store, expected map[string]imports.ImportPerson) (*Plan, error) {
	o := OffersBy(s.answers.Reference, nil)
	o.Answers, o.expected, o.fromForm = s.answersFor("trust_ods", "volunteer"), expected, true
	o.awaited, o.people = s.People.awaited, s.People.Reading
	return PlanOffers(ctx, store, s.table, o)
}

// Accepted returns the number of people, rooms and offers that the import adds or changes.
func (s *SignUps) Accepted() (n int) {
	for _, p := range s.plans() {
		n += p.Accepted()
	}
	return n
}

func (s *SignUps) plans() (all []*Plan) {
	for _, p := range []*Plan{s.People, s.Rooms, s.Offers} {
		if p != nil {
			all = append(all, p)
		}
	}
	return all
}

// Apply is [Plan.Apply] for all three parts. It returns the result for the people.
func (s *SignUps) Apply(ctx context.Context, store Store, progress func(done, all int)) (Result, error) {
	all, before := s.Accepted(), 0
	var people Result
	for i := 0; i < len(s.plans()); i++ {
		p := s.plans()[i]
		p.partOf, p.rowsBefore = s.People.one, before
		result, err := p.Apply(ctx, store, func(done, _ int) {
			if progress != nil {
				progress(min(before+done, all), all)
			}
		})
		if before += result.Accepted; i == 0 {
			people = result
		}
		if err == nil && !s.planned {
			err = s.planAgain(ctx, store)
		}
		if err != nil {
			return people, err
		}
	}
	if s.table.emailed {
		return people, s.keepWords(ctx, store)
	}
	return people, nil
}

func (s *SignUps) planAgain(ctx context.Context, store Store) (err error) {
	rooms, offers := s.Rooms, s.Offers
	if rooms != nil {
		rooms, err = s.planRooms(ctx, store, nil)
	}
	if offers != nil && err == nil {
		offers, err = s.planOffers(ctx, store, nil)
	}
	if err == nil {
		s.Rooms, s.Offers, s.planned = rooms, offers, true
		s.mergeRemarks()
	}
	return err
}
