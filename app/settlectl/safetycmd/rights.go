package safetycmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// HeldCmd answers a subject access request.
type HeldCmd struct {
	Person string `arg:"" help:"The ID of the arrival, colleague or member, or the full name of an arrival or member. You can enter just the first 6 characters of an ID."`
	Out    string `required:"" placeholder:"FILE" type:"path" help:"The file to create. End the name with .html, .pdf, .xlsx, .csv or .json to choose the format. Otherwise, it is saved as plain text."`
}

type heldOut struct {
	Arrival    string            `json:"arrival,omitempty"`
	Member     string            `json:"member,omitempty"`
	File       string            `json:"file"`
	Unreadable int               `json:"unreadable"`
	NotOpened  []string          `json:"not_opened,omitempty"` // of a member
	Incidents  []heldIncidentOut `json:"incidents"`            // to review; they are not in the file
}

type heldIncidentOut struct {
	Incident core.ID     `json:"incident"`
	Kind     safety.Kind `json:"kind"`
	State    string      `json:"state"`
	Title    string      `json:"title"`
}

// Run writes the file.
func (c *HeldCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, me command.Me) error {
		record, err := c.read(e, s)
		if err != nil {
			return err
		}
		export := accesslog.About(accesslog.SubjectAccess, cmp.Or(record.Member, record.Arrival), me.Person)
		if err := e.ExportFile(export, c.Out, record.Writer(c.Out)); err != nil {
			return err
		}
		e.Say("%s", record.Advice())
		out := heldOut{File: c.Out, Unreadable: record.Unreadable, NotOpened: record.NotOpened, Incidents: []heldIncidentOut{}}
		if record.Member.IsZero() {
			out.Arrival = record.Arrival.String()
		} else {
			out.Member = record.Member.String()
		}
		for _, x := range record.Incidents {
			state := "closed"
			if x.Open {
				state = "open"
			}
			out.Incidents = append(out.Incidents, heldIncidentOut{x.ID, x.Kind, state, x.Title})
		}
		return e.Answer(out, func(p *cli.Paper) {
			cli.Lines(p, "Saved", c.Out)
			advice, incidents := record.ToReview()
			if advice != "" {
				p.F("\n%s\n", advice)
			}
			for i, line := range incidents {
				p.F("%s\n    settlectl incident show %s\n", line, cli.Short(record.Incidents[i].ID))
			}
		})
	})
}

func (c *HeldCmd) read(e *cli.Env, s *sqlite.Store) (*held.Record, error) {
	id, isMember, err := DataSubject(e, s, c.Person)
	if err != nil {
		return nil, err
	}
	ref, err := e.Reference()
	if err != nil {
		return nil, err
	}
	if isMember {
		return held.ReadMember(e.Ctx, s, ref, id)
	}
	return held.Read(e.Ctx, s, ref, id)
}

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
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		id, isMember, err := DataSubject(e, s, c.Person)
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
				p.F("The details in this record that you are allowed to erase have been erased. Its dates and any rents are kept.\n" +
					"Backups and other saved files still contain the details.\n")
			})
		}
		if err != nil {
			return err
		}
		return e.Answer(out, func(p *cli.Paper) {
			if out.Waiting == 0 {
				p.F(erasedHere)
			} else {
				p.F("Everything you entered about this person has been erased. Your colleagues entered %s. "+
					"Settle will erase that information when those colleagues or a coordinator next connect.\n",
					plural.Of(out.Waiting, "more item"))
			}
			p.F(keptAfterErasing)
			if !out.Closed {
				p.F("Their record is still open. If they are not coming, run this command to cancel their bookings and "+
					"volunteer help:\n    settlectl close %s\n", cli.Short(out.Arrival))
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
