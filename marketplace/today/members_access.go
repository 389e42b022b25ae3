package today

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
)

const (
	taskComputerAdded   core.TaskKind = "computer_in_your_name"
	taskRolesChanged    core.TaskKind = "your_roles_changed"
	taskSelfAppointed   core.TaskKind = "self_appointed"
	taskAccessGiven     core.TaskKind = "access_given"
	taskGuardianChanged core.TaskKind = "guardian_changed"
	taskTeamChosen      core.TaskKind = "team_chosen"
	taskContactChanged  core.TaskKind = "contact_changed"
)

var accessTasks = map[accesslog.Cause]core.TaskKind{
	accesslog.ComputerAdded: taskComputerAdded, accesslog.RolesChanged: taskRolesChanged, accesslog.SelfAppointed: taskSelfAppointed,
	accesslog.AccessGiven: taskAccessGiven, accesslog.GuardianChanged: taskGuardianChanged, accesslog.TeamChosen: taskTeamChosen,
	accesslog.ContactChanged: taskContactChanged,
}

// findAccessTasks lists the changes of access that affect the reader.
func (r *reader) findAccessTasks() {
	for _, a := range r.rows.Access {
		r.addWorded(task{kind: accessTasks[a.Cause], about: a.Read.ID()},
			text{title: a.Title, detail: a.Detail, ways: []command.Way{{Label: "Mark as read", Do: a.Read}}})
	}
}
