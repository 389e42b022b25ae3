// Package reply reads the emails that people send in answer to Settle's, and decides which of them can be saved.
//
// Settle reads no mailbox. A lead hands it saved messages, a CSV export or rows copied from her inbox. Only a clear
// answer from the right person to the current terms is saved. Everything else is left for her to decide. Arrivals'
// emails from the links in their packs come the same way, and become tasks.
//
// Start with [Mail], then [Preview] and [Plan.Save].
package reply
