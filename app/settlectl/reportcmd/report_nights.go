package reportcmd

import (
	"io"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// NightsCmd reports nights provided.
type NightsCmd struct{ reportFlags }

// Run reports them.
func (c *NightsCmd) Run(e *cli.Env) error {
	return c.withHelp(e, func(s *sqlite.Store, help report.Help) (err error) {
		l, f := help.Scope, c.filter()
		if l.Rows, err = s.Nights(e.Ctx, f); err != nil {
			return err
		}
		whole := l.Rows
		if f.By != 0 {
			f.By = 0
			if whole, err = s.Nights(e.Ctx, f); err != nil {
				return err
			}
		}
		if len(whole) > 0 {
			l.Whole = whole[0]
		}
		if c.Format != "csv" && l.MayShowSupply() {
			if l.Supply, err = s.Nights(e.Ctx, nights.Filter{From: f.From, To: f.To, By: nights.BySupply}); err != nil {
				return err
			}
		}
		unrecorded, err := s.UnrecordedNights(e.Ctx, f)
		if err != nil {
			return err
		}
		l.Caveats, l.UnrecordedByMonth = unrecorded.Caveats, unrecorded.ByMonth
		if l.Internal {
			if l.Hotels, err = s.HotelNights(e.Ctx, f); err != nil {
				return err
			}
		}
		if hotels := l.Hotels.Words(); hotels != "" && c.Format == "csv" {
			e.Say("%s", hotels)
		}
		if late := l.Late(); late != "" && c.Format == "csv" { // which holds the table alone
			e.Say("%s", late)
		}
		if notes := l.SavingNotes(); len(notes) > 0 && c.Format == "csv" {
			e.Say("%s", strings.Join(notes, " "))
		}
		err = c.deliver(e, func(w io.Writer) error { return c.write(w, l, help, unrecorded) })
		if err != nil || c.Format == "json" && c.Out == "" {
			return err
		}
		if l.Withheld() {
			c.pointToInternal(e, l.WhyWithheld())
		}
		if l.Caveats.Unrecorded.Nights > 0 {
			e.Say("To list and record the confirmed stays that are not counted, run %s.", cli.ShellLine("arrived"))
		}
		if l.Internal {
			e.Warn(unrecorded.Whose(l.Org))
		}
		if l.Caveats.Unfinished > 0 {
			e.Say("To list and record the departures that are missing, run %s.", cli.ShellLine("left"))
		}
		return nil
	})
}

func (c *NightsCmd) write(w io.Writer, l report.Ledger, help report.Help, unrecorded probable.Nights) error {
	switch c.Format {
	case "json":
		return writeNights(w, l, help, unrecorded)
	case "csv", "table": // scripts expect one table
		return c.writeReport(w, report.Nights(l))
	}
	return c.writeReport(w, help.AddTo(report.Nights(l)))
}

// nightsOut is the report in JSON. A figure that is withheld is null.
type nightsOut struct {
	Rows       []nightsRowOut `json:"rows"`
	Total      *int64         `json:"total_nights"`
	Planned    *int64         `json:"total_planned"`
	Saving     *int64         `json:"total_saving_pence"`
	Suppressed int            `json:"suppressed"`
	Internal   bool           `json:"internal"`
	Later      *int           `json:"noted_later"`
	Unrecorded *int64         `json:"unrecorded_nights"`
	Help       helpGivenOut   `json:"help"`

	SavingNotes []string `json:"saving_notes"`
	Uncapped    *int     `json:"uncapped_nights"`

	// Only in an internal report.
	UnrecordedByMonth map[string]int `json:"unrecorded_by_month,omitzero"`
	UnrecordedByOrg   map[string]int `json:"unrecorded_by_guest_org,omitzero"`
	*hotelsOut

	InStaffHomes *int64 `json:"staff_home_nights"`
}

type hotelsOut struct {
	Nights     int   `json:"hotel_nights"`
	Cost       int64 `json:"hotel_cost_pence"`
	Unpriced   int   `json:"hotel_nights_without_price"`
	Unreadable int   `json:"other_stays_unreadable"`
	NoKind     int   `json:"other_stays_without_kind"`
}

type nightsRowOut struct {
	Month    string `json:"month,omitempty"`
	HostOrg  string `json:"host_org,omitempty"`
	GuestOrg string `json:"guest_org,omitempty"`
	Area     string `json:"area,omitempty"`
	Group    string `json:"staff_group,omitempty"`
	Supply   string `json:"supply,omitempty"`
	Nights   *int64 `json:"nights"`
	Planned  *int64 `json:"planned"`
	People   *int64 `json:"people"`
	Rent     *int64 `json:"rent_pence"`
	Saving   *int64 `json:"saving_pence"`
}

func writeNights(w io.Writer, l report.Ledger, help report.Help, unrecorded probable.Nights) error {
	rows, total, suppressed := l.Published()
	out := nightsOut{
		Rows: []nightsRowOut{}, Total: number(total.Nights), Planned: number(total.Planned), Saving: number(total.Saving), Suppressed: suppressed,
		Internal: l.Internal, Help: helpGivenOf(help), Unrecorded: number(l.Caveats.UnrecordedNights(l.Internal)),
	}
	if l.Internal || l.Whole.NotedLater == 0 {
		out.Later = &l.Whole.NotedLater
	}
	out.SavingNotes, out.InStaffHomes = cli.OrEmpty(l.SavingNotes()), number(l.NightsIn(core.SupplyHome.String()))
	if l.Internal {
		out.Uncapped = &l.Whole.Uncapped
		out.hotelsOut = &hotelsOut{l.Hotels.Nights, int64(l.Hotels.Cost), l.Hotels.Unpriced, l.Hotels.Unreadable, l.Hotels.NoKind}
		out.UnrecordedByMonth, out.UnrecordedByOrg = map[string]int{}, unrecorded.ByTrust
		for first, nights := range unrecorded.ByMonth {
			out.UnrecordedByMonth[first.Time().Format("2006-01")] = nights
		}
	}
	for _, r := range rows {
		o := nightsRowOut{
			HostOrg: r.HostOrg, GuestOrg: r.GuestOrg, Area: r.Area, Group: r.Group, Nights: number(r.Published.Nights), Planned: number(r.Published.Planned),
			People: number(r.Published.People), Rent: number(r.Published.Rent), Saving: number(r.Published.Saving), Supply: r.Supply,
		}
		if l.By&nights.ByMonth != 0 {
			o.Month = r.Month.Time().Format("2006-01")
		}
		out.Rows = append(out.Rows, o)
	}
	return (&cli.Env{Out: w, JSON: true}).Answer(out, nil)
}

// number returns the figure of a cell; nil if it is withheld.
func number(c report.Cell) *int64 {
	n, ok := c.Number()
	if !ok {
		return nil
	}
	return &n
}
