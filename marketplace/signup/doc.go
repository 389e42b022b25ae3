// Package signup asks a trust's staff for rooms and help, and lets someone who is not a member offer them by email.
//
// An [Appeal] asks, and [EstimateFor] says what a room could earn. An [Offer] becomes the email, and [ReadOffers] finds the
// answers again in whatever a mail program has made of it. Package intake imports them as the rows of a sign-up form.
package signup
