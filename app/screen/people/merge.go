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
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// duplicates returns the part of a host's or volunteer's sheet that merges and separates records. It is nil for a user
// who may do neither.
func (m *memberList) duplicates(r query.MemberRow, d *drawer) fyne.CanvasObject {
	if r.This || !m.s.safeguards() || !m.s.desk.Me().Speaks(r.Person.Org) ||
		!r.Person.Roles.Has(members.ImportedRoles) && len(r.Duplicates) == 0 {
		return nil
	}
	part := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Caption, "Duplicate records"))
	for _, merged := range r.Duplicates {
		name := cmp.Or(merged.Name, "Someone")
		undo := ui.CompactButton(xwidget.Quiet, "Undo merge", d.then(func() { m.separate(merged.Person, name) }))
		part.Add(xwidget.Row(12, xwidget.Grow(xwidget.NewText(xwidget.Body, "Merged with "+m.recordWords(merged.Person, name))), undo))
	}
	acts := xwidget.Flow(look.Space8)
	d.addRare(acts, xwidget.Secondary, "Merge with a duplicate", func() { m.chooseDuplicate(r) })
	if r.Person.Roles.Has(core.RoleHost) {
		d.addRare(acts, xwidget.Secondary, "Check for rooms listed twice", func() { m.checkBeds(r.Person.ID, true) })
	}
	part.Add(acts)
	part.Hidden = len(r.Duplicates)+len(acts.Objects) == 0
	return part
}

// recordWords adds the contact details that tell two records with one name apart.
func (m *memberList) recordWords(person core.ID, name string) string {
	contact := m.s.all.contacts[person]
	return strings.Join(slices.DeleteFunc([]string{name, contact.Email, contact.Phone}, func(s string) bool { return s == "" }), ", ")
}

func (m *memberList) chooseDuplicate(r query.MemberRow) {
	s := m.s
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) (map[core.ID]merge.Merge, error) {
		return safety.Read(ctx, s.data, merge.Possible, r.Person.ID)
	}, func(possible map[core.ID]merge.Merge) {
		m.offerDuplicates(r, possible)
	})
}

const mergeRules = "Both records must be at the same organisation. The duplicate must not have a computer or an " +
	"unused invitation. If the duplicate has a role, the record you keep must have it too."

func (m *memberList) offerDuplicates(r query.MemberRow, possible map[core.ID]merge.Merge) {
	var options []xwidget.Option
	rows := map[core.ID]query.MemberRow{r.Person.ID: r}
	for _, other := range m.s.all.members {
		if id := other.Person.ID; !possible[id].Keep.IsZero() {
			rows[id] = other
			options = append(options, xwidget.Option{Value: id.String(), Label: m.recordWords(id, nameOf(other))})
		}
	}
	if len(options) == 0 {
		m.s.desk.Dialog("There are no records that you can merge with this one", xwidget.NewText(xwidget.Body, mergeRules+
			" Only a coordinator can merge someone who has a role other than host or volunteer."), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
		return
	}
	m.s.choosePerson("Merge "+nameOf(r)+" with a duplicate", "Which record is for the same person?", mergeRules, options,
		func(id core.ID, _ string) {
			m.confirmMerge(rows[possible[id].Keep], rows[possible[id].Duplicate])
		})
}

func (m *memberList) confirmMerge(keep, duplicate query.MemberRow) {
	contact := "Settle will add any missing contact details from the duplicate, and show you any that are different."
	if len(keep.Devices) > 0 {
		contact = "This person uses Settle, so their contact details will not change. They will see the duplicate’s rooms and " +
			"bookings. Leads will still answer requests for the duplicate’s offers of help."
	}
	ui.ActForm{
		Title: "Merge these 2 records?", Verb: "Merge records", Cancel: "Cancel", Toast: "The records have been merged.",
		Content: []fyne.CanvasObject{
			labelled("Record to keep", m.recordWords(keep.Person.ID, nameOf(keep))),
			labelled("Duplicate", m.recordWords(duplicate.Person.ID, nameOf(duplicate))),
			xwidget.NewText(xwidget.Body, "Rooms, bookings, offers, checks and money owed will belong to one person. "+
				"So will any incident or stop on placements. You can undo the merge later."),
			xwidget.NewText(xwidget.Body, contact),
		},
		Command: func() command.Command {
			return merge.Merge{Keep: keep.Person.ID, Duplicate: duplicate.Person.ID}
		},
		Done: func(command.Receipt) { m.checkBeds(keep.Person.ID, false) },
	}.Show(m.s.desk)
}

func (m *memberList) separate(duplicate core.ID, name string) {
	ui.ActForm{
		Title: "Make " + name + " a separate record again?", Verb: "Undo merge", Cancel: "Cancel", Toast: "The records are separate again.",
		Body: "This record will get back the rooms, offers, contact details and checks that it had. Anything added since the merge " +
			"stays with the other record. If placements are stopped, they stay stopped for both until a coordinator resumes them.",
		Content: []fyne.CanvasObject{xwidget.NewText(xwidget.Body, "If a bed was listed twice and you kept one listing, the "+
			"other will still not be offered. You can offer it again from the Our rooms "+
			"page. Any nights that were blocked in the listing you kept "+
			"stay blocked.")},
		Command: func() command.Command { return merge.Undo{Duplicate: duplicate} },
	}.Show(m.s.desk)
}

// checkBeds shows the listings that may be for the same bed. A user who asked sees every pair, or is told that there is none.
func (m *memberList) checkBeds(person core.ID, asked bool) {
	s := m.s
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) ([]merge.Pair, error) {
		if asked {
			return safety.Read(ctx, s.data, merge.AllPairs, person)
		}
		return safety.Read(ctx, s.data, merge.SameBeds, person)
	}, func(pairs []merge.Pair) {
		switch {
		case len(pairs) > 0:
			m.showBeds(person, pairs)
		case asked:
			s.desk.Dialog("No rooms seem to be listed twice", xwidget.NewText(xwidget.Body, "This host does not have 2 available "+
				"listings. If you have paused the duplicate, open the other room in Our rooms and select “Join with a duplicate”."), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
		}
	})
}

// listingOption says which record a listing came from and when, because 2 listings for one bed are often identical.
func (m *memberList) listingOption(person core.ID, l, other merge.Listing) xwidget.Option {
	record := ", from the duplicate"
	switch l.ListedFor {
	case other.ListedFor:
		record = ""
	case person:
		record = ", from the kept record"
	}
	return xwidget.Option{
		Value: l.Room.String(), Label: l.Title + record,
		Note: l.Week.Week() + ", " + plural.Of(l.Bookings, "booking") + ", added " + l.ListedAt.Date().Short() + ", ID " + l.Room.String()[:10],
	}
}

func (m *memberList) showBeds(person core.ID, pairs []merge.Pair) {
	var chosen merge.KeepListing
	var groups []*xwidget.RadioGroup
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "If 2 listings are for one bed, keep only one so that it "+
		"cannot be booked twice. The other is retired, or paused if it has bookings. Its bookings continue, and Settle blocks those "+
		"nights in the listing that you keep."))
	for i, p := range pairs {
		groups = append(groups, xwidget.NewRadioGroup([]xwidget.Option{m.listingOption(person, p.Own, p.Other), m.listingOption(person, p.Other, p.Own)},
			func(o xwidget.Option) {
				chosen = merge.KeepListing{Keep: p.Own.Room, Other: p.Other.Room}
				if o.Value != p.Own.Room.String() {
					chosen.Keep, chosen.Other = chosen.Other, chosen.Keep
				}
				for k, g := range groups { // one pair at a time, because pairs can share a listing
					if k != i {
						g.SetValue("")
					}
				}
			}))
		content.Add(xwidget.NewField("Which listing in "+p.Own.Outcode+" do you want to keep?", "", groups[i]))
	}
	ui.ActForm{
		Title: "Is the same bed listed twice?", Verb: "Keep only this one", Cancel: "Keep all listings", Content: []fyne.CanvasObject{content},
		Run: ui.BuildAndTry(m.s.desk, "The other listing is no longer offered.", func() (command.Command, error) {
			if chosen.Keep.IsZero() {
				return nil, core.Errorf(core.Invalid, "Select the listing to keep, or select “Keep all listings”.")
			}
			return chosen, nil
		}),
		Done: func(command.Receipt) { m.checkBeds(person, false) },
	}.Show(m.s.desk)
}
