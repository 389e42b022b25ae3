// Package arrival is one arrival's page: their progress, their details and the next step. It also has the form that
// records or changes an arrival.
package arrival
