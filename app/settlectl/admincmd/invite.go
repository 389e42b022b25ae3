package admincmd

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	qrcode "github.com/skip2/go-qrcode"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// InviteCmd invites a person, or another computer of theirs.
type InviteCmd struct {
	Org     cli.Organisation `placeholder:"TRUST" help:"The name or ODS code of their organisation."`
	Person  string           `placeholder:"NAME" help:"The name their colleagues know them by."`
	Roles   core.Roles       `placeholder:"ROLES" help:"Their roles, separated by commas: host, volunteer, lead, coordinator, registrar, guardian, always-on. Use always-on for an always-on computer."`
	For     string           `placeholder:"ID" help:"The ID of an existing member who needs to add another computer. Use this instead of --org, --person and --roles."`
	Found   bool             `help:"Use this with --for if the member's lost computer has been found and nobody else has had access to it. Settle will then accept any changes that the computer had not shared."`
	Out     string           `required:"" placeholder:"FILE" help:"The invitation file to create. It must not already exist."`
	Address []string         `placeholder:"HOST:PORT" sep:"none" help:"The network address they will connect to. Use HOST:PORT for this computer, or DEVICE@HOST:PORT for another. Default: the addresses of your always-on computers."`
	Days    int              `default:"14" help:"The number of days until the invitation expires. Use 0 for no expiry date."`
	QR      bool             `name:"qr" help:"Also show the invitation as a QR code."`
	Records bool             `help:"Put the records in the file, so that they can join without a connection. A host or volunteer only gets their own. Anyone who has the file can read the records that are not encrypted."`
}

// invitationOut is an invitation.
type invitationOut struct {
	Invitation string   `json:"invitation"`
	Person     string   `json:"person"`
	Name       string   `json:"name"`
	File       string   `json:"file,omitempty"`
	Code       string   `json:"code"`
	Until      string   `json:"until,omitempty"`
	Addresses  []string `json:"addresses"`
}

// Run invites.
func (c *InviteCmd) Run(e *cli.Env) error {
	if err := c.check(); err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		command := members.InvitePerson{Name: c.Person, Org: string(c.Org), Roles: c.Roles, Found: c.Found}
		if c.Days > 0 {
			command.Until = core.InstantOf(e.Time().AddDate(0, 0, c.Days))
		}
		byFolder, err := c.joinsByFolder(e, s)
		if err != nil {
			return err
		}
		if c.For != "" {
			if command.Person, err = e.Person(s, c.For); err != nil {
				return err
			}
		}
		addresses, err := c.addresses(e, s)
		if err != nil {
			return err
		}
		i, err := s.Invite(e.Ctx, command, addresses...)
		if err != nil {
			return err
		}
		if err := warnStillLost(e, s, command.Person); err != nil {
			return err
		}
		code, err := i.Code()
		if err != nil {
			return err
		}
		person, ref := command.Person, core.Ref{Device: core.DeviceID(i.Inviter), Seq: i.Seq}
		if person.IsZero() {
			if person, err = invitedPerson(e, s, ref); err != nil {
				return err
			}
		}
		if err := warnOfAccess(e, s, me, command, person); err != nil {
			return err
		}
		removal, err := safety.Read(e.Ctx, s, safety.RemovalWarning, person)
		if err != nil {
			return err
		}
		if removal != "" {
			e.Say("%s", cli.OneLine(removal))
		}
		out := invitationOut{core.SubjectOf(ref).String(), person.String(), i.Person, c.Out, code, cli.InstantText(command.Until), []string{}}
		for _, a := range i.Addresses {
			out.Addresses = append(out.Addresses, a.HostPort)
		}
		// The invitation is already in the log, so print its code even if the file fails.
		var unwritten error
		if c.Records || byFolder {
			unwritten = replication.InvitationFile{Records: c.Records}.Save(e.Ctx, s, c.Out, i)
		} else {
			unwritten = identity.WriteInvitation(c.Out, i)
		}
		if unwritten != nil {
			out.File = ""
			e.Say("%s Give the person the invitation code instead.", cli.OneLine(whyUnsaved(c.Out, unwritten)))
		}
		if err := e.Answer(out, func(p *cli.Paper) { c.show(p, &out, command.Until, byFolder) }); err != nil || unwritten == nil {
			return err
		}
		return cli.ErrPartial
	})
}

// joinsByFolder reports whether the person will share through a folder, which their file must then name.
func (c *InviteCmd) joinsByFolder(e *cli.Env, s *sqlite.Store) (bool, error) {
	shared := replication.SharedFolder(s, nil)
	if path, err := shared.Path(e.Ctx); err != nil || path == "" {
		return false, err
	}
	if err := savefile.RefuseInvitation(e.Ctx, s, c.Out); err != nil || len(c.Address) > 0 {
		return false, err
	}
	e.Say("Give this person permission to edit the shared folder.")
	if c.Records {
		e.Say("The invitation file includes members’ names and may include listings and booking dates, so only send it to a work email address.")
	}
	return true, nil
}

// warnStillLost warns that a new invitation does not restore trust in a lost computer.
func warnStillLost(e *cli.Env, s *sqlite.Store, person core.ID) error {
	all, err := s.Computers(e.Ctx)
	for _, c := range all {
		if c.Lost && c.Person == person {
			e.Say("Settle will still ignore any changes that this person's lost computer had not shared. " +
				"If the computer has been found and nobody else has had access to it, invite them again with --found.")
		}
	}
	return err
}

// invitedPerson finds the invitee, and warns if they were invited before.
func invitedPerson(e *cli.Env, s *sqlite.Store, ref core.Ref) (core.ID, error) {
	person := core.PersonOf(ref)
	all, err := s.Invitations(e.Ctx)
	for _, i := range all {
		if i.Ref != ref {
			continue
		}
		if i.Person != person {
			e.Say("%s has already been invited but has not joined. This invitation replaces the earlier one.", cli.OneLine(i.Name))
		}
		return i.Person, err
	}
	return person, err
}

// check validates the arguments before anything is written.
func (c *InviteCmd) check() error {
	switch {
	case c.For == "" && (c.Org == "" || c.Person == "" || c.Roles == 0):
		return cli.UsageError{Err: errors.New("to invite someone new, use --org, --person and --roles. For an existing member, use --for")}
	case c.For != "" && (c.Org != "" || c.Person != "" || c.Roles != 0):
		return cli.UsageError{Err: errors.New("you cannot use --for with --org, --person or --roles. " +
			"For an existing member, use --for on its own")}
	case c.Days < 0 || c.Days > 366:
		return cli.UsageError{Err: errors.New("--days must be from 0 to 366")}
	}
	if _, err := os.Lstat(c.Out); err == nil {
		return core.Errorf(core.Refused, "The file %s already exists. Choose another name.", cli.OneLine(c.Out))
	}
	if info, err := os.Stat(filepath.Dir(c.Out)); err != nil || !info.IsDir() {
		return core.Errorf(core.Invalid, "The folder for %s does not exist. Create the folder first, or "+
			"choose another location.", cli.OneLine(c.Out))
	}
	return nil
}

// whyUnsaved says why there is no invitation file. With records, the reason need not be the disk.
func whyUnsaved(path string, err error) string {
	if said, ok := errors.AsType[*core.Error](err); ok {
		return said.Message
	}
	reason := "the disk is full or cannot be written to"
	switch {
	case errors.Is(err, context.Canceled):
		reason = "the command was stopped"
	case errors.Is(err, fs.ErrPermission):
		reason = "you do not have permission to save there"
	case errors.Is(err, fs.ErrExist):
		reason = "that name is already in use"
	}
	return "The file " + path + " could not be saved because " + reason + "."
}

// addresses returns where the joiner can reach the system.
func (c *InviteCmd) addresses(e *cli.Env, s *sqlite.Store) ([]identity.Address, error) {
	var all []identity.Address
	for _, typed := range c.Address {
		a := identity.Address{HostPort: typed, Device: oplog.DeviceID(s.Device())}
		if device, address, ok := strings.Cut(typed, "@"); ok {
			id, err := e.Device(s, device)
			if err != nil {
				return nil, err
			}
			a = identity.Address{HostPort: address, Device: oplog.DeviceID(id)}
		}
		all = append(all, a)
	}
	if len(all) > 0 {
		return all, nil
	}
	return replication.NodeAddresses(e.Ctx, s, e.Time())
}

// show tells people what to do with it.
func (c *InviteCmd) show(p *cli.Paper, out *invitationOut, until core.Instant, byFolder bool) {
	once := "The invitation can only be used once."
	if !until.IsZero() {
		once = "The invitation can only be used once. It expires on " + until.String() + "."
	}
	if out.File != "" {
		p.Printf("The invitation for %s has been saved as %s. Do not give it to anyone else, because anyone who has it can join "+
			"as this person. %s\n", cli.OneLine(out.Name), cli.OneLine(out.File), once)
		p.Printf("If their computer can connect to another, they can enter this code instead of using the file:\n\n")
	} else {
		p.Printf("%s can enter this code to join. Do not give it to anyone else, because anyone who has it can join as this "+
			"person. %s\n\n", cli.OneLine(out.Name), once)
	}
	p.Printf("%s\n", identity.GroupCode(out.Code))
	switch {
	case c.Records:
	case byFolder:
		p.Printf("\nTo join through the shared folder, they need the file and not the code. %s If you do not use the window, "+
			"run settlectl sync --once.\n", computer.InviterMustOpen)
	case len(out.Addresses) == 0:
		p.Printf("\nThis invitation does not include a network address. The person can join over the local network or by using a " +
			"transfer file. To add an address, invite them again with --address.\n")
	}
	if !c.QR {
		return
	}
	q, err := qrcode.New(out.Code, qrcode.Medium)
	if err != nil { // a code is never too long for one
		p.Err = errors.Join(p.Err, err)
		return
	}
	p.Printf("\n%s", q.ToSmallString(false))
}
