package importer

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

var peopleKind = kind{
	Kind: intake.People, title: "Import hosts and volunteers", line: "Use the file exported from your sign-up " +
		"form, or paste offer emails. People’s rooms and offers are imported too",
	one: "person", many: "people", link: "hosts and volunteers", done: ui.PagePeople, see: "View people",
	preview: []previewColumn{
		{"Name", []string{"name", "given_name", "family_name"}, 1.2, ofPerson(func(c imports.ImportPerson) string { return c.Name })},
		{"Email", []string{"email"}, 1.6, ofPerson(func(c imports.ImportPerson) string { return c.Email })},
		{"Phone", []string{"phone"}, 1, ofPerson(func(c imports.ImportPerson) string { return c.Phone })},
		{"Trust", []string{"trust_ods"}, 1.4, func(s *screen, c command.Command) string {
			return s.desk.Reference().OrganisationName(c.(imports.ImportPerson).Org)
		}},
	},
}

func ofPerson(text func(imports.ImportPerson) string) func(*screen, command.Command) string {
	return func(_ *screen, c command.Command) string { return text(c.(imports.ImportPerson)) }
}

// planned is a list's plan. A list of people also has those of its rooms and offers.
type planned struct {
	plan    *intake.Plan
	signUps *intake.SignUps
}

func (s *screen) planFor(ctx context.Context, b input) (p planned, err error) {
	if s.kind.Name != intake.People.Name {
		p.plan, err = s.kind.Plan(ctx, s.store, intake.List{
			Table: b.table, Mapping: b.read.Mapping, Answers: b.answers, Source: b.listName, Unavailable: b.unavailable,
		})
	} else if p.signUps, err = intake.PlanSignUps(ctx, s.store, b.table, b.read.Mapping, b.answers); err == nil {
		p.plan = p.signUps.People
	}
	return p, err
}

// accepted counts the records that the import would add or change.
func (p planned) accepted() int {
	switch {
	case p.plan == nil:
		return 0
	case p.signUps != nil:
		return p.signUps.Accepted()
	}
	return p.plan.Accepted()
}

func (p planned) apply(ctx context.Context, store Store, photos intake.PhotoSet, progress func(int, int)) (intake.Result, error) {
	if p.signUps != nil {
		return photos.Import(ctx, store, p.signUps, progress)
	}
	return p.plan.Apply(ctx, store, progress)
}

// parts returns screens that describe the rooms and the offers of a list of people.
func (s *screen) parts() (all []*screen) {
	if s.signUps == nil {
		return nil
	}
	for i, p := range []*intake.Plan{s.signUps.Rooms, s.signUps.Offers} {
		if p != nil {
			what := ui.To(ui.PageImport).Set("what", []string{intake.Rooms.Name, intake.Offers.Name}[i])
			all = append(all, &screen{
				desk: s.desk, store: s.store, kind: kindOf(what), planned: planned{plan: p}, result: s.result, isPart: true,
				b: input{table: s.b.table, read: p.Reading},
			})
		}
	}
	return all
}

// partCards shows what happens to the rooms and offers, and offers invitations afterwards.
func (s *screen) partCards() (cards []fyne.CanvasObject) {
	if s.signUps == nil {
		return nil
	}
	if err := s.signUps.RoomsProblem; err != nil {
		cards = append(cards, xwidget.NewBanner(xwidget.BannerWarning, "The rooms in this list cannot be imported",
			core.Sentence(err)+" Import the people now, then import this file again from the Our rooms page."))
	}
	for _, part := range s.parts() {
		heading := xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Heading, "Their "+part.kind.many)))
		if s.result == nil {
			heading.Add(xwidget.NewButton(xwidget.Secondary, "Leave out the "+part.kind.many, func() { s.leaveOut(part.plan) }))
		}
		cards = append(append(cards, heading), part.details()...)
	}
	return cards
}

func (s *screen) leaveOut(p *intake.Plan) {
	if s.signUps.Rooms == p {
		s.signUps.Rooms = nil
	} else {
		s.signUps.Offers = nil
	}
	s.show(nil)
}

// partsOutcome is the result for rooms and offers, after that for the people.
func (s *screen) partsOutcome() (text string) {
	for _, part := range s.parts() {
		part.result = new(part.plan.Result())
		text += " " + part.outcome()
	}
	return text
}

// awaitedPeople names the people whose rooms or offers the import saves, but whom the user cannot add.
func (p planned) awaitedPeople() string {
	if p.signUps == nil {
		return ""
	}
	var commands []command.Command
	for _, part := range []*intake.Plan{p.signUps.Rooms, p.signUps.Offers} {
		if part != nil {
			commands = append(commands, part.Commands...)
		}
	}
	var names []string
	for _, c := range commands {
		if room, ok := c.(imports.ImportRoom); ok && room.HostName != "" {
			names = append(names, room.HostName)
		} else if offer, ok := c.(imports.ImportOffer); ok && offer.Awaited.Name != "" {
			names = append(names, offer.Awaited.Name)
		}
	}
	return strings.Join(slices.Compact(names), ", ")
}

// inviteCard appears once the people are members.
func (s *screen) inviteCard() fyne.CanvasObject {
	if s.signUps == nil || s.awaitedPeople() != "" || s.result == nil && s.plan.Accepted() > 0 {
		return nil
	}
	text := "These people do not have to use Settle. Leads can email or phone them and record their answers. " +
		"To invite them to use Settle, save a file of invitation codes and send the codes by mail merge."
	if s.invited != "" {
		return xwidget.NewBanner(xwidget.BannerWarning, "Invitations", s.invited)
	}
	return xwidget.NewTitledCard("Invitations (optional)", xwidget.NewText(xwidget.Body, text),
		xwidget.NewButton(xwidget.Secondary, "Save invitations", s.askToInvite))
}

func (s *screen) askToInvite() {
	s.desk.Ask(ui.Question{
		Title: "Save invitations for everyone in this list?", Verb: "Choose where to save", Keep: "Cancel",
		Body: "Settle will save a file with an invitation code for each person. " +
			"Keep the file private, because anyone with a code can use it to join as that person. " +
			"People who already use Settle or have a valid invitation are not included.",
	}, func() {
		s.desk.Save("Save the invitations", "invitations.csv", s.invite)
	})
}

func (s *screen) invite(path string) {
	plan, now := s.plan, core.InstantOf(s.desk.Now())
	var summary string
	s.desk.Long("Saving the invitations", func(ctx context.Context, progress func(int, int)) error {
		people, err := plan.Members(ctx, s.store)
		if err == nil {
			summary, err = s.store.InviteMany(ctx, people, path, now, progress)
		}
		return err
	}, func(err error) {
		if err != nil {
			s.desk.Fail(err)
		}
		if s.plan == plan {
			s.invited = summary
			s.show(nil)
		}
	})
}

// countUndone counts records if the import had several kinds.
func (k kind) countUndone(n int) string {
	if k.Name == intake.People.Name || k.Name == intake.Stays.Name {
		return plural.Count(n, "record", "records")
	}
	return k.count(n)
}
