package caution

import (
	"cmp"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// arrivingTonight says what is lost if it is the record that is late, and not the guest.
func (c *checker) arrivingTonight(drafts []marketplace.Draft) error {
	for _, d := range drafts {
		arrival, ok := d.Fact.(*marketplace.BookingArrivedOn)
		if !ok {
			continue
		}
		_, b, err := c.booking(arrival.Booking)
		if err != nil {
			return err
		}
		lost := marketplace.Stay{Week: b.Week, Earlier: b.Earlier}
		lost.Slept = marketplace.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: arrival.On}
		if nights := lost.Slept.Nights(); nights > 0 {
			c.add(Read, "This makes "+arrival.On.Long()+" the first night, so "+plural.Of(nights, "night")+" and "+lost.Rent().String()+
				" of rent will not count. If rent should count from "+lost.Slept.From.Long()+", record the arrival again with that date (--on).")
		}
	}
	return nil
}
