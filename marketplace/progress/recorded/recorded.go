// Package recorded reads what organisations have recorded about their progress. It is separate from package progress,
// so that Home and the store can use it without the board paper.
package recorded

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Facts is what all organisations have recorded about their progress.
type Facts struct {
	System               *core.System
	Assessments, Figures []command.Statement // oldest first
	Pledges              []Pledge
	FirstDays            arrivals.FirstDays
}
