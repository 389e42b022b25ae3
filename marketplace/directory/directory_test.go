package directory_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/markettest"
)

// shelf keeps the statements that commands write.
type shelf struct {
	*markettest.World
	all []command.Statement
}

func (s *shelf) of(org string) *directory.Directory {
	return directory.Of(s.System(), s.all, org, s.Today())
}

func (s *shelf) do(by *markettest.Device, c command.Command) error {
	drafts, err := c.Decide(by.View())
	for _, d := range drafts {
		s.all = append(s.all, command.Statement{Entry: &core.Entry{Fact: d.Fact}, Text: d.Private.Text[core.FieldDescription]})
	}
	return err
}

func network(name string) directory.Item {
	return directory.Item{Details: directory.Details{Category: directory.Network, Name: name}}
}

func TestWhoMayEdit(t *testing.T) {
	s := &shelf{World: markettest.NewWorld(t)}
	lead, host := s.Join("Tom Price", "RXX", core.RoleLead), s.Join("Siân Rees", "RXX", core.RoleHost)
	for org, by := range map[string]*markettest.Device{"": lead, "RA2": lead, "RXX": host} {
		expect.Equal(t, core.CodeOf(s.do(by, s.of(org).Save(network("Choir")))), core.NotAllowed, org)
	}
	expect.NoError(t, s.do(lead, s.of("RXX").Save(network("Choir"))))
	expect.Len(t, s.of("RXX").Own(), 1)
	expect.Len(t, s.of("RA2").Find(directory.Filter{Words: "choir"}), 0)
}

func TestAddingTwiceOfflineGivesOneItemAndARenamedItemIsKept(t *testing.T) {
	s := &shelf{World: markettest.NewWorld(t)}
	before := s.of("RA2")
	expect.NoError(t, s.do(s.Founder, before.Save(network("Choir"))))
	expect.NoError(t, s.do(s.Founder, before.Save(network(" choir"))))
	expect.Len(t, s.of("RA2").Own(), 1)
	expect.Equal(t, core.CodeOf(s.do(s.Founder, s.of("RA2").Save(network("CHOIR")))), core.Invalid)

	renamed := s.of("RA2").Own()[0]
	renamed.Name = "Singers"
	expect.NoError(t, s.do(s.Founder, s.of("RA2").Save(renamed)))
	expect.NoError(t, s.do(s.Founder, s.of("RA2").Save(network("Choir"))))
	expect.Len(t, s.of("RA2").Own(), 2)
}

func TestARestoredNationalItemFollowsTheSystemsCorrections(t *testing.T) {
	s, acas := &shelf{World: markettest.NewWorld(t)}, directory.Filter{Words: "acas"}
	it := s.of("RA2").Find(acas)[0]
	it.Removed = true
	expect.NoError(t, s.do(s.Founder, s.of("RA2").Save(it)))
	expect.Len(t, s.of("RA2").Find(acas), 0)
	expect.Len(t, s.of("RXX").Find(acas), 1)

	s.all[0].Text = "" // erased
	it = s.of("RA2").Find(directory.Filter{Words: "acas", All: true})[0]
	it.Removed = false
	expect.NoError(t, s.do(s.Founder, s.of("RA2").Save(it)))
	it.Phone, it.Org = "01632 960 001", ""
	expect.NoError(t, s.do(s.Founder, s.of("").Save(it)))
	expect.Equal(t, s.of("RA2").Find(acas), []directory.Item{it})
}

func TestNationalItemsPassTheChecksOfTypedOnes(t *testing.T) {
	s := &shelf{World: markettest.NewWorld(t)}
	for _, it := range s.of("").Find(directory.Filter{}) {
		expect.NoError(t, s.do(s.Founder, s.of("").Save(it)), it.Name)
		expect.NotEqual(t, it.Phone+it.Website, "", it.Name)
	}
	expect.Len(t, s.all, 0)
	expect.AtLeast(t, len(s.of("").Find(directory.Filter{Words: "counselling"})), 3)
}

func TestParseCategory(t *testing.T) {
	cases := map[string]directory.Category{
		"Counselling service": directory.Wellbeing, "Churches": directory.Worship, "Unions": directory.Union,
		"Faith network": directory.Network, "Non-faith": "", "Credit union": "", "Career coaching": "", "": "",
	}
	for _, c := range directory.Categories() {
		cases[string(c)], cases[c.Label()] = c, c
	}
	for text, want := range cases {
		got, _ := directory.ParseCategory(text)
		expect.Equal(t, got, want, text)
	}
}

func FuzzSavedTextIsReadBackInItsOwnField(f *testing.F) {
	f.Add("Choir\n999", "Two\r\n\r\nlines")
	f.Add("മലയാളി \u202e\x1b[0m", "\xff")
	w := markettest.NewWorld(f)
	f.Fuzz(func(t *testing.T, name, description string) {
		s, it := &shelf{World: w}, network(name)
		it.Description = description
		save := s.of("").Save(it)
		if err := s.do(s.Founder, save); err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
			return
		}
		expect.Equal(t, s.of("").Own(), []directory.Item{save.Item})
	})
}

func TestAProfessionalBodyIsOnlyForItsProfession(t *testing.T) {
	d := (&shelf{World: markettest.NewWorld(t)}).of("RA2")
	for group, want := range map[string][]string{
		"doctor": {"BMA", "UNISON"}, "nurse": {"RCN", "BINA", "UNISON"}, "ahp": {"UNISON"}, "other": {"BMA", "RCN", "BINA", "UNISON"},
	} {
		expect.Equal(t, slices.DeleteFunc([]string{"BMA", "RCN", "BINA", "UNISON"}, func(name string) bool {
			return len(d.Find(directory.Filter{Words: name, Group: group})) == 0
		}), want, group)
	}
}
