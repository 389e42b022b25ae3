package people

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/safety"
)

// duplicates returns the part of a host's or volunteer's sheet that merges and separates records. It is nil for a user
// who may do neither.
func (m *members) duplicates(r marketplace.MemberRow, then func(func()) func()) fyne.CanvasObject {
	if r.This || !m.s.safeguards() || !m.s.desk.Me().Speaks(r.Person.Org) ||
		!r.Person.Roles.Has(marketplace.ImportedRoles) && len(r.Duplicates) == 0 {
		return nil
	}
	part := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Caption, "Duplicate records"))
	for _, d := range r.Duplicates {
		name := cmp.Or(d.Name, "Someone")
		undo := xwidget.NewButton(xwidget.Quiet, "Undo merge", then(func() { m.separate(d.Person, name) }))
		undo.Compact = true
		part.Add(xwidget.Row(12, xwidget.Grow(xwidget.NewText(xwidget.Body, "Merged with "+m.recordWords(d.Person, name))), undo))
	}
	acts := xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Secondary, "Merge with a duplicate", then(func() { m.chooseDuplicate(r) })))
	if len(r.Duplicates) > 0 && r.Person.Roles.Has(marketplace.RoleHost) {
		acts.Add(xwidget.NewButton(xwidget.Secondary, "Check for rooms listed twice", then(func() { m.checkBeds(r.Person.ID, true) })))
	}
	part.Add(acts)
	return part
}

// recordWords adds the contact details that tell two records with one name apart.
func (m *members) recordWords(person marketplace.ID, name string) string {
	contact := m.s.all.contacts[person]
	return strings.Join(slices.DeleteFunc([]string{name, contact.Email, contact.Phone}, func(s string) bool { return s == "" }), ", ")
}

func (m *members) chooseDuplicate(r marketplace.MemberRow) {
	var options []xwidget.Option
	for _, other := range m.s.all.members {
		if id := other.Person.ID; id != r.Person.ID && !other.This && other.Person.Roles.Has(marketplace.ImportedRoles) {
			options = append(options, xwidget.Option{Value: id.String(), Label: m.recordWords(id, nameOf(other)), Note: other.Person.Org})
		}
	}
	m.s.choosePerson("Merge "+nameOf(r)+" with a duplicate", "Which record is for the same person?", "", options,
		func(id marketplace.ID, _ string) {
			if i := slices.IndexFunc(m.s.all.members, func(x marketplace.MemberRow) bool { return x.Person.ID == id }); i >= 0 {
				m.confirmMerge(r, m.s.all.members[i])
			}
		})
}

func (m *members) confirmMerge(keep, duplicate marketplace.MemberRow) {
	if len(keep.Devices) == 0 && len(duplicate.Devices) > 0 {
		keep, duplicate = duplicate, keep
	}
	contact := "Settle will use the kept record’s contact details, and fill any gaps from the duplicate."
	if len(keep.Devices) > 0 {
		contact = "This person uses Settle, so their contact details will not change. They will see the duplicate’s rooms and " +
			"bookings. Leads will still answer requests for the duplicate’s offers of help."
	}
	m.s.ask(form{
		title: "Merge these 2 records?", verb: "Merge records", toast: "The records have been merged.",
		after: []fyne.CanvasObject{
			labelled("Record to keep", m.recordWords(keep.Person.ID, nameOf(keep))),
			labelled("Duplicate", m.recordWords(duplicate.Person.ID, nameOf(duplicate))),
			xwidget.NewText(xwidget.Body, "Rooms, bookings, offers, checks and money owed will belong to one person. "+
				"So will any incident or stop on placements. You can undo the merge later."),
			xwidget.NewText(xwidget.Body, contact),
		},
		command: func() (marketplace.Command, bool) {
			return membermerge.Merge{Keep: keep.Person.ID, Duplicate: duplicate.Person.ID}, true
		},
		done: func() { m.checkBeds(keep.Person.ID, false) },
	})
}

func (m *members) separate(duplicate marketplace.ID, name string) {
	m.s.ask(form{
		title: "Make " + name + " a separate record again?", verb: "Undo merge", toast: "The records are separate again.",
		intro: "This record will get back the rooms, offers, contact details and checks that it had. Anything added since the merge " +
			"stays with the other record. If placements are stopped, they stay stopped for both until a coordinator resumes them.",
		command: func() (marketplace.Command, bool) { return membermerge.Undo{Duplicate: duplicate}, true },
	})
}

// checkBeds shows the listings that may be for the same bed. asked means that the user is also told if there are none.
func (m *members) checkBeds(person marketplace.ID, asked bool) {
	s := m.s
	ui.Load(s.desk.Work(), &s.opening, func(ctx context.Context) ([]membermerge.Pair, error) {
		return safety.Read(ctx, s.source, membermerge.SameBeds, person)
	}, func(pairs []membermerge.Pair, err error) {
		switch {
		case err != nil:
			s.desk.Fail(err)
		case len(pairs) > 0:
			m.showBeds(person, pairs)
		case asked:
			s.desk.Dialog("No rooms seem to be listed twice", xwidget.NewText(xwidget.Body, "The merged records have no available "+
				"listings in the same postcode area."), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
		}
	})
}

func (m *members) showBeds(person marketplace.ID, pairs []membermerge.Pair) {
	var dismiss func()
	wrong := xwidget.NewErrorSummary()
	option := func(keep, other membermerge.Listing) fyne.CanvasObject {
		button := xwidget.NewButton(xwidget.Secondary, "Keep only this one", func() {
			m.s.desk.Try(membermerge.KeepListing{Keep: keep.Room, Other: other.Room}, "The other listing is no longer offered.",
				func(marketplace.Receipt) {
					dismiss()
					m.checkBeds(person, false)
				}, func(err error) { wrong.Update(marketplace.Sentence(err)) })
		})
		button.Compact = true
		facts := keep.Outcode + ", " + keep.Week.String() + " a week, " + plural.Of(keep.Bookings, "booking")
		return xwidget.Row(12, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Body, keep.Title), xwidget.NewText(xwidget.Caption, facts))), button)
	}
	var rows []fyne.CanvasObject
	for _, p := range pairs {
		rows = append(rows, xwidget.VBox(look.Space8, option(p.Own, p.Other), option(p.Other, p.Own)))
	}
	about := xwidget.NewText(xwidget.Body, "If 2 listings are for one bed, keep only one so that it cannot be booked twice. "+
		"Bookings for the other listing continue, and Settle blocks those nights in the one that you keep.")
	dismiss = m.s.desk.Dialog("Is the same bed listed twice?", xwidget.VBox(look.Space16, wrong, about, xwidget.Ruled(rows...)),
		ui.Verb{Text: "Keep all listings", Kind: xwidget.Secondary})
}
