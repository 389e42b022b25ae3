package intake

import (
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// approvalColumns hold the dates of a trust's checks of a host. A host may have typed them, so they also need AskChecked.
var approvalColumns = []Column{
	{Field: "identity_checked", Label: "Identity checked", Aliases: []string{"id check", "id seen"}},
	{Field: "home_visited", Label: "Home visit", Aliases: []string{"home visited", "home seen"}},
	{Field: "household_agreed", Label: "Household agreed"},
	{Field: "reference_received", Label: "Reference received", Aliases: []string{"ref received", "references received"}},
	{Field: "dbs_checked", Label: "DBS check", Aliases: []string{"dbs"}},
	{Field: "approved", Label: "Date approved", Aliases: []string{"approval"}},
}

var checkOfField = map[string]safety.Checks{
	"identity_checked": safety.CheckIdentity, "home_visited": safety.CheckHome, "household_agreed": safety.CheckHousehold,
	"reference_received": safety.CheckReference, "dbs_checked": safety.CheckDBS,
}

func isApproval(c Column) bool { return c.Field == "approved" || checkOfField[c.Field] != 0 }

// hostChecks returns the follow-ups that record a row's checks. "Date approved" stands for those of needed that have
// no column of their own.
func (r *reader) hostChecks(host core.ID, needed safety.Checks) (all []followUp) {
	var headings []string
	for _, c := range approvalColumns {
		i, read := r.column(c.Field)
		if read {
			headings = append(headings, r.t.columnName(i))
		}
		if read || needed != 0 && r.t.plainColumn(c) >= 0 { // a column without dates may say "chasing"
			needed &^= checkOfField[c.Field]
		}
	}
	found := "Your list has dates of hosts’ checks, under " + plural.And(headings) + " (%s). "
	for _, c := range approvalColumns {
		checks, single := checkOfField[c.Field]
		if !single {
			checks = needed
		}
		on, _ := r.checkDate(c.Field, "")
		if on.IsZero() || checks == 0 {
			continue
		}
		all = append(all, followUp{
			ask:     AskChecked,
			offer:   found + "Settle only records them if you confirm that your trust made them.",
			caution: found + "They count towards approval, even if you undo the import.",
			change:  fmt.Sprintf("Checked on %s: %s.", on.Long(), checks.Words()),
			command: func(room core.ID) command.Command {
				return safety.Approve{People: []core.ID{host}, Checks: checks, On: on, Room: room, OnlyNewer: true}
			},
		})
	}
	return all
}
