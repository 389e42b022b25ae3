package pack

import (
	"context"
	"io"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/volunteers"
)

// SupportSource is the queries that a support page is read from.
type SupportSource interface {
	directory.Source
	Me(ctx context.Context) (command.Me, error)
	Words(ctx context.Context, org string) (command.Words, error)
	Guardians(ctx context.Context) ([]members.Guardian, error)
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
}

// SupportPage is the guide without a guest, for any international colleague at the user's trust.
type SupportPage struct {
	Trust   string
	Mailbox string // where requests go; empty if the trust has not entered one

	guide   Pack
	offered []notice.GuestLink
}

// ReadSupportPage gathers the page for a lead or a coordinator.
func ReadSupportPage(ctx context.Context, from SupportSource, ref *assets.Reference, now time.Time) (*SupportPage, error) {
	me, err := from.Me(ctx)
	if err != nil {
		return nil, err
	}
	if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "Only a lead or a coordinator can save the support page. Ask one of them.")
	}
	s := &SupportPage{Trust: ref.OrganisationName(me.Org), guide: Pack{me: me, made: now.In(core.London), forEveryone: true}}
	p := &s.guide
	p.Arrival.Org, p.Facts.OrgName, p.Journey.Today = me.Org, s.Trust, core.DateOf(now)
	if p.Facts.Words, err = from.Words(ctx, me.Org); err != nil {
		return nil, err
	}
	s.Mailbox = signup.Mailbox(p.Facts.Words, me.Org)
	guardians, err := from.Guardians(ctx)
	if err != nil {
		return nil, err
	}
	p.Facts.SpeakUp = slices.DeleteFunc(guardians, func(g members.Guardian) bool { return !g.Serving || !g.Local })
	if err := p.readContacts(ctx, from); err != nil {
		return nil, err
	}
	return s, s.readOffered(ctx, from)
}

func (s *SupportPage) readOffered(ctx context.Context, from SupportSource) error {
	for _, link := range notice.SupportLinks {
		kind, _ := link.Topic.Help()
		offers, err := from.Offers(ctx, volunteers.OfferFilter{Kind: &kind})
		if err != nil {
			return err
		}
		if s.guide.isOffered(kind, offers) {
			s.offered = append(s.offered, link)
		}
	}
	return nil
}

// Check refuses a page that gives no way to reach the team.
func (s *SupportPage) Check() error {
	hasPhone := slices.ContainsFunc(s.guide.written("phone"), func(p command.Paragraph) bool { return written.DialableNumber.MatchString(p.Text) })
	if s.Mailbox != "" || hasPhone {
		return nil
	}
	return core.Errorf(core.Refused, "Colleagues need a way to contact your team. "+
		"Enter your team’s mailbox, or add a phone number to “Who to call” in the pack text.").On(topicMailbox)
}

// Advice says what the page has to leave out. It may be empty.
func (s *SupportPage) Advice() string {
	if len(s.offered) > 0 {
		return ""
	}
	return "Nobody is offering to be a mentor, coach or buddy, so colleagues cannot ask for one yet. Save the page again when someone offers."
}

// WriteHTML writes a page that needs no network or scripts.
func (s *SupportPage) WriteHTML(w io.Writer) error {
	if err := s.Check(); err != nil {
		return err
	}
	d := supportDocument{document{Pack: &s.guide, onScreen: true}, s}
	d.compose()
	r := d.handout("Support for colleagues from overseas", "")
	r.Subtitle, r.Notes = "However long you have been here", []string{"In an emergency, call 999."}
	return report.WriteHTML(w, r)
}
