package people

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/query"
)

// whoGetsAccess shows whom an invitation for another computer is for, and says to check who asked.
func (s *screen) whoGetsAccess(r query.MemberRow) fyne.CanvasObject {
	facts := []string{s.all.orgs.Name(r.Person.Org), rolesText(r.Person.Roles)}
	if phone := s.all.contacts[r.Person.ID].Phone; phone != "" {
		facts = append(facts, phone)
	}
	return xwidget.VBox(look.Space16, labelled("This invitation is for", nameOf(r)+" · "+strings.Join(facts, " · ")),
		xwidget.NewBanner(xwidget.BannerWarning, "Check that it is really them", "Whoever uses the invitation will see everything "+
			"that "+nameOf(r)+" can see. Phone them on a number that you already have. "+
			"Only send the invitation to their work email address."))
}

// namesakes returns the members whom a new person may be.
func (s *screen) namesakes(name string) []query.MemberRow {
	return slices.DeleteFunc(slices.Clone(s.all.members), func(m query.MemberRow) bool {
		return len(m.Devices) == 0 || m.Name == "" || !matches(name, m.Name) || !matches(m.Name, name)
	})
}

// offerNamesakes stops a request for a second computer from becoming a second member.
func (s *screen) offerNamesakes(found []query.MemberRow, closing func()) []fyne.CanvasObject {
	parts := []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerWarning, "Someone with this name is already a member",
		"If this is the same person, add a computer for them instead. If it is someone else, select “Add person” again.")}
	for _, r := range found {
		parts = append(parts, xwidget.Row(12,
			xwidget.Grow(labelled(nameOf(r), s.all.orgs.Name(r.Person.Org)+" · "+rolesText(r.Person.Roles))),
			xwidget.NewButton(xwidget.Secondary, "Add a computer", func() {
				closing()
				s.invite(&r)
			})))
	}
	return parts
}
