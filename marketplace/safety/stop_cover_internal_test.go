package safety

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestSameAddress(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"12 High Street", "12, HIGH ST.", true},
		{"12 High Street, GU2 7XH", "12 High Street, Guildford GU27XH", true},
		{"3 St John's Rd", "3 St Johns Road", true},
		{"Rose Cottage, 12 High Street", "12 High St, Guildford", true},
		{"12 A High Street", "12a High Street", true},
		{"12 A High Street", "12 High Street", false},
		{"Rose Cottage, 112 High Street", "12 High Street", false},
		{"Flat A, 12 High Street", "Flat B, 12 High Street", false},
		{"12 High Street", "112 High Street", false},
		{"Flat 1, 12 High Street", "Flat 2, 12 High Street", false},
		{"Flat 1", "Flat 1, 12 High Street", false},
		{"", "", false},
	} {
		expect.Equal(t, matches(inDistrict(c.a, "GU2"), inDistrict(c.b, "GU2"), rooms.MayBeSameAddress), c.same, c.a, c.b)
	}
	expect.Equal(t, matches(inDistrict("12 High Street", "GU2"), inDistrict("12 High Street", "KT1"), rooms.MayBeSameAddress), false)
}

func TestAnAddressThatAnEarlierVersionStoredIsReadLikeAnyOther(t *testing.T) {
	const stored = "gu2 14 acacia avenue guildford"
	for address, want := range map[string]bool{
		"14 Acacia Avenue, Stoughton, Guildford, GU2 7XX": true, "14 Accacia Ave, Surrey, GU2 7XX": true, "16 Acacia Avenue, GU2 7XX": false,
	} {
		expect.Equal(t, matches(stored, inDistrict(address, "GU2"), rooms.MayBeSameAddress), want, address)
	}
}
