package safetycmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// DataSubject finds an arrival, colleague or member by ID, or by a full name that only one of them has.
func DataSubject(e *cli.Env, s *sqlite.Store, typed string) (id core.ID, isMember bool, _ error) {
	members, err := s.Members(e.Ctx)
	if err != nil {
		return id, false, err
	}
	if strings.Trim(strings.ToLower(strings.TrimSpace(typed)), "0123456789abcdef") != "" {
		id, err = onlyPersonCalled(e, s, members, typed)
	} else {
		id, err = cli.PickAny(s, "a person", typed, e.Person, func(s *sqlite.Store, typed string) (core.ID, error) {
			id, err := ArrivalOrColleague(e, s, typed)
			if core.CodeOf(err) == core.NotAllowed { // a host or volunteer can still ask for their own data
				err = core.ErrNotFound
			}
			return id, err
		})
	}
	return id, slices.ContainsFunc(members, func(m query.MemberRow) bool { return m.Person.ID == id }), err
}

func onlyPersonCalled(e *cli.Env, s *sqlite.Store, members []query.MemberRow, typed string) (core.ID, error) {
	arrivals, err := s.Arrivals(e.Ctx, guests.ArrivalFilter{Closed: true, Text: typed})
	if err != nil && core.CodeOf(err) != core.NotAllowed {
		return core.ID{}, err
	}
	var found []core.ID
	var choices []string
	consider := func(id core.ID, name, what string) {
		if name != "" && written.Fold(name) == written.Fold(typed) {
			found, choices = append(found, id), append(choices, cli.Short(id)+" ("+what+")")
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
			"Enter a full name, or an ID from settlectl members or settlectl arrivals.", cli.Line(cli.Clip(typed)))
	case 1:
		return found[0], nil
	}
	return core.ID{}, core.Errorf(core.Invalid, "%d people are called %q. Enter one of these IDs: %s.",
		len(found), cli.Line(cli.Clip(typed)), strings.Join(choices, ", "))
}

type erasedMemberOut struct {
	Member   core.ID `json:"member"`
	Waiting  int     `json:"waiting"` // items that are still here
	Rooms    int     `json:"rooms"`
	Offers   int     `json:"offers"`
	NameKept bool    `json:"name_kept"` // they set up the system
	Stopped  bool    `json:"stopped"`   // as far as the user may know
}

// eraseMember erases a member's details, and says what is left.
func eraseMember(e *cli.Env, s *sqlite.Store, id core.ID) error {
	if _, err := e.Do(s, amend.ErasePerson{Person: id}); err != nil {
		return err
	}
	out, computers := erasedMemberOut{Member: id}, 0
	err := s.WithView(e.Ctx, func(v command.View) error {
		m, err := amend.RecordsOfMember(v, id)
		if err != nil {
			return err
		}
		sys := v.System()
		out.Rooms, out.Offers, out.NameKept = len(m.Rooms), len(m.Offers), m.Person.Name == sys.Founded
		out.Waiting = len(slices.DeleteFunc(m.Entries, func(x *core.Entry) bool { return x.Ref == sys.Founded }))
		for _, d := range sys.Devices {
			if d.Person == id && !d.Revoked {
				computers++
			}
		}
		stops, err := safety.Stops(v)
		out.Stopped = slices.ContainsFunc(stops, func(stop safety.Stop) bool { return stop.Person == id })
		return err
	})
	if err != nil {
		return err
	}
	return e.Answer(out, func(p *cli.Paper) { out.show(p, computers) })
}

// These are said after erasing an arrival or a member.
const (
	erasedHere = "This person’s details have been erased from this computer. " +
		"They will be erased from each of the other computers when this change reaches it. " +
		"Removed computers and earlier backups keep what they have.\n"
	keptAfterErasing = "Backups, packs and other saved files still contain this person’s details.\n" +
		"Settle keeps any incidents that involve this person until each incident’s own deletion date.\n" +
		"Settle also keeps " + diary.LeftAfterErasing + ".\n"
)

func (out *erasedMemberOut) show(p *cli.Paper, computers int) {
	p.F(erasedHere)
	if out.Waiting > 0 {
		p.F("Settle still has %s that colleagues entered or that another host needs. "+
			"Anything that colleagues entered will be erased when they or a coordinator next connect.\n", plural.Of(out.Waiting, "item"))
	}
	if out.Rooms+out.Offers > 0 {
		p.F("Their rooms and offers of help are no longer available. Settle declines any requests that were waiting.\n")
	}
	if out.NameKept {
		p.F("Their name cannot be erased, because they set up this system.\n")
	}
	if out.Stopped {
		p.F("Placements with this person are still stopped. The stop keeps their name and address until placements are resumed.\n")
	}
	p.F(keptAfterErasing)
	if computers > 0 {
		p.F("Their computers have not been removed. After each one has connected, you can remove it with settlectl revoke.\n")
	}
}
