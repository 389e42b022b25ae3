// Package replication connects this machine's store to its peers. One process for each data folder runs a gossip node,
// notifies it of new entries and members, and writes a status that other processes can read. It has no window.
// Start with [Service]. [Export] and [Import] share without a network, and [Join] uses an invitation.
package replication
