// Package arrival is the page of one arrival, titled with their name: their progress, their details and the next step.
// It also has the form that records or changes an arrival.
package arrival
