package core

import (
	"strings"

	"settle.example/settle/internal/plural"
)

// Pence is an amount of money in whole pence. Amounts are never floating point.
type Pence int64

// String returns the amount in pounds: £118.52, £1,200.00, −£3.50.
func (p Pence) String() string { return strings.Replace(plural.Pounds(int64(p)), "-", "−", 1) }

// Week returns the amount as a weekly rent: £118.52 a week.
func (p Pence) Week() string { return p.String() + " a week" }
