package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/today"
)

func TestTheSharedFolderHasTasks(t *testing.T) {
	for want, standing := range map[string]computer.Standing{
		"choose_folder":  {FolderAsked: "Team"},
		"folder_problem": {Folder: "Team", FolderProblem: "The folder is full."},
		"":               {Folder: "Team", FolderAsked: "Team"},
	} {
		l, got := newLead(t), ""
		l.rows.Delivery = standing
		for _, task := range today.AgendaOf(l, &l.rows, today.Query{Limit: 10}).Tasks {
			got += string(task.Kind)
		}
		expect.Equal(t, got, want)
	}
}
