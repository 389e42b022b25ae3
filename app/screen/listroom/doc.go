// Package listroom is the "Offer a room" and "Add a room" page, which is the one editor for rooms. It also finishes and
// changes them. Its optional parts are folded away.
package listroom
