// Package offer is the page of one volunteer's offer: its details, its pairings, and the dialog that requests it for an
// arrival. It also has the offer's form.
package offer
