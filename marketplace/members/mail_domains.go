package members

import (
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MailDomains is where an organisation lets its guests' names and flights be emailed. Without domains, they never are.
type MailDomains struct {
	Domains []string
	SetIn   core.Ref
}

// MailDomainsOf returns an organisation's newest choice.
func MailDomainsOf(v command.View, org string) (d MailDomains, _ error) {
	all, err := v.Statements(core.MailDomainsSet{}.Kind())
	for _, s := range all {
		if f, ok := s.Fact.(*core.MailDomainsSet); ok && v.System().StatesFor(f.Org, org, core.DateOf(v.Now())) {
			d = MailDomains{strings.Fields(s.Text), s.Ref}
		}
	}
	return d, err
}

// Allows reports whether an address is at one of the domains. A subdomain has to be listed itself.
func (d MailDomains) Allows(address string) bool {
	_, domain, _ := strings.Cut(address, "@")
	return slices.Contains(d.Domains, strings.ToLower(domain))
}

// MailDomainsAdvice explains the choice to whoever makes it.
const MailDomainsAdvice = "Settle can email a guest’s name and flight, and the lead’s phone number, to confirmed hosts and " +
	"volunteers, and a lead’s note with a request. " +
	"It only does this for the work email domains that you enter, and only over an encrypted connection (TLS). " +
	"Leads are asked to contact anyone else. Check with your data protection officer first, because Settle cannot erase an email."

const maxMailDomains = 20

// personalMail catches the likeliest mistakes. It cannot be complete.
var personalMail = []string{"aol", "btinternet", "gmail", "googlemail", "hotmail", "icloud", "live", "outlook", "yahoo"}

// ParseMailDomains reads a list such as "nhs.net, @trust.example".
func ParseMailDomains(text string) ([]string, error) {
	all := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) })
	for i := range all {
		all[i] = strings.TrimPrefix(all[i], "@")
		if address, _ := CheckEmail("a@" + all[i]); address != "a@"+all[i] || i >= maxMailDomains {
			return nil, core.Errorf(core.Invalid, "Enter up to %d email domains, like nhs.net. A domain is the part after the @.", maxMailDomains)
		}
		if name, rest, _ := strings.Cut(all[i], "."); slices.Contains(personalMail, name) && (rest == "com" || rest == "co.uk") {
			return nil, core.Errorf(core.Invalid, "Anyone can get an email address at %s. Only enter work domains, like nhs.net.", all[i])
		}
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

// SetMailDomains replaces an organisation's [MailDomains].
type SetMailDomains struct {
	Org     string // empty is the user's
	Domains string // as typed; empty turns it off
}

// Decide implements [command.Command].
func (c SetMailDomains) Decide(v command.View) ([]core.Draft, error) {
	if c.Org == "" {
		c.Org = v.Actor().Org
	}
	if err := command.MayState(v.System(), v.Actor(), c.Org, core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	domains, err := ParseMailDomains(c.Domains)
	if err != nil {
		return nil, err
	}
	if was, err := MailDomainsOf(v, c.Org); err != nil || slices.Equal(was.Domains, domains) {
		return nil, err
	}
	return command.StatementDraft(&core.MailDomainsSet{Org: c.Org}, strings.Join(domains, " ")), nil
}
