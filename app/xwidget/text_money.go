package xwidget

import (
	"errors"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
)

// Errors of [ParsePounds]; their text is shown to the user.
var (
	ErrNoAmount  = errors.New("Enter an amount in pounds, such as 118.52.")                    //nolint:staticcheck // shown as it is
	ErrBadAmount = errors.New("Enter an amount in pounds and pence, such as 118.52 or 1,200.") //nolint:staticcheck // shown as it is
	ErrTooMuch   = errors.New("Enter an amount below £10,000,000.")                            //nolint:staticcheck // shown as it is
)

// ParsePounds reads an amount in pounds as pence. It accepts a pound sign,
// spaces around it, commas between groups of three digits, and one or two
// digits of pence: "118.52", "£118.5", "1,200".
func ParsePounds(s string) (int64, error) {
	s = strings.TrimSpace(s)
	s = strings.TrimSpace(strings.TrimPrefix(s, "£"))
	if s == "" {
		return 0, ErrNoAmount
	}
	whole, pence, hasPence := strings.Cut(s, ".")
	digits, ok := ungroup(whole)
	if !ok || hasPence && (pence == "" || len(pence) > 2 || !allDigits(pence)) {
		return 0, ErrBadAmount
	}
	if len(strings.TrimLeft(digits, "0")) > 7 {
		return 0, ErrTooMuch
	}
	pounds, _ := strconv.ParseInt(digits, 10, 64)
	if len(pence) == 1 {
		pence += "0"
	}
	p, _ := strconv.ParseInt("0"+pence, 10, 64)
	return pounds*100 + p, nil
}

// ungroup removes thousands separators, if they are in the right positions.
func ungroup(s string) (string, bool) {
	if len(s) > 32 {
		return "", false
	}
	groups := strings.Split(s, ",")
	for i, g := range groups {
		if !allDigits(g) || i > 0 && len(g) != 3 || i == 0 && len(groups) > 1 && len(g) > 3 {
			return "", false
		}
	}
	return strings.Join(groups, ""), true
}

func allDigits(s string) bool {
	for _, r := range s {
		if r < '0' || r > '9' {
			return false
		}
	}
	return s != ""
}

// FormatPounds writes pence as pounds: £118.52, £1,200, £0.50. Whole pounds
// have no pence.
func FormatPounds(pence int64) string { return strings.TrimSuffix(plural.Pounds(pence), ".00") }

func pad2(n int) string {
	if n < 10 {
		return "0" + strconv.Itoa(n)
	}
	return strconv.Itoa(n)
}
