// Package cohort proposes beds for many arrivals at once, and says why. It reads a [Market] and writes nothing: a
// proposal stays on this computer until its [Proposal.Calls] are done. Start with [Market.Propose].
//
// It also works out the [Outlook]: which hospitals will have too few rooms in the coming months.
package cohort
