package safetycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

type incidentCorrectCmd struct {
	incidentArg
	Booking string `xor:"subject" placeholder:"ID" help:"The right booking. Settle copies the report to a new incident. A safety incident stops placements with the host."`
	Pairing string `xor:"subject" placeholder:"ID" help:"The right match, instead of a booking."`
	Person  string `xor:"subject" placeholder:"PERSON" help:"The right member, arrival or room, instead of a booking."`
	About   string `enum:",host,volunteer,guest" default:"" placeholder:"WHO" help:"Enter guest if the problem is with the guest on that booking or match. Default: the host or volunteer."`
	AtRisk  bool   `help:"The guest named with --person is the person at risk."`
}

// Run corrects the incident, and prints it.
func (c *incidentCorrectCmd) Run(e *cli.Env) error {
	if c.About != "" && c.Booking+c.Pairing == "" || c.About == "host" && c.Pairing != "" {
		return cli.UsageError{Err: errors.New("use --about with the host’s --booking or the volunteer’s --pairing")}
	}
	if c.AtRisk && c.Person == "" {
		return errAtRiskNeedsGuest
	}
	return c.showAfter(e, func(s *sqlite.Store, id core.ID) (err error) {
		var right safety.Report
		refiles := c.Booking+c.Pairing+c.Person != ""
		if refiles {
			subject := incidentAddCmd{Booking: c.Booking, Pairing: c.Pairing, Person: c.Person, About: c.About}
			if right, err = subject.report(e, s); err != nil {
				return err
			}
		}
		receipt, err := e.DoTyped(s, "reason for the correction", func(text string) command.Command {
			return safety.CorrectIncident{
				Incident: id, Booking: right.Booking, Pairing: right.Pairing, Person: right.Person, AboutGuest: right.AboutGuest, Text: text,
				AtRisk: c.AtRisk,
			}
		})
		if err != nil || !refiles {
			return err
		}
		refiled, err := safety.Read(e.Ctx, s, safety.IncidentByID, receipt.Began[0])
		if err != nil {
			return err
		}
		e.Warn("The report has been copied to " + cli.ShortID(refiled.ID) + ": " + refiled.Title + ".")
		if !refiled.Stopped.IsZero() {
			e.SayStopped(s, refiled.About)
		}
		return nil
	})
}
