package cli

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// Member returns the row of a person; zero is the user.
func (e *Env) Member(s *sqlite.Store, id core.ID) (query.MemberRow, error) {
	rows, err := s.Members(e.Ctx)
	for _, m := range rows {
		if m.Person.ID == id || id.IsZero() && m.This {
			return m, nil
		}
	}
	return query.MemberRow{}, cmp.Or[error](err, core.Errorf(core.NotFound, "This person has not "+
		"joined this system. Check the ID with settlectl members."))
}

// FindMember finds a member by name or id; nobody for an empty text.
func FindMember(e *Env, s *sqlite.Store, typed string) (id core.ID, err error) {
	members, err := s.Members(e.Ctx)
	members = slices.DeleteFunc(members, func(m query.MemberRow) bool { return !strings.EqualFold(m.Name, strings.TrimSpace(typed)) })
	switch {
	case err != nil || typed == "":
		return id, err
	case len(members) == 1:
		return members[0].Person.ID, nil
	case strings.Trim(strings.ToLower(typed), "0123456789abcdef") != "":
		return id, core.Errorf(core.Invalid, "Settle found %d members called %q. "+
			"Enter a full name or an ID from settlectl members.", len(members), Clip(typed))
	}
	return e.Person(s, typed)
}

// FindAnyone finds an arrival, colleague or member by ID, or by a full name that only one of them has.
func FindAnyone(e *Env, s *sqlite.Store, typed string) (id core.ID, isMember bool, _ error) {
	members, err := s.Members(e.Ctx)
	if err != nil {
		return id, false, err
	}
	if strings.Trim(strings.ToLower(strings.TrimSpace(typed)), "0123456789abcdef") != "" {
		id, err = onlyPersonCalled(e, s, members, typed)
	} else {
		id, err = PickAny(s, "a person", typed, e.Person, func(s *sqlite.Store, typed string) (core.ID, error) {
			id, err := e.ArrivalOrColleague(s, typed)
			if core.CodeOf(err) == core.NotAllowed { // a host or volunteer can still ask for their own data
				err = core.ErrNotFound
			}
			return id, err
		})
	}
	return id, slices.ContainsFunc(members, func(m query.MemberRow) bool { return m.Person.ID == id }), err
}

func onlyPersonCalled(e *Env, s *sqlite.Store, members []query.MemberRow, typed string) (core.ID, error) {
	arrivals, err := s.Arrivals(e.Ctx, guests.ArrivalFilter{Closed: true, Text: typed})
	if err != nil && core.CodeOf(err) != core.NotAllowed {
		return core.ID{}, err
	}
	var found []core.ID
	var choices []string
	consider := func(id core.ID, name, what string) {
		if name != "" && written.Fold(name) == written.Fold(typed) {
			found, choices = append(found, id), append(choices, ShortID(id)+" ("+what+")")
		}
	}
	for i := range members {
		consider(members[i].Person.ID, members[i].Name, "member at "+members[i].Person.Org)
	}
	if err := s.WithView(e.Ctx, func(v command.View) error {
		for i := range arrivals {
			records, err := guests.RecordsOf(v, arrivals[i].Arrival)
			if err != nil {
				return err
			}
			if !slices.Contains(found, records[0].ID) { // merged records are one person
				consider(records[0].ID, arrivals[i].Name, "arrival at "+arrivals[i].Org)
			}
		}
		return nil
	}); err != nil {
		return core.ID{}, err
	}
	switch len(found) {
	case 0:
		return core.ID{}, core.Errorf(core.Invalid, "Settle cannot find anyone called %q. "+
			"Enter a full name, or an ID from settlectl members or settlectl arrivals.", OneLine(Clip(typed)))
	case 1:
		return found[0], nil
	}
	return core.ID{}, core.Errorf(core.Invalid, "%d people are called %q. Enter one of these IDs: %s.",
		len(found), OneLine(Clip(typed)), strings.Join(choices, ", "))
}

// Colleague finds a colleague by their ID or its first characters.
func (e *Env) Colleague(s *sqlite.Store, typed string) (*match.Colleague, error) {
	all, err := match.Read(e.Ctx, s, match.Colleagues, "")
	id, err := Pick("a colleague", typed, func(offset int) ([]core.ID, error) {
		return IDs(all[min(offset, len(all)):], err, func(c match.Colleague) core.ID { return c.Colleague })
	})
	if i := slices.IndexFunc(all, func(c match.Colleague) bool { return c.Colleague == id }); i >= 0 && err == nil {
		return &all[i], nil
	}
	return nil, cmp.Or(err, error(core.Errorf(core.NotFound, "There is no colleague with this ID. "+
		"Run settlectl colleague list to check the ID.")))
}

// ArrivalOrColleague is [Env.Arrival], but also finds a colleague who already lives here.
func (e *Env) ArrivalOrColleague(s *sqlite.Store, typed string) (core.ID, error) {
	id, err := e.Arrival(s, typed)
	if core.CodeOf(err) == core.NotFound {
		if c, missing := e.Colleague(s, typed); missing == nil {
			return c.Colleague, nil
		}
	}
	return id, err
}
