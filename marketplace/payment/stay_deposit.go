package payment

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// DepositOnEnding is [Stay.DepositBack] for whoever ends a booking. It is empty if the guest stays on under another.
func (s Stay) DepositOnEnding(b *bookings.BookingDetail) string {
	switch {
	case b.StaysOn:
		return ""
	case b.Side == core.SideHost:
		return s.DepositBack(ToHost)
	}
	return s.DepositBack(ToStaff)
}

// DepositBack is for a stay that has ended or been cancelled. It is empty if there is no deposit. Settle does not know
// whether one was paid, or whether it is returned.
func (s Stay) DepositBack(to Reader) string {
	switch {
	case s.Deposit == 0:
		return ""
	case to == ToHost:
		return "If you have the " + Pounds(s.Deposit) + " deposit, please return it to your guest as you agreed."
	}
	return "If the host has the " + Pounds(s.Deposit) + " deposit, it should go back to the guest."
}
