package people

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// noteValidDays is longer than a colleague's invitation lasts, because a server takes time to order.
const noteValidDays = 30

// nodeSteps is the view that sets up an always-on computer, and lists those that have joined.
type nodeSteps struct {
	page      fyne.CanvasObject
	computers *fyne.Container
}

func (s *screen) nodeBody() fyne.CanvasObject {
	if s.node == nil { // built once, so that a reload keeps the typed address
		steps, computers := xwidget.VBox(look.Space16), xwidget.VBox(look.Space8)
		steps.Add(xwidget.NewTitledCard("1. Send a note to your IT team", s.noteStep()))
		steps.Add(xwidget.NewTitledCard("2. Enter their reply", s.addressStep()))
		steps.Add(xwidget.NewTitledCard("3. Start using the computer", computers))
		s.node = &nodeSteps{xwidget.NewScroll(steps), computers}
	}
	list := s.node.computers
	list.Objects = nil
	owners := map[core.ID]query.MemberRow{}
	for _, member := range slices.Concat(s.all.alwaysOn, s.all.members) {
		owners[member.Person.ID] = member
	}
	for _, c := range s.all.computers {
		if owner, ok := owners[c.Person]; ok && (owner.AlwaysOn || c.AlwaysOn || c.Named) {
			c.AlwaysOn = true // its own claim is only saved some time after it first connects
			list.Add(xwidget.NewText(xwidget.Strong, nameOf(owner)+", "+s.all.orgs.Name(owner.Person.Org)))
			list.Add(s.members.computer(owner, c, func(act func()) func() { return act }))
		}
	}
	if len(list.Objects) == 0 {
		list.Add(xwidget.NewText(xwidget.Muted, "The computer will appear here when Settle has connected to it."))
	}
	return s.node.page
}

func (s *screen) noteStep() fyne.CanvasObject {
	said := xwidget.NewText(xwidget.Body, "The note is one file with instructions and an invitation for the computer. "+recordsWarning(core.RoleAlwaysOn))
	say := func(words string) {
		said.SetContent(words)
		s.body.Refresh()
	}
	return xwidget.VBox(look.Space16, said, xwidget.Row(0, xwidget.NewButton(xwidget.Primary, "Save the note for IT", func() {
		s.desk.Save("Save the note for IT", noteName, func(path string) { s.saveNote(path, say) })
	})))
}

func (s *screen) saveNote(path string, say func(string)) {
	me, until := s.desk.Me(), core.InstantOf(s.desk.Now().AddDate(0, 0, noteValidDays))
	invite := members.InvitePerson{Name: core.AlwaysOnName, Org: me.Org, Roles: core.RoleAlwaysOn, Until: until}
	for _, member := range s.all.alwaysOn {
		if member.Person.Org == me.Org && !hasLeft(member) {
			invite = members.InvitePerson{Person: member.Person.ID, Until: until}
		}
	}
	s.saveFile("Saving the note", say, func(ctx context.Context, progress func(done, total int)) (string, error) {
		words, noWords := s.data.Words(ctx, me.Org)
		at, err := s.data.Reachable(ctx)
		if err = cmp.Or(noWords, err); err != nil {
			return "", err
		}
		i, err := s.data.Invitation(ctx, invite, at)
		if err != nil {
			return "", err
		}
		note := fmt.Sprintf(noteForIT, me.Name, me.System, mailboxIn(words, me.Org), until.Date().Long())
		return "Saved to " + path + ". Only send this file to your IT team, who need to use it by " + until.Date().Long() + ".",
			i.Save(ctx, path, note, progress)
	})
}

// plainAddress only matches what is safe to paste into a command.
var plainAddress = regexp.MustCompile(`(?:^|\s)(\w[\w.+-]*@[\w.-]*\w)`)

func mailboxIn(words command.Words, org string) string {
	if found := plainAddress.FindStringSubmatch(words.Current(org, "mailbox", command.English).Text); found != nil {
		return found[1]
	}
	return "TEAM-MAILBOX"
}

func (s *screen) addressStep() fyne.CanvasObject {
	address := textField("", core.MaxName)
	field := xwidget.NewField("Address of the computer", "Copy this from your IT team’s reply. "+
		"Colleagues who have already joined may need to add it on their Sharing page.", address)
	connect := func() {
		typed := strings.TrimSpace(address.Text())
		if typed == "" {
			field.SetError("Enter the address that your IT team gave you.")
			return
		}
		ui.Load(s.desk.Work(), &s.connecting, func(ctx context.Context) (struct{}, error) {
			return struct{}{}, s.data.AddAddress(ctx, typed)
		}, func(_ struct{}, err error) {
			if err != nil {
				field.SetError(core.Sentence(err))
				return
			}
			field.SetError("")
			s.desk.Toast("Settle is connecting to "+typed+".", nil)
		})
	}
	return xwidget.NewForm(connect, xwidget.VBox(look.Space16, field, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Connect", connect))))
}

const noteName = "settle-note-for-it.txt"

// noteForIT takes the sender, the system, the team's mailbox and the expiry date. Keep it in line with docs/manual/it.md.
const noteForIT = `NOTE FOR THE IT TEAM, from %[1]s

We use Settle to arrange rooms for staff arriving from overseas. Please set up one
always-on computer, so that our PCs can share changes. A small Debian or Ubuntu
virtual machine is enough. For Windows, see Settle's guide for IT (docs/manual/it.md).

This file is also that computer's invitation. Keep it private and use it by %[4]s.

1. Encrypt the disk. Allow staff PCs to reach the computer on TCP port 7946.

2. Copy the settle-node package and this file to it. As root, run:

     apt install ./settle-node_*.deb
     install -o settle -m 400 ` + noteName + ` /run/node.inv
     runuser -u settle -- settlectl --data /var/lib/settle join /run/node.inv --listen none
     rm ` + noteName + ` /run/node.inv
     systemctl enable --now settle-node

3. To send emails, test your relay and check that the email arrives. NHSmail deletes
   email from an nhs.net sender that has not logged in. relay.nhs.uk:25 needs the NHS
   network, reverse DNS and an nhs.uk sender.

     settlectl mail test --to YOU --smtp RELAY:25 --mail-from SENDER

   Then add these to SETTLE_NODE_OPTIONS in /etc/default/settle-node, and restart the service.

     --smtp RELAY:25 --mail-from SENDER --mail-reply-to %[3]s

4. Install Settle on staff PCs. So that offers of rooms and help reach us, add these
   text values to HKLM\Software\Policies\Settle (on Linux, /etc/settle-policy):

     SchemeName=%[2]s
     SchemeEmail=%[3]s

5. Reply with the computer's name and port, such as settle.trust.example:7946.

`
