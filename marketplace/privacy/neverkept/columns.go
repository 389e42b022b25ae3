package neverkept

import (
	"slices"
	"strconv"
)

var (
	wholeSortCode      = lazily(`^(\d\d)[-– ](\d\d)[-– ]\d\d$`)
	wholeAccountNumber = lazily(`^\d{6,8}$`) // a spreadsheet drops the first zeros
)

// AreSortCodes reports whether a column's values are sort codes. At least one must be impossible as a date.
func AreSortCodes(values []string) bool {
	notAllDates := false
	for _, value := range values {
		if len(value) > len("00–00–00") || digitsIn(value) != 6 {
			return false
		}
		parts := wholeSortCode().FindStringSubmatch(value)
		if parts == nil {
			return false
		}
		first, _ := strconv.Atoi(parts[1]) // the pattern has checked both
		second, _ := strconv.Atoi(parts[2])
		mayEndInMonth := second <= 12
		mayBeMonthAndDay := first <= 12 && second <= 31
		isDate := min(first, second) >= 1 && (mayEndInMonth || mayBeMonthAndDay)
		notAllDates = notAllDates || !isDate
	}
	return notAllDates
}

// MayBeAccounts reports whether a column's values could be account numbers. That only counts beside other bank details.
func MayBeAccounts(values []string) bool {
	return len(values) > 0 && !slices.ContainsFunc(values, func(value string) bool { return !wholeAccountNumber().MatchString(value) })
}
