// Package plural writes numbers as people do: with a noun, as a position or as pounds.
package plural

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Count returns "1 person" or "1,200 people".
func Count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return Number(n) + " " + many
}

// Of is [Count] for a noun whose plural ends in s.
func Of(n int, noun string) string { return Count(n, noun, noun+"s") }

// Number separates thousands with commas.
func Number(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// And joins words as people do: "bills, internet and linen".
func And(words []string) string { return join(words, " and ") }

// Or returns "A, B or C".
func Or(words []string) string { return join(words, " or ") }

func join(words []string, beforeLast string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + beforeLast + words[n-1]
	}
	return strings.Join(words, "")
}

// Capital starts our own words with a capital letter.
func Capital(words string) string {
	_, n := utf8.DecodeRuneInString(words)
	return strings.ToUpper(words[:n]) + words[n:]
}

// Ordinal returns "1st", "12th" or "23rd".
func Ordinal(n int) string {
	suffix := "th"
	if last := n % 10; last >= 1 && last <= 3 && n%100/10 != 1 {
		suffix = []string{"st", "nd", "rd"}[last-1]
	}
	return strconv.Itoa(n) + suffix
}

// Pounds writes pence as "£1,200.00" or "-£3.50".
func Pounds(pence int64) string {
	sign, pounds, rest := "", pence/100, pence%100
	if pence < 0 {
		sign, pounds, rest = "-", -pounds, -rest
	}
	return sign + "£" + Number(int(pounds)) + "." + strconv.FormatInt(100+rest, 10)[1:]
}

// PlainPounds writes pence for a spreadsheet or script, as "1200.00" or "-3.50".
func PlainPounds(pence int64) string {
	return strings.ReplaceAll(strings.Replace(Pounds(pence), "£", "", 1), ",", "")
}
