package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// MemberCmd adds people and changes what they may do.
type MemberCmd struct {
	Add    memberAddCmd    `cmd:"" help:"Add a person who does not use Settle on a computer, such as a volunteer you contact by phone."`
	Roles  memberRolesCmd  `cmd:"" help:"Change a person's roles or organisation."`
	Choose memberChooseCmd `cmd:"" help:"Choose which computer to keep when several have used the same invitation. The others are removed. You can also approve a computer that joined while its invitation was being withdrawn. The same applies to a computer that changed its key while it was being removed."`

	Left       memberLeftCmd       `cmd:"" help:"Record that someone has left. This removes their computers, roles and invitations, and hands their work to a successor."`
	Withdraw   memberWithdrawCmd   `cmd:"" help:"Withdraw an unused invitation, for example if it was sent to the wrong person."`
	Show       memberShowCmd       `cmd:"" help:"Show a host’s or volunteer’s guests, rooms, rent, notes and history."`
	Contact    memberContactCmd    `cmd:"" help:"Show or change a member’s email address and phone number, and whether they get emails."`
	Rename     memberRenameCmd     `cmd:"" help:"Correct a member’s name, or your own."`
	Merge      memberMergeCmd      `cmd:"" help:"Merge 2 records of the same host or volunteer."`
	Separate   memberSeparateCmd   `cmd:"" help:"Undo a merge of 2 records."`
	SameBed    memberSameBedCmd    `cmd:"" help:"Keep only one of a host’s 2 listings for the same bed."`
	Node       memberNodeCmd       `cmd:"" help:"Choose the always-on computer that manages a trust’s room calendars and sends its emails. Its owner gets the role always-on, if they need it."`
	TakeOver   memberTakeOverCmd   `cmd:"" help:"Transfer all the room calendars and offers of help that a lost computer managed to this computer."`
	WriteAgain memberWriteAgainCmd `cmd:"" help:"Restore changes that were lost because 2 computers were using the same key. Use this command if “settlectl today” tells you to."`

	AddVolunteer memberAddVolunteerCmd `cmd:"" help:"Add a volunteer whose emailed offer a lead has saved."`
}

// memberAddCmd adds a person.
type memberAddCmd struct {
	Name  string           `required:"" help:"The name that their colleagues know them by."`
	Org   cli.Organisation `required:"" placeholder:"TRUST" help:"Their organisation, by name or ODS code."`
	Roles core.Roles       `required:"" placeholder:"ROLES" help:"Their roles, separated by commas: host, volunteer, lead, coordinator, registrar, guardian, always-on."`
}

// Run adds them.
func (c *memberAddCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		receipt, err := e.Do(s, members.InvitePerson{Name: c.Name, Org: string(c.Org), Roles: c.Roles})
		if err != nil {
			return err
		}
		id := core.PersonOf(receipt.Refs[0])
		return e.Answer(struct {
			Person string `json:"person"`
		}{id.String()}, func(p *cli.Paper) { p.Printf("Added %s: %s\n", cli.OneLine(c.Name), id) })
	})
}

// memberRolesCmd changes what a person may do.
type memberRolesCmd struct {
	Person string           `arg:"" help:"The ID of the person. You can enter just the first 6 characters."`
	Roles  core.Roles       `required:"" placeholder:"ROLES" help:"Their new roles, separated by commas: host, volunteer, lead, coordinator, registrar, guardian, always-on. Include any roles they are keeping."`
	Org    cli.Organisation `placeholder:"TRUST" help:"Their new organisation. Default: no change."`
	AtOnce bool             `help:"Remove their old roles immediately, without waiting for their computer to receive the change. Use this if you no longer trust the person."`
}

// Run changes it.
func (c *memberRolesCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		rows, err := s.Members(e.Ctx)
		if err != nil {
			return err
		}
		id, err := e.Person(s, c.Person)
		if err != nil {
			return err
		}
		change := members.ChangeRoles{Person: id, Org: string(c.Org), Roles: c.Roles, AtOnce: c.AtOnce}
		var was core.Person
		for _, r := range rows {
			if r.Person.ID == id {
				was = r.Person
			}
		}
		if change.Org == "" {
			change.Org = was.Org
		}
		if _, err := e.Do(s, change); err != nil {
			return err
		}
		e.Warn(change.AccessAdvice(me.Roles, was))
		return printMembers(e, s)
	})
}

// memberAddVolunteerCmd adds the member that some offers are waiting for.
type memberAddVolunteerCmd struct {
	Email   string `arg:"" help:"The volunteer's email address."`
	Discard bool   `help:"Erase their offers instead."`
}

// Run adds them.
func (c *memberAddVolunteerCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if _, err := e.Do(s, imports.AddAwaitedVolunteer(*c)); err != nil {
			return err
		}
		said := "The volunteer has been added with their offers. A lead can record their checks."
		if c.Discard {
			said = "The offer has been discarded."
		}
		return e.Answer(map[string]bool{"added": !c.Discard}, func(p *cli.Paper) { p.Printf("%s\n", said) })
	})
}
