package callsheet

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestALongScriptHasAParagraphForEachSentence(t *testing.T) {
	uitest.New(t)
	script := strings.Repeat("The rent is £139.50 a week. ", 12) + "Thank you."
	expect.Len(t, uitest.All[*xwidget.Text](toReadOut(script)), 13)
}
