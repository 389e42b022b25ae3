package pack

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
)

func TestAGreetingNeverCutsAName(t *testing.T) {
	for _, name := range []string{"Nguyễn Thị Phượng", "Wang Wei", "Sukarno"} {
		var p Pack
		p.Arrival.Given, p.Arrival.Family = written.Person(name)
		expect.Equal(t, p.greetedAs(), name)
	}
}
