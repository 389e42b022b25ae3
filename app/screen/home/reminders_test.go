package home_test

import (
	"testing"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

func TestHomeLeadsToTheOpenReminders(t *testing.T) {
	s := smallscheme.New(t)
	ann := s.Join("Ann Price", "RA2", core.RoleCoordinator)
	s.Do(ann, diary.Add{About: diary.Nobody, Text: "Order SIM cards", Due: s.Today() + 30})

	w := open(s, ann)
	w.show(w.leadsTo("Reminders"))
	w.wants("Order SIM cards", "Change date")
	w.press("Add a general reminder")
	expect.Len(t, w.Dialogs, 1)
}
