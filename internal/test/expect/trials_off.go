//go:build !trials

package expect

const trials = false
