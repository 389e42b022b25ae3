package safety

import (
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Checks is a set of checks. Settle stores only that each was made, never a document or a result.
type Checks uint16

// The checks. Entries hold these bits.
const (
	CheckIdentity Checks = 1 << iota
	CheckHome
	CheckHousehold
	CheckReference
	CheckDriving
	CheckDBS

	// AllChecks is every check.
	AllChecks = CheckDBS<<1 - 1
)

var checkWords = map[Checks]struct{ code, label, awaited string }{
	CheckIdentity:  {"identity", "Identity checked", "identity check"},
	CheckHome:      {"home", "Home seen, in person or by video", "home visit"},
	CheckHousehold: {"household", "Everyone in the household agrees", "household’s agreement"},
	CheckReference: {"reference", "Reference received", "reference"},
	CheckDriving:   {"driving", "Driving licence and insurance checked", "driving licence and insurance check"},
	CheckDBS:       {"dbs", "DBS check done", "DBS check"},
}

// Each returns the single checks in the set.
func (c Checks) Each() (each []Checks) {
	for check := CheckIdentity; check <= CheckDBS; check <<= 1 {
		if c&check != 0 {
			each = append(each, check)
		}
	}
	return each
}

// Codes returns the names that [ParseChecks] reads.
func (c Checks) Codes() []string {
	codes := []string{}
	for _, check := range c.Each() {
		codes = append(codes, checkWords[check].code)
	}
	return codes
}

// Label describes a single check that has been made.
func (c Checks) Label() string { return checkWords[c].label }

// Words lists the checks within a sentence: "home visit and reference".
func (c Checks) Words() string {
	var words []string
	for _, check := range c.Each() {
		words = append(words, checkWords[check].awaited)
	}
	return plural.And(words)
}

// ParseChecks reads the codes of checks.
func ParseChecks(codes ...string) (all Checks, _ error) {
	for _, code := range codes {
		var found Checks
		for check, words := range checkWords {
			if strings.EqualFold(strings.TrimSpace(code), words.code) {
				found = check
			}
		}
		if found == 0 {
			return 0, core.Errorf(core.Invalid, "There is no check called “%s”. The checks are %s.",
				code, plural.And(AllChecks.Codes())).On("checks")
		}
		all |= found
	}
	return all, nil
}

// Policy is the checks that people need. As a command, it sets them for the whole system.
type Policy struct {
	Required                bool // otherwise Settle only warns
	Host, Volunteer, Driver Checks
}

// UsualPolicy applies until a coordinator changes it.
func UsualPolicy() Policy {
	return Policy{
		Host:      CheckIdentity | CheckHome | CheckHousehold | CheckReference,
		Volunteer: CheckIdentity,
		Driver:    CheckIdentity | CheckDriving,
	}
}

// PolicyOf returns the policy in force.
func PolicyOf(v command.View) (Policy, error) {
	return withDesk(v, func(d *desk) (Policy, error) { return d.policy().Policy, nil })
}

type datedPolicy struct {
	Policy
	clock core.Clock
}

func (d *desk) policy() datedPolicy {
	return cached(d, ListPolicies, func() datedPolicy {
		all := d.listed(ListPolicies, core.ID{})
		if len(all) == 0 {
			return datedPolicy{Policy: UsualPolicy()}
		}
		e := all[len(all)-1]
		f := e.Fact.(*core.ChecksSet)
		return datedPolicy{Policy{f.Required, Checks(f.Host), Checks(f.Volunteer), Checks(f.Driver)}, e.Clock}
	})
}

// Decide implements [command.Command]. People's approvals then follow as a duty.
func (p Policy) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		switch {
		case !d.isCoordinator():
			return core.Errorf(core.NotAllowed, "Only a coordinator can change the rules for approval. "+
				"Ask your coordinator.")
		case p.Host == 0 || p.Volunteer == 0 || p.Driver == 0 || (p.Host|p.Volunteer|p.Driver)&^AllChecks != 0:
			return core.Errorf(core.Invalid, "Select at least 1 check each for hosts, volunteers and drivers.").On("checks")
		case (p.Volunteer|p.Driver)&(CheckHome|CheckHousehold) != 0:
			return core.Errorf(core.Invalid, "The home and household checks are only for hosts. "+
				"Remove them from the checks for volunteers and drivers.").On("checks")
		case p != d.policy().Policy:
			d.drafts = []core.Draft{{Fact: &core.ChecksSet{
				Required: p.Required, Host: uint16(p.Host), Volunteer: uint16(p.Volunteer), Driver: uint16(p.Driver),
			}}}
		}
		return nil
	})
}
