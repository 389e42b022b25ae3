// Package photo prepares a picture for storage: upright, at most 1,600 pixels on a side, and without metadata such as
// its location.
package photo
