package admincmd

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// MembersCmd lists the members.
type MembersCmd struct {
	Text   string `placeholder:"WORDS" help:"Only show people whose name, organisation or roles contain these words, or who have this phone number or email address."`
	Copies bool   `help:"Only show people who hold a copy of the records: on an active or removed computer, or in an invitation."`
	cli.ListFlag
}

// memberOut is a member or an invited person.
type memberOut struct {
	Person      string       `json:"person"`
	Name        string       `json:"name"`
	Org         string       `json:"org"`
	Roles       []string     `json:"roles"`
	Devices     []deviceOut  `json:"devices"`
	Invitations []invitedOut `json:"invitations"`
	You         bool         `json:"you"`

	Merged []duplicateOut `json:"merged,omitempty"`
}

type deviceOut struct {
	Device   string  `json:"device"`
	Here     bool    `json:"here"`
	Revoked  bool    `json:"revoked"`
	LastGood *uint64 `json:"last_good,omitempty"`
	Seen     string  `json:"seen,omitempty"` // when this computer last heard of it
	Node     bool    `json:"named_node,omitempty"`
}

// invitedOut is an invitation for the person or for another of their computers.
type invitedOut struct {
	Invitation string     `json:"invitation"`
	State      string     `json:"state"`
	By         string     `json:"by"`
	Until      string     `json:"until,omitempty"`
	Devices    []string   `json:"devices"` // that used it
	Again      []triedOut `json:"tried_again"`
}

// triedOut is a locally observed attempt to reuse an invitation.
type triedOut struct {
	Device string `json:"device"`
	From   string `json:"from,omitempty"`
	At     string `json:"at"`
}

// Run lists them.
func (c *MembersCmd) Run(e *cli.Env) error {
	cli.CollectLessOften()
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		e.SayIfOwnRecords(me)
		return c.print(e, s)
	})
}

// printMembers prints all the members.
func printMembers(e *cli.Env, s *sqlite.Store) error { return new(MembersCmd).print(e, s) }

func (c *MembersCmd) print(e *cli.Env, s *sqlite.Store) error {
	rows, err := s.Members(e.Ctx)
	if err != nil {
		return err
	}
	orgs, err := s.Organisations(e.Ctx)
	if err != nil {
		return err
	}
	reached, err := profile.FindMembers(e.Ctx, s, c.Text)
	if err != nil {
		return err
	}
	rows = slices.DeleteFunc(rows, func(r query.MemberRow) bool {
		said := []string{r.Name, r.Person.Org, strings.Join(r.Person.Roles.Names(), " ")}
		for _, o := range orgs {
			if o.Code == r.Person.Org {
				said = append(said, o.NameText)
			}
		}
		return !reached[r.Person.ID] && !written.Holds(written.Fold(strings.Join(said, " ")), c.Text)
	})
	invitations, err := s.Invitations(e.Ctx)
	if err != nil {
		return err
	}
	held := safety.CopyHolders(rows, invitations)
	if c.Copies {
		rows = slices.DeleteFunc(rows, func(r query.MemberRow) bool { return held[r.Person.ID] == safety.CopiesHeld{} })
	}
	if err := c.SaveMembers(e, rows); err != nil {
		return err
	}
	computers, err := s.Computers(e.Ctx)
	if err != nil {
		return err
	}
	seen, named := map[core.DeviceID]core.Instant{}, map[core.DeviceID]bool{}
	for _, c := range computers {
		seen[c.Device], named[c.Device] = c.Seen, c.Named
	}
	invited := map[core.ID][]invitedOut{}
	for _, i := range invitations {
		out := invitedOut{Invitation: i.ID().String(), State: invitationStates[i.State], By: i.ByName, Until: cli.InstantText(i.Until), Devices: []string{}, Again: []triedOut{}}
		for _, id := range i.Uses {
			out.Devices = append(out.Devices, id.String())
		}
		for _, t := range i.Again {
			out.Again = append(out.Again, triedOut{t.Device.String(), t.From, cli.InstantText(t.At)})
		}
		invited[i.Person] = append(invited[i.Person], out)
	}
	out := []memberOut{}
	for _, r := range rows {
		m := memberOut{r.Person.ID.String(), r.Name, r.Person.Org, cli.OrEmpty(r.Person.Roles.Names()), []deviceOut{}, cli.OrEmpty(invited[r.Person.ID]), r.This, duplicatesOut(&r)}
		for _, d := range r.Devices {
			of := deviceOut{Device: d.ID.String(), Here: d.ID == s.Device(), Revoked: d.Revoked, Seen: cli.InstantText(seen[d.ID]), Node: named[d.ID]}
			if d.Revoked {
				of.LastGood = &d.LastGood
			}
			m.Devices = append(m.Devices, of)
		}
		out = append(out, m)
	}
	if c.Copies {
		return e.Answer(out, func(p *cli.Paper) { showCopies(p, rows, held) })
	}
	return e.Answer(out, func(p *cli.Paper) { showMembers(p, out, rows, invitations, seen) })
}

func showCopies(p *cli.Paper, members []query.MemberRow, held map[core.ID]safety.CopiesHeld) {
	var rows [][]string
	for _, m := range members {
		h := held[m.Person.ID]
		rows = append(rows, []string{cli.ShortID(m.Person.ID), m.Name, m.Person.Org, h.Computers(), fmt.Sprint(h.Invitations)})
	}
	cli.Table(p, "PERSON|NAME|ORGANISATION|COMPUTERS|UNUSED INVITATIONS", rows)
}

// showMembers lists people, their computers, unused and twice-used invitations, and attempts to reuse one.
func showMembers(p *cli.Paper, out []memberOut, rows []query.MemberRow, invitations []query.InvitationRow, seen map[core.DeviceID]core.Instant) {
	var people, devices, invited, tried [][]string
	for i, m := range out {
		roles := strings.Join(m.Roles, ", ")
		if rows[i].AlwaysOn { // it stays listed, because commands need its ID
			roles = "(not a person)"
		}
		people = append(people, []string{cli.ShortID(rows[i].Person.ID), m.Name, m.Org, roles, fmt.Sprint(len(m.Devices)), cli.YesOrBlank(m.You)})
		for n, d := range rows[i].Devices {
			state := "active"
			switch {
			case d.Revoked:
				state = fmt.Sprintf("removed (changes kept: %d)", d.LastGood)
			case m.Devices[n].Here:
				state = "this computer"
			}
			if m.Devices[n].Node {
				state += ", trust’s always-on computer"
			}
			last := ""
			if at := seen[d.ID]; !at.IsZero() {
				last = at.String()
			}
			devices = append(devices, []string{d.ID.String()[:cli.ShortDigits], m.Name, state, last})
		}
	}
	for _, i := range invitations {
		for _, t := range i.Again {
			tried = append(tried, []string{cli.ShortID(i.ID()), i.Name, t.Device.String()[:cli.ShortDigits], cli.OneLine(t.From), t.At.String()})
		}
		if i.State == core.InvitationUsed || i.State == core.InvitationWithdrawn && len(i.Uses) == 0 {
			continue
		}
		until, uses := "", []string{}
		if !i.Until.IsZero() {
			until = i.Until.String()
		}
		for _, id := range i.Uses {
			uses = append(uses, id.String()[:cli.ShortDigits])
		}
		status := i.State.String()
		if i.State == core.InvitationRunOut {
			status = "expired" // JSON keeps the released name
		}
		invited = append(invited, []string{cli.ShortID(i.ID()), i.Name, i.ByName, status, until, strings.Join(uses, ", ")})
	}
	cli.Table(p, "PERSON|NAME|ORGANISATION|ROLES|COMPUTERS|YOU", people)
	p.Printf("\n")
	cli.Table(p, "COMPUTER|OWNER|STATUS|LAST SEEN", devices)
	showDuplicates(p, rows)
	if len(invited) > 0 {
		p.Printf("\n")
		cli.Table(p, "INVITATION|FOR|INVITED BY|STATUS|EXPIRES|USED BY", invited)
	}
	if len(tried) > 0 {
		p.Printf("\nThese computers could not join because the invitation had already been used. " +
			"Ask the person you invited whether they tried to join again. " +
			"If they did, send a new invitation with settlectl invite --for. If they did not, someone else has their invitation.\n")
		cli.Table(p, "INVITATION|FOR|TRIED BY|ADDRESS|LAST TRIED", tried)
	}
}

// invitationStates are the states in JSON, which stay the same if the words for people change.
var invitationStates = map[core.InvitationState]string{
	core.InvitationOpen: "open", core.InvitationUsed: "used", core.InvitationUsedTwice: "used_twice",
	core.InvitationRunOut: "run_out", core.InvitationWithdrawn: "withdrawn",
}
