package settings

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// RecoveryFile looks after the recovery file until it leaves this computer. Its methods are called in the background.
type RecoveryFile interface {
	Recovery() computer.RecoveryFile
	// MoveRecovery returns the file's new path.
	MoveRecovery(ctx context.Context, folder string) (string, error)
	// RenewRecovery replaces a lost file, and says what to do next.
	RenewRecovery(ctx context.Context, folder string) (string, error)
	// PrintRecovery opens the usual file in another program. EndPrinting locks it again, if it was locked.
	PrintRecovery(ctx context.Context) error
	EndPrinting()
	// DeleteRecovery is for a file that has been printed.
	DeleteRecovery(ctx context.Context) error
	// KeepRecoveryLocked locks the file, and stops Settle asking about it at each start.
	KeepRecoveryLocked(ctx context.Context) error
}

const keepApart = "No backup opens on another computer without this file. Move it to a USB stick or print it. " +
	"Keep it in a safe, away from this computer and its backups."

// safekeeping is the page that leaves a scheme able to replace a lost computer. Setting up ends with it.
type safekeeping struct {
	desk      ui.Desk
	machine   Machine
	settingUp bool

	latest   ui.Latest
	backups  *backupCard
	plan     computer.BackupPlan
	recovery computer.RecoveryFile
	printing bool
	done     string // what has just become of the recovery file

	status                    *xwidget.Text
	problem                   *xwidget.ErrorSummary
	move, print, printed, end *xwidget.Button
	renew                     *xwidget.Button
	lock, card, body          *fyne.Container
}

var (
	_ ui.Reloader = (*safekeeping)(nil)
	_ ui.Closer   = (*safekeeping)(nil)
)

// Content builds the page.
func (s *safekeeping) Content() fyne.CanvasObject {
	s.backups = &backupCard{desk: s.desk, machine: s.machine, loaded: func(plan computer.BackupPlan) {
		s.plan = plan
		s.show()
	}}
	s.end = xwidget.NewButton(xwidget.Secondary, "Continue", s.leave)
	s.body = xwidget.VBox(look.PageGap, s.backups.content("Where backups go"), s.recoveryCard(), xwidget.Row(0, s.end))
	s.show()
	s.Reload(core.Change{})
	return xwidget.NewPage(xwidget.NewPageHeader("Keep your records safe",
		"To replace a lost computer, you need a backup and your scheme’s recovery file"), s.body)
}

func (s *safekeeping) recoveryCard() fyne.CanvasObject {
	s.status, s.problem = xwidget.NewText(xwidget.Body, ""), xwidget.NewErrorSummary()
	s.move = xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Move to a USB stick", func() {
		ui.ChooseFolder(s.desk.Window(), s.desk.Work(), "Choose the USB stick, or a folder on it", s.moveTo)
	})
	s.print = xwidget.NewIconButton(xwidget.Secondary, look.IconPrint, "Open file to print", func() {
		s.change(s.machine.PrintRecovery, func() { s.printing = true })
	})
	s.printed = xwidget.NewButton(xwidget.Secondary, "I have printed it", s.confirmPrinted)
	s.renew = xwidget.NewButton(xwidget.Secondary, "Make a new recovery file", s.askToRenew)
	s.lock = xwidget.VBox(look.Space8,
		xwidget.NewText(xwidget.Body, "If you cannot do this now, keep the file locked on this computer. A copy of your data folder "+
			"cannot then be used to read personal details. But if you lose your passphrase or saved password, you lose the file too."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Keep it locked here for now", func() {
			s.change(s.machine.KeepRecoveryLocked, func() {
				s.desk.Toast("The recovery file is locked. Home will remind you to move or print it.", nil)
				if s.plan.Folder != "" || !s.settingUp {
					s.leave()
				}
			})
		})))
	s.card = xwidget.Stack(xwidget.NewTitledCard("The recovery file",
		xwidget.VBox(look.Space16, s.problem, s.status, xwidget.Flow(look.Space16, s.move, s.print, s.printed, s.renew), s.lock)))
	return s.card
}

// Reload looks at both again.
func (s *safekeeping) Reload(core.Change) {
	s.backups.load()
	ui.Load(s.desk.Work(), &s.latest, func(context.Context) (computer.RecoveryFile, error) {
		return s.machine.Recovery(), nil
	}, func(now computer.RecoveryFile, _ error) {
		s.recovery = now
		s.show()
	})
}

// Closed locks a file that was only unlocked for printing.
func (s *safekeeping) Closed() {
	s.desk.Work().Start(func(context.Context) { s.machine.EndPrinting() })
}

func (s *safekeeping) show() {
	waiting := s.recovery.Path != ""
	mayRenew := !waiting && s.done == "" && !s.settingUp && s.desk.Me().Roles.Has(core.RoleRegistrar)
	s.renew.Hidden = !mayRenew
	s.card.Hidden = !waiting && s.done == "" && !mayRenew
	s.move.Hidden, s.print.Hidden, s.printed.Hidden = !waiting, !waiting, !waiting || !s.printing
	s.lock.Hidden = !s.recovery.Locked && !s.recovery.Exposed
	switch {
	case mayRenew:
		s.status.SetContent("Your scheme’s recovery file is not on this computer. If nobody can find it, make a new one for later backups.")
	case !waiting:
		s.status.SetContent(s.done)
	case s.printing:
		s.status.SetContent("Print the file from the program that has opened it, then select “I have printed it”.")
	case s.recovery.Exposed:
		s.status.SetContent(computer.RecoveryNotLocked + " " + keepApart)
	default:
		s.status.SetContent(keepApart)
	}
	s.end.Text = "Continue"
	if waiting || s.plan.Folder == "" {
		s.end.Text = "Do this later"
	}
	next := s.nextStep()
	for _, b := range []*xwidget.Button{s.backups.suggested, s.backups.choose, s.move, s.printed, s.end} {
		b.Kind = xwidget.Secondary
	}
	next.Kind = xwidget.Primary
	s.body.Refresh()
}

// nextStep returns the page's main button.
func (s *safekeeping) nextStep() *xwidget.Button {
	switch {
	case !s.printed.Hidden:
		return s.printed
	case s.plan.Folder == "" && s.backups.suggestsAway:
		return s.backups.suggested
	case s.plan.Folder == "":
		return s.backups.choose
	case !s.move.Hidden:
		return s.move
	}
	return s.end
}

func (s *safekeeping) moveTo(folder string) {
	var moved string
	s.change(func(ctx context.Context) (err error) {
		moved, err = s.machine.MoveRecovery(ctx, folder)
		return err
	}, func() {
		s.done = "The recovery file has been moved to " + moved + ". Keep it in a safe, away from this computer."
	})
}

func (s *safekeeping) askToRenew() {
	s.desk.Ask(ui.Question{
		Title: "Make a new recovery file?", Verb: "Choose a USB stick", Keep: "Cancel",
		Body: "It will open your backups from now on, but not earlier ones. Every coordinator will be told, and each colleague will " +
			"be asked whether to use it for their backups.",
	}, func() {
		ui.ChooseFolder(s.desk.Window(), s.desk.Work(), "Choose the USB stick, or a folder on it", s.renewIn)
	})
}

func (s *safekeeping) renewIn(folder string) {
	var next string
	s.change(func(ctx context.Context) (err error) {
		next, err = s.machine.RenewRecovery(ctx, folder)
		return err
	}, func() { s.done = next })
}

func (s *safekeeping) confirmPrinted() {
	s.desk.Ask(ui.Question{
		Title: "Is the printout complete?", Verb: "Delete the file", Keep: "Keep the file", Destructive: true,
		Body: "Check that you can read every letter of the key, down to the last line. " +
			"Settle will delete the file from this computer, so the printout will be the only copy.",
	}, func() {
		s.change(s.machine.DeleteRecovery, func() {
			s.done = "The recovery file has been deleted from this computer. Keep the printout in a safe."
		})
	})
}

// change shows any problem in the card, so that the user can try the other way.
func (s *safekeeping) change(do func(context.Context) error, done func()) {
	ui.Load(s.desk.Work(), new(ui.Latest), func(ctx context.Context) (struct{}, error) {
		return struct{}{}, do(ctx)
	}, func(_ struct{}, err error) {
		if err != nil {
			s.problem.Update(core.Sentence(err))
		} else {
			s.problem.Update()
			done()
		}
		s.Reload(core.Change{})
	})
}

func (s *safekeeping) leave() {
	if s.settingUp {
		s.desk.Go(ui.To(ui.PageScheme))
	} else {
		s.desk.Go(ui.To(ui.PageHome))
	}
}
