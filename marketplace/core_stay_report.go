package marketplace

// stayReport is a record that a stay did not begin or end as it was booked. Whoever wrote it knew something. Someone
// who records the booked date may only be assuming it, on a computer that has not heard.
type stayReport struct {
	by     ID
	device DeviceID
	on     Date         // zero if the guest never came
	end    BookingState // cancelled or a no-show, if the guest never came
}

// stayReports are the latest reports that nobody has withdrawn or overruled. They change no nights: see [Booking.Dispute].
type stayReports struct {
	came, left stayReport
	assumed    Date // see [ArrivalAssumed]
}

// ArrivalAssumed says that the arrival which follows was taken from a late guest's landing, and that nobody saw it. So it
// is no report, and cannot silently replace one. It is attached to its room.
type ArrivalAssumed struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	On      Date `cbor:"3,keyasint"`
}

// Record implements [Attached].
func (f *ArrivalAssumed) Record() ID { return f.Room }

func (ArrivalAssumed) Kind() string  { return "stay.arrival_assumed" }
func (ArrivalAssumed) Version() uint { return 1 }

func (b *Booking) assumeArrival(on Date) string {
	if !on.Valid() {
		return "invalid"
	}
	b.reports.assumed = on
	return ""
}

func (b *Booking) dueToCome(on Date) bool {
	return on == b.Dates.From || on == b.Facts.Dates.From || on == b.reports.assumed && !on.IsZero()
}

func (b *Booking) dueToLeave(on Date) bool { return on == b.Dates.To || on == b.Facts.Dates.To }

// keepReport sees each entry of either side before it is applied, because an assumed date can make a report void.
func (f *roomFold) keepReport(e *Entry, b *Booking, by ID) {
	if b.ConfirmedAt.IsZero() {
		return
	}
	came, left := &b.reports.came, &b.reports.left
	switch fact := e.Fact.(type) {
	case *BookingCancelled:
		if !fact.Unconfirmed {
			*came = stayReport{by: by, device: e.Ref.Device, end: StateCancelled}
		}
	case *BookingNoShowed:
		*came = stayReport{by: by, device: e.Ref.Device, end: StateNoShow}
	case *BookingArrivedOn:
		if !f.repeatsNote(e, b) {
			came.update(e, by, fact.On, b.dueToCome(fact.On))
		}
	case *BookingLeftOn:
		if !f.repeatsNote(e, b) {
			left.update(e, by, fact.On, b.dueToLeave(fact.On))
		}
	case *BookingMovedTo:
		left.update(e, by, fact.On, b.dueToLeave(fact.On))
	case *StayNoted:
		// "As planned" only writes a note for a departure, and only after another note. Any other note is a decision.
		if fact.Left.IsZero() {
			*came = stayReport{}
			came.update(e, by, fact.Came, b.dueToCome(fact.Came))
		} else if !fact.Came.IsZero() || f.notes[b.ID] == nil && !b.undo.noted {
			*left = stayReport{}
		}
		left.update(e, by, fact.Left, b.dueToLeave(fact.Left))
	case *StayUndone:
		*left = stayReport{}
		if b.State == StateNoShow || fact.Arrival && !came.on.IsZero() {
			*came = stayReport{}
		}
	}
}

func (r *stayReport) update(e *Entry, by ID, on Date, asBooked bool) {
	switch {
	case !on.Valid() || on > e.date():
	case !asBooked:
		*r = stayReport{by: by, device: e.Ref.Device, on: on}
	case r.device == e.Ref.Device:
		*r = stayReport{}
	}
}
