package packscreen_test

import (
	"testing"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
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
