package packscreen_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func TestSelectedPeoplesPacksGoIntoOneFolder(t *testing.T) {
	s := smallscheme.New(t)
	anjali, kofi, elsewhere := arrive(s, "RA2", anjaliMenon), arrive(s, "RA2", kofiAnsah), arrive(s, "RTP", core.Personal{Given: "Maria"})
	d := openPacks(s, s.Join("Ada Price", "RA2", core.RoleLead), ui.PacksFor([]core.ID{anjali, kofi, elsewhere, anjali}))
	uitest.Wants(t, d.Page(), "2 people · 0 complete", "Kofi Ansah", "First working day", "1 pack cannot be created")
	uitest.Press(t, d, "Email 2 packs")
	uitest.Wants(t, d.Page(), "1 with no email address", "1 person has no email address")
	expect.Len(t, d.Drafts("*"), 10)
	expect.Contains(t, contentOf(t, d.Drafts(pack.IndexName)[0]), "arrival-pack-2027-01-20-kofi-ansah-"+kofi.String()[:6]+".ics,Kofi Ansah")

	expect.Len(t, d.Done, 0, "saving ticks nothing")
	main := uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary })
	expect.Equal(t, main.Text, "Mark as sent")
	uitest.Press(t, d, "Mark as sent")
	wantSent(s, anjali)
	wantSent(s, kofi)
	expect.Len(t, d.Drafts("*"), 0)
}

func TestWithoutASelectionEveryoneDueIsListed(t *testing.T) {
	s := smallscheme.New(t)
	arrive(s, "RA2", anjaliMenon)
	arrive(s, "RTP", kofiAnsah)
	s.Guest("Maria", -3)
	uitest.Wants(t, openPacks(s, s.Founder, ui.To(ui.PagePacks)).Page(), "Anjali Menon", "Email 1 pack")
}

func TestWhatManyPacksLackIsAddedForThemAll(t *testing.T) {
	s := smallscheme.New(t)
	both := []core.ID{arrive(s, "RA2", anjaliMenon), arrive(s, "RA2", kofiAnsah)}
	d := openPacks(s, s.Founder, ui.PacksFor(both))
	uitest.Wants(t, d.Page(), "2 packs have no first working day")
	uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == "View in Arrivals" }).Tapped(nil)
	expect.Equal(t, d.Routes[0].People(), both)
	expect.Equal(t, d.Routes[0].Get("month"), "2027-01-01")
}

func TestPacksThatHaveBeenSentAreLeftOutUnlessPlansHaveChanged(t *testing.T) {
	s := smallscheme.New(t)
	anjali := arrive(s, "RA2", anjaliMenon)
	unsent := ui.PacksFor([]core.ID{anjali}).SetFlag("unsent", true)
	s.Do(s.Founder, readPack(s, anjali).MarkSent())
	uitest.Wants(t, openPacks(s, s.Founder, unsent).Page(), "have all been sent")
	s.ChangeGuest(anjali, landLater)
	uitest.Wants(t, openPacks(s, s.Founder, unsent).Page(), "Email 1 pack")
}

func TestPacksFromRequestsSayWhoIsLeftOut(t *testing.T) {
	s := smallscheme.New(t)
	arrive(s, "RA2", anjaliMenon)
	d := openPacks(s, s.Founder, ui.PacksFor([]core.ID{arrive(s, "RA2", kofiAnsah)}).SetFlag("unsent", true))
	uitest.Wants(t, d.Page(), "1 future arrival is not listed because they do not have a bed yet.")
}
