package written

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// digitGroups finds what may be a number, with any figures that follow it, such as opening hours.
	digitGroups = regexp.MustCompile(`(?:\+ ?|\b0)\d+(?:[OoIl]+\d+)*(?:[\p{Zs}\p{Pd}()]{1,3}\d+(?:[OoIl]+\d+)*)*\b`)
	ukPrefix    = regexp.MustCompile(`^(?:\+ ?|00 ?)44[\p{Zs}\p{Pd}()]*0?[\p{Zs})]*`)
	ukStart     = regexp.MustCompile(`^0[12378]\d`)
	hours       = regexp.MustCompile(`^\d{4} ?\p{Pd} ?\d{4}\b`)
	notInGroup  = regexp.MustCompile(`[^\dOoIl]+`)
	// mayHaveTenDigits matches the area codes that still have some shorter numbers.
	mayHaveTenDigits = regexp.MustCompile(`^0(?:800|1(?:204|208|254|276|297|298|363|364|384|386|404|420|460|461|480|488|524|527|562|566|` +
		`606|629|635|647|659|695|697|726|744|750|768|827|837|884|900|905|935|946|949|963|995))`)
	otherLayout = regexp.MustCompile(`^\(?0(?:\d{1,3}\D|\d{5})`)
)

// MistypedNumbers returns the UK phone numbers in a text that have too few or too many digits, or a letter for a digit.
// A number with another country's code is never one of them.
func MistypedNumbers(text string) []string {
	if isPlainlyRight(text) {
		return nil
	}
	return slices.DeleteFunc(digitGroups.FindAllString(text, -1), func(number string) bool {
		return !isMistyped(number, number == strings.Trim(text, " ("))
	})
}

// isPlainlyRight spares most numbers the patterns.
func isPlainlyRight(text string) bool {
	digits, hasCode := strings.CutPrefix(strings.ReplaceAll(text, " ", ""), "+")
	if strings.Trim(digits, "0123456789") != "" {
		return false
	}
	return digits == "" || hasCode && !strings.HasPrefix(digits, "44") || !hasCode && len(digits) == 11
}

// isMistyped only judges a number among words if it is nearly whole, because it may be a time or a reference.
func isMistyped(number string, alone bool) bool {
	number = ukPrefix.ReplaceAllLiteralString(number, "0")
	if !ukStart.MatchString(number) || hours.MatchString(number) {
		return false
	}
	digits, nearlyWhole := "", false
	for _, group := range notInGroup.Split(number, -1) {
		if digitsOf(group) != group {
			return true
		}
		digits += group
		if len(digits) == 11 || len(digits) == 10 && mayHaveTenDigits.MatchString(digits) || digits == "08001111" {
			return false
		}
		nearlyWhole = nearlyWhole || len(digits) >= 9 && len(digits) <= 12
	}
	return alone || nearlyWhole
}

// WithoutMistyped removes [MistypedNumbers] from a text. Earlier versions saved them, and they count as missing.
func WithoutMistyped(text string) string {
	for _, number := range MistypedNumbers(text) {
		text = strings.Trim(strings.Replace(text, number, "", 1), " ,;/(")
	}
	return text
}

// WithoutMistypedAbroad is [WithoutMistyped] for someone who may live overseas. Kenya's numbers start with 07 and have 10
// digits, so a number without a country code is only taken for the UK's if it is laid out like 07700 900123.
func WithoutMistypedAbroad(text string) string {
	if isPlainlyRight(text) || otherLayout.MatchString(text) && !ukPrefix.MatchString(text) {
		return text
	}
	return WithoutMistyped(text)
}

// Telephone returns a telephone number as it is written. A spreadsheet drops the + of a number: eleven to fifteen bare
// digits without a 0 in front get it back.
func Telephone(text string) string {
	text = strings.TrimSpace(text)
	bare := strings.TrimSuffix(text, ".0")
	if len(bare) >= 11 && len(bare) <= 15 && bare[0] != '0' && digitsOf(bare) == bare {
		return "+" + bare
	}
	return text
}

// SameTelephone returns what two spellings of a telephone number have in common: the last nine digits. It is empty
// where fewer are written.
func SameTelephone(text string) string {
	if len(text) > maxValue {
		return ""
	}
	digits := digitsOf(text)
	if len(digits) < 9 {
		return ""
	}
	return digits[len(digits)-9:]
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// DialableNumber finds a whole number that can be dialled from outside a hospital: not 999, an extension or opening hours.
var DialableNumber = regexp.MustCompile(`\+(?:[\p{Zs}\p{Pd}().]{0,3}\d){10,}|\(?\b0(?:[\p{Zs}\p{Pd}().]{0,3}\d){9,}`)
