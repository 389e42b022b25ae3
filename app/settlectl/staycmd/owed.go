package staycmd

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// OwedCmd lists what a trust owes each host for a month.
type OwedCmd struct {
	Month string           `placeholder:"YYYY-MM" help:"The month to show. Default: last month."`
	Org   cli.Organisation `placeholder:"TRUST" help:"The trust to show. Default: your organisation."`
	Out   string           `placeholder:"FILE" type:"path" xor:"action" help:"Also export the list to a file. The name must end in .xlsx, .csv, .pdf or .html. Settle records the export, and shows later changes as adjustments in the next one."`
	By    string           `enum:"host,stay" default:"host" help:"Whether to list hosts or stays in a CSV file. Other formats include both."`

	AsPlanned bool `help:"With --out, include confirmed stays whose arrival nobody has recorded, and record those arrivals. A late guest counts from their landing. Any stays that are in doubt are named and left out."`

	PayAsBooked bool `help:"With --out, pay for rooms that Settle knows were empty. Otherwise, nothing is exported until you have corrected those stays."`

	Replace bool `help:"With --out, replace the month’s first list if it is not marked as paid. Only use this if finance has not paid that list. It never replaces a paid list."`

	Drafts string `placeholder:"FOLDER" type:"path" help:"With or after --out, save an email to each host in this new folder. It gives their nights and rent, and asks them to tell you if these are wrong."`

	Copy        bool      `help:"With --out, save a copy of the list that was exported. This does not change any list."`
	Months      bool      `xor:"action" help:"Show whether each month has been sent, changed or paid."`
	Paid        core.Date `xor:"action" placeholder:"DATE" year:"past" help:"Record when finance paid the month’s exported list. Hosts can see this date."`
	PaidOutside bool      `xor:"action" help:"Record that the month was paid without a list from Settle."`
	AndEarlier  bool      `help:"With --paid, also mark all earlier exported months as paid, without a date. With --paid-outside, include all earlier months that have not been exported."`
	Unpaid      bool      `xor:"action" help:"Undo --paid or --paid-outside for the month."`

	Except []string `xor:"who" sep:"none" placeholder:"HOST" help:"With --paid, leave this host unpaid. Enter a name, payee reference or ID. You can repeat this flag."`
	Host   *string  `xor:"who" placeholder:"HOST" help:"With --paid, --paid-outside or --unpaid, only change this host’s payment. For money to recover, --paid records when it was recovered."`
	Net    bool     `help:"With --paid and --host, record that finance deducted this host’s overpayment from a missed payment. This marks all those months."`
}

type amountsOut struct {
	Nights    int        `json:"nights"`
	Owed      core.Pence `json:"owed_pence"`
	FromGuest core.Pence `json:"from_guest_pence"`
	Booked    core.Pence `json:"booked_pence"`
}

type owedStayOut struct {
	Booking string `json:"booking"`
	Guest   string `json:"guest"`
	Room    string `json:"room_title"`
	amountsOut
	Disputed bool `json:"records_disagree,omitempty"`
}

type owedHostOut struct {
	Host string `json:"host"`
	amountsOut
	Stays     []owedStayOut `json:"stays"`
	Reference string        `json:"payee_reference"`
}

// Run prints it, and saves it if asked.
func (c *OwedCmd) Run(e *cli.Env) error {
	debug.SetGCPercent(200) // years of lists make too large a heap for cli.CollectLessOften
	if err := c.checkFlags(); err != nil {
		return cli.UsageError{Err: err}
	}
	today := core.DateOf(e.Time())
	day := today - core.Date(today.Time().Day())
	if c.Month != "" {
		month, err := time.Parse("2006-01", c.Month)
		if day = core.DateOf(month); err != nil || !day.Valid() {
			return cli.UsageError{Err: errors.New("--month must be a year and month, such as 2027-01")}
		}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		m, err := payment.ReadMonth(e.Ctx, s, cmp.Or(string(c.Org), me.Org), day, today)
		if err != nil {
			return err
		}
		if c.Unpaid || c.PaidOutside || !c.Paid.IsZero() {
			return c.mark(e, s, m)
		}
		if c.Months {
			return printMonths(e, m)
		}
		standing, _ := s.Delivery(e.Ctx) // advice must not get in the way of the list
		e.Warn(standing.BeforeExport())
		if c.Copy {
			return c.saveCopy(e, s, me, m)
		}
		return c.exportAndPrint(e, s, me, m)
	})
}

func (c *OwedCmd) exportAndPrint(e *cli.Env, s *sqlite.Store, me command.Me, m *payment.Month) (err error) {
	if c.Drafts != "" { // a refusal after the export would leave the user unsure whether it was recorded
		if err := savefile.CheckEmptyFolder(c.Drafts); err != nil {
			return err
		}
		if err := e.CheckPrivate(c.Drafts); err != nil {
			return err
		}
	}
	var found exportChecks
	if c.Out != "" {
		if m, found, err = c.checkAndExport(e, s, me, m); err != nil {
			return err
		}
	}
	if c.Out != "" && !m.List.Before.IsZero() && m.List.New > 0 {
		e.Say("Send this file to finance, because it has new rows. Next time, add --copy if you only want a copy.")
	}
	var emailsErr error
	if c.Drafts != "" {
		if found.Emails, emailsErr = c.saveDrafts(e, s, m); emailsErr != nil && c.Out == "" {
			return emailsErr
		}
	} else if c.Out != "" && len(m.List.Rows) > 0 {
		e.Say("To ask each host to check their nights and rent, run this again with --drafts FOLDER instead of --out.")
	}
	if c.Out == "" && m.MayBePaidOutside() {
		e.Say("If hosts have already been paid for this month, record that before you export it. Add --paid-outside, with --host for one host.")
	}
	e.Warn(append(m.Warnings(), m.ListNotes()...)...)
	if len(m.Additions) > 0 && !c.AsPlanned {
		e.Say("To include the stays that went as booked, run: %s", cli.CommandLine(payment.CheckAndExport{Org: m.Org, Month: m.Days.From}))
	}
	if err := printOwed(e, m, found); err != nil || emailsErr == nil {
		return err
	}
	e.Say("%s", thanks.AfterExport(emailsErr, "The list "+c.Out))
	e.Say("To save the emails, run: %s", cli.ShellLine("owed --org", m.Org, "--month", m.Days.From.Time().Format("2006-01"), "--drafts FOLDER"))
	return cli.ErrPartial
}

func (c *OwedCmd) checkFlags() error {
	switch {
	case c.Copy && c.Out == "":
		return errors.New("--copy needs --out FILE")
	case c.AsPlanned && (c.Out == "" || c.Copy):
		return errors.New("--as-planned needs --out FILE, and cannot be used with --copy")
	case c.PayAsBooked && (c.Out == "" || c.Copy):
		return errors.New("--pay-as-booked needs --out FILE, and cannot be used with --copy")
	case c.Replace && (c.Out == "" || c.Copy):
		return errors.New("--replace needs --out FILE, and cannot be used with --copy")
	case c.Drafts != "" && c.Out != "" && filepath.Dir(c.Out) == c.Drafts:
		return errors.New("--drafts needs a folder of its own, so choose another folder for --out")
	case c.Drafts != "" && (c.Copy || c.Months || c.Unpaid || c.PaidOutside || !c.Paid.IsZero()):
		return errors.New("--drafts cannot be used with --copy, --months, --paid, --paid-outside or --unpaid")
	case c.AndEarlier && !c.PaidOutside && c.Paid.IsZero():
		return errors.New("--and-earlier needs --paid or --paid-outside")
	case len(c.Except) > 0 && c.Paid.IsZero():
		return errors.New("--except needs --paid DATE")
	case c.Net && (c.Host == nil || c.Paid.IsZero()):
		return errors.New("--net needs --paid DATE and --host HOST")
	case c.Host != nil && (c.AndEarlier || !c.Unpaid && !c.PaidOutside && c.Paid.IsZero()):
		return errors.New("--host needs --paid DATE, --paid-outside or --unpaid, and only applies to one month")
	}
	return nil
}

func (c *OwedCmd) saveCopy(e *cli.Env, s *sqlite.Store, me command.Me, m *payment.Month) error {
	recorded, err := m.Copy()
	if err != nil {
		return err
	}
	if err := c.export(e, s, me, recorded, recorded.List); err != nil {
		return err
	}
	sum := recorded.Balances().Total()
	return e.Answer(struct {
		ListTotal core.Pence `json:"list_total_pence"`
		toPayOut
	}{sum.Owed, toPayOf(sum)}, func(p *cli.Paper) {
		p.Printf("Saved a copy of the list for %s. %s\n", m.Name(), sum.Headline())
	})
}

// export keeps the file only if both the access log and the list were recorded.
func (c *OwedCmd) export(e *cli.Env, s *sqlite.Store, me command.Me, m *payment.Month, record command.Command) error {
	write := m.Writer(report.FormatOf(c.Out), c.By == "stay", me.System, e.Time())
	if write == nil {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .xlsx, .csv, .pdf or .html")}
	}
	if err := m.List.Refusal(); err != nil {
		return err
	}
	if err := c.askAboutFirstList(e, m); err != nil {
		return err
	}
	if err := e.CheckPrivate(c.Out); err != nil {
		return err
	}
	logged := accesslog.Of(accesslog.RentOwed, m.People()).Recording(e.Ctx, s, write)
	return savefile.WriteThen(e.Ctx, s, c.Out, c.Out, logged, func(ctx context.Context) error {
		_, err := s.Do(ctx, record)
		return err
	})
}

// askAboutFirstList refuses a list that would ask finance for the same rent again, unless it is to replace the first.
func (c *OwedCmd) askAboutFirstList(e *cli.Env, m *payment.Month) error {
	if c.Copy || c.Replace || m.UnpaidList().IsZero() {
		return nil
	}
	e.Warn(m.AskedTwice())
	markPaid := cli.ShellLine("owed --org", m.Org, "--month", m.Days.From.Time().Format("2006-01"), "--paid DATE")
	return e.AskOrRefuse("Only continue if finance has not paid the first list. Do you want to replace it?",
		"Nothing has been exported. If finance has not paid the first list, add --replace and tell them not to pay it. "+
			"If you only need a copy, add --copy. If they have paid it, mark it as paid and then export again: "+markPaid)
}

type adjustmentOut struct {
	Month string `json:"month"`
	Host  string `json:"host"`
	owedStayOut
	Calculation string `json:"calculation"`
}

func adjustmentsOf(m *payment.Month) (all []adjustmentOut) {
	for _, a := range m.Adjustments() {
		stay := owedStayOut{a.Booking.String(), a.Guest, a.Room, amountsOut(a.Charge), false}
		all = append(all, adjustmentOut{a.Month.Time().Format("2006-01"), a.Host, stay, a.Calculation})
	}
	return cli.OrEmpty(all)
}

func printAdjustments(p *cli.Paper, m *payment.Month) {
	var rows [][]string
	for _, a := range m.Adjustments() {
		rows = append(rows, []string{a.Month.Time().Format("January 2006"), a.Host, a.Guest, a.Calculation, a.Owed.String()})
	}
	if rows != nil && m.List.Refusal() == nil {
		p.Printf("\n")
		cli.Table(p, "ADJUSTMENT FOR|HOST|GUEST|CALCULATION|AMOUNT", rows)
	}
}

func printOwed(e *cli.Env, m *payment.Month, found exportChecks) error {
	var checks []string
	for _, c := range m.Checks() {
		checks = append(checks, c.Text)
	}
	e.Warn(checks...)
	e.Warn(m.OtherMonths())
	var hosts []owedHostOut
	var rows [][]string
	row := func(name string, a payment.Charge) {
		rows = append(rows, []string{name, strconv.Itoa(a.Nights), a.Owed.String(), a.FromGuest.String(), a.Booked.String()})
	}
	for _, h := range m.Hosts {
		hosts = append(hosts, owedHostOut{h.Name, amountsOut(h.Charge), owedStays(h.Lines), h.Reference()})
		row(h.Name, h.Charge)
	}
	row("Total", m.Charge)
	balances := m.Balances()
	return e.Answer(struct {
		Org   string `json:"org"`
		Month string `json:"month"`
		amountsOut
		Hosts      []owedHostOut `json:"hosts"`
		Unrecorded []owedStayOut `json:"payer_not_recorded"`
		Unchecked  []owedStayOut `json:"arrival_not_recorded"`

		Adjustments []adjustmentOut `json:"adjustments"`
		ListTotal   core.Pence      `json:"list_total_pence"`
		Checks      []string        `json:"check_before_paying,omitempty"`
		Incomplete  bool            `json:"may_be_incomplete,omitempty"`

		toPayOut
		Payees []payeeOut `json:"payees"`

		LeftOut core.Pence `json:"not_recorded_pence"`
		exportChecks
	}{
		m.Org, m.Days.From.Time().Format("2006-01"), amountsOut(m.Charge), cli.OrEmpty(hosts), owedStays(m.Unrecorded), owedStays(m.Unchecked()),
		adjustmentsOf(m), m.List.Total(), checks, m.List.Refusal() != nil, toPayOf(balances.Total()), payeesOf(balances),
		payment.TotalAdded(m.Additions), found,
	}, func(p *cli.Paper) {
		p.Printf("%s, %s\n", cli.OneLine(m.Trust), m.Name())
		if len(balances) > 0 && m.List.Refusal() == nil {
			printToPay(p, balances)
		}
		cli.Table(p, "HOST|NIGHTS|OWED|TO COLLECT FROM GUESTS|BOOKED, NOT OWED YET", rows)
		printAdjustments(p, m)
		for _, l := range m.Unrecorded {
			p.Printf("To record who is paying for %s, run: settlectl book pays %s\n", cli.OneLine(l.Guest), cli.ShortID(l.Booking))
		}
		for _, l := range m.Unchecked() {
			p.Printf("To record when %s arrived, run: settlectl book arrived %s --on DATE\n", cli.OneLine(l.Guest), cli.ShortID(l.Booking))
		}
	})
}

func owedStays(lines []payment.Line) (all []owedStayOut) {
	for _, l := range lines {
		all = append(all, owedStayOut{l.Booking.String(), l.Guest, l.Room, amountsOut(l.Charge), l.Disputed})
	}
	return cli.OrEmpty(all)
}
