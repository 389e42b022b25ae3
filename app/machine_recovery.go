package app

import (
	"context"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// settingKeepLocked is set once the user has chosen to keep the recovery file locked on this computer.
const settingKeepLocked = "recovery.keep-locked"

// openToPrint is replaced in tests, which have no other programs.
var openToPrint = launch.File

// mustAskAboutRecovery reports whether to start by asking. Locking the only recovery file could lock a scheme out of its
// records, and leaving it unlocked undoes the passphrase, so the window does neither without an answer.
func (a *App) mustAskAboutRecovery(ctx context.Context, me command.Me) (bool, error) {
	recovery := a.store.Recovery()
	if !recovery.Locked || me.Rehearsal {
		return recovery.Exposed, nil
	}
	chosen, err := a.store.Setting(ctx, settingKeepLocked)
	return chosen == "", err
}

// Recovery returns the state of the recovery file.
func (m machine) Recovery() computer.RecoveryFile { return m.a.store.Recovery() }

// MoveRecovery also refuses every synced folder, and this computer's own. A script may name those.
func (m machine) MoveRecovery(ctx context.Context, folder string) (string, error) {
	if risk := riskForRecovery(folder); risk != "" {
		return "", core.Errorf(core.Refused, "%s Print the file instead, or choose a USB stick.", risk)
	}
	return backup.MoveRecovery(ctx, m.a.store, folder)
}

// RenewRecovery refuses the same folders.
func (m machine) RenewRecovery(ctx context.Context, folder string) (string, error) {
	if risk := riskForRecovery(folder); risk != "" {
		return "", core.Errorf(core.Refused, "%s Choose a USB stick.", risk)
	}
	_, next, err := backup.RenewRecovery(ctx, m.a.store, folder)
	return next, err
}

func riskForRecovery(folder string) string {
	if savefile.OnThisComputer(folder) {
		return "This folder is on this computer, so the recovery file would be lost with it."
	}
	return disk.RecoveryFileRisk(folder)
}

// PrintRecovery opens the usual file in another program.
func (m machine) PrintRecovery(context.Context) error {
	if m.Recovery().Locked {
		m.a.unlockedToPrint.Store(true)
		if err := m.a.store.UnlockRecovery(); err != nil {
			return err
		}
	}
	if openToPrint(m.Recovery().Path) != nil {
		m.EndPrinting()
		return core.Errorf(core.Unavailable, "This computer does not have a program that can open the file. "+
			"Move it to a USB stick instead.")
	}
	return nil
}

// EndPrinting locks the file again. If that fails, the next start asks about it.
func (m machine) EndPrinting() {
	if m.a.unlockedToPrint.Swap(false) {
		ui.LogFailure(m.EndPrinting, m.a.store.LockRecovery())
	}
}

// DeleteRecovery deletes a file that has been printed.
func (m machine) DeleteRecovery(ctx context.Context) error {
	return m.a.store.ReleaseRecovery(ctx, func([]byte) error { return nil })
}

// KeepRecoveryLocked locks the file, and remembers the choice.
func (m machine) KeepRecoveryLocked(ctx context.Context) error {
	if err := m.a.store.LockRecovery(); err != nil {
		return err
	}
	return m.a.store.SetSetting(ctx, settingKeepLocked, "yes")
}
