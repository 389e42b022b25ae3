package replication_test

import "time"

// processorTime is not measured on Windows.
func processorTime() time.Duration { return 0 }
