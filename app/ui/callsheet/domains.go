package callsheet

import (
	"context"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// editDomains lets a lead choose where their trust's guests' details may be emailed.
func (s *screen) editDomains(data Data) {
	org := s.desk.Me().Org
	ui.Load(s.desk.Work(), &s.latestDomains, func(ctx context.Context) (marketplace.MailDomains, error) {
		return match.Read(ctx, data, marketplace.MailDomainsOf, org)
	}, func(allowed marketplace.MailDomains, err error) {
		if err != nil {
			s.desk.Fail(err)
			return
		}
		domains := xwidget.NewTextField("")
		domains.SetText(strings.Join(allowed.Domains, ", "))
		field := xwidget.NewField("Work email domains", "For example, nhs.net. Leave this empty to keep guests’ names out of emails", domains)
		ui.ActForm{
			Title: "Emailing guests’ details", Body: marketplace.MailDomainsAdvice, Verb: "Save", Toast: "Your trust’s choice has been saved.",
			Fields:  []*xwidget.Field{field},
			Command: func() marketplace.Command { return marketplace.SetMailDomains{Domains: domains.Text()} },
		}.Show(s.desk)
	})
}
