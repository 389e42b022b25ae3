package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAYesClearsABathroomOnlyUnderAMisleadingHeading(t *testing.T) {
	for heading, want := range map[string]core.Bathroom{"Bathroom": core.BathroomPrivate, "Downstairs bathroom": core.BathroomUnknown} {
		w, columns := newTrust(t), "Ref,Postcode,Weekly rent,"+heading+"\nA,GU2,90,"
		w.bring("rooms", "a.csv", columns+"En suite")
		w.bring("rooms", "a.csv", columns+"Yes")
		expect.Equal(t, must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w).Facts.Bathroom, want, heading)
	}
}
