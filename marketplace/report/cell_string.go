package report

import (
	"strconv"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// These write values for tables of plain strings, in exported files and in a terminal.

// StringIf returns the text if the condition is true, and otherwise nothing.
func StringIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// NumberOrBlank returns the digits of a number, or nothing for zero.
func NumberOrBlank(n int) string { return StringIf(n != 0, strconv.Itoa(n)) }

// PlainPounds returns an amount without the pound sign.
func PlainPounds(p core.Pence) string { return plural.PlainPounds(int64(p)) }

// YesNo returns "yes" or "no".
func YesNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}
