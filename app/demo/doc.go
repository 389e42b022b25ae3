// Package demo invents a year in the life of a practice system. All of it comes from commands on several stores.
// Start with [Build]. Most other files add their subject's events to a [stage], which then plays them in order.
package demo
