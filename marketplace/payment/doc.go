// Package payment records who pays the rent of a stay, and works out what a trust owes its hosts. It moves no money.
//
// Start with [Stay], which says who pays for one booking. [Books] compares a trust's stays with the lists that it has
// exported, and [Month] is one month's [List] for finance. An [Amount] says how far some rent has got: not sent to
// finance, sent, or paid. The package also makes a host's income statement, and lists a trust's guarantees.
//
// [Desk] builds all of these from a store's plain rows. desk_host.go has what a host sees of her own rent, and
// stay_leaving_early.go says what she is paid if her guest leaves early.
package payment
