package smallscheme

import (
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

// Photo adds a photo to a room, and returns the JPEG. Only the computer that answers for the room has it.
// Each colour gives a different photo.
func (s *Scheme) Photo(room core.ID, colour byte, caption string) []byte {
	s.T.Helper()
	jpeg, err := uitest.Photo(core.BlobID{colour})
	expect.NoError(s.T, err)
	on := s.AnswersFor(room)
	blob, err := on.PutPhoto(s.T.Context(), jpeg)
	expect.NoError(s.T, err)
	s.Do(on, rooms.AddPhoto{Room: room, Photo: blob, Width: 80, Height: 60, Size: len(jpeg), Caption: caption})
	return jpeg
}

// LowerCap lowers the cap for Guildford from £117.71 a week to £104.63.
func (s *Scheme) LowerCap() {
	policy := markettest.Founding(s.Today()).Cap
	policy.Percent = 80
	s.Do(s.Founder, policy)
}
