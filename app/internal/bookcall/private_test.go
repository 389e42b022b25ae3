package bookcall_test

import (
	"context"
	"fmt"
	"testing"

	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

// traceable lists every guest as someone who could be traced.
type traceable struct{ *storetest.Computer }

func (s traceable) Arrivals(ctx context.Context, f m.ArrivalFilter) ([]m.ArrivalRow, error) {
	rows, err := s.Computer.Arrivals(ctx, f)
	for i := range rows {
		rows[i].Traceable = true
	}
	return rows, err
}

func TestAnOrdinaryCallSavesNoRefusalOrMissedCallThatCouldBeTraced(t *testing.T) {
	for _, label := range []string{bookcall.SaidNo, bookcall.NoAnswer} {
		o := newOffice(t)
		bookcall.Open(o.desk, traceable{o.helen}, o.room, listing.Stay{Dates: o.stay.Dates}, nil)
		o.press(label)
		expect.Len(t, o.desk.Done, 0)
		expect.Contains(t, fmt.Sprint(o.desk.Toasts), "Nothing from this call has been saved")
	}
}
