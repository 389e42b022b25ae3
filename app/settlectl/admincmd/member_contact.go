package admincmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

// memberContactCmd shows or changes how a member is reached.
type memberContactCmd struct {
	Person      string  `arg:"" optional:"" help:"The ID of the person. You can enter just the first 6 characters. Default: you."`
	Email       *string `placeholder:"ADDRESS" help:"Their email address. To remove it, enter an empty value."`
	Phone       *string `placeholder:"TEXT" help:"Their phone number. To remove it, enter an empty value."`
	Mail        string  `enum:",on,off" default:"" placeholder:"on|off" help:"Whether Settle sends them emails."`
	LeadsAnswer string  `enum:",yes,no" default:"" placeholder:"yes|no" help:"Whether their recruitment leads can answer requests on their behalf. If you choose yes for yourself, your leads can see your address. If you choose no for yourself, only you can answer. Nobody else can change your own choice."`
}

var switches = map[string]core.Switch{
	"on": core.SwitchOn, "yes": core.SwitchOn, "off": core.SwitchOff, "no": core.SwitchOff,
}

// Run saves any changes, and prints the details.
func (c *memberContactCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		id, err := cli.ForFlag{For: c.Person}.Person(e, s)
		if err != nil {
			return err
		}
		id = cmp.Or(id, me.Person)
		change := amend.SetContact{Person: id, Email: c.Email, Phone: c.Phone, Mail: switches[c.Mail], LeadsAnswer: switches[c.LeadsAnswer]}
		if _, err := s.Do(e.Ctx, change); err != nil { // without a change, it only checks who may look
			return err
		}
		d, err := s.Contact(e.Ctx, id)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Person      string `json:"person"`
			Email       string `json:"email"`
			Phone       string `json:"phone"`
			Mail        bool   `json:"mail"`
			LeadsAnswer bool   `json:"leads_answer"`
			OwnChoice   bool   `json:"own_choice"`
			Waiting     bool   `json:"waiting,omitempty"`
		}{id.String(), d.Email, d.Phone, d.Mail(), d.LeadsAnswer, d.OwnChoice, d.Waiting}, func(p *cli.Paper) {
			p.Printf("Email: %s\nPhone: %s\n", cli.OneLine(shownContact(d.Email, d.EmailIn, d.Waiting)), cli.OneLine(shownContact(d.Phone, d.PhoneIn, d.Waiting)))
			p.Printf("Receives emails: %s\nLeads can answer on their behalf: %s\n", cli.YesNo(d.Mail()), cli.YesNo(d.LeadsAnswer))
			if d.OwnChoice {
				p.Printf("They chose this themselves, so only they can change it.\n")
			} else if !d.LeadsAnswer {
				p.Printf("They have not chosen this themselves, so a lead can still record an answer that they give by phone.\n")
			}
		})
	})
}

// memberRenameCmd corrects a member's name.
type memberRenameCmd struct {
	Person string `arg:"" help:"The ID of the person. You can enter just the first 6 characters."`
	Name   string `arg:"" help:"Their full name."`
}

// Run saves the name.
func (c *memberRenameCmd) Run(e *cli.Env) error {
	return e.WithID(e.Person, c.Person, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, members.RenameMember{Person: id, Name: c.Name}); err != nil {
			return err
		}
		name := strings.TrimSpace(c.Name)
		return e.Answer(struct {
			Person string `json:"person"`
			Name   string `json:"name"`
		}{id.String(), name}, func(p *cli.Paper) {
			p.Printf("The name is now %s. New packs, agreements and lists will use it.\n", cli.OneLine(name))
		})
	})
}

func shownContact(value string, in core.Ref, waiting bool) string {
	if in.IsZero() {
		return "none"
	}
	if waiting {
		return cmp.Or(value, command.WaitingForContact)
	}
	return cmp.Or(value, "saved, but cannot be viewed on this computer")
}

// contactFlags are a new member's own contact details.
type contactFlags struct {
	Email string `placeholder:"ADDRESS" help:"Your email address, for emails about requests and changes. Your trust's leads and the coordinators can see it."`
	Phone string `placeholder:"TEXT" help:"Your phone number. The same people can see it. When you accept a guest or a pickup, the guest and their leads also get it. If you are a lead, so do your arrivals and their hosts and drivers."`
}

// check finds a wrong detail before anything is created.
func (f contactFlags) check() error {
	if len([]rune(f.Phone)) > core.MaxName {
		return core.Errorf(core.Invalid, "Enter a phone number, like 07700 900123.")
	}
	_, err := members.CheckEmail(f.Email)
	return err
}

func (f contactFlags) save(e *cli.Env, s query.Store) (err error) {
	var change amend.SetContact
	if f.Email != "" {
		change.Email = &f.Email
	}
	if f.Phone != "" {
		change.Phone = &f.Phone
	}
	if f != (contactFlags{}) {
		_, err = s.Do(e.Ctx, change)
	}
	return err
}
