package written_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
)

func TestMistypedNumbersAreRemoved(t *testing.T) {
	for text, want := range map[string]string{
		"07700 90030": "", "07700 9001234": "", "+44 7700 90030": "", "+44 (0)7700 90030": "", "0044 7700 90030": "",
		"(01632) 96000": "", "020 7946 001": "", "07700 9OO101": "", "07700": "",
		"Site manager, 07700 90030":   "Site manager",
		"07700 90030 / 01632 960002":  "01632 960002",
		"sam@example.org, 0770090030": "sam@example.org",
	} {
		expect.Equal(t, written.WithoutMistyped(text), want, text)
	}
}

func TestOtherNumbersAndFiguresAreLeftAlone(t *testing.T) {
	for _, text := range []string{
		"07700 900123", "+44 (0) 7700 900123", "(020) 7946 0001", "01632 960002 24 hours", "01632 960002 x4321", "01632 960002x4321",
		"01204 96000", "0800 1111", "0800 123456", "111", "116 123", "+254 712 345678", "+254 (0)712 345678", "00254 712 345678",
		"Open 0700-1900", "From 01/02/2027 08:00", "Sort code 01-02-03 12345678", "0700-1900 7 days a week", "0730 - 1530",
	} {
		expect.Len(t, written.MistypedNumbers(text), 0, text)
	}
}

func TestAGuestsNumberMayBeFromTheirOwnCountry(t *testing.T) {
	for text, isKept := range map[string]bool{
		"0712 345678": true, "0712345678": true, "024 123 4567": true, "07700 90030": false, "+44 7700 90030": false, "0044 770090030": false,
	} {
		expect.Equal(t, written.WithoutMistypedAbroad(text) == text, isKept, text)
	}
}

func TestTelephone(t *testing.T) {
	for text, want := range map[string]string{"919800000001": "+919800000001", "+91 98000 00001": "+91 98000 00001", "07700 900123": "07700 900123", "07700900123": "07700900123", "9800000001": "9800000001", "": ""} {
		if got := written.Telephone(text); got != want {
			t.Errorf("Telephone(%q) is %q, not %q", text, got, want)
		}
	}
	if a, b := written.SameTelephone("+44 (0)7700 900123"), written.SameTelephone("07700900123"); a != b || a != "700900123" {
		t.Errorf("one telephone is %q and %q", a, b)
	}
}
