package intake

import "settle.example/settle/internal/written"

// rangeEnds are the keys of dates that one person types side by side.
var rangeEnds = [][2]string{{"from", "until"}, {"from", "to:last"}, {"from", "to"}, {landingDate, "nights_wanted:last"}}

// alignRanges stops one stray date from giving the ends of every range different orders of day and month.
func (r *Reading) alignRanges() {
	r.mixed = map[string]string{}
	// Other lists may be pasted together from 2 systems, so each of their columns can keep an order that it proves.
	ofStays := r.Mapping.has("from") && (r.Mapping.has("name") || r.Mapping.has("given_name"))
	for _, keys := range rangeEnds {
		first, last := r.unstatedOrder(keys[0]), r.unstatedOrder(keys[1])
		switch {
		case first == nil || last == nil:
		case first.order == written.Mixed || last.order == written.Mixed:
			r.mixed[keys[0]], r.mixed[keys[1]] = keys[1], keys[0]
			*first, *last = dateOrder{order: written.Mixed}, dateOrder{order: written.Mixed}
		case ofStays && first.order != last.order && first.proof != "" && last.proof != "":
			*first = dateOrder{order: chosenOrder(r.all)}
			if first.order == written.Open {
				first.order = written.Mixed
			}
			*last = *first
		}
	}
}

// unstatedOrder returns the order of a key's column. It is nil if there is no column, or its heading states the order.
func (r *Reading) unstatedOrder(key string) *dateOrder {
	if i, ok := r.Mapping[key]; ok && i >= 0 && i < len(r.formats) && orderNamed(r.formats[i].proof) == written.Open {
		return &r.formats[i].dateOrder
	}
	return nil
}

// orderInRow returns the order that the row's own range proves, if its columns have none.
func (r *reader) orderInRow(key string) written.DayOrder {
	var own dateOrder
	if other := r.read.mixed[key]; other != "" {
		own.vote(r.text(key), r.read.today)
		own.vote(r.text(other), r.read.today)
	}
	if own.order == written.Open {
		return r.format(key).order
	}
	r.warn("This list mixes UK and US date formats. Settle has worked out the order from each row’s own dates. Check the dates.")
	return own.order
}
