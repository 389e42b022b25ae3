package admincmd

import (
	"fmt"
	"slices"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

// PeersCmd lists the other computers.
type PeersCmd struct{}

// peerOut is another computer.
type peerOut struct {
	Device   string `json:"device"`
	Name     string `json:"name"`
	Org      string `json:"org"`
	Address  string `json:"address,omitempty"`
	AlwaysOn bool   `json:"always_on"`
	Seen     string `json:"seen,omitempty"`
	Linked   bool   `json:"linked"`
	InStep   bool   `json:"in_step"`
	Lacks    uint64 `json:"lacks"`
	Owes     uint64 `json:"owes"`

	Route  computer.Route `json:"shares_by,omitempty"`
	HasAll *bool          `json:"has_your_changes,omitempty"` // not for a computer that shares over the network
	CutOff bool           `json:"needs_upgrade,omitempty"`
}

// takesNothing is the hint for a connected peer that accepts no entries.
func takesNothing(idle time.Duration) string {
	return fmt.Sprintf("has not saved any changes for %d minutes (its disk may be full)", int(idle.Minutes()))
}

// Run lists them, as reported by the connected process.
func (c *PeersCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		e.SayIfOwnRecords(me)
		members, err := s.Members(e.Ctx)
		if err != nil {
			return err
		}
		whose := map[core.DeviceID]query.MemberRow{}
		for _, m := range members {
			for _, d := range m.Devices {
				whose[d.ID] = m
			}
		}
		computers, err := s.Computers(e.Ctx)
		if err != nil {
			return err
		}
		hidden := map[core.DeviceID]bool{}
		for _, computer := range computers {
			hidden[computer.Device] = computer.SeenHidden
		}
		status := replication.ReadStatus(s.Dir())
		out := []peerOut{}
		rows := [][]string{}
		standing, err := s.Delivery(e.Ctx)
		if err != nil {
			return err
		}
		unlinked := status.Unlinked(standing)
		for _, p := range status.Peers {
			if slices.ContainsFunc(unlinked, func(c computer.Computer) bool { return c.Device == core.DeviceID(p.Device) }) {
				continue
			}
			m := whose[core.DeviceID(p.Device)]
			o := peerOut{
				Device: p.Device.String(), Name: m.Name, Org: m.Person.Org, Address: p.Address, AlwaysOn: p.AlwaysOn,
				Linked: p.Linked, InStep: p.InStep, Lacks: p.Lacks, Owes: p.Owes,
			}
			seen := ""
			if at := core.InstantOf(p.Seen); !p.Seen.IsZero() && !hidden[core.DeviceID(p.Device)] {
				o.Seen, seen = cli.InstantText(at), at.String()
			}
			state := "not connected"
			switch {
			case p.InStep:
				state = "up to date"
			case p.Linked && p.Lacks+p.Owes == 0:
				state = "checking changes and photos"
			case p.Linked:
				state = fmt.Sprintf("changes: %d to receive, %d to send", p.Lacks, p.Owes)
				if idle, told := p.TakesNothing(time.Now()); told {
					state = takesNothing(idle)
				}
			}
			out = append(out, o)
			rows = append(rows, []string{o.Device[:cli.ShortDigits], o.Name, o.Org, o.Address, cli.YesOrBlank(o.AlwaysOn), state, seen})
		}
		for _, c := range unlinked {
			o, row := unlinkedPeer(c, whose[c.Device])
			out, rows = append(out, o), append(rows, row)
		}
		return e.Answer(out, func(p *cli.Paper) {
			if standing.FolderProblem != "" {
				p.Printf("%s\n", cli.OneLine(standing.FolderProblem))
			}
			if cutOff := standing.CutOff(); len(cutOff) > 0 {
				p.Printf("%s. %s\n", computer.NeedUpgrading(len(cutOff)), computer.UntilUpgraded)
			}
			if reached := standing.Reached(); reached != "" {
				p.Printf("%s\n", reached)
			} else if !status.Connected {
				p.Printf("This computer is not connected, so this list may be out of date. " +
					"To connect, open Settle or run settlectl node.\n")
			}
			cli.Table(p, "COMPUTER|OWNER|ORGANISATION|ADDRESS|ALWAYS ON|STATUS|LAST SEEN", rows)
		})
	})
}

// unlinkedPeer describes a computer that shares through a folder or by hand, or is cut off.
func unlinkedPeer(c computer.Computer, owner query.MemberRow) (peerOut, []string) {
	o := peerOut{
		Device: c.Device.String(), Name: owner.Name, Org: owner.Person.Org, AlwaysOn: c.AlwaysOn,
		Seen: cli.InstantText(c.Heard), Route: c.Route, HasAll: &c.HasAll, CutOff: c.IsCutOff(),
	}
	state := "may not have your changes"
	switch {
	case o.CutOff:
		state = "needs upgrading"
	case c.HasAll && c.IsPartial:
		state = "up to date (own records only)"
	case c.HasAll:
		state = "has your changes"
	}
	seen := cli.If(!c.Heard.IsZero(), c.Heard.String())
	return o, []string{o.Device[:cli.ShortDigits], o.Name, o.Org, c.Route.Label(), cli.YesOrBlank(o.AlwaysOn), state, seen}
}
