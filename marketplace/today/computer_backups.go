package today

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
)

const (
	taskBackUp       core.TaskKind = "back_up_work"
	taskCheckBackups core.TaskKind = "check_backups"
	taskMoveRecovery core.TaskKind = "move_recovery_file"
	taskRemoveOld    core.TaskKind = "remove_old_computer"
)

func (r *reader) needsBackup() bool {
	u := r.rows.Uncopied
	return r.hasNoCopy() || !u.Since.IsZero() && computer.IsCopyOverdue(max(u.Since, u.Connected), r.now)
}

// hasNoCopy reports whether losing this computer would lose a real scheme altogether.
func (r *reader) hasNoCopy() bool {
	u := r.rows.Uncopied
	return !r.sys.Rehearsal && u.Alone && u.Never
}

// mustMoveRecovery is false for someone who is only practising, and has no backups to open.
func (r *reader) mustMoveRecovery() bool {
	u := r.rows.Uncopied
	return u.Recovery.Path != "" && (u.Automatic || !r.sys.Rehearsal)
}

// isBackupUrgent reports whether a task about backups is for today, because work could be lost.
func (r *reader) isBackupUrgent(kind core.TaskKind) bool {
	switch kind {
	case taskCheckBackups:
		return r.needsBackup() || r.rows.Uncopied.Damaged
	case taskBackUp:
		return r.hasNoCopy()
	}
	return false
}

// findBackupTasks finds what would stop the user from replacing a lost computer, or is left to do afterwards.
func (r *reader) findBackupTasks() {
	u := &r.rows.Uncopied
	switch {
	case u.Problem != "":
		r.addWorded(task{kind: taskCheckBackups}, text{title: "Check your automatic backups", detail: u.Problem})
	case u.NotResumed:
		r.addWorded(task{kind: taskCheckBackups}, text{
			title:  "Turn on backups for this computer",
			detail: "Restoring a backup does not turn on automatic backups. Choose a backup folder to protect your new work.",
		})
	}
	if r.mustMoveRecovery() {
		r.addWorded(task{kind: taskMoveRecovery}, text{
			title:  "Move the recovery file off this computer",
			detail: sentences(u.Recovery.Risk(), "Move it to a USB stick, or print it."),
		})
	}
	if u.RecoveryUnheardOf { // the founder may have left, or never upgraded
		r.addWorded(task{kind: taskMoveRecovery}, text{
			title: "Check that the recovery file is somewhere safe",
			detail: "No backup opens on another computer without it, so you could lose any work that has not been shared. " +
				"Ask " + r.ownerName(r.sys.Founded.Device) + ", who set up Settle, or the last registrar. " +
				"If nobody can find it, make a new recovery file.",
			ways: []command.Way{{Label: "I have seen it in a safe place", Do: accesslog.Export{File: accesslog.RecoveryFile}}},
		})
	}
	r.findNewRecoveryFile()
	for _, key := range u.OldKeys {
		r.addWorded(task{kind: taskRemoveOld, about: r.me.Person}, r.removeOldText(key))
	}
	r.findUncopiedWork()
}

// removeOldText has no button until this computer has caught up, because it cannot read the old one's shared files.
func (r *reader) removeOldText(old core.DeviceID) text {
	restored := "You restored the backup of " + r.nameOf(r.me.Person) + " from computer " + shortID(old) + ", which still has access. " +
		"If that is not you, leave it and ask IT to restore your own backup instead (settlectl restore)."
	if r.awaitsColleague() {
		return text{
			title: "Remove your old computer once this one is up to date",
			detail: sentences(restored, "If you remove it now, you could lose its latest work.",
				"If someone else may have it, ask a registrar to remove it from their own computer straight away."),
		}
	}
	return text{
		title:  "Remove your old computer if you no longer use it",
		detail: sentences(restored, "If someone else may have used that computer, remove it in People instead, and enter the date it was lost."),
		ways:   []command.Way{{Label: "Remove old computer", Do: members.RevokeDevice{Device: old}}},
	}
}

// awaitsColleague reports whether a restored computer can still get later work from any computer but the one it replaces.
func (r *reader) awaitsColleague() bool {
	mayHoldLaterWork := func(c computer.Computer) bool {
		return !c.IsPartial && !slices.Contains(r.rows.Uncopied.OldKeys, c.Device)
	}
	return r.rows.Delivery.IsCatchingUp && slices.ContainsFunc(r.rows.Delivery.Others, mayHoldLaterWork)
}

// findNewRecoveryFile asks everyone whose backups it could open, and tells everyone who oversees the registrars.
func (r *reader) findNewRecoveryFile() {
	u := &r.rows.Uncopied
	awaitsAnswer := !u.Renewal.At.IsZero() && u.Renewal.Answer == 0
	if !awaitsAnswer || !u.Automatic && !r.me.Manages() {
		return
	}
	maker, number := r.ownerName(u.Renewal.By), u.Renewal.Number()
	r.addWorded(task{kind: taskMoveRecovery}, text{
		title: plural.Capital(maker) + " has made a new recovery file",
		detail: "It was made on " + u.Renewal.At.Date().Long() + ", and its number is " + number + ". " +
			"If you use it, whoever has that file and one of your later backups can act as you and read what you can, including safety reports. " +
			"Only use it if you know that the first file was lost, and trust the person who will keep this one. " +
			"Otherwise your backups will still need the first file, as your earlier ones always will.",
		ways: []command.Way{
			{Label: "Use it for my backups", Do: computer.AnswerRenewal{Number: number, Agree: true}},
			{Label: "Do not use it", Do: computer.AnswerRenewal{Number: number}},
		},
	})
}

func (r *reader) findUncopiedWork() {
	if !r.needsBackup() {
		return
	}
	u := r.rows.Uncopied
	risk := "Your changes since " + max(u.Since, u.Connected).Date().Long() + " may be only on this computer. " +
		"You could lose them if it breaks or is stolen."
	advice := cmp.Or(u.Problem, "Choose a backup folder away from this computer, and Settle will make backups automatically.")
	if !u.Alone {
		advice += " Sharing with a colleague’s computer also keeps your work safe."
	}
	r.addWorded(task{kind: taskBackUp}, text{title: "Back up your work", detail: sentences(risk, advice)})
}
