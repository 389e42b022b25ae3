package core

// StayReport is a record that a stay did not begin or end as it was booked. Whoever wrote it knew something. Someone
// who records the booked date may only be assuming it, on a computer that has not heard.
type StayReport struct {
	By     ID
	device DeviceID
	On     Date         // zero if the guest never came
	End    BookingState // cancelled or a no-show, if the guest never came
}

// stayReports are the latest reports that nobody has withdrawn or overruled. They change no nights: see [bookings.DisputeOf].
type stayReports struct {
	came, left StayReport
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

// DueToCome reports whether the day is the booking's current or original first day, or that of an [ArrivalAssumed].
func (b *Booking) DueToCome(on Date) bool {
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
			*came = StayReport{By: by, device: e.Ref.Device, End: StateCancelled}
		}
	case *BookingNoShowed:
		*came = StayReport{By: by, device: e.Ref.Device, End: StateNoShow}
	case *BookingArrivedOn:
		if !f.repeatsNote(e, b) {
			came.update(e, by, fact.On, b.DueToCome(fact.On))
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
			*came = StayReport{}
			came.update(e, by, fact.Came, b.DueToCome(fact.Came))
		} else if !fact.Came.IsZero() || f.notes[b.ID] == nil && !b.Undo.noted {
			*left = StayReport{}
		}
		left.update(e, by, fact.Left, b.dueToLeave(fact.Left))
	case *StayUndone:
		*left = StayReport{}
		if b.State == StateNoShow || fact.Arrival && !came.On.IsZero() {
			*came = StayReport{}
		}
	}
}

func (r *StayReport) update(e *Entry, by ID, on Date, asBooked bool) {
	switch {
	case !on.Valid() || on > e.Date():
	case !asBooked:
		*r = StayReport{By: by, device: e.Ref.Device, On: on}
	case r.device == e.Ref.Device:
		*r = StayReport{}
	}
}
