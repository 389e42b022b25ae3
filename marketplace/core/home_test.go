package core_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestHomeFoldChecksAuthority(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	other := w.Join("Ann Lee", "RTP", core.RoleLead|core.RoleHost)
	home := host.Home()
	facts := w.Home(home).Facts
	steal := core.HomeChanged(facts)
	steal.Host, steal.Org = other.Person, "RTP"
	wild := core.HomeChanged(facts)
	wild.LodgerLimit = -4
	cases := []struct {
		name string
		by   *markettest.Device
		d    core.Draft
		want string
	}{
		{"taken over", other, core.Draft{Subject: home, Fact: &steal}, "not_allowed"},
		{"out of bounds", host, core.Draft{Subject: home, Fact: &wild}, "invalid"},
		{"born twice", host, core.Draft{Subject: home, Fact: &facts}, "born_already"},
		{"a home for somebody else", other, core.Draft{Fact: &facts}, "not_allowed"},
		{"changed before it is there", host, core.Draft{Subject: core.ID{7}, Fact: &wild}, "birth"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			ref := c.by.Write(c.d)[0]
			subject := c.d.Subject
			if subject.IsZero() {
				subject = core.SubjectOf(ref)
			}
			if got := fixture.WhyNotInEffect(w, subject, ref); got != c.want {
				t.Errorf("the verdict is %q", got)
			}
		})
	}
	w.CheckRefold(1, 5)
}
