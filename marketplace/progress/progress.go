package progress

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Source is what the package reads. The store is one.
type Source interface {
	nights.HelpSource
	nights.HotelSource
	support.Source
	cohort.OutlookSource
	safety.Source
	computer.SilenceSource
	report.CaveatSource
	payment.BooksSource
	Me(context.Context) (command.Me, error)
	Organisations(context.Context) ([]members.OrgRow, error)
	ProgressFacts(context.Context) (recorded.Facts, error)
	Offers(context.Context, volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	Nights(context.Context, nights.Filter) ([]nights.Row, error)
	Stays(context.Context, nights.Filter) ([]nights.Stay, error)
	FixBlocks(ctx context.Context, enough int) ([]core.Date, error)
}

// Progress is what all organisations have recorded, as one person sees it on one day.
type Progress struct {
	recorded.Facts
	Today core.Date
	Orgs  []members.OrgRow

	src Source
	me  command.Me
	now time.Time

	exact  bool // while it reads for an internal paper
	coarse bool // while it reads for an ordinary paper whose period nobody chose
}

// Read reads the progress of all organisations.
func Read(ctx context.Context, src Source, now time.Time) (p *Progress, err error) {
	p = &Progress{Today: core.DateOf(now), src: src, now: now}
	if p.me, err = src.Me(ctx); err != nil {
		return nil, err
	}
	if p.Orgs, err = src.Organisations(ctx); err != nil {
		return nil, err
	}
	p.Facts, err = src.ProgressFacts(ctx)
	return p, err
}

// OrgOrOwn returns org or, if it is empty, the reader's organisation. It fails if org is not in the system.
func (p *Progress) OrgOrOwn(org string) (string, error) {
	org = cmp.Or(org, p.System.OrgOn(p.me.Org, p.Today))
	return org, requireOrg(p.System, org)
}

// Leads reports whether the reader may change an organisation's assessment and figures.
func (p *Progress) Leads(org string) bool { return leads(p.System, p.me.Actor, org, p.Today) }

// Name returns an organisation's name, short enough to head a column.
func (p *Progress) Name(org string) string {
	names := members.OrgNames{Recorded: p.Orgs}
	return assets.ShortOrgName(names.Name(org))
}

func orgsByName[V any](p *Progress, orgs map[string]V) []string {
	return slices.SortedFunc(maps.Keys(orgs), func(a, b string) int {
		return cmp.Or(cmp.Compare(p.Name(a), p.Name(b)), cmp.Compare(a, b))
	})
}

func (p *Progress) titled(title, subtitle string) report.Report {
	return report.Report{Title: title, Subtitle: subtitle, System: report.SystemOf(p.me), Made: p.now.In(core.London), Practice: p.me.Rehearsal}
}

// Choice is one of a fixed list. Its key is stored, so it never changes its meaning.
type Choice struct{ Key, Label string }

func labelOf(choices []Choice, key string) string {
	for _, c := range choices {
		if c.Key == key {
			return c.Label
		}
	}
	return ""
}

func leads(sys *core.System, a core.Actor, org string, on core.Date) bool {
	return a.Speaks(org) || a.Roles.Has(core.RoleLead) && sys.OrgOn(org, on) == sys.OrgOn(a.Org, on)
}

func requireOrg(sys *core.System, org string) error {
	if sys.Orgs[org] == nil {
		return invalid("org", "Choose an organisation that is a member of this system.")
	}
	return nil
}

func requireLead(v command.View, org, action string) error {
	if err := requireOrg(v.System(), org); err != nil || leads(v.System(), v.Actor(), org, core.DateOf(v.Now())) {
		return err
	}
	return core.Errorf(core.NotAllowed, "Only a lead at this organisation or a coordinator can %s.", action)
}

func invalid(field, format string, args ...any) error {
	return core.Errorf(core.Invalid, format, args...).On(field)
}

// oneLine checks typed text and joins its lines.
func oneLine(field, what, text string) (string, error) {
	text = strings.Join(strings.Fields(text), " ")
	switch {
	case !utf8.ValidString(text), strings.ContainsFunc(text, unicode.IsControl):
		return "", invalid(field, "The %s contains characters that Settle cannot use. Enter it again.", what)
	case utf8.RuneCountInString(text) > core.MaxLine:
		return "", invalid(field, "The %s must be %d characters or fewer.", what, core.MaxLine)
	}
	return text, nil
}

func draftOf(fact core.Fact, text string) core.Draft {
	d := core.Draft{Fact: fact}
	if text != "" {
		d.Private.Text = map[core.Field]string{core.FieldDescription: text}
	}
	return d
}
