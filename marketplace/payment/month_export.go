package payment

import (
	"io"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// Name returns the month as "January 2027".
func (m *Month) Name() string { return monthName(m.Days.From) }

// Unchecked returns the stays that would add to the total if somebody recorded the guest's arrival.
func (m *Month) Unchecked() (all []Line) {
	for _, h := range m.Hosts {
		all = append(all, slices.DeleteFunc(slices.Clone(h.Lines), func(l Line) bool { return !l.ArrivalUnchecked })...)
	}
	return all
}

const (
	residenceWarning = "A university or trust room is shown under the organisation that listed it. Check who should receive that rent."
	practiceNote     = "This list is from a practice system. Do not pay it."
)

func disputeWarning(h Host) string {
	return "The records of a stay with " + h.Name + " disagree. Before you pay, the guest’s lead needs to check the dates on their Home page."
}

func (m *Month) copyNote() string {
	return "This is a copy of the list from " + m.List.Before.Long() + ", with the payments recorded so far. Only pay each amount once."
}

// UnpaidList returns the date of an earlier list that asks for some of the same money, and is not marked as paid. It is
// zero if there is none. Finance may have paid that list, so the month is only exported if the user chooses to replace it.
func (m *Month) UnpaidList() (on core.Date) {
	for _, r := range m.List.history() {
		isRepeated := r.sent != nil && (!m.isCopy || !r.sent.counts)
		isUnmarked := r.paid == nil && r.marked == nil && r.own == nil
		if isRepeated && isUnmarked {
			on = r.sent.on
		}
	}
	return on
}

// AskedTwice says why a month with an [Month.UnpaidList] cannot simply be exported.
func (m *Month) AskedTwice() string {
	return "A list for " + m.Name() + " was exported on " + m.UnpaidList().Long() + ", and is not marked as paid. " +
		"A second list would ask for the same rent again."
}

func (m *Month) replacementNote() string {
	earlier := m.UnpaidList()
	if earlier.IsZero() {
		return ""
	}
	return "This list replaces the one from " + earlier.Long() + ", which is not marked as paid. Only pay this list."
}

func recoveryNote(host string, debt core.Pence) string {
	return "Recover " + debt.String() + " from " + host + ", unless you already have. Then tell the recruitment lead."
}

// Warnings says why the total may be wrong.
func (m *Month) Warnings() (all []string) {
	if m.List.incomplete {
		all = append(all, incompleteList)
	}
	if n := len(m.Unrecorded); n > 0 {
		all = append(all, plural.Count(n, "stay is", "stays are")+" not included because nobody has recorded who pays the rent.")
	}
	if m.imported > 0 {
		all = append(all, "This list leaves out "+plural.Of(m.imported, "stay")+" that had already finished when imported. "+
			"Check your own records for any unpaid rent.")
	}
	if words := m.uncheckedWarning(); words != "" {
		all = append(all, words)
	}
	if m.Progress().Twice {
		all = append(all, "This month was exported on 2 computers. "+m.Progress().TwiceAdvice())
	}
	if m.residence {
		all = append(all, residenceWarning)
	}
	for _, h := range m.Hosts {
		if slices.ContainsFunc(h.Lines, func(l Line) bool { return l.Disputed }) {
			all = append(all, disputeWarning(h))
		}
	}
	return all
}

// Adjustment is a row of the list that corrects or completes an earlier list.
type Adjustment struct {
	Charge
	Booking           core.ID
	Host, Guest, Room string
	Month             core.Date
	Calculation       string
}

// Adjustments returns those in the month's list.
func (m *Month) Adjustments() (all []Adjustment) {
	for _, r := range m.tableRows() {
		if r.Adjusts {
			all = append(all, Adjustment{
				r.charge(), r.Booking, r.host.Name, r.guest, r.room, monthOf(r.From).From,
				nights.RentCalculation("", r.Nights, r.Week, r.Owed),
			})
		}
	}
	return all
}

// ListNotes says how the month's list relates to other lists, so that nothing is paid twice.
func (m *Month) ListNotes() (all []string) {
	if m.List.incomplete { // its amounts must not be paid
		return nil
	}
	if m.isCopy {
		return []string{m.copyNote()}
	}
	if m.List.New == 0 && m.Progress().Unmarked {
		all = append(all, "This month was exported on "+m.List.Before.Long()+". The exported list still has the same rows, so they "+
			"must only be paid once.")
	} else if note := m.replacementNote(); note != "" {
		all = append(all, note)
	}
	own := slices.DeleteFunc(slices.Clone(m.List.Rows), func(r core.RentRow) bool { return r.From < m.Days.From })
	if later := m.Owed - total(own).Owed - m.List.leftOut; later != 0 && !m.List.Before.IsZero() {
		note := "The exported list comes to " + m.List.Total().String() + ", but the nights in " + m.Name() + " now cost " + m.Owed.String() +
			". A later month’s list has already adjusted " + m.Name() + " by " + later.String() + ", so that change is not exported again."
		if earlier := m.List.Total() - total(own).Owed; earlier != 0 {
			note += " The exported list also adjusts earlier months by " + earlier.String() + "."
		}
		all = append(all, note)
	}
	return all
}

// Rooms names the host's rooms, each once.
func (h Host) Rooms() string {
	var all []string
	for _, l := range h.Lines {
		if !slices.Contains(all, l.Room) {
			all = append(all, l.Room)
		}
	}
	return strings.Join(all, "; ")
}

// Writer returns what writes the month as xlsx, pdf, html or csv; nil for any other format. A CSV file has one table and
// no total, so that a finance system can import it: rows by host, or else by stay. Once the file is
// written, [Month.List] must be done as a command, or the next list will not show what has changed.
func (m *Month) Writer(format string, byStay bool, system string, made time.Time) func(io.Writer) error {
	return m.writer(format, byStay, system, made, report.WriteXLSX)
}

// ClerksWriter is [Month.Writer], except that a workbook opens at To pay. Scripts may read whichever sheet is open.
func (m *Month) ClerksWriter(format string, byStay bool, system string, made time.Time) func(io.Writer) error {
	return m.writer(format, byStay, system, made, func(w io.Writer, r report.Report) error {
		return report.WriteXLSXOpenAt(w, r, r.Sections[len(r.Sections)-1].Heading)
	})
}

func (m *Month) writer(
	format string, byStay bool, system string, made time.Time, workbook func(io.Writer, report.Report) error,
) func(io.Writer) error {
	r := report.Report{
		Title: "Rent owed to hosts", Subtitle: m.Trust + ", " + m.Name(), Made: made,
		Sections: []report.Section{{Heading: "By host", Table: m.hostTable()}, {Heading: "By stay", Table: m.stayTable()}},
		Notes: []string{
			"Only pay the amounts under “To pay”. They allow for adjustments, and for payments that are recorded in Settle.",
			"“Owed” is the rent for nights that guests have already stayed. It includes any rent that guests pay through the trust.",
			"“Booked” is the rent for future nights, and for stays where the guest’s arrival has not been recorded. " +
				"It is not included in “Owed”.",
			"To check a row, multiply its nights by the weekly rent, divide by 7 and round to the nearest penny. " +
				"Then add any rounding, which makes the rows of a stay add up to its total rent.",
			"Settle does not make payments. This file includes people’s names, so only share it with your finance team.",
		},
	}
	if name := m.preparedBy().Name; name != "" {
		r.Subtitle += ". Prepared by " + name
	}
	r = r.MadeBy(command.Me{System: system, Rehearsal: m.audit.practice})
	if m.isCopy {
		r.Title += " (copy)"
	}
	toPay := m.toPaySection()
	write := map[string]func(io.Writer, report.Report) error{"xlsx": workbook, "pdf": report.WritePDF, "html": report.WriteHTML}[format]
	if format == "pdf" {
		fitToPage(r.Sections[1].Table)
	}
	if format == "html" {
		keepOnlyReference(r.Sections[1].Table)
	}
	if format == "pdf" || format == "html" {
		keepOnlyReference(r.Sections[0].Table)
		if first := m.beforePaying(); len(first) > 0 {
			r.Sections = slices.Insert(r.Sections, 0, report.Section{Heading: "Check before paying", Paragraphs: first})
		}
		keepColumns(toPay.Table, len(toPay.Table.Columns)-1) // the checks follow it
		r.Sections = slices.Insert(r.Sections, 0, toPay)
	} else { // a workbook's sheets keep their order
		r.Sections = append(r.Sections, toPay)
		r.Notes = append(m.beforePaying(), r.Notes...)
	}
	if format == "csv" {
		if byStay {
			r.Sections = r.Sections[1:]
		}
		r.Sections, r.Sections[0].Table.Total = r.Sections[:1], nil
		write = func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{BOM: true}) }
	}
	if write == nil {
		return nil
	}
	return func(w io.Writer) error { return write(w, r) }
}

// beforePaying returns what finance should read first.
func (m *Month) beforePaying() (all []string) {
	if m.audit.practice {
		all = append(all, practiceNote)
	}
	all = append(all, m.ListNotes()...)
	if note := m.replacementNote(); note != "" {
		all = appendNew(all, note)
	}
	for _, b := range m.Balances() {
		if b.ToRecover > 0 {
			all = append(all, recoveryNote(b.Name, b.ToRecover))
		}
	}
	for _, c := range m.Checks() {
		all = append(all, c.Text)
	}
	return slices.Concat(all, m.asBookedNotes(m.tableRows()), m.Warnings())
}

// People counts the hosts in a month's list, and one guest for each stay.
func (m *Month) People() int {
	hosts, stays := map[Payee]bool{}, map[core.ID]bool{}
	for _, r := range m.tableRows() {
		hosts[r.host.key], stays[r.Booking] = true, true
	}
	return len(hosts) + len(stays) + len(m.Unrecorded)
}
