package offer

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/query"
)

// newVolunteer is the choice of someone who is not a member yet.
const newVolunteer = "new"

// volunteerChoice lets a lead choose someone who does not use Settle.
type volunteerChoice struct {
	chosen  core.ID // zero is the user
	members []query.MemberRow
	latest  ui.Latest
	list    *xwidget.Select
	field   *xwidget.Field

	isNew     bool
	name      *xwidget.TextField
	fName     *xwidget.Field
	contact   *listing.ContactFields
	newFields *fyne.Container
}

func newVolunteerChoice(value string, changed func()) *volunteerChoice {
	c := &volunteerChoice{contact: listing.NewContactFields("")}
	c.name, c.fName = ui.NameField("")
	c.contact.Email.Hint = ""
	c.newFields = xwidget.Columns(3, 200, look.Space16, c.fName, c.contact.Phone, c.contact.Email)
	c.set(value)
	c.list = xwidget.NewSelect("Select a volunteer", []xwidget.Option{{Label: "Me"}}, func(o xwidget.Option) {
		c.set(o.Value)
		changed()
	})
	c.field = xwidget.NewField("Who is offering this help?", "You can add an offer for someone who does not use Settle.", c.list)
	c.field.Hidden = c.isMe()
	return c
}

func (c *volunteerChoice) set(value string) {
	c.chosen, _ = core.ParseID(value) // zero unless it is a member
	c.isNew = value == newVolunteer
	c.newFields.Hidden = !c.isNew
}

func (c *volunteerChoice) isMe() bool { return c.chosen.IsZero() && !c.isNew }

// newcomer returns what was entered about a new volunteer, and sets an error on any field that is not ready.
func (c *volunteerChoice) newcomer(org string) imports.ImportPerson {
	who := c.contact.Of(c.name.Text(), org)
	c.contact.Check()
	c.fName.SetError(sentence(c.isNew && who.Name == "", "Enter their name"))
	c.contact.Phone.SetError(sentence(c.isNew && who.Phone+who.Email == "", "Enter a phone number or an email address"))
	return who
}

func (c *volunteerChoice) load(desk ui.Desk, data Data, loaded func()) {
	if !desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return
	}
	c.field.Show()
	chosen := c.chosen
	read := func(ctx context.Context) ([]query.MemberRow, error) {
		return membersToOfferFor(ctx, data, chosen)
	}
	ui.LoadOrFail(desk, &c.latest, read, func(members []query.MemberRow) {
		options := []xwidget.Option{{Label: "Me"}, {Value: newVolunteer, Label: "A new volunteer"}}
		for _, m := range members {
			options = append(options, xwidget.Option{Value: m.Person.ID.String(), Label: m.Name, Note: desk.Reference().OrganisationName(m.Person.Org)})
		}
		c.members = members
		c.list.SetOptions(options)
		c.list.SetValue(choose(c.chosen.IsZero(), choose(c.isNew, newVolunteer, ""), c.chosen.String()))
		loaded()
	})
}

// membersToOfferFor lists the members the user may act for. Those who use Settle are left out, except for one.
func membersToOfferFor(ctx context.Context, source Data, except core.ID) ([]query.MemberRow, error) {
	members, err := source.Members(ctx)
	if err != nil {
		return nil, err
	}
	err = source.WithView(ctx, func(v command.View) error {
		sys, today := v.System(), core.DateOf(v.Now())
		members = slices.DeleteFunc(members, func(m query.MemberRow) bool {
			id := m.Person.ID
			theirs := core.Offer{Facts: core.OfferFacts{Volunteer: id, Org: m.Person.Org}}
			return m.AlwaysOn || sys.Reachable(id) && id != except || sys.HasLeft(id, 0) || !theirs.MayChange(sys, v.Actor(), today)
		})
		return nil
	})
	slices.SortFunc(members, func(a, b query.MemberRow) int { return strings.Compare(a.Name, b.Name) })
	return members, err
}

// read returns the volunteer and their organisation, or zero values for the user. It may set an error on the field.
func (c *volunteerChoice) read() (core.ID, string) {
	i := slices.IndexFunc(c.members, func(m query.MemberRow) bool { return m.Person.ID == c.chosen })
	c.field.SetError(sentence(i < 0 && !c.chosen.IsZero(), "Select who is offering this help"))
	if i < 0 {
		return core.ID{}, ""
	}
	return c.chosen, c.members[i].Person.Org
}
