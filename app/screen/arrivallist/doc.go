// Package arrivallist is the recruitment lead's cohort as a grid: who comes when, and what they still need.
package arrivallist
