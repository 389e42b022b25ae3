package callsheet_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestConfirmingSaysWhatToAskTheHostWithoutAnotherTick(t *testing.T) {
	o := newOffice(t)
	ada := o.Guest("Ada", 30)
	o.ChangeGuest(ada, func(f *core.ArrivalFacts) { f.Needs = core.NeedHalalKitchen })
	o.Do(o.Founder, accept(o.Request(o.Room(o.member("Hana Host")), ada, 30)))
	o.show(page)
	o.press("Confirm 1 booking")
	uitest.Wants(t, o.desk.LastDialog().Content, "For Ada Example", "Ask the host first about: halal kitchen.")
	expect.Len(t, uitest.All[*xwidget.CheckBox](o.desk.LastDialog().Content), 0)
}
