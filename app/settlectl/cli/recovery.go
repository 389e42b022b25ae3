package cli

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// MoveRecoveryLine is the command that messages suggest for moving the recovery file to a USB stick.
const MoveRecoveryLine = "settlectl backup --move-recovery FOLDER"

// LockRecovery locks a recovery file that would undo the passphrase or password store. It never changes a command's result.
func (e *Env) LockRecovery() {
	if !e.Store.Recovery().Exposed {
		return
	}
	if err := e.Store.LockRecovery(); err != nil {
		e.Say("Settle could not lock the recovery file in the data folder. %s", core.Sentence(err))
		return
	}
	e.SayRecoveryIsLocked(e.Store.Recovery())
}

// SayRecoveryIsLocked warns that a copy of the recovery file will not work, and explains how to move the file.
func (e *Env) SayRecoveryIsLocked(r computer.RecoveryFile) {
	e.Say("The recovery file is now locked in the data folder, and a copy of it will not work. %s "+
		"To move it to a USB stick, run %s.", r.Risk(), MoveRecoveryLine)
}
