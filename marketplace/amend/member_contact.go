package amend

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// SetContact changes how a member is reached. They or a lead of their organisation may do it. Once the member
// has chosen LeadsAnswer themselves, only they may change it.
type SetContact struct {
	Person            core.ID // zero is oneself
	Email, Phone      *string // nil keeps it, and empty removes it
	Mail, LeadsAnswer core.Switch
}

// Decide implements [command.Command].
func (c SetContact) Decide(v command.View) ([]core.Draft, error) {
	p, err := members.ManagedMember(v, cmp.Or(c.Person, v.Actor().Person))
	if err != nil {
		return nil, err
	}
	was, err := members.ContactOf(v, p.ID)
	if err != nil {
		return nil, err
	}
	own := p.ID == v.Actor().Person
	if was.Asked && c.LeadsAnswer == members.SwitchTo(was.LeadsAnswer) && (!own || was.OwnChoice) {
		c.LeadsAnswer = core.SwitchKept
	}
	if !own && was.OwnChoice && c.LeadsAnswer != core.SwitchKept {
		return nil, core.Errorf(core.NotAllowed, "This person has chosen who answers their requests, and only they can change that. "+
			"Ask them to change it in their contact details. While they have no computer, you can still record their answers.").
			On("leads_answer")
	}
	if err := command.CheckNumbers("phone", *cmp.Or(c.Phone, &was.Phone), was.Phone); err != nil {
		return nil, err
	}
	if own && was.PhoneBeforeLead {
		was.Phone = "" // so that the same number is saved again, as a lead's
	}
	drafts, err := c.Drafts(p.Org, was)
	if err != nil || !own || c.LeadsAnswer == core.SwitchKept {
		return drafts, err
	}
	resealed, err := rooms.ResealHomes(v, c.LeadsAnswer == core.SwitchOn)
	return append(drafts, resealed...), err
}

// Drafts writes what differs from was.
func (c SetContact) Drafts(org string, was members.ContactDetails) ([]core.Draft, error) {
	fact := core.MemberContact{Person: was.Person, Org: org, LeadsAnswer: c.LeadsAnswer}
	if c.Mail != members.SwitchTo(!was.MailOff) {
		fact.Mail = c.Mail
	}
	fields := map[core.Field]string{}
	change := func(field core.Field, next, current string, in core.Ref) core.Switch {
		if next == current && (next != "" || in.IsZero()) {
			return core.SwitchKept
		}
		if next != "" {
			fields[field] = next
		}
		return members.SwitchTo(next != "")
	}
	if c.Email != nil {
		email, err := members.CheckEmail(*c.Email)
		if err != nil {
			return nil, err
		}
		fact.Email = change(core.FieldEmail, email, was.Email, was.EmailIn)
	}
	if c.Phone != nil {
		phone, err := command.Tidy("phone", *c.Phone, core.MaxName)
		if err != nil {
			return nil, err
		}
		fact.Phone = change(core.FieldPhone, phone, was.Phone, was.PhoneIn)
	}
	if fact == (core.MemberContact{Person: was.Person, Org: org}) {
		return nil, nil
	}
	d := core.Draft{Fact: &fact}
	if len(fields) > 0 {
		to := []core.Audience{{Ring: core.RingPerson, Person: was.Person}, {Ring: core.RingLeads, Org: org}}
		d.Private.Seal = []core.Seal{{Class: core.ClassB, To: to, Fields: fields}}
	}
	return []core.Draft{d}, nil
}

// DropDuplicatesDetails stops a row for a merged record from replacing the details of the record that was kept.
func (c *SetContact) DropDuplicatesDetails(v command.View) error {
	merges, err := v.Index().Merges()
	for _, id := range merges.Duplicates(c.Person) {
		was, err := members.ContactOf(v, id)
		if err != nil {
			return err
		}
		if c.Email != nil && strings.EqualFold(*c.Email, was.Email) {
			c.Email = nil
		}
		if c.Phone != nil && *c.Phone == was.Phone {
			c.Phone = nil
		}
	}
	return err
}
