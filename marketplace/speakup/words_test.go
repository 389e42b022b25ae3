package speakup

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/members"
)

func TestAWriterGetsTheNumberOfEveryReader(t *testing.T) {
	readers := []members.Guardian{{Name: "Gil", Phone: "01632 960001"}, {Name: "Ann"}, {Name: "Dee", Phone: "01632 960002"}}
	expect.Equal(t, whoToCall(readers), "phone Gil on 01632 960001 or Dee on 01632 960002")
	expect.Equal(t, whoToCall(readers[1:2]), "ask your switchboard for the Freedom to Speak Up guardian")
}
