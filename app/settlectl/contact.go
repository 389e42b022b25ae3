package main

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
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
func (c *memberContactCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, me command.Me) error {
		id, err := forFlag{c.Person}.person(e, s)
		if err != nil {
			return err
		}
		id = cmp.Or(id, me.Person)
		change := amend.SetContact{Person: id, Email: c.Email, Phone: c.Phone, Mail: switches[c.Mail], LeadsAnswer: switches[c.LeadsAnswer]}
		if _, err := s.Do(e.ctx, change); err != nil { // without a change, it only checks who may look
			return err
		}
		d, err := s.Contact(e.ctx, id)
		if err != nil {
			return err
		}
		return e.answer(struct {
			Person      string `json:"person"`
			Email       string `json:"email"`
			Phone       string `json:"phone"`
			Mail        bool   `json:"mail"`
			LeadsAnswer bool   `json:"leads_answer"`
			OwnChoice   bool   `json:"own_choice"`
			Waiting     bool   `json:"waiting,omitempty"`
		}{id.String(), d.Email, d.Phone, d.Mail(), d.LeadsAnswer, d.OwnChoice, d.Waiting}, func(p *paper) {
			p.f("Email: %s\nPhone: %s\n", line(shownContact(d.Email, d.EmailIn, d.Waiting)), line(shownContact(d.Phone, d.PhoneIn, d.Waiting)))
			p.f("Receives emails: %s\nLeads can answer on their behalf: %s\n", yesNo(d.Mail()), yesNo(d.LeadsAnswer))
			if d.OwnChoice {
				p.f("They chose this themselves, so only they can change it.\n")
			} else if !d.LeadsAnswer {
				p.f("They have not chosen this themselves, so a lead can still record an answer that they give by phone.\n")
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
func (c *memberRenameCmd) Run(e *env) error {
	return e.withID(e.person, c.Person, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.do(s, members.RenameMember{Person: id, Name: c.Name}); err != nil {
			return err
		}
		name := strings.TrimSpace(c.Name)
		return e.answer(struct {
			Person string `json:"person"`
			Name   string `json:"name"`
		}{id.String(), name}, func(p *paper) { p.f("The name is now %s. New packs, agreements and lists will use it.\n", line(name)) })
	})
}

// forFlag lets a lead act for a host or volunteer who does not use Settle.
type forFlag struct {
	For string `placeholder:"PERSON" help:"If you are a lead acting for a member who does not use Settle, enter their ID. Default: you."`
}

// person returns zero for the user.
func (f forFlag) person(e *env, s *sqlite.Store) (core.ID, error) {
	if f.For == "" {
		return core.ID{}, nil
	}
	return e.person(s, f.For)
}

// member returns the row of a person; zero is the user.
func (e *env) member(s *sqlite.Store, id core.ID) (query.MemberRow, error) {
	rows, err := s.Members(e.ctx)
	for _, m := range rows {
		if m.Person.ID == id || id.IsZero() && m.This {
			return m, nil
		}
	}
	return query.MemberRow{}, cmp.Or[error](err, core.Errorf(core.NotFound, "This person has not "+
		"joined this system. Check the ID with settlectl members."))
}

// listingOwnerCmd records whose room the leads manage.
type listingOwnerCmd struct {
	roomArg
	Person string `arg:"" help:"The ID of the host. You can enter just the first 6 characters."`
}

// Run records it.
func (c *listingOwnerCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		room, err := e.room(s, c.Room)
		if err != nil {
			return err
		}
		person, err := e.person(s, c.Person)
		if err != nil {
			return err
		}
		if _, err := e.do(s, rooms.NameOwner{Room: room, Person: person}); err != nil {
			return err
		}
		return e.printListingState(s, room)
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
