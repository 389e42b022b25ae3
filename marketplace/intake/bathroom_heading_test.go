package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAYesClearsABathroomOnlyUnderAMisleadingHeading(t *testing.T) {
	for heading, want := range map[string]m.Bathroom{"Bathroom": m.BathroomPrivate, "Downstairs bathroom": m.BathroomUnknown} {
		w, columns := newTrust(t), "Ref,Postcode,Weekly rent,"+heading+"\nA,GU2,90,"
		w.bring("rooms", "a.csv", columns+"En suite")
		w.bring("rooms", "a.csv", columns+"Yes")
		expect.Equal(t, must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w).Facts.Bathroom, want, heading)
	}
}
