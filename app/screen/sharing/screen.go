// Package sharing is the Sharing page, which the status line opens: other computers, changes that are waiting,
// problems, the shared folder and transfer files.
package sharing

import (
	"context"
	"fmt"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
)

type screen struct {
	page    *fyne.Container
	desk    ui.Desk
	data    Data
	network Network
	now     func() time.Time // the wall clock: a rehearsal's time says nothing of the network

	state, waiting, adding ui.Latest
	folder                 folderCard

	header                       *xwidget.PageHeader
	troubles, machines, setAside *fyne.Container
	conflicts                    *fyne.Container
	share, where, result, digits *xwidget.Text
	listen, discover             *xwidget.CheckBox
	port                         *xwidget.NumberField
	address                      *xwidget.TextField
	addressField                 *xwidget.Field
	listenActs                   *fyne.Container

	shown         State
	shownMachines []string // the machines as last shown
	shownTroubles string   // the troubles as last shown
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Sharer   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Titler   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
)

// New makes the page. now is the wall clock.
func New(desk ui.Desk, data Data, network Network, now func() time.Time) ui.Screen {
	return &screen{desk: desk, data: data, network: network, now: now}
}

// Title names the page.
func (s *screen) Title() string { return "Sharing" }

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Sharing", "Checking whether this computer is up to date…")
	s.troubles, s.machines = xwidget.VBox(look.Space16), xwidget.VBox(0, xwidget.NewText(xwidget.Muted, "Looking for other computers…"))
	s.share, s.digits = xwidget.NewText(xwidget.Body, ""), xwidget.NewText(xwidget.Caption, "")
	s.setAside, s.conflicts = xwidget.VBox(look.Space8), xwidget.VBox(look.Space8)
	s.troubles.Hide()
	var manage []fyne.CanvasObject
	if s.desk.Me().Roles.Has(core.RoleRegistrar | core.RoleCoordinator) {
		manage = append(manage, xwidget.NewLink("Always-on computer", func() { s.desk.Go(ui.AlwaysOnComputer()) }))
	}
	main := xwidget.VBox(look.PageGap,
		xwidget.NewTitledCard("Computers", xwidget.VBox(look.Space16, s.machines, s.digits, s.addressForm()), manage...),
		xwidget.NewTitledCard("Sharing status", xwidget.VBox(look.Space16, s.share, s.conflicts, s.setAside)))
	aside := xwidget.VBox(look.PageGap, s.folder.content(s), s.stick(), s.connection())
	s.load()
	s.loadWaiting()
	s.page = xwidget.NewPage(s.header, xwidget.VBox(look.PageGap, s.troubles, xwidget.MainAside(440, 400, look.PageGap, main, aside)))
	return s.page
}

// Reload reloads, because members or void entries may have changed.
func (s *screen) Reload(core.Change) {
	s.load()
	s.loadWaiting()
}

// Shared reloads the status.
func (s *screen) Shared(ui.Sharing) { s.load() }

func (s *screen) load() {
	s.folder.load()
	ui.Load(s.desk.Work(), &s.state, s.network.State, func(now State, err error) {
		if err != nil {
			s.header.SetTitle("Sharing", "Settle cannot check sharing at the moment.")
			s.machines.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.machines.Refresh()
			s.shownMachines = nil
			return
		}
		first := s.shown.Port == 0
		s.shown = now
		_, line, _ := now.Line(s.now())
		s.header.SetTitle("Sharing", line)
		s.share.SetContent(now.waits())
		s.digits.SetContent("This computer’s ID starts with " + now.Digits + ". Your Settle registrar (who manages access) may " +
			"ask you for this.")
		s.digits.Hidden = now.Digits == ""
		s.showTroubles()
		s.showMachines()
		s.showConnection(first)
	})
}

// waits describes pending changes in both directions.
func (s State) waits() string {
	switch {
	case s.Fault != "":
		return "Your work is saved on this computer. " + s.Advice
	case s.Reached != "" && s.Route == computer.ByHand:
		return "Your work is saved on this computer. " + computer.UntilFileReturns
	case s.Reached != "" && s.Stale != "":
		return "Your work is saved on this computer, but nothing has come from colleagues for over a working day. " + s.Route.CatchUp()
	case s.Reached != "":
		return "Your work is saved on this computer. Colleagues get your changes " + s.Route.When() + ". " +
			"Their computers can take 15 minutes to confirm this."
	case s.Apart:
		return "Everything is saved on this computer. Settle is not connecting to other computers."
	case s.Alone && s.Waits >= 0 && len(s.Machines) == 0:
		return "Everything is saved on this computer. Nobody else has joined yet, so there is nothing to share."
	case s.Removed && s.Waits > 0:
		return plural.Count(s.Waits, "change was", "changes were") + " not shared. Other computers no longer accept changes from this one. " +
			"Your work is kept, and will be shared if you join again."
	case s.Photos > 0:
		return computer.OnlyHere(s.Waits, s.Photos) + ". Settle is waiting for another computer to confirm that it has a " +
			"copy. You will not lose anything if you close Settle."
	case s.Waits > 0 && s.Coming > 0:
		return plural.Count(s.Waits, "change is", "changes are") + " waiting to be shared. Settle is receiving " +
			plural.Count(s.Coming, "change", "changes") + " from other computers."
	case s.Waits == 1:
		return "1 change will be shared when Settle connects to another computer. " +
			"It is saved here and will not be lost if you close Settle."
	case s.Waits > 0:
		return plural.Number(s.Waits) + " changes will be shared when Settle connects to another computer. " +
			"They are saved here and will not be lost if you close Settle."
	case s.ForNode > 0:
		return computer.PhotosOnTheirWay(s.ForNode) + ". Keep Settle open and connected, so that other people can see every photo."
	case s.Coming > 0:
		return "Settle is receiving " + plural.Count(s.Coming, "change", "changes") + " from other computers."
	}
	return "All your changes have been shared with another computer."
}

// troubleWords is what is wrong and what to do.
var troubleWords = map[Trouble]struct{ title, body string }{
	Removed: {"This computer has been removed from the system", "A Settle registrar (who manages access) has removed this " +
		"computer. It can no longer show records or share changes, but your work has not been deleted. " +
		"If this is a mistake, ask your registrar to invite you again."},
	Stranger: {"The other computer does not have your invitation yet", "Leave Settle open. You will join as soon as the " +
		"other computer receives your details. If nothing happens, ask your Settle registrar (who manages access) for a " +
		"new invitation."},
	Foreign: {"The other computer belongs to a different system", "Nothing is being shared with that computer. " +
		"Check the address, or ask your Settle registrar for the address of a computer in your system."},
	Copied: {"Another computer is using a copy of this computer’s security key", "This happens when a disk or data folder is " +
		"copied, or an old backup is restored. Select “Create a new key” so that Settle can identify each computer. " +
		"You will not lose any work, including changes that have not been shared yet."},
	Full: {"Settle cannot save the changes it is receiving", "Free up some disk space and leave Settle open. " +
		"Sharing will continue automatically."},
	Used: {"Another computer has already used your invitation", "An invitation only works on one computer, so this " +
		"computer cannot join. Tell your Settle registrar (who manages access). " +
		"They can see that you tried to join and can send you a new invitation."},
	Newer: {"Another computer has a different version of Settle", "The 2 computers cannot share changes. " +
		"Install the latest version of Settle on both."},
}

func (s *screen) showTroubles() {
	now := s.shown
	told := fmt.Sprint(now.Troubles, now.TroubleAt, now.Problem, now.Apart, now.Busy)
	if told == s.shownTroubles {
		return // a button that has the focus keeps it
	}
	s.shownTroubles = told
	s.troubles.Objects = nil
	for _, t := range now.Troubles {
		words := troubleWords[t]
		if t == Foreign && now.TroubleAt != "" {
			words.title = "The computer at " + now.TroubleAt + " belongs to a different system"
		}
		var acts []fyne.CanvasObject
		switch t {
		case Removed, Stranger, Used:
			acts = append(acts, xwidget.NewButton(xwidget.Secondary, "Use a new invitation", s.joinAgain))
		case Copied:
			acts = append(acts, xwidget.NewButton(xwidget.Secondary, "Create a new key", s.newKey))
		}
		s.troubles.Add(xwidget.NewBanner(xwidget.BannerWarning, words.title, words.body, acts...))
	}
	if now.Busy {
		s.troubles.Add(xwidget.NewBanner(xwidget.BannerInfo, "The other computer is busy", "Computers are taking turns to "+
			"connect to it. Leave Settle open and your changes will be shared automatically. "+
			"If this happens often, tell your IT team."))
	}
	if now.Problem != "" {
		s.troubles.Add(xwidget.NewBanner(xwidget.BannerError, "This computer is not connected", now.Problem))
	}
	if now.Apart {
		s.troubles.Add(xwidget.NewBanner(xwidget.BannerInfo, "Sharing is turned off for this system", "This system was set "+
			"up for trying out Settle, so it does not connect to other computers. "+
			"Turn on sharing if you want someone else to join.",
			xwidget.NewButton(xwidget.Secondary, "Turn on sharing", func() {
				c := s.shown.Connection
				c.Apart = false
				s.set(c)
			})))
	}
	s.troubles.Hidden = len(s.troubles.Objects) == 0
	s.troubles.Refresh()
}

func (s *screen) newKey() {
	s.desk.Ask(ui.Question{
		Title: "Create a new key?",
		Body: "This computer will rejoin as a new computer under your name. " +
			"You will keep any rooms, bookings and messages added here since the data was copied. " +
			"If the other computer is still in use, create a new key on that computer too.",
		Verb: "Create a new key",
	}, func() {
		said := ""
		ui.RunLong(s.desk, "Creating a new key", func(ctx context.Context, _ func(int, int)) (err error) {
			said, err = s.network.NewKey(ctx)
			return err
		}, func() {
			s.desk.Toast(said, nil)
			s.load()
		})
	})
}

// Data is what the page reads of the marketplace.
type Data interface {
	forms.FolderSource
	Audit(ctx context.Context) ([]query.AuditRow, error)
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
}
