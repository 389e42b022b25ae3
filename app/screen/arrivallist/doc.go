// Package arrivallist is the Arrivals page: a grid of who comes when, and what they still need.
package arrivallist
