package rooms

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

const home = "14 Mill Lane, Guildford GU2 7XX"

var pairs = []struct {
	one, other string
	verdict    AddressVerdict
	stopped    bool
}{
	{home, "14 mill ln guildford gu27xx", SameAddress, true},
	{home, "No. 14, Mill Lane.", SameAddress, true},
	{home, "14 Mil Lnae, Guilford", SameAddress, true},
	{home, "14 Mill Lane, Stoughton, Guildford, Surrey, GU2  7XX, UK", SameAddress, true},
	{home, "14 Mill Lane, Wood Street Village, Guildford", SameAddress, true},
	{home, "14 Mill Lane, Surrey, GU2 7XX", SameAddress, true},
	{home, "14 Mill Lane\nGuildford\nGU2", SameAddress, true},
	{"3 St John’s Rd, Birmingham B2", "3 Saint Johns Road", SameAddress, true},
	{"3 Millfield Road", "3 Mill Field Road", SameAddress, true},
	{"12 A High Street", "12a High St", SameAddress, true},
	{"5 The Chase", "5 The Chase Guildford", SameAddress, true},
	{"Flat 2, 14 Mill Lane", "14 Mill Lane, Apt 2, Guildford", SameAddress, true},
	{"Flat 2, 14 Mill Lane", "2/14 Mill Lane", SameAddress, true},
	{"Rose Cottage, Mill Lane", "Rose Cottage Mill Lane, Shere GU5 9HF", SameAddress, true},

	{home, "41 Mill Lane, Guildford GU2 7XX", UnsureAddress, false},
	{home, "16 Mill Lane, Guildford GU2 7XX", UnsureAddress, false},
	{home, "14a Mill Lane, Guildford GU2 7XX", UnsureAddress, false},
	{home, "Mill Lane, Guildford", UnsureAddress, false},
	{home, "Rose Cottage, Guildford GU2 7XX", UnsureAddress, false},
	{home, "14 Mill Lane, Guildford GU2 7XY", UnsureAddress, true},
	{home, "14 Mill Road, Guildford GU2 7XX", UnsureAddress, true},
	{home, "14 Hill Lane, GU2 7XX", UnsureAddress, true},
	{home, "14 Myl Lane, GU2 7XX", UnsureAddress, true},
	{home, "14 Mill Lane, Surrey", UnsureAddress, true},
	{home, "14 Mill Lane North, Guildford", UnsureAddress, true},
	{home, "Rose Cottage, 14 Mill Lane", UnsureAddress, true},
	{home, "The Annexe, 14 Mill Lane, Guildford GU2 7XX", UnsureAddress, true},
	{home, "14 Mill Lane, Basement Flat, Guildford GU2 7XX", UnsureAddress, true},
	{home, "14 Mill Lane, Guildford, Flat 2, GU2 7XX", UnsureAddress, true},
	{"Flat A, 14 Mill Lane", "14a Mill Lane", UnsureAddress, true},
	{"Flat A, 14 Mill Lane GU2 7XX", "Flat C, 14 Mill Lane GU2 7XX", UnsureAddress, true},
	{"Ground floor flat, 14 Mill Lane", "Top floor flat, 14 Mill Lane", UnsureAddress, true},
	{"Flat 2, Elm House GU2 7XX", "Flat 2, Oak House GU2 7XX", UnsureAddress, true},
	{"Flat 1, 1 Mill Lane GU2 7XX", "Flat 7, 1 Mill Lane GU2 7XX", UnsureAddress, false},
	{"Flat 1, 2 Mill Lane GU2 7XX", "Flat 2, 1 Mill Lane GU2 7XX", UnsureAddress, false},
	{"Rose Cottage, Mill Lane GU2 7XX", "48 Mill Lane GU2 7XX", UnsureAddress, false},
	{"Rose Cottage, Mill Lane GU2 7XX", "Ivy Cottage, Mill Lane GU2 7XX", UnsureAddress, false},
	{"Rose Cottage, Mill Lane", "Rose Cottage, 48 Mill Lane", UnsureAddress, true},

	{home, "14 Mill Road, Guildford", AnotherAddress, false},
	{home, "14 Hill Lane, Guildford", AnotherAddress, false},
	{home, "9 Beech Close, Guildford GU2 7XX", AnotherAddress, false},
	{home, "14 Beech Close, Guildford GU2 7XX", AnotherAddress, false},
	{home, "77 New Street, Farnham GU9 7XX", AnotherAddress, false},
	{home, "14 Mill Lane, Guildford GU2 9AB", AnotherAddress, true},
	{"14 High Street, Shere GU5 9HF", "14 High Street, Bramley GU5 0HB", AnotherAddress, false},
}

func TestCompare(t *testing.T) {
	for _, p := range pairs {
		expect.Equal(t, CompareAddresses(p.one, p.other), p.verdict, p.one+" / "+p.other)
		expect.Equal(t, CompareAddresses(p.other, p.one), p.verdict, p.other+" / "+p.one)
	}
}

func TestMayBeSame(t *testing.T) {
	for _, p := range pairs {
		expect.Equal(t, MayBeSameAddress(p.one, p.other), p.stopped, p.one+" / "+p.other)
		expect.Equal(t, MayBeSameAddress(p.other, p.one), p.stopped, p.other+" / "+p.one)
	}
	expect.Equal(t, MayBeSameAddress(home, ""), false)
}

func FuzzAnAddressIsTheSameAsItself(f *testing.F) {
	for _, p := range pairs {
		f.Add(p.other)
	}
	f.Fuzz(func(t *testing.T, text string) {
		expect.Equal(t, CompareAddresses(text, text), SameAddress)
		expect.Equal(t, CompareAddresses(text, home), CompareAddresses(home, text))
	})
}

func TestOutcode(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "3 Mill Lane, Flat B2": "", "3 Mill Lane gu97xx, UK": "GU9", "3 Mill Lane, Woking GU21": "GU21",
	} {
		expect.Equal(t, OutcodeIn(text), want, text)
	}
}
