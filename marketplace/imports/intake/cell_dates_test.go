package intake_test

import (
	"testing"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/internal/test/expect"
)

func TestALandingThatOnlyGivesItsMonthIsNotGuessed(t *testing.T) {
	data := book(t, func(f *excelize.File) {
		fill(t, f, "Sheet1", []any{"Name", "Arrival date"}, []any{"Ada Obi", 46419})
		look(t, f, "Sheet1", "B2", "B2", "mmm-yy") // as Excel saves “February 2027”
	})
	records, said := newOffice(t).outcome(t, "arrivals", data)
	expect.Len(t, records, 0)
	expect.Contains(t, said, "only shows the month (“February 2027”)")
}
