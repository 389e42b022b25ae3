package markettest_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func TestALookupFailsOnceAStoreMightFindSomething(t *testing.T) {
	w := markettest.NewWorld(t)
	findTies := func() error {
		_, err := w.Founder.View().Index().Ties([]core.ID{{1}})
		return err
	}
	expect.NoError(t, findTies())

	w.Founder.Arrival()
	if findTies() == nil {
		t.Fatal("got no ties and no error, in a world that has a guest")
	}

	w.AssumeNo(markettest.Ties)
	expect.NoError(t, findTies())
}
