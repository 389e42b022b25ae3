package report

import (
	"strconv"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// These write values for tables of plain strings, in exported files and in a terminal.

// If returns the text if the condition is true, and otherwise nothing.
func If(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// Number returns the digits of a number, or nothing for zero.
func Number(n int) string { return If(n != 0, strconv.Itoa(n)) }

// Pounds returns an amount without the pound sign.
func Pounds(p core.Pence) string { return plural.PlainPounds(int64(p)) }

// YesNo returns "yes" or "no".
func YesNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}
