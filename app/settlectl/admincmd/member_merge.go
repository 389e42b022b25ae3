package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// memberMergeCmd merges two records of one host or volunteer.
type memberMergeCmd struct {
	Keep      string `arg:"" help:"The ID of the record to keep. If the person has a computer, keep the record that they use."`
	Duplicate string `arg:"" help:"The ID of the duplicate record."`
}

// Run merges them, and lists the rooms that may be the same.
func (c *memberMergeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		keep, err := findPersonOrDuplicate(e, s, c.Keep)
		if err != nil {
			return err
		}
		duplicate, err := findPersonOrDuplicate(e, s, c.Duplicate)
		if err != nil {
			return err
		}
		var choices amend.MergeChoices
		if _, err := e.Do(s, merge.Merge{Keep: keep, Duplicate: duplicate, Choices: &choices}); err != nil {
			return err
		}
		cli.WarnOfDroppedValues(e, &choices)
		return showSameBeds(e, s, keep, func(p *cli.Paper) {
			p.Printf("The records have been merged. To undo this: settlectl member separate %s\n", cli.ShortID(duplicate))
		})
	})
}

// findPersonOrDuplicate is [cli.Env.Person], but also finds records that have been merged into another.
func findPersonOrDuplicate(e *cli.Env, s *sqlite.Store, typed string) (core.ID, error) {
	return cli.Pick("a person", typed, func(offset int) (all []core.ID, _ error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Members(e.Ctx)
		for _, r := range rows {
			all = append(all, r.Person.ID)
			for _, d := range r.Duplicates {
				all = append(all, d.Person)
			}
		}
		return all, err
	})
}

// sameBedOut is two listings that may be for one bed.
type sameBedOut struct {
	Room       string `json:"room"`
	Title      string `json:"title"`
	Other      string `json:"other"`
	OtherTitle string `json:"other_title"`
}

func showSameBeds(e *cli.Env, s *sqlite.Store, person core.ID, first func(*cli.Paper)) error {
	pairs, err := safety.Read(e.Ctx, s, merge.SameBeds, person)
	if err != nil {
		return err
	}
	out := struct {
		Person   string       `json:"person"`
		SameBeds []sameBedOut `json:"may_be_same_bed"`
	}{person.String(), []sameBedOut{}}
	for _, x := range pairs {
		out.SameBeds = append(out.SameBeds, sameBedOut{x.Own.Room.String(), x.Own.Title, x.Other.Room.String(), x.Other.Title})
	}
	return e.Answer(out, func(p *cli.Paper) {
		first(p)
		for _, x := range pairs {
			p.Printf("“%s” and “%s” are both in %s, and may be the same bed.\n", cli.OneLine(x.Own.Title), cli.OneLine(x.Other.Title), x.Own.Outcode)
			p.Printf("    If they are, keep one: settlectl member same-bed %s %s\n", cli.ShortID(x.Own.Room), cli.ShortID(x.Other.Room))
		}
	})
}

// memberSeparateCmd undoes a merge.
type memberSeparateCmd struct {
	Duplicate string `arg:"" help:"The ID of the record that was merged, from settlectl members."`
}

// Run undoes it.
func (c *memberSeparateCmd) Run(e *cli.Env) error {
	record := func(s *sqlite.Store, typed string) (core.ID, error) { return findPersonOrDuplicate(e, s, typed) }
	return e.WithID(record, c.Duplicate, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, merge.Undo{Duplicate: id}); err != nil {
			return err
		}
		return e.Answer(struct {
			Person string `json:"person"`
		}{id.String()}, func(p *cli.Paper) {
			p.Printf("The records are separate again. Check the contact details, checks and rooms of both people.\n")
			p.Printf("A listing that was retired or paused as the same bed stays that way. To offer it again: settlectl listing live ROOM\n")
		})
	})
}

// memberSameBedCmd keeps one of two listings for the same bed.
type memberSameBedCmd struct {
	Keep  string `arg:"" help:"The ID of the room to keep."`
	Other string `arg:"" help:"The ID of the other listing. It is retired, or paused if it has bookings."`
}

// Run keeps it.
func (c *memberSameBedCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		keep, err := e.Room(s, c.Keep)
		if err != nil {
			return err
		}
		other, err := e.Room(s, c.Other)
		if err != nil {
			return err
		}
		var choices amend.MergeChoices
		if _, err := e.Do(s, merge.KeepListing{Keep: keep, Other: other, Choices: &choices}); err != nil {
			return err
		}
		cli.WarnOfDroppedValues(e, &choices)
		d, err := s.RoomDetail(e.Ctx, keep)
		if err != nil {
			return err
		}
		return showSameBeds(e, s, d.HostPerson(), func(p *cli.Paper) {
			p.Printf("The other listing is no longer offered. Its bookings continue, and those nights are blocked in the listing you kept.\n")
		})
	})
}

// duplicateOut is a record that was merged into a member's.
type duplicateOut struct {
	Person string `json:"person"`
	Name   string `json:"name"`
}

func duplicatesOut(r *query.MemberRow) (all []duplicateOut) {
	for _, d := range r.Duplicates {
		all = append(all, duplicateOut{d.Person.String(), d.Name})
	}
	return all
}

func showDuplicates(p *cli.Paper, rows []query.MemberRow) {
	var cells [][]string
	for _, r := range rows {
		for _, d := range r.Duplicates {
			cells = append(cells, []string{cli.ShortID(d.Person), cli.ShortID(r.Person.ID)})
		}
	}
	if len(cells) > 0 {
		p.Printf("\n")
		cli.Table(p, "MERGED RECORD|MERGED INTO", cells)
	}
}
