package main

import (
	"settle.example/settle/app/savefile"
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
}

// saveDrafts reads the month again, because it may just have been exported.
func (c *owedCmd) saveDrafts(e *env, s *sqlite.Store, shown *payment.Month) ([]rentEmailOut, error) {
	m, err := payment.ReadMonth(e.ctx, s, shown.Org, shown.Days.From, core.DateOf(e.time()))
	if err != nil {
		return nil, err
	}
	emails, err := thanks.Rent(e.ctx, s, m)
	if err != nil {
		return nil, err
	}
	all := thanks.Drafts(emails)
	if len(all) == 0 {
		e.say("There are no rent emails to save.")
	} else {
		if err := accesslog.Of(accesslog.DraftEmails, len(all)).Record(e.ctx, s); err != nil {
			return nil, err
		}
		if err := savefile.Save(e.ctx, c.Drafts, all); err != nil {
			return nil, err
		}
		e.say("Saved %s in %s. %s", plural.Of(len(all), "rent email"), c.Drafts, savefile.Advice)
	}
	out := []rentEmailOut{}
	for _, email := range emails {
		row := rentEmailOut{Host: email.Name, Reference: email.Reference(), To: email.Draft.To, LeftOut: email.LeftOut}
		if row.To != "" {
			row.File = savefile.FileName(email.Draft)
		} else if row.LeftOut == "" {
			row.LeftOut = "Settle cannot email them. Phone them to check: " + email.Summary() + "."
			if email.Phone != "" {
				row.LeftOut += " Their number is " + email.Phone + "."
			}
		}
		if row.LeftOut != "" {
			e.say("No rent email for %s. %s", line(row.Host), line(row.LeftOut))
		} else if email.Draft.Outside {
			e.warn(email.Draft.Caution())
		}
		out = append(out, row)
	}
	return out, nil
}
