package guestcmd

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

// SignupCmd is the start page's "Offer a room or help".
type SignupCmd struct {
	Postcode string           `help:"Your home postcode, or its first part. On its own, this shows what a room could earn."`
	Name     string           `help:"Your full name."`
	Email    string           `placeholder:"ADDRESS" help:"Your work email address."`
	Phone    string           `placeholder:"TEXT" help:"Your mobile number."`
	Org      string           `placeholder:"TRUST" help:"The name or ODS code of your trust."`
	Kind     []core.OfferKind `placeholder:"KIND" help:"The types of help that you offer, separated by commas: ${kinds}."`
	Rent     core.Pence       `placeholder:"AMOUNT" help:"Offer a room at this weekly rent, such as £115 (or 11500 in pence)."`
	Address  string           `help:"The address of the room."`
	From     core.Date        `placeholder:"DATE" help:"The first night that the room is available."`
	Until    core.Date        `placeholder:"DATE" help:"The date by which a guest must leave."`
	Bills    bool             `help:"Confirm that the rent includes bills."`
	cli.HouseholdFlags
}

// Run prints the estimate or the email. It opens no data folder.
func (c *SignupCmd) Run(e *cli.Env) error {
	ref, err := assets.Builtin()
	if err != nil {
		return err
	}
	today, scheme := core.DateOf(e.Time()), setup.Scheme()
	if scheme.Form != "" {
		e.Say("Your trust has its own sign-up form: %s", cli.OneLine(scheme.Form))
	}
	estimate, unknown := signup.EstimateFor(ref, c.Postcode, today)
	offer := signup.Offer{
		Name: c.Name, Email: c.Email, Phone: c.Phone, Trust: ref.OrganisationName(strings.ToUpper(c.Org)), Help: c.Kind, Postcode: c.Postcode,
		Room: c.Rent > 0 || c.Address != "" || c.From+c.Until != 0, Address: c.Address, Week: c.Rent, From: c.From, Until: c.Until,
		Bills: c.Bills, Adults: int(c.Adults), Children: int(c.Children),
	}
	if _, isCode := ref.Organisation(strings.ToUpper(c.Org)); !isCode {
		offer.Trust = c.Org
	}
	if c.Name+c.Email == "" && !offer.Room && len(c.Kind) == 0 {
		if unknown != nil {
			return unknown
		}
		return printEstimate(e, estimate, today)
	}
	if problems := offer.Problems(ref, today); len(problems) > 0 {
		var said []string
		for _, field := range slices.Sorted(maps.Keys(problems)) {
			said = append(said, "--"+cmp.Or(map[string]string{"trust": "org", "help": "kind"}[field], field)+": "+problems[field])
		}
		return core.Errorf(core.Invalid, "%s", strings.Join(said, " "))
	}
	if warning := estimate.WarningFor(offer); warning != "" {
		e.Say("%s", warning)
	}
	e.Say("%s Settle does not send or save your offer.\n\n%s\n\n%s\n", cli.OneLine(scheme.Recipient()), signup.NextSteps, signup.Privacy)
	email := offer.EmailTo(scheme, e.Time())
	return e.Answer(struct {
		To      string `json:"to"`
		Subject string `json:"subject"`
		Body    string `json:"body"`
		Mailto  string `json:"mailto"`
	}{email.To, email.Subject, email.Body, email.Link().String()}, func(p *cli.Paper) { p.Printf("%s", email.Body) })
}

func printEstimate(e *cli.Env, estimate signup.Estimate, today core.Date) error {
	return e.Answer(struct {
		Area  string `json:"area"`
		Week  int64  `json:"estimated_week_pence"`
		Basis string `json:"basis"`
		Doubt string `json:"doubt,omitempty"`
	}{estimate.Area, int64(estimate.Week), estimate.Basis(), estimate.Doubt}, func(p *cli.Paper) {
		involves, needs := signup.Hosting(today)
		p.Printf("%s.\n%s\n%s\n%s\n\n%s\n\nWhat you need before your first guest:\n- %s\n", estimate.Headline(), estimate.Caution(), estimate.Meaning(),
			strings.TrimSpace(estimate.Basis()+" "+estimate.Doubt), involves, strings.Join(needs, "\n- "))
	})
}
