package cli

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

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

func (e *Env) SayRecoveryIsLocked(r computer.RecoveryFile) {
	e.Say("The recovery file is now locked in the data folder, and a copy of it will not work. %s "+
		"To move it to a USB stick, run %s.", r.Risk(), MoveRecoveryLine)
}
