// Package core holds what every computer must agree on for ever: the facts, and the folds that turn them into records.
// Start with entry.go, then [FoldSystem], [FoldHome], [FoldRoom], [FoldArrival], [FoldOffer] and [FoldStatement].
//
// A fold depends only on the entries and their order, never on the current time, so replicas with the same entries
// have the same records. Never add, remove or reorder a field of folded state, because the digest takes them in order.
//
// The read_*.go files answer questions about a folded record, such as whether a deadline has passed, and may change
// between versions. The other files must compile without them.
package core
