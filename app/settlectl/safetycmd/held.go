package safetycmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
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
			cli.Pairs(p, "Saved", c.Out)
			advice, incidents := record.ToReview()
			if advice != "" {
				p.Printf("\n%s\n", advice)
			}
			for i, line := range incidents {
				p.Printf("%s\n    settlectl incident show %s\n", line, cli.ShortID(record.Incidents[i].ID))
			}
		})
	})
}

func (c *HeldCmd) read(e *cli.Env, s *sqlite.Store) (*held.Record, error) {
	id, isMember, err := cli.FindAnyone(e, s, c.Person)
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
