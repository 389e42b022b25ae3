package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

const home = "14 Mill Lane, Guildford GU2 7XX"

var pairs = []struct {
	one, other string
	verdict    rooms.AddressVerdict
	stopped    bool
}{
	{home, "14 mill ln guildford gu27xx", rooms.SameAddress, true},
	{home, "No. 14, Mill Lane.", rooms.SameAddress, true},
	{home, "14 Mil Lnae, Guilford", rooms.SameAddress, true},
	{home, "14 Mill Lane, Stoughton, Guildford, Surrey, GU2  7XX, UK", rooms.SameAddress, true},
	{home, "14 Mill Lane, Wood Street Village, Guildford", rooms.SameAddress, true},
	{home, "14 Mill Lane, Surrey, GU2 7XX", rooms.SameAddress, true},
	{home, "14 Mill Lane\nGuildford\nGU2", rooms.SameAddress, true},
	{"3 St John’s Rd, Birmingham B2", "3 Saint Johns Road", rooms.SameAddress, true},
	{"3 Millfield Road", "3 Mill Field Road", rooms.SameAddress, true},
	{"12 A High Street", "12a High St", rooms.SameAddress, true},
	{"5 The Chase", "5 The Chase Guildford", rooms.SameAddress, true},
	{"Flat 2, 14 Mill Lane", "14 Mill Lane, Apt 2, Guildford", rooms.SameAddress, true},
	{"Flat 2, 14 Mill Lane", "2/14 Mill Lane", rooms.SameAddress, true},
	{"Rose Cottage, Mill Lane", "Rose Cottage Mill Lane, Shere GU5 9HF", rooms.SameAddress, true},

	{home, "41 Mill Lane, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{home, "16 Mill Lane, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{home, "14a Mill Lane, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{home, "Mill Lane, Guildford", rooms.UnsureAddress, false},
	{home, "Rose Cottage, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{home, "14 Mill Lane, Guildford GU2 7XY", rooms.UnsureAddress, true},
	{home, "14 Mill Road, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{home, "14 Hill Lane, GU2 7XX", rooms.UnsureAddress, true},
	{home, "14 Myl Lane, GU2 7XX", rooms.UnsureAddress, true},
	{home, "14 Mill Lane, Surrey", rooms.UnsureAddress, true},
	{home, "14 Mill Lane North, Guildford", rooms.UnsureAddress, true},
	{home, "Rose Cottage, 14 Mill Lane", rooms.UnsureAddress, true},
	{home, "The Annexe, 14 Mill Lane, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{home, "14 Mill Lane, Basement Flat, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{home, "14 Mill Lane, Guildford, Flat 2, GU2 7XX", rooms.UnsureAddress, true},
	{"Flat A, 14 Mill Lane", "14a Mill Lane", rooms.UnsureAddress, true},
	{"Flat A, 14 Mill Lane GU2 7XX", "Flat C, 14 Mill Lane GU2 7XX", rooms.UnsureAddress, true},
	{"Ground floor flat, 14 Mill Lane", "Top floor flat, 14 Mill Lane", rooms.UnsureAddress, true},
	{"Flat 2, Elm House GU2 7XX", "Flat 2, Oak House GU2 7XX", rooms.UnsureAddress, true},
	{"Flat 1, 1 Mill Lane GU2 7XX", "Flat 7, 1 Mill Lane GU2 7XX", rooms.UnsureAddress, false},
	{"Flat 1, 2 Mill Lane GU2 7XX", "Flat 2, 1 Mill Lane GU2 7XX", rooms.UnsureAddress, false},
	{"Rose Cottage, Mill Lane GU2 7XX", "48 Mill Lane GU2 7XX", rooms.UnsureAddress, false},
	{"Rose Cottage, Mill Lane GU2 7XX", "Ivy Cottage, Mill Lane GU2 7XX", rooms.UnsureAddress, false},
	{"Rose Cottage, Mill Lane", "Rose Cottage, 48 Mill Lane", rooms.UnsureAddress, true},
	{"Rose Cottage, Mill Lane, Guildford GU2 7XX", "Rose Cottage, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{"Rose Cottage 48 Mill Lane GU2 7XX", "Rose Cottage Guildford GU2 7XX", rooms.UnsureAddress, true},
	{"The Willows, Mill Lane GU2 7XX", "The Annexe, Willows, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{"Flat 1, Oak House, Park Road GU2 7XX", "Oak House, Guildford GU2 7XX", rooms.UnsureAddress, true},
	{"Flat 1, Oak House, Park Road GU2 7XX", "Flat 2, Oak House, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{"Rose Cottage, Mill Lane GU2 7XX", "Rose Cottage, Guildford GU2 7XY", rooms.UnsureAddress, false},
	{"Mill House, Guildford GU2 7XX", "Mill Cottage, Guildford GU2 7XX", rooms.UnsureAddress, false},
	{"The Annexe, 14 Mill Lane GU2 7XX", "The Annexe, 16 Mill Lane GU2 7XX", rooms.UnsureAddress, false},

	{home, "14 Mill Road, Guildford", rooms.AnotherAddress, false},
	{home, "14 Hill Lane, Guildford", rooms.AnotherAddress, false},
	{home, "9 Beech Close, Guildford GU2 7XX", rooms.AnotherAddress, false},
	{home, "14 Beech Close, Guildford GU2 7XX", rooms.AnotherAddress, false},
	{home, "77 New Street, Farnham GU9 7XX", rooms.AnotherAddress, false},
	{home, "14 Mill Lane, Guildford GU2 9AB", rooms.AnotherAddress, true},
	{"14 High Street, Shere GU5 9HF", "14 High Street, Bramley GU5 0HB", rooms.AnotherAddress, false},
}

func TestCompare(t *testing.T) {
	for _, p := range pairs {
		expect.Equal(t, rooms.CompareAddresses(p.one, p.other), p.verdict, p.one+" / "+p.other)
		expect.Equal(t, rooms.CompareAddresses(p.other, p.one), p.verdict, p.other+" / "+p.one)
	}
}

func TestMayBeSame(t *testing.T) {
	for _, p := range pairs {
		expect.Equal(t, rooms.MayBeSameAddress(p.one, p.other), p.stopped, p.one+" / "+p.other)
		expect.Equal(t, rooms.MayBeSameAddress(p.other, p.one), p.stopped, p.other+" / "+p.one)
	}
	expect.Equal(t, rooms.MayBeSameAddress(home, ""), false)
}

func FuzzAnAddressIsTheSameAsItself(f *testing.F) {
	for _, p := range pairs {
		f.Add(p.other)
	}
	f.Fuzz(func(t *testing.T, text string) {
		expect.Equal(t, rooms.CompareAddresses(text, text), rooms.SameAddress)
		expect.Equal(t, rooms.CompareAddresses(text, home), rooms.CompareAddresses(home, text))
	})
}

func TestOutcode(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "3 Mill Lane, Flat B2": "", "3 Mill Lane gu97xx, UK": "GU9", "3 Mill Lane, Woking GU21": "GU21",
	} {
		expect.Equal(t, rooms.OutcodeIn(text), want, text)
	}
}
