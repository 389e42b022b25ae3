// Package neverkept decides which details Settle never takes from a list or an email, such as bank details and passport
// numbers. [Under] knows a column of them by its heading, and [Remove] finds them in a text.
package neverkept

// Detail is a kind of detail that is never kept, as a sentence names it. It is empty for anything else.
type Detail string

// The details that are never kept.
const (
	Bank        Detail = "bank details"
	Passport    Detail = "passport details"
	Visa        Detail = "visa details"
	Insurance   Detail = "National Insurance numbers"
	Birth       Detail = "dates or places of birth"
	Nationality Detail = "nationality"
	Health      Detail = "health details"
	Religion    Detail = "religion"
	Ethnicity   Detail = "ethnicity"
	Criminal    Detail = "the contents of criminal record checks"
)

// Any names them all, after "Settle never keeps".
const Any = "bank details, passport numbers or similar details"
