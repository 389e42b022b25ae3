package staycmd

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// termsFlags change payment terms. What is not given stays as it is.
type termsFlags struct {
	Nights *int   `placeholder:"N" help:"The number of nights the trust pays for. The guest pays for the rest."`
	To     string `enum:",host,trust" default:"" placeholder:"host|trust" help:"Whether the guest pays the host or the trust. If the guest pays the trust, the trust passes the rent on to the host."`
	When   string `enum:",weekly,monthly,month-end,unset" default:"" placeholder:"WHEN" help:"When the guest pays: weekly (in advance), monthly (in advance) or month-end. Use “unset” to clear this setting."`
}

// apply returns the changed terms, and whether any flag was given.
func (f termsFlags) apply(t core.PaymentTerms, payer string, until core.Date) (_ core.PaymentTerms, given bool, err error) {
	limited := f.Nights != nil || !until.IsZero()
	switch {
	case f.Nights != nil && (*f.Nights < 1 || !until.IsZero()):
		return t, false, cli.UsageError{Err: errors.New("--nights must be 1 or more, and cannot be used with --until")}
	case limited && payer != "" && payer != "trust":
		return t, false, cli.UsageError{Err: errors.New("you can only use --nights and --until when the trust is paying (--payer trust)")}
	case limited:
		t.Payer, t.Nights, t.Until = core.PayerTrust, *cmp.Or(f.Nights, new(0)), until
	case payer == "guest" || payer == "trust":
		t.Payer, t.Nights, t.Until = core.Payer(slices.Index(guests.PayerCodes, payer)), 0, 0
	case payer != "":
		t = core.PaymentTerms{}
	}
	if f.To != "" {
		t.ViaTrust = f.To == "trust"
	}
	if f.When != "" {
		t.When = payment.FrequencyOf(f.When)
	}
	return t, limited || payer != "" || f != termsFlags{}, nil
}

type termsOut struct {
	Payer  string `json:"payer"`
	Nights int    `json:"nights,omitempty"`
	Until  string `json:"until,omitempty"`
	To     string `json:"guest_pays_to"`
	When   string `json:"when"`
}

func termsOf(t core.PaymentTerms) termsOut {
	out := termsOut{guests.PayerCodes[t.Payer], t.Nights, t.Until.String(), "host", payment.Frequencies[t.When].Code}
	if t.ViaTrust {
		out.To = "trust"
	}
	return out
}

// PaysCmd shows or sets a trust's default.
type PaysCmd struct {
	Org   cli.Organisation `placeholder:"TRUST" help:"The trust whose payment settings you want to see or change. Default: your organisation."`
	Payer string           `enum:",guest,trust,unset" default:"" placeholder:"guest|trust|unset" help:"Who pays the rent. If you choose “trust”, the trust pays for every night unless you use --nights."`
	termsFlags
	From core.Date `placeholder:"DATE" help:"Apply these settings to people whose first night is on or after this date. Default: today, or all dates if this is the trust’s first answer."`
}

// Run sets the default if a flag asks for that, and lists the defaults.
func (c *PaysCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		org := cmp.Or(string(c.Org), me.Org)
		facts, err := s.PaymentFacts(e.Ctx, org)
		if err != nil {
			return err
		}
		from := cmp.Or(c.From, core.DateOf(e.Time()))
		unchanged := payment.DefaultOn(facts, from).Terms
		if all := payment.Defaults(facts); len(all) > 0 && from < all[0].From { // or moving it earlier would remove it
			unchanged = all[0].Terms
		}
		terms, given, err := c.apply(unchanged, c.Payer, 0)
		if err != nil {
			return err
		}
		if given || !c.From.IsZero() {
			if _, err = e.Do(s, payment.SetDefault{Org: org, From: c.From, Terms: terms}); err != nil {
				return err
			}
			for _, date := range payment.ReplacedDefaults(facts, from) {
				e.Say("This replaces the default from %s. If you still need that default, enter it again.", date.Long())
			}
			if facts, err = s.PaymentFacts(e.Ctx, org); err != nil {
				return err
			}
		}
		return printDefaults(e, facts)
	})
}

func printDefaults(e *cli.Env, facts bookings.PaymentFacts) error {
	type defaultOut struct {
		From core.Date `json:"from"`
		termsOut
	}
	var all []defaultOut
	var sentences []string
	for _, d := range payment.Defaults(facts) {
		all, sentences = append(all, defaultOut{d.From, termsOf(d.Terms)}), append(sentences, payment.DescribeDefault(d))
	}
	return e.Answer(struct {
		Org      string       `json:"org"`
		Defaults []defaultOut `json:"defaults"`
	}{facts.Org, cli.OrEmpty(all)}, func(p *cli.Paper) {
		p.Printf("%s\n", cmp.Or(strings.Join(sentences, "\n"), "You have not set who normally pays the rent. "+
			"To set this, run a command like:\n    settlectl pays --nights 28 --when weekly"))
	})
}

// bookPaysCmd shows or sets who pays for one stay.
type bookPaysCmd struct {
	bookingArg
	stayTermsFlags
}

// stayTermsFlags change who pays for one stay.
type stayTermsFlags struct {
	Payer string `enum:",guest,trust,default" default:"" placeholder:"guest|trust|default" help:"Who pays the rent. If you choose “trust”, the trust pays for every night unless you use --nights or --until."`
	termsFlags
	Until   core.Date   `placeholder:"DATE" help:"The last night that the trust pays for."`
	Deposit *core.Pence `placeholder:"AMOUNT" help:"The deposit that the host has asked for, such as £100 (or 10000 in pence). Use 0 to remove it."`
}

// change returns nil if no flag was given.
func (f stayTermsFlags) change(stay payment.Stay) (command.Command, error) {
	terms, given, err := f.apply(stay.Terms, f.Payer, f.Until)
	if err != nil || !given && f.Deposit == nil {
		return nil, err
	}
	return payment.Set{Booking: stay.Booking, Terms: terms, Deposit: *cmp.Or(f.Deposit, &stay.Deposit), DepositOnly: !given}, nil
}

// Run changes what the flags say, and shows the result.
func (c *bookPaysCmd) Run(e *cli.Env) error {
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		b, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		stay, err := payment.ReadStay(e.Ctx, s, &b)
		if err != nil {
			return err
		}
		change, err := c.change(stay)
		if err != nil {
			return err
		}
		if change != nil {
			if _, err = e.Do(s, change); err != nil {
				return err
			}
			if stay, err = payment.ReadStay(e.Ctx, s, &b); err != nil {
				return err
			}
		}
		rent, err := payment.ReadAmounts(e.Ctx, s, &b.BookingRow)
		if err != nil {
			return err
		}
		return printWhoPays(e, stay, rent)
	})
}

func printWhoPays(e *cli.Env, stay payment.Stay, rent payment.Amounts) error {
	trust, guest := stay.Parts()
	return e.Answer(struct {
		Booking string `json:"booking"`
		termsOut
		Default  bool       `json:"follows_default"`
		Trust    core.Pence `json:"trust_pence"`
		Guest    core.Pence `json:"guest_pence"`
		Deposit  core.Pence `json:"deposit_pence"`
		Payments []string   `json:"payments,omitempty"`
	}{stay.Booking.String(), termsOf(stay.Terms), !stay.Own, trust.Rent, guest.Rent, stay.Deposit, rent.Lines()}, func(p *cli.Paper) {
		for _, text := range append(stay.Summary(), rent.Lines()...) {
			p.Printf("%s\n", cli.OneLine(text))
		}
	})
}

// remindOfDeposit follows a command that has ended a booking.
func remindOfDeposit(e *cli.Env, s *sqlite.Store, id core.ID, done command.Command) error {
	switch done.(type) {
	case bookings.MarkLeft, bookings.MoveBooking, bookings.CancelBooking, bookings.MarkNoShow:
	default:
		return nil
	}
	pay, err := s.WhoPays(e.Ctx, id)
	if err != nil || pay.Deposit == 0 {
		return err
	}
	b, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	if words := pay.DepositOnEnding(&b); words != "" {
		e.Say("%s", words)
	}
	return nil
}
