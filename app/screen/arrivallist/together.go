package arrivallist

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// namesShown is how many names a dialog lists before it only counts.
const namesShown = 5

func namesOf(people []*roster.Person) string {
	var names []string
	for _, p := range people[:min(len(people), namesShown)] {
		names = append(names, p.Name)
	}
	if more := len(people) - len(names); more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names, ", "), more)
	}
	return plural.And(names)
}

// forEach returns one command for all the people. If it is refused for one of them, nothing is saved.
func forEach(people []*roster.Person, command func(*roster.Person) command.Command) (all command.Batch) {
	for _, p := range people {
		all.Commands = append(all.Commands, command(p))
	}
	return all
}

func (s *screen) markPacksSent(people []*roster.Person) {
	s.desk.Ask(ui.Question{
		Title: "Have you sent the arrival pack to " + countPeople(len(people)) + "?", Verb: "Mark as sent", Keep: "Not yet",
		Body: "You have selected " + namesOf(people) + ". If anyone’s plans have changed since you created their pack, create " +
			"and send a new one first.",
	}, func() {
		s.desk.Act(forEach(people, func(p *roster.Person) command.Command { return p.PackSent }),
			plural.Count(len(people), "pack has", "packs have")+" been marked as sent.", nil)
	})
}

func (s *screen) arrangePickups(people []*roster.Person) {
	forms.PickupForAll(s.desk, roster.IDs(people), ui.ActForm{
		Title: "Have you arranged a pickup for " + countPeople(len(people)) + "?", Verb: "Mark as arranged",
		Body: "You have selected " + namesOf(people) + ". Settle will stop reminding you to find a driver. " +
			"Leave the firm empty to keep the taxi that each person already has, such as one from your list.",
		Toast: "A pickup has been recorded for " + countPeople(len(people)) + ".",
	}).Show(s.desk)
}

func (s *screen) setFirstDay(people []*roster.Person) {
	day := xwidget.NewDateField(nil)
	day.Now = s.desk.Now
	field := xwidget.NewField("First working day", "", day)
	ui.ActForm{
		Title: "First working day for " + countPeople(len(people)), Verb: "Save", Toast: "Your changes have been saved for " +
			countPeople(len(people)) + ".",
		Body: "The date you enter will be the first working day for " + namesOf(people) + ". It will replace any date already " +
			"recorded, and will be printed in the arrival pack.", Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			start := ui.DateIn(day)
			abroad := slices.DeleteFunc(slices.Clone(people), func(p *roster.Person) bool { return p.InUK || p.Lands.Date() <= start })
			if start.IsZero() {
				field.SetError("Enter a date, for example 18 1 2027")
			} else if len(abroad) > 0 {
				last := slices.MaxFunc(abroad, func(a, b *roster.Person) int { return cmp.Compare(a.Lands, b.Lands) })
				field.SetError(last.Name + " does not arrive until " + last.Lands.Date().Long() + ". Enter a later date, or " +
					"remove them from your selection.")
			}
			return forEach(people, func(p *roster.Person) command.Command {
				return arrivals.SetFirstWorkingDay{Arrival: p.Arrival, FirstDay: start}
			})
		},
	}.Show(s.desk)
}

var teamRoles = []core.TeamRole{core.TeamPastoral, core.TeamLead, core.TeamManager, core.TeamSupervisor}

// nameTeam names one person in one role for several arrivals. Only a lead has to be a member.
func (s *screen) nameTeam(people []*roster.Person) {
	outsider, contact := xwidget.NewTextField(""), xwidget.NewTextField("")
	member := xwidget.NewSelect("Select a colleague", nil, func(xwidget.Option) { outsider.SetText("") })
	outsider.OnChanged = func(name string) {
		if name != "" {
			member.SetValue("")
		}
	}
	var roles []xwidget.Option
	for i, r := range teamRoles {
		roles = append(roles, xwidget.Option{Value: strconv.Itoa(i), Label: r.Label()})
	}
	role := xwidget.NewSelect("", roles, nil)
	role.Selected = 0
	if !s.route.GetID("lead").IsZero() { // one lead's guests are usually being handed over
		role.Selected = slices.Index(teamRoles, core.TeamLead)
	}
	memberField := xwidget.NewField("Colleague who uses Settle", "You can only choose someone who can take this role for everyone you selected.", member)
	role.OnChanged = func(xwidget.Option) { s.offerColleagues(member, teamRoles[role.Selected], people) }
	outsiderField := xwidget.NewField("Or enter the name of someone who does not use Settle", "", outsider)
	ui.ActForm{
		Title: "Assign a team member to " + countPeople(len(people)), Verb: "Save", Toast: "Your changes have been saved for " +
			countPeople(len(people)) + ".",
		Body: "You are assigning a team member to " + namesOf(people) + ". The person you choose will replace anyone who " +
			"already has this role. A pastoral contact who uses Settle can see the contact details and questionnaire " +
			"answers of the people they support.",
		Fields: []*xwidget.Field{
			xwidget.NewField("Role", "", role), memberField, outsiderField, xwidget.NewField("Phone or email for the arrival pack (optional)", "", contact),
		},
		Command: func() command.Command {
			c := arrivals.NameTeam{Role: teamRoles[role.Selected], Name: strings.TrimSpace(outsider.Text()), Contact: members.BareEmail(contact.Text())}
			c.Person, _ = core.ParseID(member.Value()) // zero for nobody
			switch {
			case c.Person.IsZero() && c.Role == core.TeamLead:
				memberField.SetError("Select a lead who uses Settle")
			case c.Person.IsZero() && c.Name == "":
				memberField.SetError("Select a colleague, or enter a name")
			}
			return forEach(people, func(p *roster.Person) command.Command {
				c.Arrival = p.Arrival
				return c
			})
		},
	}.Show(s.desk)
	role.OnChanged(roles[role.Selected])
}

func (s *screen) offerColleagues(member *xwidget.Select, role core.TeamRole, people []*roster.Person) {
	org, arrivals := people[0].Org, roster.IDs(people)
	read := func(ctx context.Context) ([]xwidget.Option, error) {
		return forms.ReadTeamOptions(ctx, s.data, s.desk.Reference(), role, org, arrivals...)
	}
	ui.Load(s.desk.Work(), &s.members, read, func(options []xwidget.Option, err error) {
		member.SetOptions(options)
		if err != nil {
			s.desk.Fail(err)
		}
	})
}
