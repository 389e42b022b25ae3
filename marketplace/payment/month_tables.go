package payment

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// tableRow is a row of the list, or nights that are booked and not owed yet.
type tableRow struct {
	sentRow
	names
	booked bool
	parts  string // of each sharer
}

func (m *Month) tableRow(r sentRow, booked bool) tableRow {
	who := m.names[r.Booking]
	who.host = m.payee(r)
	guests, parts := who.sharers.divide(r.RentRow)
	who.guest = cmp.Or(guests, who.guest)
	return tableRow{r, who, booked, parts}
}

func (r tableRow) charge() Charge {
	if r.booked {
		return Charge{Booked: r.Owed}
	}
	return total([]core.RentRow{r.RentRow})
}

func (r tableRow) label() string {
	switch {
	case r.booked:
		return "Booked"
	case r.Adjusts:
		return "Adjustment for " + monthName(r.From)
	}
	return "Rent"
}

// tableRows returns the rows by host, with each host's adjustments last.
func (m *Month) tableRows() (rows []tableRow) {
	listed, _ := m.balanced()
	for _, r := range listed {
		rows = append(rows, m.tableRow(r, false))
	}
	for _, r := range m.booked {
		rows = append(rows, m.tableRow(sentRow{RentRow: r}, true))
	}
	adjusted := func(r tableRow) core.Date {
		if r.Adjusts {
			return monthOf(r.From).From
		}
		return 0
	}
	slices.SortStableFunc(rows, func(a, b tableRow) int {
		return cmp.Or(cmp.Compare(a.host.Name, b.host.Name), slices.Compare(a.host.key.ID[:], b.host.key.ID[:]),
			cmp.Compare(a.host.key.Org, b.host.key.Org), cmp.Compare(adjusted(a), adjusted(b)))
	})
	return rows
}

// hostTable joins a host's rows of one type that were first exported together.
func (m *Month) hostTable() *report.Table {
	t := m.newTable([]string{"Host", "Host’s organisation", "Rooms"}, report.Column{Title: "Calculation"})
	notes := m.addFinanceColumns(t)
	const nightsColumn = 3
	totalNights := 0
	for rows := m.tableRows(); len(rows) > 0; {
		first := rows[0]
		var joined []tableRow
		var slept []core.RentRow
		var owed, booked string
		host := first.host
		for ; len(rows) > 0 && rows[0].host.key == host.key; rows = rows[1:] {
			r := rows[0]
			if r.booked {
				booked = nights.RentCalculation(booked, r.Nights, r.Week, r.Owed)
			} else if r.label() == first.label() && r.Exported == first.Exported {
				owed = nights.RentCalculation(owed, r.Nights, r.Week, r.Owed)
				slept = append(slept, r.RentRow)
			} else {
				break
			}
			joined = append(joined, r)
			host.add(r.charge())
			host.Lines = append(host.Lines, Line{Room: r.room})
		}
		if owed != "" && booked != "" {
			owed += ". Booked: "
		}
		host.Nights = roomNights(slept)
		totalNights += host.Nights
		cells := host.cells(report.Text(host.Name), report.Text(host.Org), report.Text(host.Rooms()))
		cells = append(cells, report.Text(owed+booked), report.Text(first.label()), dateCell(first.Exported))
		t.Rows = append(t.Rows, append(cells, m.financeCells(notes, joined...)...))
	}
	t.Total[nightsColumn] = report.Int(int64(totalNights))
	return t
}

func (m *Month) stayTable() *report.Table {
	t := m.newTable([]string{"Host", "Room", "Guest", "Booking", "First night", "Last night", "Weekly rent"},
		report.Column{Title: "Booked nights", Align: report.AlignRight}, report.Column{Title: "Rounding", Align: report.AlignRight, Unit: "£"})
	addColumns(t, "Each sharer’s part")
	notes := m.addFinanceColumns(t)
	for _, r := range m.tableRows() {
		var first, last core.Date
		booked := 0
		if r.booked {
			booked = r.Nights
		} else if r.Nights != 0 {
			first, last = r.From, r.From+core.Date(max(r.Nights, -r.Nights))-1
		}
		cells := r.charge().cells(report.Text(r.host.Name), report.Text(r.room), report.Text(r.guest), report.Text(r.Booking.String()[:10]),
			dateCell(first), dateCell(last), report.Pence(int64(r.Week)))
		cells = append(cells,
			report.Int(int64(booked)), report.Pence(int64(r.Owed-multiplied(r.RentRow))),
			report.Text(r.label()), dateCell(r.Exported), report.Text(r.parts))
		t.Rows = append(t.Rows, append(cells, m.financeCells(notes, r)...))
	}
	return t
}

// financeColumns end every row, because a CSV file has no heading or notes.
var financeColumns = []string{"Payee reference", "Month", "Paying trust", "Prepared by", "Check before paying", "Note"}

// sumColumns follow financeColumns.
var sumColumns = []report.Column{pounds("Already paid"), pounds("To recover"), pounds("To pay")}

func pounds(title string) report.Column {
	return report.Column{Title: title, Align: report.AlignRight, Unit: "£"}
}

func penceCells(amounts ...core.Pence) (cells []report.Cell) {
	for _, amount := range amounts {
		cells = append(cells, report.Pence(int64(amount)))
	}
	return cells
}

// addFinanceColumns returns the note that every row has.
func (m *Month) addFinanceColumns(t *report.Table) string {
	addColumns(t, financeColumns...)
	sum := m.Balances().Total()
	t.Columns = append(t.Columns, sumColumns...)
	t.Total = append(t.Total, penceCells(sum.Paid, sum.ToRecover, sum.ToPay)...)
	return m.rowNote()
}

func (m *Month) rowNote() string {
	var notes []string
	if m.audit.practice {
		notes = append(notes, practiceNote)
	}
	if m.isCopy {
		notes = append(notes, m.copyNote())
	}
	return strings.TrimSpace(strings.Join(append(notes, m.replacementNote()), " "))
}

// toPaySection has one row for each payee.
func (m *Month) toPaySection() report.Section {
	t := &report.Table{Columns: []report.Column{
		{Title: "Host"}, {Title: "Payee reference"}, pounds("To pay"), pounds("Already paid"), pounds("To recover"), {Title: "Check before paying"},
	}}
	row := func(name, reference string, s Sums, checks string) []report.Cell {
		who := []report.Cell{report.Text(name), report.Text(reference)}
		return append(append(who, penceCells(s.ToPay, s.Paid, s.ToRecover)...), report.Text(checks))
	}
	rowsOf := map[Payee][]tableRow{}
	for _, r := range m.tableRows() {
		rowsOf[r.host.key] = append(rowsOf[r.host.key], r)
	}
	balances, note := m.Balances(), m.rowNote()
	for _, b := range balances {
		checks := strings.TrimSpace(m.rowChecks(rowsOf[b.Payee]) + " " + note)
		t.Rows = append(t.Rows, row(b.Name, b.Reference(), b.Sums, checks))
	}
	t.Total = row("Total", "", balances.Total(), "")
	return report.Section{Heading: "To pay", Table: t}
}

func addColumns(t *report.Table, titles ...string) {
	for _, title := range titles {
		t.Columns = append(t.Columns, report.Column{Title: title})
		t.Total = append(t.Total, report.Cell{})
	}
}

// financeCells fills financeColumns and sumColumns for some rows of one host.
func (m *Month) financeCells(notes string, rows ...tableRow) []report.Cell {
	sum := sumOf(rows)
	return append([]report.Cell{
		report.Text(rows[0].host.Reference()), report.Text(m.Name()), report.Text(m.Trust), report.Text(m.preparedBy().Name),
		report.Text(m.rowChecks(rows)), report.Text(notes),
	}, penceCells(sum.Paid, sum.ToRecover, sum.ToPay)...)
}

func sumOf(rows []tableRow) (sum Sums) {
	for _, r := range rows {
		sum.Add(r.sums)
	}
	return sum
}

// rowChecks says what to check before paying some rows of one host.
func (m *Month) rowChecks(rows []tableRow) string {
	var checks []string
	if debt := sumOf(rows).ToRecover; debt > 0 {
		checks = append(checks, recoveryNote(rows[0].host.Name, debt))
	}
	checks = append(checks, m.asBookedNotes(rows)...)
	for _, r := range rows {
		if r.booked || r.booking == nil {
			continue
		}
		for _, c := range m.checksOf(r.sentRow) {
			checks = appendNew(checks, c.Text)
		}
		if bookings.DisputeOf(r.booking) != nil {
			checks = appendNew(checks, disputeWarning(r.host))
		}
		if m.mayNotBeLandlord(r.listing) {
			checks = appendNew(checks, residenceWarning)
		}
	}
	return strings.Join(checks, " ")
}

// keepOnlyReference drops the other financeColumns and the sumColumns, which a page gives once, at the top.
func keepOnlyReference(t *report.Table) {
	keepColumns(t, len(t.Columns)-len(sumColumns)-len(financeColumns)+1)
}

func keepColumns(t *report.Table, n int) {
	t.Columns, t.Total = t.Columns[:n], t.Total[:n]
	for i, row := range t.Rows {
		t.Rows[i] = row[:n]
	}
}

// fitToPage makes the table of stays narrow enough to print. The table of hosts still has the date of export.
func fitToPage(t *report.Table) {
	const guest, upToType = 2, 14
	for _, row := range t.Rows {
		if parts := row[len(row)-len(sumColumns)-len(financeColumns)-1].String(); parts != "" {
			row[guest] = report.Text(row[guest].String() + " (" + parts + ")")
		}
	}
	keepColumns(t, upToType)
}

// newTable returns a table with the list's total. Its columns are those named, the amounts, the checks, and each row's
// type and date.
func (m *Month) newTable(titles []string, checks ...report.Column) *report.Table {
	t := &report.Table{}
	for _, title := range titles {
		t.Columns = append(t.Columns, report.Column{Title: title})
	}
	t.Columns = append(t.Columns, report.Column{Title: "Nights", Align: report.AlignRight})
	t.Columns = append(t.Columns, pounds("Owed"), pounds("To collect from guests"), pounds("Booked"))
	t.Columns = append(append(t.Columns, checks...), report.Column{Title: "Type"}, report.Column{Title: "First exported"})
	sum := total(m.List.Rows)
	sum.Booked = m.Booked
	t.Total = append(sum.cells(make([]report.Cell, len(titles))...), make([]report.Cell, len(checks)+2)...)
	t.Total[0] = report.Text("Total")
	return t
}

func (a Charge) cells(first ...report.Cell) []report.Cell {
	return append(first, report.Int(int64(a.Nights)), report.Pence(int64(a.Owed)), report.Pence(int64(a.FromGuest)), report.Pence(int64(a.Booked)))
}

func dateCell(day core.Date) report.Cell {
	if day.IsZero() {
		return report.Cell{}
	}
	return report.Date(day.Time())
}
