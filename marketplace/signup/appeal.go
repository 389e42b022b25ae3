package signup

import (
	"context"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/safety"
)

// AppealSource has the scheme's details.
type AppealSource interface {
	PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error)
	Words(ctx context.Context, org string) (command.Words, error)
	WithView(ctx context.Context, f func(command.View) error) error
}

// Appeal asks one trust's staff for rooms and help, as a poster, web page or email. It only says what the scheme has
// set. Its links open blank offers, such as [BlankRoom].
type Appeal struct {
	Mailbox string // where offers go; empty if the trust has not entered one
	Area    string // whose cap is shown; at first, that of the trust's headquarters
	Phone   string // optional. A lead's saved number is private, so it is never filled in

	me     command.Me
	trust  string // as imports recognise it
	today  core.Date
	cap    core.Cap
	checks safety.Checks
	terms  core.PaymentTerms

	whenPaid string
}

// ReadAppeal returns the appeal of the user's own trust.
func ReadAppeal(ctx context.Context, from AppealSource, ref *assets.Reference, me command.Me) (Appeal, error) {
	a := Appeal{me: me, trust: ref.OrganisationName(me.Org)}
	if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return a, core.Errorf(core.NotAllowed, "Only a lead or a coordinator can make an appeal to staff.")
	}
	if err := from.WithView(ctx, a.readRules); err != nil {
		return a, err
	}
	words, err := from.Words(ctx, me.Org)
	if err != nil {
		return a, err
	}
	a.Mailbox = Mailbox(words, me.Org)
	org, _ := ref.Organisation(me.Org)
	if guess, ok := ref.MappedArea(org.Postcode); ok && slices.Contains(a.Areas(), guess.Area) {
		a.Area = guess.Area
	}
	pays, err := from.PaymentFacts(ctx, me.Org)
	a.whenPaid = payment.WhenPaid(pays)
	if current := payment.DefaultOn(pays, a.today).Terms; current == payment.LatestDefault(pays).Terms {
		a.terms = current // terms that are about to change would be wrong for some of the guests
	}
	return a, err
}

func (a *Appeal) readRules(v command.View) error {
	a.today = core.DateOf(v.Now())
	inForce, ok := v.System().CapOn(a.today)
	if !ok {
		return core.Errorf(core.Refused, "The appeal needs a rent cap. Ask your coordinator to set one.")
	}
	policy, err := safety.PolicyOf(v)
	a.cap, a.checks = *inForce, policy.Host
	return err
}

// Areas returns the rental areas that have a cap.
func (a Appeal) Areas() []string { return slices.Sorted(maps.Keys(a.cap.Areas)) }

// Advice says what the appeal has to leave out. It may be empty.
func (a Appeal) Advice() string {
	if a.terms.Payer != core.PayerUnset {
		return ""
	}
	return "The appeal does not say who pays the rent, because this is not set or is about to change. You can check it under Scheme details."
}

var phoneNumber = regexp.MustCompile(`^\+?([ ()-]{0,2}\d){10,15}$`)

// Writer returns what writes the appeal in the format of a file's name. A refusal names the field to correct.
func (a Appeal) Writer(path string) (func(io.Writer) error, error) {
	formats := map[string]func(*appealContent, io.Writer) error{".pdf": writePoster, ".html": writeAppealPage, ".eml": writeAppealEmail}
	write := formats[strings.ToLower(filepath.Ext(path))]
	area, capped := region.AreaNamed(a.Areas(), a.Area)
	switch {
	case write == nil:
		return nil, core.Errorf(core.Invalid, "End the file’s name with .pdf for a poster, .html for a web page or .eml for an email.")
	case a.Mailbox == "":
		return nil, core.Errorf(core.Refused, "Enter your team’s mailbox first, so that staff can send you their offers.").On("mailbox")
	case a.Area == "":
		return nil, core.Errorf(core.Invalid, "Choose the rental area where most of your staff live.").On("area")
	case !capped:
		return nil, region.UnknownArea(a.Areas(), a.Area)
	case a.Phone != "" && !phoneNumber.MatchString(written.WithoutMistyped(a.Phone)):
		return nil, core.Errorf(core.Invalid, "Enter a phone number, like 07700 900123.").On("phone")
	}
	a.Area = area
	c, err := a.content()
	return func(w io.Writer) error { return write(c, w) }, err
}
