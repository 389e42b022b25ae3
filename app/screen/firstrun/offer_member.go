package firstrun

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/signup"
)

// MemberData is what a member's offer reads.
type MemberData interface {
	ui.ContactSource
	Words(ctx context.Context, org string) (command.Words, error)
}

// memberOffer lets a member who is not a host offer a room. Importing their email gives them the role.
type memberOffer struct {
	desk                ui.Desk
	data                MemberData
	offer               *offer
	loading, addressing ui.Latest
}

var _ ui.Reloader = (*memberOffer)(nil)

// NewMemberOffer returns the start page's offer of a room, filled in with the user's details.
func NewMemberOffer(desk ui.Desk, data MemberData, outside Offering) ui.Screen {
	p := &page{window: desk.Window(), work: desk.Work(), reference: desk.Reference(), column: xwidget.Stack(), start: desk.Back}
	return &memberOffer{desk: desk, data: data, offer: &offer{p: p, outside: outside, scheme: outside.Scheme(), member: true}}
}

// Content implements [ui.Screen].
func (s *memberOffer) Content() fyne.CanvasObject {
	me, p := s.desk.Me(), s.offer.p
	frame := p.scrolling(xwidget.Inset(look.Space48, look.Space24, look.Space48, look.Space24, p.column))
	if me.Roles.Has(core.RoleRegistrar | core.RoleCoordinator) {
		return xwidget.Middle(xwidget.NewEmptyState(look.IconRooms, "You are not a host yet",
			"You need the host role to offer a room in your home. You can add the role yourself, because you manage access.",
			xwidget.NewButton(xwidget.Primary, "Become a host", func() {
				s.desk.Act(members.ChangeRoles{Person: me.Person, Org: me.Org, Roles: me.Roles | core.RoleHost}, "", nil)
			})))
	}
	form := s.offer.newForm()
	form.name.SetText(me.Name)
	form.trust.SetChosen(xwidget.Option{Value: me.Org, Label: me.OrgName})
	form.help.SetValues(offersRoom)
	s.offer.form = form
	s.offer.introduce()
	ui.Load(s.desk.Work(), &s.loading, func(ctx context.Context) (members.ContactDetails, error) {
		return s.data.Contact(ctx, me.Person)
	},
		func(known members.ContactDetails, _ error) { // without them, the form asks
			form.email.SetText(known.Email)
			form.phone.SetText(known.Phone)
		})
	s.findMailbox()
	return frame
}

// findMailbox addresses the offer to the team's mailbox, unless the IT team has given an address.
func (s *memberOffer) findMailbox() {
	if s.offer.scheme.Email != "" {
		return
	}
	org := s.desk.Me().Org
	ui.Load(s.desk.Work(), &s.addressing, func(ctx context.Context) (command.Words, error) { return s.data.Words(ctx, org) },
		func(words command.Words, _ error) { // without an address, the page says where to look
			s.offer.scheme.Email, _ = members.CheckEmail(words.Current(org, "mailbox", command.English).Text)
		})
}

// Reload moves on to the host's own form once the user has the role.
func (s *memberOffer) Reload(core.Change) {
	if s.desk.Me().Roles.Has(core.RoleHost) {
		s.desk.Replace(ui.To(ui.PageListRoom))
		s.desk.Go(ui.To(ui.PageListRoom))
	}
}

// nextSteps says what happens once the offer has been sent.
func (o *offer) nextSteps() string {
	if o.member {
		return "A coordinator adds your offer to Settle, and your room appears on your Home page. Your trust then data you about " +
			"any checks, such as a reference or a home visit. If you do not hear anything, contact the team that you wrote to."
	}
	return signup.NextSteps
}
