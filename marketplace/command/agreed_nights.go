package command

import (
	"strings"

	"settle.example/settle/marketplace/core"
)

// WithAgreedNights adds [core.FieldAgreedNights] to a yes that is given on a host's or volunteer's own computer.
func WithAgreedNights(v View, yes core.Draft, nights core.Range) core.Draft {
	if !v.Index().IsPartial() || !nights.Valid() {
		return yes
	}
	yes.Private.Text = map[core.Field]string{core.FieldAgreedNights: nights.From.String() + "/" + nights.To.String()}
	yes.DeleteAfter = min(nights.To+core.BookingKept, core.MaxDate)
	return yes
}

// ParseAgreedNights reads that field. It returns the zero range for any other text.
func ParseAgreedNights(text string) core.Range {
	first, last, _ := strings.Cut(text, "/")
	from, errFrom := core.ParseDate(first)
	to, errTo := core.ParseDate(last)
	if errFrom != nil || errTo != nil {
		return core.Range{}
	}
	return core.RangeOrZero(core.Range{From: from, To: to})
}
