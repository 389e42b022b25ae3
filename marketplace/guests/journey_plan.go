package guests

import "settle.example/settle/marketplace/core"

// JourneyLasts is how many days after the landing a journey stops.
const JourneyLasts = 366

// OpenNothing is a [core.Opener] that decrypts nothing.
func OpenNothing(core.Ref) (map[core.Field]string, error) { return nil, nil }
