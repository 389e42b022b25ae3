package ui_test

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestSpeakUpNeedsNoRoleAndStaysOutOfTheHistory(t *testing.T) {
	b := newBench(t, core.RoleHost, ui.InlineWork())
	b.setRoles("RA2", 0)
	test.Tap(b.item("Speak up"))
	expect.Equal(t, b.item("Speak up").Selected, true)
	b.Go(ui.To(ui.PageFind))
	b.Back()
	expect.Equal(t, b.item("Home").Selected, true)
	b.Help()
	expect.Contains(t, b.over(), "Worried about something at work?")
}

func TestOnlyAGuardianWhoChoosesItSeesThatAConcernIsWaiting(t *testing.T) {
	for roles, marked := range map[core.Roles]int{core.RoleGuardian: 2, core.RoleCoordinator: 0} {
		b := newBench(t, roles, ui.InlineWork())
		expect.Equal(t, b.item("Speak up").Count, 0)
		b.SetSetting(ui.SettingConcernMark, "on")
		expect.Equal(t, b.item("Speak up").Count, marked)
		b.SetSetting(ui.SettingConcernMark, "")
		expect.Equal(t, b.item("Speak up").Count, 0)
	}
}
