// Package progress shows how trusts are doing: their support side by side, self-assessments, action plans, workforce
// figures and the board paper. Every count of people that it returns is already rounded or withheld, apart from
// [Cover.People], [Cover.OnScreen] and an internal paper.
//
// Start with [Read], which returns the [Progress] that the rest is asked of.
package progress
