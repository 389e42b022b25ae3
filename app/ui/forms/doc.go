// Package forms has the forms and notices about guests' safety that several screens share.
package forms
