package offer

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// memberSource is what Data must also be for a lead to make an offer for someone else.
type memberSource interface {
	match.Source
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
}

var _ memberSource = (interface {
	match.Source
	marketplace.Queries
})(nil)

// volunteerChoice lets a lead choose a member who does not use Settle.
type volunteerChoice struct {
	chosen  marketplace.ID // zero is the user
	members []marketplace.MemberRow
	latest  ui.Latest
	list    *xwidget.Select
	field   *xwidget.Field
}

func newVolunteerChoice(chosen marketplace.ID, changed func()) *volunteerChoice {
	c := &volunteerChoice{chosen: chosen}
	c.list = xwidget.NewSelect("Select a volunteer", []xwidget.Option{{Label: "Me"}}, func(o xwidget.Option) {
		c.chosen, _ = marketplace.ParseID(o.Value) // zero for "Me"
		changed()
	})
	c.field = xwidget.NewField("Who is offering this help?", "To add an offer for someone who does not use Settle, select "+
		"their name. They must already be listed on the People page.", c.list)
	c.field.Hidden = chosen.IsZero()
	return c
}

func (c *volunteerChoice) load(desk ui.Desk, data Data, loaded func()) {
	source, ok := data.(memberSource)
	if !ok || !desk.Me().Roles.Has(marketplace.RoleLead|marketplace.RoleCoordinator) {
		return
	}
	c.field.Show()
	chosen := c.chosen
	read := func(ctx context.Context) ([]marketplace.MemberRow, error) {
		return membersToOfferFor(ctx, source, chosen)
	}
	deskwork.Load(desk, &c.latest, read, func(members []marketplace.MemberRow) {
		options := []xwidget.Option{{Label: "Me"}}
		for _, m := range members {
			options = append(options, xwidget.Option{Value: m.Person.ID.String(), Label: m.Name, Note: m.Person.Org})
		}
		c.members = members
		c.list.SetOptions(options)
		c.list.SetValue(choose(c.chosen.IsZero(), "", c.chosen.String()))
		loaded()
	})
}

// membersToOfferFor lists the members the user may act for. Those who use Settle are left out, except for one.
func membersToOfferFor(ctx context.Context, source memberSource, except marketplace.ID) ([]marketplace.MemberRow, error) {
	members, err := source.Members(ctx)
	if err != nil {
		return nil, err
	}
	err = source.WithView(ctx, func(v marketplace.View) error {
		sys, today := v.System(), marketplace.DateOf(v.Now())
		members = slices.DeleteFunc(members, func(m marketplace.MemberRow) bool {
			id := m.Person.ID
			theirs := marketplace.Offer{Facts: marketplace.OfferFacts{Volunteer: id, Org: m.Person.Org}}
			return m.AlwaysOn || sys.Reachable(id) && id != except || sys.HasLeft(id, 0) || !theirs.MayChange(sys, v.Actor(), today)
		})
		return nil
	})
	slices.SortFunc(members, func(a, b marketplace.MemberRow) int { return strings.Compare(a.Name, b.Name) })
	return members, err
}

// read returns the volunteer and their organisation, or zero values for the user. It may set an error on the field.
func (c *volunteerChoice) read() (marketplace.ID, string) {
	i := slices.IndexFunc(c.members, func(m marketplace.MemberRow) bool { return m.Person.ID == c.chosen })
	c.field.SetError(sentence(i < 0 && !c.chosen.IsZero(), "Select who is offering this help"))
	if i < 0 {
		return marketplace.ID{}, ""
	}
	return c.chosen, c.members[i].Person.Org
}
