package packscreen_test

import (
	"testing"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func TestOnlyATrustThatPromisesIsAskedToSpeakOfVisas(t *testing.T) {
	const plain, promise = "Introduce the Freedom to Speak Up guardian", "Speaking up will not affect your visa."
	s := smallscheme.New(t)
	anju := s.Guest("Anju", 9)
	d := s.Desk(s.Founder)
	d.Put(packscreen.New(d, s.Founder.Store, ui.ToID(ui.PagePack, anju)))
	uitest.Wants(t, d.Page(), "Check before you send")
	uitest.Lacks(t, d.Page(), "affects a visa")

	for _, c := range []struct{ org, text, title string }{
		{"RTP", promise, plain},
		{s.Founder.Org, promise, plain + ", and explain your trust’s promise about their visa"},
		{s.Founder.Org, "", plain},
	} {
		s.Do(s.Founder, pack.SetWords{Org: c.org, Topic: arrivals.TopicVisa, Text: c.text})
		j, err := s.Founder.Journey(t.Context(), anju)
		expect.NoError(t, err)
		expect.Equal(t, j.Step("guardian_met").Title, c.title)
	}
}

func TestPacksWithoutTheirLeadsNumberSayHowToAddIt(t *testing.T) {
	s := newLeading(t, core.RoleHost)
	d := openPacks(s.Scheme, s.ada, ui.PacksFor([]core.ID{s.own, s.withContact, s.colleagues, s.alsoOwn}))
	uitest.Wants(t, d.Page(), "2 packs do not have your phone number", "1 pack has no phone number for the recruitment lead")
	uitest.Wants(t, openPack(s.Scheme, s.ada, s.colleagues).Page(), "This pack has no phone number for the recruitment lead")
	d = openPack(s.Scheme, s.ada, s.own)
	uitest.Wants(t, d.Page(), "This pack does not have your phone number")

	uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == "Your contact details" }).Tapped(nil)
	uitest.Wants(t, d.Dialogs[0].Content, "Saving makes this your number as a lead")
	const width, height = 512, 550 // of a dialog's content on a 1366×768 screen
	if got := xwidget.HeightFor(d.Dialogs[0].Content, width); got > height {
		t.Errorf("the form is %v high, so its last option is hidden", got)
	}
}
