package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAWorkplaceKeepsItsCodeWhenItIsCorrected(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("workplaces"))
	find[*xwidget.Grid](t, d.Page()).OnActivated(0)
	at[*xwidget.TextField](t, d, "Name").SetText("Royal Surrey, main site")
	submit(d)
	expect.Equal(t, workplace(s, "Royal Surrey, main site")[:2], []string{"RA201", "RA2"})
}
