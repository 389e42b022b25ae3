package people

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// invitations is the view of invitations that are unused, reused, or used after withdrawal.
type invitations struct {
	s    *screen
	rows []query.InvitationRow
	grid *xwidget.Grid
	card *xwidget.Card
}

func newInvitations(s *screen) *invitations {
	v := &invitations{s: s}
	v.grid = xwidget.NewTwoLineGrid([]xwidget.Column[query.InvitationRow]{
		{Title: "Name", Flex: 2, Cell: func(r query.InvitationRow) xwidget.Cell {
			return xwidget.Cell{Text: invitee(r), Secondary: s.all.orgs.Name(r.Org), Bold: true}
		}},
		{Title: "Invited by", Flex: 1.8, HideBelow: 640, Cell: func(r query.InvitationRow) xwidget.Cell {
			return xwidget.Cell{Text: r.ByName, Secondary: "on " + r.At.Date().Long()}
		}},
		{Title: "Status", Width: 150, Cell: func(r query.InvitationRow) xwidget.Cell {
			text, tone := stateOf(r.State)
			return xwidget.TagCell(tone, text)
		}},
		{Title: "Next step", Flex: 2.2, HideBelow: 520, Text: v.todo},
	}, xwidget.RowsOf(&v.rows))
	v.grid.OnActivated = v.open
	v.card = xwidget.NewPlainCard(v.grid)
	return v
}

// subtitle returns the line under the title.
func (v *invitations) subtitle(all []query.InvitationRow) string {
	count := map[core.InvitationState]int{}
	for _, i := range all {
		count[i.State]++
	}
	twice, gone, again := count[core.InvitationUsedTwice], count[core.InvitationWithdrawn], count[core.InvitationUsed]
	switch unused := len(all) - twice - gone - again; {
	case twice > 0:
		return plural.Count(twice, "invitation was", "invitations were") + " used on 2 computers. Select which computer can join."
	case gone > 0:
		return plural.Count(gone, "invitation was", "invitations were") + " used after being withdrawn. Check who tried to join."
	case again > 0:
		return plural.Count(again, "invitation was", "invitations were") + " tried again after being used. " +
			"Check who tried to join."
	case unused > 0:
		return plural.Count(unused, "invitation has", "invitations have") + " not been used"
	}
	return "There are no unused invitations"
}

// show returns the invitations that match, those used twice first, or why there are none.
func (v *invitations) show(all pageData, text string) fyne.CanvasObject {
	v.rows = nil
	for _, i := range all.invited {
		if matches(text, i.Name, i.ByName, v.s.all.orgs.Name(i.Org)) {
			v.rows = append(v.rows, i)
		}
	}
	slices.SortStableFunc(v.rows, func(a, b query.InvitationRow) int { return rank(a) - rank(b) })
	switch {
	case len(all.invited) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconMail, "No unused invitations", "To invite someone new, select "+
			"“Add a person”. To add another computer for a member, select their name on the People tab.", nil))
	case len(v.rows) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconMail, "No invitations found", "Try another name.",
			xwidget.NewButton(xwidget.Secondary, "Show all invitations", func() {
				v.s.text.SetText("")
				v.s.chose()
			})))
	}
	v.grid.Reload()
	return v.card
}

func rank(i query.InvitationRow) int {
	switch i.State {
	case core.InvitationUsedTwice:
		return 0
	case core.InvitationWithdrawn:
		return 1
	case core.InvitationUsed:
		return 2
	case core.InvitationOpen:
		return 3
	case core.InvitationRunOut:
	}
	return 4
}

// needsAttention reports whether an invitation is unused, was misused, or was tried again.
func needsAttention(i query.InvitationRow) bool {
	return (i.State != core.InvitationUsed || len(i.Again) > 0) && (i.State != core.InvitationWithdrawn || len(i.Uses) > 0)
}

func invitee(r query.InvitationRow) string { return cmp.Or(r.Name, "Someone") }

func stateOf(s core.InvitationState) (string, look.Tone) {
	switch s {
	case core.InvitationOpen:
		return "Not used yet", look.Info
	case core.InvitationUsedTwice:
		return "Used twice", look.Danger
	case core.InvitationUsed:
		return "Used", look.Success
	case core.InvitationWithdrawn:
		return "Withdrawn", look.Neutral
	case core.InvitationRunOut:
	}
	return "Expired", look.Neutral
}

// todo returns what can be done about an invitation, in a few words.
func (v *invitations) todo(r query.InvitationRow) string {
	switch {
	case r.State == core.InvitationUsedTwice:
		return "Select the correct computer"
	case r.State == core.InvitationWithdrawn:
		return "Check who used it"
	case r.State == core.InvitationUsed:
		return "Check who tried to reuse it"
	case r.State == core.InvitationRunOut:
		return "Invite again"
	case r.Until.IsZero():
		return "Does not expire"
	}
	return "Use by " + r.Until.Date().Long()
}

// open shows an invitation beside the page, with what to do about it.
func (v *invitations) open(at int) {
	if at < 0 || at >= len(v.rows) {
		return
	}
	r := v.rows[at]
	var closing func()
	again := xwidget.NewButton(xwidget.Secondary, "Invite again", func() {
		closing()
		v.s.invite(v.member(r))
	})
	withdraw := xwidget.NewButton(xwidget.Quiet, "Withdraw invitation", func() {
		closing()
		v.withdraw(r)
	})
	about := "Invited by " + r.ByName + " on " + r.At.Date().Long() + "."
	if r.ByName == "" {
		about = "Invited on " + r.At.Date().Long() + "."
	}
	parts := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, about))
	switch r.State {
	case core.InvitationUsedTwice:
		parts.Add(xwidget.NewText(xwidget.Body, "This invitation was used on 2 computers, so neither has joined. Ask "+
			invitee(r)+" for the computer ID shown on their screen, then select that computer. "+
			"The other computer will be blocked."))
		parts.Add(v.candidates(r, func() { closing() }))
		parts.Add(xwidget.NewText(xwidget.Caption, "If neither computer is theirs, withdraw the invitation and invite them again."))
		parts.Add(xwidget.Row(0, withdraw))
	case core.InvitationWithdrawn:
		parts.Add(xwidget.NewText(xwidget.Body, "A computer used this invitation after it was withdrawn, so that computer "+
			"has not joined. Ask "+invitee(r)+" whether the computer is theirs. If it is, you can allow it to join."))
		parts.Add(v.candidates(r, func() { closing() }))
		parts.Add(xwidget.Row(0, again))
	case core.InvitationUsed:
		parts.Add(xwidget.NewText(xwidget.Body, triedAgain(r)+" Ask "+invitee(r)+" whether they tried to join again. "+
			"If they did, send them a new invitation for that computer. "+
			"If they did not, someone else has the invitation but cannot use it. "+
			"Also check that they own the computer that has already joined. "+
			"If they do not, remove that computer and invite them again."))
		parts.Add(xwidget.Row(0, again))
	case core.InvitationRunOut:
		parts.Add(xwidget.NewText(xwidget.Body, "This invitation expired on "+r.Until.Date().Long()+" and was never used."))
		parts.Add(xwidget.Row(0, again))
	default:
		words := "This invitation can only be used once."
		if !r.Until.IsZero() {
			words = "This invitation can only be used once, and is valid until " + r.Until.Date().Long() + "."
		}
		parts.Add(xwidget.NewText(xwidget.Body, words+" Settle does not keep a copy of the invitation code. "+
			"If the invitation is lost, invite the person again. Withdraw the invitation if you think that someone else has it."))
		parts.Add(xwidget.Row(look.Space16, again, withdraw))
	}
	closing = v.s.desk.Sheet("Invitation for "+invitee(r), parts)
}

// triedAgain says who tried to use an invitation that had been used, as far as that is known here.
func triedAgain(r query.InvitationRow) string {
	last := r.Again[0]
	from := ""
	if last.From != "" {
		from = " from " + last.From
	}
	if len(r.Again) == 1 {
		return "This invitation has already been used. On " + last.At.String() + ", another computer tried to use it" + from +
			". That computer was not allowed to join."
	}
	return "This invitation has already been used, and " + plural.Number(len(r.Again)) + " other computers have since " +
		"tried to use it. The last attempt was on " + last.At.String() + from + ". These computers were not allowed to join."
}

// member returns the person that an invitation is for.
func (v *invitations) member(r query.InvitationRow) *query.MemberRow {
	for i := range v.s.all.members {
		if m := &v.s.all.members[i]; m.Person.ID == r.Person {
			return m
		}
	}
	return &query.MemberRow{Person: core.Person{ID: r.Person, Org: r.Org, Roles: r.Roles}, Name: r.Name}
}

// withdraw withdraws an invitation, after confirmation.
func (v *invitations) withdraw(r query.InvitationRow) {
	title := "Withdraw this invitation?"
	if r.Name != "" {
		title = "Withdraw the invitation for " + r.Name + "?"
	}
	ui.ActForm{
		Title: title, Verb: "Withdraw invitation", Cancel: "Cancel", Destructive: true, Toast: "The invitation has been withdrawn.",
		Body: "Nobody will be able to join with this invitation on any computer. " +
			"You cannot undo this, but you can send a new invitation.",
		Content: []fyne.CanvasObject{xwidget.NewText(xwidget.Muted, "Someone may use the invitation before the other "+
			"computers know that you have withdrawn "+
			"it. If so, their computer will appear on the Invitations tab, and you can choose whether "+
			"it can join.")},
		Command: func() command.Command { return members.WithdrawInvitation{Invitation: r.Ref} },
	}.Show(v.s.desk)
}

// candidates returns the computers that used an invitation.
func (v *invitations) candidates(r query.InvitationRow, closing func()) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, id := range r.Uses {
		rows = append(rows, v.candidate(r, id, closing))
	}
	return xwidget.Ruled(rows...)
}

// candidate is one of the computers that used an invitation.
func (v *invitations) candidate(r query.InvitationRow, id core.DeviceID, closing func()) fyne.CanvasObject {
	c := query.ComputerRow{Device: id}
	if i := slices.IndexFunc(v.s.all.computers, func(c query.ComputerRow) bool { return c.Device == id }); i >= 0 {
		c = v.s.all.computers[i]
	}
	title := "Joining date not available yet"
	if !c.Joined.IsZero() {
		title = "Joined on " + c.Joined.String()
	}
	verb, toast := "Select", invitee(r)+" has joined. The other computer has been blocked."
	if len(r.Uses) == 1 {
		verb, toast = "Allow to join", invitee(r)+" has joined."
	}
	choose := ui.CompactButton(xwidget.Secondary, verb, func() {
		closing()
		v.s.desk.Act(members.ChooseInvitee{Device: id}, toast, nil)
	})
	return xwidget.Row(12, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Body, title), xwidget.NewText(xwidget.Caption, c.SeenAt(v.s.now())),
		xwidget.NewText(xwidget.Strong, "ID starts with "+id.String()[:4]))), choose)
}
