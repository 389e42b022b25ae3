// Package repository has only tests, which check the repository as a whole: which package may import which, the keys of
// the rules of law, and the docs.
package repository
