package listing

import (
	"context"
	"io"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
)

// HostSource lists the members, with the details that tell namesakes apart.
type HostSource interface {
	Members(ctx context.Context) ([]query.MemberRow, error)
	Contacts(ctx context.Context) (map[core.ID]members.ContactDetails, error)
}

// Host is a colleague whose room a lead may manage.
type Host struct {
	xwidget.Option
	Org string
}

// ManagedHosts returns the other hosts whom the user may act for.
func ManagedHosts(ctx context.Context, data HostSource, me command.Me) (hosts []Host, err error) {
	if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	members, err := data.Members(ctx)
	if err != nil {
		return nil, err
	}
	contacts, err := data.Contacts(ctx)
	for _, m := range members {
		if p := m.Person; !m.This && p.Roles.Has(core.RoleHost) && me.Speaks(p.Org) {
			hosts = append(hosts, Host{xwidget.Option{Value: p.ID.String(), Label: m.Name, Note: contacts[p.ID].Email}, p.Org})
		}
	}
	return hosts, err
}

// HostOptions returns the hosts of an organisation for a list to choose from. An empty org means all.
func HostOptions(hosts []Host, org string) (options []xwidget.Option) {
	for _, h := range hosts {
		if org == "" || h.Org == org {
			options = append(options, h.Option)
		}
	}
	return options
}

// SaveTaxStatement asks where to save a host's statement of income, and writes it. A zero host is the user.
func SaveTaxStatement(desk ui.Desk, source payment.IncomeSource, host core.ID) {
	me, now, export := desk.Me(), desk.Now(), accesslog.About(accesslog.Income, host, desk.Me().Person)
	file := ui.FileToSave{
		Title: "Save the income statement", Name: "income-statement-" + core.DateOf(now).String() + ".pdf",
		What: "The statement", Advice: "Keep it private.",
	}
	file.Save(desk, func(ctx context.Context, path string) error {
		income, err := payment.ReadIncomeStatement(ctx, source, host, me, now)
		if err != nil {
			return err
		}
		return ui.WriteExport(ctx, desk, export, path, file.What, func(w io.Writer) error { return report.WritePDF(w, income) })
	})
}
