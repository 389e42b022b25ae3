package members

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Guardian is what all staff may know about a present or former Freedom to Speak Up guardian of one organisation.
type Guardian struct {
	Person             core.ID
	Name, Org, OrgName string
	Phone, Hours       string
	Deputy             bool
	Serving            bool // has the role at Org today
	Local              bool // Org is the user's organisation
	OwnDetails         bool // they entered the details themselves
	Computers          []GuardianComputer
}

// GuardianComputer is a key that one of a guardian's computers has published.
type GuardianComputer struct {
	ID      core.ID // stands for the person, Org and Key together
	Org     string
	Key     [32]byte
	Since   core.Date
	Trusted bool // the guardian is serving and the computer has not been removed
	Reads   bool // it is trusted and accepts new concerns
}

// Reading returns the computers that accept new concerns, oldest first.
func (g Guardian) Reading() []GuardianComputer {
	return slices.DeleteFunc(slices.Clone(g.Computers), func(c GuardianComputer) bool { return !c.Reads })
}

// Label returns the name, and says if they are a deputy.
func (g Guardian) Label() string {
	if g.Deputy {
		return g.Name + " (deputy)"
	}
	return g.Name
}

// Contact says how to reach the guardian without Settle.
func (g Guardian) Contact() string {
	if g.Phone == "" {
		return "Ask your switchboard for their phone number"
	}
	return strings.TrimSuffix("Phone "+g.Phone+", "+g.Hours, ", ")
}

// GuardiansOf returns the guardians, in no order and without names, from the statements of kind guardian.named.
func GuardiansOf(sys *core.System, statements []command.Statement, on core.Date) []Guardian {
	var all []Guardian
	for id, p := range sys.Persons {
		if !sys.HasLeft(id, core.RoleGuardian) {
			all = append(all, Guardian{Person: id, Org: sys.OrgOn(p.Org, on), Serving: true})
		}
	}
	for _, s := range statements {
		f, ok := s.Fact.(*core.GuardianNamed)
		if !ok {
			continue
		}
		org := sys.OrgOn(f.Org, on)
		i := slices.IndexFunc(all, func(g Guardian) bool { return g.Person == f.Person && g.Org == org })
		if i < 0 {
			i, all = len(all), append(all, Guardian{Person: f.Person, Org: org})
		}
		all[i].applyStatement(sys, s, f)
	}
	return all
}

func (g *Guardian) applyStatement(sys *core.System, s command.Statement, f *core.GuardianNamed) {
	// A registrar must not be able to redirect calls that a guardian has asked to receive.
	if _, author := sys.StandingOf(s.Ref); author.Person == g.Person || !g.OwnDetails {
		g.Phone, g.Hours, _ = strings.Cut(s.Text, "\n")
		g.Phone = written.WithoutMistyped(g.Phone)
		g.Deputy, g.OwnDetails = f.Deputy, author.Person == g.Person
	}
	if f.Key == [32]byte{} {
		return
	}
	sum := sha256.Sum256(slices.Concat([]byte("settle/guardian/1"), f.Person[:], f.Key[:], []byte(f.Org)))
	first := GuardianComputer{ID: core.ID(sum[:16]), Org: f.Org, Key: f.Key, Since: s.Date(), Trusted: g.Serving}
	i := slices.IndexFunc(g.Computers, func(c GuardianComputer) bool { return c.ID == first.ID })
	if i < 0 {
		i, g.Computers = len(g.Computers), append(g.Computers, first)
	}
	c := &g.Computers[i]
	c.Trusted = c.Trusted && !keyExposed(sys, s.Ref.Device)
	c.Reads = c.Trusted && f.Reads
}

// keyExposed reports whether a device was removed, or a successor, whose folder keeps the device's key.
func keyExposed(s *core.System, device core.DeviceID) bool {
	_, member := s.ActorOf(device)
	return !member || slices.ContainsFunc(s.SuccessorsOf(device), func(next core.DeviceID) bool { return keyExposed(s, next) }) ||
		slices.ContainsFunc(s.Gone, func(d core.Device) bool { return d.Of == device })
}

// NameGuardian publishes a guardian's details. Package speakup supplies the key.
type NameGuardian struct {
	core.GuardianNamed
	Phone, Hours string
}

// Decide implements [command.Command].
func (c NameGuardian) Decide(v command.View) ([]core.Draft, error) {
	phone, badPhone := command.TidyRequired("phone number", c.Phone, core.MaxName)
	hours, badHours := command.Tidy("description of the hours", c.Hours, core.MaxName)
	if err := cmp.Or(badPhone, badHours, command.CheckNumbers("phone", c.Phone, "")); err != nil {
		return nil, err
	}
	return command.StatementDraft(&c.GuardianNamed, phone+"\n"+hours), nil
}

// GuardianReplyDue returns the day after which to chase an unanswered concern: 5 working days later.
func GuardianReplyDue(written core.Date) core.Date {
	return (command.AfterWorkingHours(core.StartOf(written+1), 5*24) - 1).Date()
}
