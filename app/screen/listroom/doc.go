// Package listroom is the one editor for rooms. It offers, adds, finishes and changes them on a single page, whose
// optional parts are folded away.
package listroom
