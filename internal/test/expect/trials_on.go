//go:build trials

package expect

const trials = true
