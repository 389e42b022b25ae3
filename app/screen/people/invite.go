package people

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// defaultValidDays is how long an invitation can be used, unless somebody chooses otherwise.
const defaultValidDays = 14 // days

// Whether a new member gets a computer.
const (
	withComputer = "computer"
	withoutOne   = "none"
)

// invitation is the fields that say how an invitation can be used.
type invitation struct {
	until        *xwidget.DateField
	addresses    *xwidget.TextField
	untilF       *xwidget.Field
	addressF     *xwidget.Field
	more         *xwidget.Details
	warning, box *fyne.Container // box is the form's content
}

func (s *screen) newInvitation() *invitation {
	v := &invitation{until: xwidget.NewDateField(nil), addresses: xwidget.NewTextArea(3, 0)}
	v.until.Now = s.desk.Now
	v.until.Min = s.today().Time()
	v.until.SetValue((s.today() + defaultValidDays).Time())
	v.untilF = xwidget.NewField("Expiry date", "Leave this empty if you do not want the invitation to expire.", v.until)
	v.addressF = xwidget.NewField("Network addresses to connect to", "Only change these if your IT team asks you to. "+
		"Enter one address on each line.", v.addresses)
	v.more = xwidget.NewDetails("More options", xwidget.VBox(look.Space16, v.untilF, v.addressF))
	v.warning, v.box = xwidget.VBox(0), xwidget.VBox(look.Space16)
	v.warning.Hide()
	ui.Load(s.desk.Work(), &s.reachable, s.data.Reachable, func(at []string, err error) {
		if err == nil && len(at) == 0 && !s.data.Listens() && !s.usesFolder() {
			v.warning.Add(nobodyCanCall())
			v.hide(v.more.Hidden)
			v.box.Refresh()
		}
		if err == nil && v.addresses.Text() == "" {
			v.addresses.SetText(strings.Join(at, "\n"))
		}
	})
	return v
}

func (v *invitation) fields() []*xwidget.Field {
	return []*xwidget.Field{v.untilF.WithKey("until"), v.addressF.WithKey("addresses")}
}

func (v *invitation) hide(hidden bool) {
	v.more.Hidden = hidden
	v.warning.Hidden = hidden || len(v.warning.Objects) == 0
}

func nobodyCanCall() fyne.CanvasObject {
	return xwidget.NewBanner(xwidget.BannerWarning, "Other computers cannot connect to this one yet",
		"This person can join, but you will not see each other’s changes automatically. "+
			"You can choose a shared folder at the next step, or ask your IT team for an always-on computer.")
}

// read returns the expiry and addresses, or false after setting an error on a field.
func (v *invitation) read() (until core.Instant, at []string, ok bool) {
	day, err := v.until.Value()
	if !v.untilF.Check(err) {
		return 0, nil, false
	}
	if !day.IsZero() { // to the end of that day
		y, m, d := day.Date()
		until = core.InstantOf(time.Date(y, m, d, 23, 59, 0, 0, core.London))
	}
	return until, strings.Fields(v.addresses.Text()), true
}

// send invites in the background and shows what to hand over.
func (s *screen) send(c members.InvitePerson, name string, roles core.Roles, at []string,
	done func(command.Receipt), failed func(error),
) {
	ui.Load(s.desk.Work(), &s.inviting, func(ctx context.Context) (Invitation, error) { return s.data.Invitation(ctx, c, at) },
		func(i Invitation, err error) {
			if err != nil {
				failed(err)
				return
			}
			done(command.Receipt{})
			s.showInvitation(i, name, c.Until, roles)
		})
}

// invite invites another computer of a member.
func (s *screen) invite(r *query.MemberRow) {
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) (string, error) {
		return safety.Read(ctx, s.data, safety.RemovalWarning, r.Person.ID)
	}, func(removal string) {
		s.askToInvite(r, removal)
	})
}

func (s *screen) askToInvite(r *query.MemberRow, removal string) {
	v := s.newInvitation()
	title := "Add a computer for " + nameOf(*r)
	if r.This {
		title = "Add another computer for yourself"
	} else if len(r.Devices) == 0 {
		title = "Invite " + nameOf(*r) + " to Settle"
	}
	if removal != "" {
		v.box.Add(xwidget.NewBanner(xwidget.BannerInfo, "", removal))
	}
	if !r.This {
		v.box.Add(s.whoGetsAccess(*r))
	}
	found := xwidget.NewCheckBox("The lost computer has been found, and nobody else has had access to it", nil)
	content := []fyne.CanvasObject{v.more, v.warning}
	if slices.ContainsFunc(s.all.computers, func(c query.ComputerRow) bool { return c.Lost && c.Person == r.Person.ID }) {
		content = append(content, found, xwidget.NewText(xwidget.Caption, "If you select this, the computer’s unshared work "+
			"will be accepted when it joins again with this invitation."))
	}
	ui.ActForm{
		Content: content, Box: v.box, Fields: v.fields(),
		Title: title, Verb: "Invite", Cancel: "Cancel", Body: "This creates an invitation for " + nameOf(*r) + " to use on the computer. " +
			"Their roles will stay the same.",
		Run: func(done func(command.Receipt), failed func(error)) {
			until, at, ok := v.read()
			if !ok {
				failed(nil)
				return
			}
			c := members.InvitePerson{Person: r.Person.ID, Until: until, Found: found.Checked}
			s.send(c, nameOf(*r), r.Person.Roles, at, done, failed)
		},
	}.Show(s.desk)
}

// add opens the form for a new person.
func (m *memberList) add() { m.addAs(members.InvitePerson{}) }

// addAs is add with what is known of them filled in.
func (m *memberList) addAs(known members.InvitePerson) {
	name := xwidget.NewTextField("The name that colleagues know them by")
	name.MaxLength = core.MaxName
	org, held := m.orgs(""), newRoleGroup(known.Roles)
	name.SetText(known.Name)
	org.SetValue(cmp.Or(known.Org, m.s.desk.Me().Org))
	v := m.s.newInvitation()
	named, at, as := xwidget.NewField("Name", "", name), xwidget.NewField("Organisation", "", org), xwidget.NewField("Roles", "", held)
	v.box = xwidget.WideBox(look.Space16)
	contact := listing.NewContactFields("")
	contact.Phone.Label, contact.Email.Label, contact.Email.Hint = "Phone (optional)", "Email (optional)", ""
	reach := xwidget.Columns(2, 160, look.Space16, contact.Phone.WithKey("phone"), contact.Email.WithKey("email"))
	how := v.askHow(held, func(way string) {
		leads := m.s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) // only they keep contact details
		reach.Hidden = way != withoutOne || !leads || rolesIn(held)&^members.ImportedRoles != 0
	})
	way := xwidget.NewField("How will they take part?", "", how)
	left := xwidget.VBox(look.Space8, named.WithKey("name"), at.WithKey("org"), as.WithKey("roles"))
	right := xwidget.VBox(look.Space16, way, reach, v.more, v.warning)
	f := ui.ActForm{
		Title: "Add a person", Verb: "Add person", Cancel: "Cancel", Box: v.box, Fields: v.fields(),
		Content: []fyne.CanvasObject{xwidget.Columns(2, 400, look.Space24, left, right)},
	}
	var closing func()
	warned, namesakes := "", xwidget.VBox(look.Space16)
	namesakes.Hide()
	v.box.Add(namesakes)
	f.Run = func(done func(command.Receipt), failed func(error)) {
		if found := m.s.namesakes(name.Text()); len(found) > 0 && warned != name.Text() {
			warned, namesakes.Objects, namesakes.Hidden = name.Text(), m.s.offerNamesakes(found, closing), false
			v.box.Refresh()
			failed(nil)
			return
		}
		fine := true
		require := func(f *xwidget.Field, missing bool, sentence string) {
			if missing {
				f.SetError(sentence)
				fine = false
			}
		}
		require(named, strings.TrimSpace(name.Text()) == "", "Enter their name.")
		require(at, org.Value() == "", "Select the organisation they work for.")
		require(as, rolesIn(held) == 0, "Select at least one role.")
		c := members.InvitePerson{Name: name.Text(), Org: org.Value(), Roles: rolesIn(held)}
		if !fine {
			failed(nil)
			return
		}
		if how.Value() == withoutOne {
			var add command.Command = c
			if who := contact.Of(c.Name, c.Org); !reach.Hidden && who.Phone+who.Email != "" {
				who.Roles = c.Roles
				add = who
			}
			m.s.desk.Try(add, "The person has been added. You can now select them from any list of people.", done, failed)
			return
		}
		until, where, ok := v.read()
		if !ok {
			failed(nil)
			return
		}
		c.Until = until
		m.s.send(c, strings.TrimSpace(c.Name), c.Roles, where, done, failed)
	}
	closing = f.ShowClosable(m.s.desk)
}

// askHow returns the choice of whether they use a computer.
func (v *invitation) askHow(roles *xwidget.CheckGroup, changed func(way string)) *xwidget.RadioGroup {
	how := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: withComputer, Label: "In Settle, on their own computer", Note: "you will get an invitation to give them"},
		{Value: withoutOne, Label: "By email or phone", Note: "a lead records their replies"},
	}, nil)
	how.SetValue(withComputer)
	update := func() {
		v.hide(how.Value() == withoutOne)
		changed(how.Value())
		v.box.Refresh()
	}
	how.OnChanged = func(xwidget.Option) { update() }
	roles.OnChanged = func([]string) { update() }
	update()
	return how
}

// addAsked opens the form for the person whom the route names, once.
func (s *screen) addAsked() {
	roles, err := core.ParseRoles(s.route.Get("add"))
	if err != nil || roles == 0 || !s.manages() {
		return
	}
	known := members.InvitePerson{Name: s.route.Get("name"), Org: s.route.Get("org"), Roles: roles}
	s.route = s.route.Set("add", "").Set("name", "").Set("org", "")
	s.desk.Replace(s.route)
	s.members.addAs(known)
}

// orgs returns a select of the current organisations, plus the person's own.
func (m *memberList) orgs(was string) *xwidget.Select {
	org := xwidget.NewSelect("Select an organisation", m.s.currentOrgs(was), nil)
	org.SetValue(was)
	return org
}

// showInvitation shows an invitation to hand over as one file.
func (s *screen) showInvitation(i Invitation, name string, until core.Instant, roles core.Roles) {
	once := "The invitation can only be used once."
	if !until.IsZero() {
		once = "The invitation can only be used once, and is valid until " + until.Date().Long() + "."
	}
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "Only give this invitation to "+name+
		", because anyone who has it can join in their name. "+once+" You will not be able to view it again after you "+
		"close this window. If it is lost, create a new one."))
	if advice := members.AccessAdvice(s.desk.Me().Roles, roles); advice != "" {
		content.Add(xwidget.NewInsetText(advice))
	}
	s.adviseOnFolder(content, name, roles, i.NoNode)
	said := xwidget.NewText(xwidget.Strong, "")
	said.Hidden = true
	say := func(words string) {
		said.Hidden = false
		said.SetContent(words)
		content.Refresh()
	}
	save := xwidget.NewButton(xwidget.Primary, "Save the invitation", func() {
		s.desk.Save("Save the invitation", "Invitation for "+fileWords(name)+ui.FileExtension, func(path string) {
			s.saveFile("Saving the invitation", say, func(ctx context.Context, progress func(done, total int)) (string, error) {
				return "Saved to " + path + ". Send this file to " + name + ", who can double-click it to join.", i.Save(ctx, path, "", progress)
			})
		})
	})
	copied := xwidget.NewIconButton(xwidget.Secondary, look.IconCopy, "Copy the code", func() {
		fyne.CurrentApp().Clipboard().SetContent(i.Grouped)
		say("The code has been copied. Only send it to the person you are inviting.")
	})
	bundle := xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Save a transfer file", func() {
		s.desk.Save("Save the transfer file", "Transfer file for "+fileWords(name)+ui.FileExtension, func(path string) {
			s.saveFile("Saving the transfer file", say, func(ctx context.Context, progress func(done, total int)) (string, error) {
				return i.Bundle(ctx, path, progress)
			})
		})
	})
	content.Add(xwidget.Row(0, save))
	content.Add(said)
	// A typo in the code is reported by line, so lines must not wrap.
	code := xwidget.NewText(xwidget.Caption, i.Grouped)
	code.Color = look.ColorText
	content.Add(xwidget.NewDetails("If they cannot use the file", xwidget.VBox(look.Space8,
		xwidget.NewText(xwidget.Body, "Send this code instead. If their computer cannot connect, send a transfer file too."),
		code, xwidget.Flow(look.Space8, copied, bundle))))
	s.desk.Dialog("Invitation for "+name, content, ui.Verb{Text: "Done", Kind: xwidget.Secondary})
}

// recordsWarning says what an invitation's file holds for someone with these roles.
func recordsWarning(roles core.Roles) string {
	held := "this person’s own records and some members’ names"
	if roles.Has(core.FullRoles) {
		held = "members’ names, listings and booking dates"
	}
	return "The file includes " + held + ", so only send it to a work email address. Withdrawing the invitation does not erase them."
}

// saveFile writes in the background, and says how that ended.
func (s *screen) saveFile(title string, say func(string), write func(context.Context, func(done, total int)) (string, error)) {
	said := ""
	s.desk.Long(title, func(ctx context.Context, progress func(done, total int)) (err error) {
		said, err = write(ctx, progress)
		return err
	}, func(err error) {
		switch {
		case errors.Is(err, context.Canceled):
			said = "No file was saved."
		case err != nil:
			said = core.Sentence(err)
		}
		say(said)
	})
}

// fileWords returns a name as part of a file's name.
func fileWords(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|.`, r) || r < ' ' {
			return '-'
		}
		return r
	}, name)
}
