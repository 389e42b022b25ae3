package assets

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

var organisationColumns = []string{"code", "name", "type", "valid_from", "valid_to", "successors", "hq_postcode", "source"}

// Organisation is an NHS organisation or another employer, as the
// Organisation Data Service (ODS) knows it.
type Organisation struct {
	Code       string // ODS code, upper case
	Name       string
	Type       string      // as "Acute", "ICB"
	From       time.Time   // first day; zero when not known
	Until      time.Time   // last day; zero while open
	Successors []Successor // who followed it; empty while open
	Postcode   string      // of its headquarters; may be empty
	Source     string
	Board      string   // code of its integrated care board; empty for a board
	OtherNames []string // short and former names
}

// Successor is an organisation that took over from another.
type Successor struct {
	Code  string  // may lie outside the table: a neighbouring system's
	Share float64 // of the population taken over, 0 to 1; 0 when not known
}

// Organisations returns every organisation in the order of the file.
func (r *Reference) Organisations() []Organisation { return slices.Clone(r.organisations) }

// Organisation returns the organisation with the code, in any case.
func (r *Reference) Organisation(code string) (Organisation, bool) {
	i, ok := r.organisationAt[strings.ToUpper(strings.TrimSpace(code))]
	if !ok {
		return Organisation{}, false
	}
	return r.organisations[i], true
}

// maxSuccession bounds how many successions in a row are followed.
const maxSuccession = 16

// readOrganisations fills organisations and organisationAt.
func (r *Reference) readOrganisations(t *table) {
	r.organisationAt = make(map[string]int, len(t.rows))
	lines := make([]row, 0, len(t.rows))
	for _, x := range t.rows {
		o := Organisation{
			Code: x.code("code"), Name: x.text("name"), Type: x.text("type"),
			From: x.date("valid_from"), Until: x.date("valid_to"),
			Postcode: x.optionalPostcode("hq_postcode"), Source: x.text("source"), Board: x.optionalCode("icb"),
			OtherNames: strings.FieldsFunc(x.optional("other_names"), func(c rune) bool { return c == ';' }),
		}
		o.Successors = x.successors("successors")
		if !o.From.IsZero() && !o.Until.IsZero() && o.Until.Before(o.From) {
			x.bad("valid_to", "This date is before valid_from. Swap or correct the dates")
		}
		if len(o.Successors) > 0 && o.Until.IsZero() {
			x.bad("valid_to", "This cell is empty, but the organisation has successors. "+
				"Enter the last day that the organisation existed")
		}
		if !x.unique("code", o.Code, r.organisationAt) {
			continue
		}
		r.organisationAt[o.Code] = len(r.organisations)
		r.organisations = append(r.organisations, o)
		lines = append(lines, x)
	}
	r.refuseCycles(lines)
}

// refuseCycles reports cycles of succession. It repeatedly removes the organisations whose successors are all removed.
// Those that remain are in a cycle or lead to one.
func (r *Reference) refuseCycles(lines []row) {
	waits := make([]int, len(r.organisations)) // successors not yet cleared
	before := make(map[int][]int)              // successor -> predecessors
	var cleared []int
	for i, o := range r.organisations {
		for _, s := range o.Successors {
			if j, ok := r.organisationAt[s.Code]; ok {
				waits[i]++
				before[j] = append(before[j], i)
			}
		}
		if waits[i] == 0 {
			cleared = append(cleared, i)
		}
	}
	for len(cleared) > 0 {
		j := cleared[len(cleared)-1]
		cleared = cleared[:len(cleared)-1]
		for _, i := range before[j] {
			if waits[i]--; waits[i] == 0 {
				cleared = append(cleared, i)
			}
		}
	}
	for i, n := range waits {
		if n > 0 {
			lines[i].bad("successors", "An organisation is listed as its own successor, directly or through other "+
				"organisations. Remove the successor that is wrong")
		}
	}
}

// successors reads "A1" or "A1=0.4;B2=0.6"; shares add up to 1.
func (r row) successors(column string) []Successor {
	s := r.optional(column)
	if s == "" {
		return nil
	}
	parts := strings.Split(s, ";")
	if len(parts) > 20 {
		r.bad(column, "This cell lists more than 20 successors. Remove the ones you do not need")
		return nil
	}
	var out []Successor
	shares, total := 0, 0.0
	for _, part := range parts {
		code, share, hasShare := strings.Cut(strings.TrimSpace(part), "=")
		x := Successor{Code: strings.ToUpper(strings.TrimSpace(code))}
		if !isCode(x.Code) || slices.ContainsFunc(out, func(y Successor) bool { return y.Code == x.Code }) {
			r.bad(column, "%q is not a valid code, or is repeated. Enter codes like QXU or QXU=0.4;QNX=0.6", clip(part))
			return nil
		}
		if hasShare {
			f, err := strconv.ParseFloat(strings.TrimSpace(share), 64)
			if err != nil || !(f > 0 && f <= 1) {
				r.bad(column, "%q is not a valid share. Enter a number from 0 to 1, like %s=0.4", clip(share), x.Code)
				return nil
			}
			x.Share = f
			shares++
			total += f
		}
		out = append(out, x)
	}
	switch {
	case len(out) == 1 && shares == 0:
		out[0].Share = 1
	case shares > 0 && (shares < len(out) || math.Abs(total-1) > 0.01):
		r.bad(column, "The shares do not add up to 1. Enter a share for every successor, or leave all the shares out")
	}
	return out
}
