package region_test

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
)

func westYorkshire(t *testing.T, sites ...assets.Site) *assets.Reference {
	t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	return ref.With(assets.Local{Organisations: ref.SystemOf("QWO"), Sites: sites, Outcodes: map[string]string{"CH5": "West Cheshire"}})
}

func TestAreaFor(t *testing.T) {
	ref := westYorkshire(t)
	for _, c := range []struct{ outcode, named, area, says string }{
		{"LS6", "", "Leeds", ""},
		{"LS6", " leeds ", "Leeds", ""},
		{"LS6", "Central London", "Central London", "coordinator will be asked"},
		{"KT20", "", "Crawley and Reigate", "may be in Outer South London"},
		{"CH4", "", "West Cheshire", "Part of CH4 is outside England"},
		{"CH5", "", "West Cheshire", ""},
		{"CH7", "", "", "CH7 is outside England"},
		{"CF10", "Bristol", "", "CF10 is outside England"},
		{"EH1", "", "", "EH1 is outside England"},
		{"BT1", "", "", "BT1 is outside England"},
		{"SW1", "", "", "cannot find the rental area"},
	} {
		area, says, err := region.AreaFor(ref, c.outcode, c.named)
		if err != nil {
			says = core.Sentence(err)
		}
		expect.Equal(t, area, c.area, c.outcode)
		expect.Equal(t, says == "", c.says == "", says)
		expect.Contains(t, says, c.says)
	}
}

func TestTwoCoordinatorsGiveAnEmployerTheSameCode(t *testing.T) {
	ref := westYorkshire(t)
	code := func(name string) string {
		add, err := region.NewEmployer(ref, region.Employer{Name: name})
		expect.NoError(t, err)
		return add.Record.Code
	}
	expect.Equal(t, code("St Oda’s Hospice"), code("st oda's  hospice"))
	expect.NotEqual(t, code("St Oda’s Hospice"), code("St Olga’s Hospice"))
	expect.Equal(t, code("Harrogate and District NHS Foundation Trust"), "RCD")
	_, err := region.NewEmployer(ref, region.Employer{Name: "Oak Surgery", Code: "rr8"})
	expect.Contains(t, core.Sentence(err), "belongs to Leeds Teaching Hospitals")
}

func TestANewWorkplaceDoesNotReplaceARenamedOne(t *testing.T) {
	clinic := assets.Site{Name: "Oak Clinic", Operator: "RR8", Postcode: "ls61aa"}
	first, err := region.NewWorkplace(westYorkshire(t), clinic)
	expect.NoError(t, err)
	first.Site.Name = "Elm Clinic"
	ref := westYorkshire(t, first.Site)
	second, err := region.NewWorkplace(ref, clinic)
	expect.NoError(t, err)
	expect.NotEqual(t, second.Site.Code, first.Site.Code)
	expect.Equal(t, ref.FindPlace("elm clinic")[0].Code, first.Site.Code)
}

func TestLocalPlacesComeFirst(t *testing.T) {
	ref := westYorkshire(t)
	expect.Equal(t, region.FindWorkplaces(ref, "RAE", "")[0].Name, "Bradford Royal Infirmary")
	expect.Equal(t, ref.FindPlace("St James")[0].Code, "RR813")
	airports, local := ref.AirportsLocalFirst()
	expect.Equal(t, airports[0].Code, "LBA")
	expect.Equal(t, airports[local-1].Code, "LHR")
}

func TestAConfirmationEndsWhenTheAreaChanges(t *testing.T) {
	ref := westYorkshire(t)
	policy := &core.Cap{Percent: 90, Areas: map[string]core.CapArea{"Leeds": {Average: 8511}}}
	room := region.Room{ID: core.ID{1}, Outcode: "LS6", Area: "York", Week: 8000}
	confirmed := []command.Statement{{Entry: &core.Entry{Fact: &core.AreaConfirmed{Room: room.ID, Outcode: "LS6", Area: "York"}}}}
	expect.Len(t, region.Mismatches(ref, policy, []region.Room{room}, confirmed), 0)
	room.Area = "Central London"
	expect.Equal(t, region.Mismatches(ref, policy, []region.Room{room}, confirmed)[0].OverCap, 1)
}
