package booking_test

import (
	"os"
	"testing"

	"settle.example/settle/internal/test/storetest"
)

// empty answers every query that a fake does not.
var empty storetest.Empty

func TestMain(m *testing.M) { os.Exit(empty.Run(m, empty.AddRequest)) }
