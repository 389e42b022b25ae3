package intake

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

var (
	// consentHeading is matched whole, because consent to a newsletter or a photo says nothing about Settle.
	consentHeading = regexp.MustCompile(`^((i|do you) (agree|consent)|consent) (to|that|for) ` +
		`((my|your) (personal )?(details|data|information) (being|(can|may|to) be) (shared|stored)|` +
		`(share|sharing) (my |your )?(details|data|information))( (in|on|with) (settle|the scheme|(other )?members))?$`)
	refusesConsent = regexp.MustCompile(`^(no|n|false|0|no thanks|(no )?(i )?(disagree|(do not|don ?t)( agree| consent)?))$`)
)

func (t *Table) consentColumn() int {
	for i := range t.Header {
		if consentHeading.MatchString(t.ungrouped(i)) {
			return i
		}
	}
	return -1
}

// IsConsent reports whether a column decides who is left out, although it fills no field.
func (r *Reading) IsConsent(t *Table, column int) bool {
	return !r.Mapping.has(landingDate) && column == t.consentColumn()
}

// withConsent leaves out the sign-ups that refuse consent, and those people's earlier answers. The rows are oldest first.
func (p *Plan) withConsent(rows []*Row) []*Row {
	column := p.table.consentColumn()
	if column < 0 || p.one == "arrival" {
		return rows
	}
	var agreed, refused []*Row
	refusedLater := map[string]bool{}
	for _, r := range slices.Backward(rows) {
		email := strings.ToLower(p.mapping.cell(r, "email"))
		if refusedLater[email] || refusesConsent.MatchString(written.Fold(r.Cells[column])) {
			refused, refusedLater[email] = append(refused, r), strings.Contains(email, "@")
		} else {
			agreed = append(agreed, r)
		}
	}
	slices.Reverse(agreed)
	slices.Reverse(refused)
	p.leaveOut(refused, "is from someone who has not agreed to share their details. If they are already in Settle, ask them what to remove")
	return agreed
}
