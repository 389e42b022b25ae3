package plural_test

import (
	"testing"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
)

func TestANumberGetsItsNoun(t *testing.T) {
	for n, want := range map[int]string{0: "0 rooms", 1: "1 room", -100: "-100 rooms", 1234567: "1,234,567 rooms"} {
		expect.Equal(t, plural.Of(n, "room"), want)
	}
}

func TestOrdinalsAndPounds(t *testing.T) {
	for n, want := range map[int]string{1: "1st", 2: "2nd", 3: "3rd", 4: "4th", 11: "11th", 13: "13th", 30: "30th", 112: "112th", 121: "121st"} {
		expect.Equal(t, plural.Ordinal(n), want)
	}
	for pence, want := range map[int64]string{0: "£0.00", 5: "£0.05", -50: "-£0.50", 120000: "£1,200.00", -1 << 63: "-£92,233,720,368,547,758.08"} {
		expect.Equal(t, plural.Pounds(pence), want)
	}
	expect.Equal(t, []string{plural.PlainPounds(120000), plural.PlainPounds(-50)}, []string{"1200.00", "-0.50"})
	expect.Equal(t, []string{plural.Capital("no bed"), plural.Capital(""), plural.Capital("£40")}, []string{"No bed", "", "£40"})
}
