// Package people is the page of members, with their roles and computers, and of organisations, with their successors.
package people
