// Package offer is the page of one volunteer's offer, titled with its name: its details, its pairings, and the dialog
// that requests it for an arrival. It also has the "Offer help" form.
package offer
