package neverkept_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/privacy/neverkept"
)

func TestAHeadingIsKnownByAWordAnywhereInIt(t *testing.T) {
	for want, headings := range map[neverkept.Detail]string{
		neverkept.Bank:        "Account No|Sort Code|Payroll: bank a/c|Acc. no.|IBAN|Name on account|BankAccountNumber|sort_code|Account2",
		neverkept.Passport:    "Passport|Candidate's passport no.|PassportNo|Name and passport number|Notes (passport)",
		neverkept.Visa:        "Visa notes|CoS reference|eVisa|Certificate of Sponsorship|Right to rent share code|BRP number",
		neverkept.Insurance:   "NI No|N.I. number|NINO|National Insurance|NINumber",
		neverkept.Birth:       "DoB|D.O.B.|Date of birth (dd/mm/yyyy)|Country of birth|DateOfBirth",
		neverkept.Nationality: "Nationality|Dual citizenship",
		neverkept.Health:      "Health notes|Medical|Medical conditions or allergies|Occupational health comments|NHS number",
		neverkept.Religion:    "Religion or belief|Faith",
		neverkept.Ethnicity:   "Ethnic origin",
		neverkept.Criminal:    "DBS certificate number|Convictions",
		"": "Passport name|Name as on passport|Surname (as in visa)|Sponsor|Allergies|Medical needs|Religious or dietary requirements|" +
			"Country|Days (not bank holidays)|Health board|Email account|Accommodation|Acc until|Minutes to Bank Street Health Centre|Cost|Nights|Employee number|",
	} {
		for heading := range strings.SplitSeq(headings, "|") {
			expect.Equal(t, neverkept.Under(heading), want, heading)
		}
	}
}
