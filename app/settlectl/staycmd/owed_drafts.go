package staycmd

import (
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// rentEmailOut is a host's rent email, or why they have none.
type rentEmailOut struct {
	Host      string `json:"host"`
	Reference string `json:"payee_reference"`
	To        string `json:"to,omitempty"`
	File      string `json:"file,omitempty"`
	LeftOut   string `json:"left_out,omitempty"`

	Ways []cli.WayOut `json:"ways,omitempty"`
}

// saveDrafts reads the month again, because it may just have been exported.
func (c *OwedCmd) saveDrafts(e *cli.Env, s *sqlite.Store, shown *payment.Month) ([]rentEmailOut, error) {
	m, err := payment.ReadMonth(e.Ctx, s, shown.Org, shown.Days.From, core.DateOf(e.Time()))
	if err != nil {
		return nil, err
	}
	emails, err := thanks.Rent(e.Ctx, s, m)
	if err != nil {
		return nil, err
	}
	all := thanks.Drafts(emails)
	if len(all) == 0 {
		e.Say("There are no rent emails to save.")
	} else {
		if err := accesslog.Of(accesslog.DraftEmails, len(all)).Record(e.Ctx, s); err != nil {
			return nil, err
		}
		if err := savefile.WriteDrafts(e.Ctx, c.Drafts, all); err != nil {
			return nil, err
		}
		e.Say("Saved %s in %s. %s", plural.Of(len(all), "rent email"), c.Drafts, savefile.DraftsAdvice)
	}
	out := []rentEmailOut{}
	for _, email := range emails {
		row := rentEmailOut{Host: email.Name, Reference: email.Reference(), To: email.Draft.To, LeftOut: email.LeftOut}
		if row.To != "" {
			row.File = savefile.DraftName(email.Draft)
		} else if row.LeftOut == "" {
			row.LeftOut = "Settle cannot email them. Phone them to check: " + email.Summary() + "."
			if email.Phone != "" {
				row.LeftOut += " Their number is " + email.Phone + "."
			}
		}
		if row.LeftOut != "" {
			e.Say("No rent email for %s. %s", cli.OneLine(row.Host), cli.OneLine(row.LeftOut))
		} else if email.Draft.Outside {
			e.Warn(email.Draft.Caution())
		}
		for _, departure := range email.Untold {
			way := cli.WayOut{Label: departure.Told.Label, Line: cli.CommandLine(departure.Told.Do)}
			e.Say("%s Once you have told them, run: %s", departure.Words(), way.Line)
			row.Ways = append(row.Ways, way)
		}
		out = append(out, row)
	}
	return out, nil
}
