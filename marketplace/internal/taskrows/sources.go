package taskrows

import (
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace/notice"
)

// Months is a source of tasks that knows what finance has been sent.
type Months interface {
	RentMonths(org string) rentpaid.Months
	RentEstimate(org string) rentpaid.Estimate
	LacksPayers(org string) bool
	PayeeName(rentpaid.Payee) string
}

// Route is a source of tasks that knows how this computer shares changes.
type Route interface{ SharingRoute() delivery.Route }

// Introducer is a source of tasks that can add a guest's details to a notice.
type Introducer interface{ Introduce(*notice.Agreement) }
