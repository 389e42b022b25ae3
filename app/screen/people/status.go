package people

import (
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// status is the worst that the user may know of a host or volunteer. Higher is worse, and zero is anyone else.
type status int

const (
	statusApproved status = iota + 1
	statusExpiring
	statusWaiting
	statusExpired
	statusWarned
	statusStopped
)

var statusCells = map[status]xwidget.Cell{
	statusApproved: {Text: "Approved"},
	statusExpiring: xwidget.TagCell(look.Warning, "Expiring"),
	statusWaiting:  xwidget.TagCell(look.Warning, "Not approved"),
	statusExpired:  xwidget.TagCell(look.Danger, "Out of date"),
	statusWarned:   xwidget.TagCell(look.Warning, standing.WarningLabel),
	statusStopped:  xwidget.TagCell(look.Danger, "Stopped"),
}

func readStatuses(v command.View, approvals []safety.Approval, stops []safety.Stop) (map[core.ID]status, error) {
	all := map[core.ID]status{}
	for _, a := range approvals {
		switch known, err := caution.About(v, caution.InList(a.Person)); {
		case err != nil:
			return nil, err
		case stopOn(stops, a.Person) != nil:
			all[a.Person] = statusStopped
		case len(known.Open) > 0:
			all[a.Person] = statusWarned
		case a.State == safety.Expired:
			all[a.Person] = statusExpired
		case a.State == safety.Waiting:
			all[a.Person] = statusWaiting
		case isExpiring(a, core.DateOf(v.Now())):
			all[a.Person] = statusExpiring
		default:
			all[a.Person] = statusApproved
		}
	}
	return all, nil
}

func isExpiring(a safety.Approval, today core.Date) bool {
	return a.State != safety.Waiting && a.Until-today <= expiringDays
}
