package packscreen_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOnePressWritesThePageAndTheCalendar(t *testing.T) {
	s := smallscheme.New(t)
	kofi := arrive(s, "RA2", kofiAnsah)
	s.Do(s.Founder, pack.SetWords{Org: "RA2", Topic: "welcome", Language: "ta", Text: "வணக்கம்"})
	s.Do(s.Founder, readPack(s, kofi).MarkSent())
	s.ChangeGuest(kofi, landLater)
	d := s.Desk(s.Founder)
	d.Prefs[command.SettingLeadPhone], d.Pick = "+44 7700 900555", t.TempDir()
	d.Put(packscreen.New(d, s.Founder.Store, ui.ToID(ui.PagePack, kofi)))
	uitest.Wants(t, d.Page(), "Plans have changed since this pack was sent", "Save pack", "+44 7700 900555")
	uitest.Lacks(t, uitest.Unfold(d.Page()), "clocks go")

	language := uitest.All[*xwidget.Select](d.Page())[0]
	language.SetValue("ta")
	language.OnChanged(xwidget.Option{})
	uitest.Press(t, d, "Save pack")
	uitest.Wants(t, d.Page(), "a PDF cannot show Tamil", "Maya Okafor: +44 7700 900555")
	name := filepath.Join(d.Pick, "arrival-pack-2027-01-20-kofi-ansah-"+kofi.String()[:6])
	expect.Contains(t, contentOf(t, name+".html"), "வணக்கம்")
	expect.Contains(t, contentOf(t, name+".ics"), "DTSTART:20270120T130000Z")
	expect.Len(t, d.Done, 0, "saving ticks nothing")
	uitest.Press(t, d, "Mark as sent")
	wantSent(s, kofi)
}

func openWords(s *smallscheme.Scheme, language string) *uitest.Desk {
	d := s.Desk(s.Founder)
	d.Put(packscreen.NewWords(d, s.Founder.Store, ui.To(ui.PageWords).Set("org", "system").Set("language", language)))
	return d
}

func TestACoordinatorWritesForTheWholeSystem(t *testing.T) {
	s := smallscheme.New(t)
	d := openWords(s, "fr")
	uitest.Press(t, d, "Edit")
	uitest.All[*xwidget.TextField](d.LastDialog().Content)[0].SetText("Bienvenue")
	uitest.Answer(t, d, "Save text")
	words, err := s.Founder.Words(t.Context(), "RTP")
	expect.NoError(t, err)
	expect.Equal(t, words.Current("", "welcome", "fr").Text, "Bienvenue")
}

func TestPackTextHasTheSafetyContactsAndMarksOneWithoutANumber(t *testing.T) {
	s := smallscheme.New(t)
	s.Do(s.Founder, pack.SetWords{Topic: "out_of_hours", Text: "Ask for bleep 1234."})
	uitest.Wants(t, openWords(s, command.English).Page(), "Out-of-hours number", "No phone number", "Packs will not use this text", "Safeguarding contact")
}

func TestOnePackIsADraftWithItsFilesAttached(t *testing.T) {
	s := smallscheme.New(t)
	anjali := arrive(s, "RA2", anjaliMenon)
	d := openPack(s, s.Founder, anjali)
	uitest.Press(t, d, "Email pack")
	draft := contentOf(t, d.Drafts("arrival-pack-2027-01-20-anjali-menon-" + anjali.String()[:6] + ".eml")[0])
	for _, want := range []string{"anjali@example.org", ".pdf", ".html", ".ics"} {
		expect.Contains(t, draft, want)
	}
	uitest.Lacks(t, d.Page(), "Write email")
}

// arrive records someone who lands on 20 January 2027, and has no bed.
func arrive(s *smallscheme.Scheme, org string, who core.Personal) core.ID {
	facts := core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(time.Date(2027, time.January, 20, 10, 0, 0, 0, time.UTC)), Airport: "LHR", Nights: 28}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: who}).Subjects[0]
}

var (
	anjaliMenon = core.Personal{Given: "Anjali", Family: "Menon", Email: "anjali@example.org"}
	kofiAnsah   = core.Personal{Given: "Kofi", Family: "Ansah"}
)

func openPack(s *smallscheme.Scheme, on *storetest.Computer, guest core.ID) *uitest.Desk {
	d := s.Desk(on)
	d.Put(packscreen.New(d, on.Store, ui.ToID(ui.PagePack, guest)))
	return d
}

func openPacks(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(on)
	d.Put(packscreen.NewCohort(d, on.Store, r))
	return d
}

func readPack(s *smallscheme.Scheme, guest core.ID) *pack.Pack {
	s.T.Helper()
	p, err := pack.Read(s.T.Context(), s.Founder.Store, guest, s.Now)
	expect.NoError(s.T, err)
	return p
}

// wantSent checks that a guest's pack was sent today, and is up to date.
func wantSent(s *smallscheme.Scheme, guest core.ID) {
	s.T.Helper()
	on, changed := readPack(s, guest).Sent()
	expect.Equal(s.T, on, s.Today())
	expect.Equal(s.T, changed, "")
}

func landLater(f *core.ArrivalFacts) { f.At += 3 * core.Instant(time.Hour/time.Second) }

func contentOf(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	expect.NoError(t, err)
	return string(content)
}
