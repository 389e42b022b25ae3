package intake_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

type recruit struct {
	given, family, org string
	lands              time.Time
	weeks              int
	withdrawn, undated bool
}

func (p recruit) email() string { return fmt.Sprintf("p%d@example.org", p.lands.Unix()) }

type listColumn struct {
	heading string
	value   func(recruit) any
}

func oneOf[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// TestKnownPeopleInAnyLayout writes people in a random layout, format and encoding. The import must return exactly those
// who are coming, account for the others, and name each column that it did not read.
func TestKnownPeopleInAnyLayout(t *testing.T) {
	o := newOffice(t)
	for seed := range expect.Rounds(uint64(1000)) {
		r := rand.New(rand.NewPCG(seed, 30))
		people, inWorkbook := randomRecruits(r), r.IntN(4) == 0
		irrelevant := irrelevantColumns(r)
		columns := slices.Concat(personColumns(r), landingColumns(r, inWorkbook), irrelevant)
		r.Shuffle(len(columns), func(i, j int) { columns[i], columns[j] = columns[j], columns[i] })
		rows := layOut(r, columns, people)
		data := asText(t, r, rows)
		if inWorkbook {
			data = book(t, func(f *excelize.File) { fill(t, f, oneOf(r, "Sheet1", "Spring"), rows...) })
		}
		got, said := o.outcome(t, "arrivals", data)
		about := fmt.Sprintf("seed %d: %q\n%s", seed, rows, said)
		var want []string
		for _, p := range people {
			switch {
			case p.withdrawn:
				singular := strings.ReplaceAll(said, "because each one is", "because it is")
				expect.Contains(t, singular, "left out because it is marked “Withdrawn”", about)
				expect.Contains(t, said, p.given, about)
			case p.undated:
				expect.Contains(t, said, "“TBC” is not a date", about)
			default:
				record := fmt.Sprintf("%s+%s %s %s %s %d", p.given, p.family, p.lands.Format("2006-01-02 15:04"), p.email(), p.org, 7*p.weeks)
				want = append(want, strings.Replace(record, " RA2", "", 1))
			}
		}
		expect.Equal(t, got, want, about)
		_, unread, _ := strings.Cut(said, "has not imported these columns:")
		for _, c := range irrelevant {
			expect.Contains(t, unread, c.heading, about)
		}
	}
}

func randomRecruits(r *rand.Rand) (people []recruit) {
	given := []string{"Mina", "José", "Zoë", "Tayo", "Mary Grace", "Siân", "Max", "May", "Inés", "Émile"}
	for i, n := range r.Perm(len(given))[:1+r.IntN(len(given))] {
		day := 1 + r.IntN(28)
		if i == 0 { // it proves the order of day and month
			day = 15 + r.IntN(10)
		}
		people = append(people, recruit{
			given: given[n], family: oneOf(r, "Rao", "Ibáñez", "O’Neill", "Oni-Cole", "Null", "Day", "García"), org: oneOf(r, "RA2", "RXX"),
			lands: time.Date(2027, time.Month(1+r.IntN(12)), day, 3+r.IntN(21), 1+5*i, 0, 0, core.London),
			weeks: 1 + r.IntN(12), withdrawn: i > 0 && r.IntN(8) == 0, undated: i > 0 && r.IntN(8) == 0,
		})
	}
	return people
}

func personColumns(r *rand.Rand) []listColumn {
	form := oneOf(r, "%[1]s %[2]s", "%[2]s, %[1]s", "%[2]s/%[1]s MS", "Dr %[1]s %[2]s")
	names := oneOf(r, []listColumn{
		{oneOf(r, "Name", "Full name", "Candidate", "What is your full name?"), func(p recruit) any { return fmt.Sprintf(form, p.given, p.family) }},
	}, []listColumn{
		{oneOf(r, "First name", "FORENAME(S)", "GivenName"), func(p recruit) any { return p.given }},
		{oneOf(r, "Surname", "last_name", "Family name *"), func(p recruit) any { return p.family }},
	})
	return append(names,
		listColumn{oneOf(r, "Email", "E-mail address"), func(p recruit) any { return p.email() }},
		listColumn{oneOf(r, "Trust", "Employer", "ODS code"), func(p recruit) any { return p.org }},
		listColumn{oneOf(r, "Status", "Stage"), func(p recruit) any { return map[bool]string{true: "Withdrawn", false: "Booked"}[p.withdrawn] }},
		listColumn{"Notes", func(recruit) any {
			return oneOf(r, "", `"Min" at work`, "two bags; one box, 6\"", "Sister:\nFlat 2, Elm Road")
		}},
		oneOf(r, listColumn{"Stay (weeks)", func(p recruit) any { return p.weeks }},
			listColumn{"Nights", func(p recruit) any { return oneOf[any](r, 7*p.weeks, fmt.Sprint(p.weeks, " wks")) }}))
}

func landingColumns(r *rand.Rand, inWorkbook bool) []listColumn {
	heading := oneOf(r, "Arrival date", "Landing", "Date of arrival in UK", "When do you land?")
	date := oneOf(r, "02/01/2006", "1/2/06", "2006-01-02", "2.1.2006", "Mon 2 Jan 2006", "January 2, 2006", "02-Jan-06")
	clock := oneOf(r, "15:04", "3:04 PM", "1504hrs", "15:04:05")
	zone, named := core.London, ""
	if r.IntN(3) == 0 {
		zone, named = time.FixedZone("", 330*60), oneOf(r, " (IST)", " (UTC+5:30)")
	}
	as := func(layout string) func(recruit) any {
		return func(p recruit) any {
			switch at := p.lands.In(zone); {
			case p.undated:
				return "TBC"
			case inWorkbook && layout == date:
				return time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, time.UTC)
			default:
				return at.Format(layout)
			}
		}
	}
	return oneOf(r,
		[]listColumn{{heading + named, as(date + " " + clock)}},
		[]listColumn{{heading, as(date + oneOf(r, "", " 00:00"))}, {oneOf(r, "Arrival time", "ETA") + named, as(clock)}},
		[]listColumn{{heading, func(recruit) any { return "13/01/2027" }}, {"Revised arrival", as(date + " " + clock + strings.Replace(named, "UTC+5:30", "IST", 1))}})
}

func irrelevantColumns(r *rand.Rand) (columns []listColumn) {
	for _, kind := range [][2]string{
		{"Date of birth|Visa expiry|Offer made|Pre-arrival call|OSCE date|Medical|Date flight booked|Probation end date", "25/03/2027|03/26/2027"},
		{"Next of kin|Recruiter name|Interviewed by|Spouse first name|Previous surname|Last employer|Other interests", "Sam Hill|Hill"},
		{"Uniform ordered|Trust induction|Arrival pack sent|First aid|Family informed", "Yes|NO"},
		{"Band|Shoe size|Weeks of notice|Weekly hours|Locker|Relocation budget", "5|12"},
		{"Agency email|Referee email", "sam@example.org"},
	} {
		for heading := range strings.SplitSeq(kind[0], "|") {
			if value := oneOf(r, strings.Split(kind[1], "|")...); r.IntN(6) == 0 {
				columns = append(columns, listColumn{heading, func(recruit) any { return value }})
			}
		}
	}
	return columns
}

func layOut(r *rand.Rand, columns []listColumn, people []recruit) (rows [][]any) {
	indent := slices.Repeat([]any{""}, r.IntN(3))
	add := func(oneIn int, cells ...any) {
		if r.IntN(oneIn) == 0 {
			rows = append(rows, slices.Concat(indent, cells))
		}
	}
	var header []any
	for _, c := range columns {
		header = append(header, c.heading)
	}
	add(2, "Spring cohort, second draft")
	add(2, "")
	add(1, header...)
	for _, p := range people {
		var cells []any
		for _, c := range columns {
			cells = append(cells, c.value(p))
		}
		add(1, cells...)
		add(8, "")
		add(12, header...)
	}
	add(2, "Total", len(people))
	return rows
}

func asText(t *testing.T, r *rand.Rand, rows [][]any) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	w.Comma, w.UseCRLF = oneOf(r, ',', ';', '\t', '|'), r.IntN(2) == 0
	for _, row := range rows {
		var cells []string
		for _, c := range row {
			cells = append(cells, fmt.Sprint(c))
		}
		expect.NoError(t, w.Write(cells))
	}
	w.Flush()
	text := b.String()
	in := oneOf[encoding.Encoding](r, unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), charmap.Windows1252)
	if r.IntN(5) == 0 {
		text = strings.NewReplacer("\r\n", "\r", "\n", "\r").Replace(text)
	}
	data, err := in.NewEncoder().Bytes([]byte(text))
	expect.NoError(t, err)
	return data
}

func TestStaffNumbersAreNotFlights(t *testing.T) {
	w := newTrust(t)
	for _, c := range []struct{ date, code, flight string }{
		{"Start date", "E03972", ""}, {"Start date", "AB1234", ""}, {"Landing date", "E03972", ""}, {"Landing date", "BA118", "BA118"},
	} {
		p := w.preview("arrivals", "EEID,Full name,"+c.date+"\n"+c.code+",Ada Guest,16/04/2027")
		expect.Equal(t, p.Commands[0].(imports.ImportArrival).Personal.Flight, c.flight)
	}
}
