// Package arrivallist is the Arrivals page: a sheet of who comes when, where they stay and what they still need.
package arrivallist
