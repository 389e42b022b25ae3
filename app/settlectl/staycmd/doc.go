// Package staycmd has the commands about rooms and stays: listings, searches, bookings, the rent cap, who pays and what is
// owed, notes, and telling and thanking hosts and volunteers. Start with [BookCmd] or [RoomsCmd].
package staycmd
