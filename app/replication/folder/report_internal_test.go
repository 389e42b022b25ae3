package folder

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestPast50ComputersNeedAnAlwaysOnOne(t *testing.T) {
	now := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	p, reader := pass{memory: &memory{}, at: now}, []*file{{Header: Header{Made: now}}}
	expect.Equal(t, p.warning(slices.Repeat(reader, 49)), "")
	expect.Contains(t, p.warning(slices.Repeat(reader, 50)), "always-on computer")
}
