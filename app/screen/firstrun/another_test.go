package firstrun_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAMemberAsksForAnotherComputer(t *testing.T) {
	w := start(t, &backend{})
	press(t, w, "Add this computer")
	press(t, w, "Copy a message to send")
	uitest.Wants(t, w.Content(), "Enter your name")
	uitest.All[*xwidget.TextField](w.Content())[0].SetText("Hana Holt")
	press(t, w, "Copy a message to send")
	expect.Equal(t, strings.Contains(fyne.CurrentApp().Clipboard().Content(), "I already use Settle as Hana Holt"), true)
	press(t, w, "I have my invitation")
	uitest.Wants(t, w.Content(), "Select file")
}
