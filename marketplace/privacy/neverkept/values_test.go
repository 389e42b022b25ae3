package neverkept_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/privacy/neverkept"
)

// Each part between « and » must be removed, and nothing else.
var texts = []string{
	"Thanks. My sort code is «00-11-22» and my account number is «12345678».",
	"Sort code: «001122»\nAcc no: «1234 5678»", "s/c «00.11.22» a/c «12345678»", "«12345678» is my account", "Monzo «12345678»",
	"P Nair\n«00-11-22»\n«12345678»", "«12345678», «00 11 22»", "«001122 12345678»", "Account «0123456789» in Lagos",
	"Pay «GB00 TEST 0011 2212 3456 78» please", "IBAN: «DE00 1111 2222 3333 4444 55» thanks", "Card «4000 0000 0000 0002»",
	"«QQ123456C»", "NI is «qq 12 34 56 c», starts in May", "Has «QQ 12 34 56 C» now",
	"Passport no. «P0000001A», vegetarian", "Passport expires in 2031 («A00000001»)", "passport «000 000 001»", "BRP «ZU0000001»",
	"CoS «C2G0X00000X» issued", "Share code «r00 aaa 111»", "My share code and date of birth are «R0A B1C 2D3» and «3 March 1990»",
	"DOB «03/04/90», lands 03/04/2027", "Born on «3rd of March 1990»", "d.o.b: «1990-03-04»", "DBS certificate «000000000001»",
	"NHS number «999 000 0001»", "Nationality: «Sri Lankan», Religion: «Buddhist». Needs a desk",

	"12345678", "Staff number 12345678, needs a bank account", "Opens a bank account on 12/03/2027", "Lands 12-03-27, staff no 12345678",
	"Visa granted 12/03/2027, flight EK0015", "Visa delayed, booking ref AB1234567", "Bank account, SIM card, NI number",
	"My host took my passport. Call me on 07700 900123 or +234 800 0000001", "National Insurance: 0800 141 2079",
	"Help with her bank: a12345678@example.org, https://example.org/12345678", "My host says my religion is not welcome",
	"Ask for their share code and date of birth.", "51.4000000000000002", "2027-03-22T17:55:00", "07700 900123 / 01632 960123",
	"On 12 03 27 a taxi comes", "The baby was born last week, and we land on 3 March 2027", "IR123456A", "",
}

func TestOnlyDetailsThatAreNeverKeptAreRemoved(t *testing.T) {
	for _, marked := range texts {
		want := ""
		for part := range strings.SplitSeq(marked, "»") {
			before, _, isDetail := strings.Cut(part, "«")
			if want += before; isDetail {
				want += "[removed]"
			}
		}
		expect.Equal(t, neverkept.Remove(strings.NewReplacer("«", "", "»", "").Replace(marked)), want)
	}
}

func TestASubjectSaysWhatANumberIs(t *testing.T) {
	expect.Equal(t, neverkept.RemoveFrom("My bank details", "12345678"), "[removed]")
	expect.Equal(t, neverkept.RemoveFrom("My rota", "12345678"), "12345678")
}

func FuzzRemove(f *testing.F) {
	for _, text := range texts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for kept := range strings.SplitSeq(neverkept.Remove(text), "[removed]") {
			expect.Contains(t, text, kept)
		}
	})
}
