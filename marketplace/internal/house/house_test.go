package house

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestSame(t *testing.T) {
	const home = "14 Mill Lane, Guildford GU2 7XX"
	for other, want := range map[string]bool{
		"14 mill ln guildford gu27xx":                       true,
		"14 Mill Lane":                                      true,
		"Mill Lane, Guildford":                              true,
		"14 Mil Lnae, Guilford":                             true,
		"41 Mill Lane, Guildford GU2 7XX":                   true,
		"14 Mill Lane, Guildford GU2 7XY":                   true,
		"14 Mill Road, Guildford GU2 7XX":                   true,
		"Rose Cottage, 14 Mill Lane, Guildford, Surrey GU2": true,
		"16 Mill Lane, Guildford GU2 7XX":                   false,
		"14a Mill Lane, Guildford GU2 7XX":                  false,
		"14 Mill Road, Guildford":                           false,
		"14 Mill Lane, Woking":                              false,
		"14 Mill Lane GU9 8AB":                              false,
		"Rose Cottage, Guildford GU2 7XX":                   false,
		"77 New Street, Farnham GU9 7XX":                    false,
	} {
		expect.Equal(t, Same(home, other), want, other)
		expect.Equal(t, Same(other, home), want, other)
	}
	expect.Equal(t, Same("Flat A, 3 Mill Lane", "Flat B, 3 Mill Lane"), false)
	expect.Equal(t, Same("Flat 1, 3 Mill Lane", "Flat 2, 3 Mill Lane"), false)
}

func TestOutcode(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "3 Mill Lane, Flat B2": "", "3 Mill Lane gu97xx, UK": "GU9", "3 Mill Lane, Woking GU21": "GU21",
	} {
		expect.Equal(t, Outcode(text), want, text)
	}
}
