package safetycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

// EraseCmd erases a person's details.
type EraseCmd struct {
	Person string `arg:"" help:"The ID of the arrival, colleague or member, or the full name of an arrival or member. You can enter just the first 6 characters of an ID. To erase a room’s details, enter its full ID."`
}

type erasedOut struct {
	Arrival core.ID  `json:"arrival"`
	Records []string `json:"records"` // with the duplicates that were joined
	Waiting int      `json:"waiting"` // items that other computers have yet to erase
	Closed  bool     `json:"closed"`
}

// Run erases them, and says what is left to do.
func (c *EraseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, isMember, err := cli.FindAnyone(e, s, c.Person)
		if err != nil {
			return err
		}
		if isMember {
			return eraseMember(e, s, id)
		}
		if _, err := e.Do(s, amend.EraseSubject{Subject: id}); err != nil {
			return err
		}
		out, err := leftAfterErasing(e, s, id)
		if core.CodeOf(err) == core.NotFound { // it was a room, home or offer
			return e.Answer(map[string][]string{"records": {id.String()}}, func(p *cli.Paper) {
				p.Printf("The details in this record that you are allowed to erase have been erased. Its dates and any rents are kept.\n" +
					"Backups and other saved files still contain the details.\n")
			})
		}
		if err != nil {
			return err
		}
		return e.Answer(out, func(p *cli.Paper) {
			if out.Waiting == 0 {
				p.Printf(erasedHere)
			} else {
				p.Printf("Everything you entered about this person has been erased. Your colleagues entered %s. "+
					"Settle will erase that information when those colleagues or a coordinator next connect.\n",
					plural.Of(out.Waiting, "more item"))
			}
			p.Printf(keptAfterErasing)
			if !out.Closed {
				p.Printf("Their record is still open. If they are not coming, run this command to cancel their bookings and "+
					"volunteer help:\n    settlectl close %s\n", cli.ShortID(out.Arrival))
			}
		})
	})
}

func leftAfterErasing(e *cli.Env, s *sqlite.Store, id core.ID) (out erasedOut, err error) {
	err = s.WithView(e.Ctx, func(v command.View) error {
		records, err := guests.RecordsOf(v, id)
		if err != nil {
			return err
		}
		out.Arrival, out.Closed = records[0].ID, records[0].Closed
		for _, a := range records {
			out.Records = append(out.Records, a.ID.String())
		}
		if out.Waiting, err = diary.AwaitingErasure(v, id); err != nil {
			return err
		}
		left, err := amend.EntriesAbout(v, records)
		for _, entry := range left {
			if _, isAnswers := entry.Fact.(*core.LeadsNoted); isAnswers {
				if fields, err := v.Opened(entry.Ref); err != nil {
					return err
				} else if len(fields) == 0 { // the user may be the host, who must not learn that there are any
					continue
				}
			}
			out.Waiting++
		}
		return err
	})
	return out, err
}
