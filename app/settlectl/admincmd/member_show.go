package admincmd

import (
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/sqlite"
)

// memberShowCmd shows the page of a host or volunteer.
type memberShowCmd struct {
	Person string `arg:"" help:"The ID or full name of the host or volunteer. For a host who is not a member, use their room’s ID."`
}

type memberPageOut struct {
	Person  string            `json:"person"`
	Name    string            `json:"name"`
	Phone   string            `json:"phone,omitempty"`
	Email   string            `json:"email,omitempty"`
	Stopped bool              `json:"stopped,omitempty"`
	Records []memberRecordOut `json:"records"`
	NotSent core.Pence        `json:"not_sent_pence"`
	Sent    core.Pence        `json:"sent_pence"`
	Paid    core.Pence        `json:"paid_pence"`
	History []cli.HistoryOut  `json:"history"`
	cli.WarningsOut
}

type memberRecordOut struct {
	Kind   string `json:"kind"`
	ID     string `json:"id"`
	Title  string `json:"title"`
	Detail string `json:"detail"`
}

// Run shows it.
func (c *memberShowCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, _, err := cli.FindAnyone(e, s, c.Person)
		if err != nil {
			var notRoom error
			if id, notRoom = e.Room(s, c.Person); notRoom != nil {
				return err
			}
		}
		m, err := profile.Read(e.Ctx, s, id)
		if err != nil {
			return err
		}
		out := memberPageOut{
			Person: m.Person.String(), Name: m.Name, Phone: m.Phone, Email: m.Email, Stopped: m.Stopped, Records: []memberRecordOut{},
			NotSent: m.Rent.Total(payment.NotSent), Sent: m.Rent.Total(payment.Sent), Paid: m.Rent.Total(payment.Paid), History: cli.HistoryOf(m.History),
		}
		out.Warnings = m.Warnings.Sentences()
		var rows [][]string
		add := func(kind string, items []profile.Item) {
			for _, item := range items {
				item.Detail = strings.Trim(item.Brief+" · "+item.Detail, " ·")
				out.Records = append(out.Records, memberRecordOut{kind, item.ID.String(), item.Title, item.Detail})
				rows = append(rows, []string{kind, cli.ShortID(item.ID), item.Title, item.Detail})
			}
		}
		add("booking", m.Guests)
		add("room", m.Rooms)
		return e.Answer(out, func(p *cli.Paper) {
			out.ShowWarnings(p)
			cli.Pairs(p, "Name", m.Name, "Warning", cli.If(m.Stopped, "Placements are stopped. Settle has not told this person."),
				"Approval", m.Approval,
				"Phone", m.Phone, "Email", m.Email, "Payee reference", cli.If(m.Hosts, m.Payee), "Rent", m.Rent.Summary())
			for _, month := range m.Rent.Lines() {
				p.Printf("%s\n", month)
			}
			p.Printf("%s\n", cli.If(m.Hosts, profile.RentCovers+"\n"))
			if len(rows) > 0 {
				cli.Table(p, "TYPE|ID|NAME|DETAILS", rows)
			}
			cli.ShowHistory(p, m.History)
		})
	})
}
