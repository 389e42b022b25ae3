// Package forms has the dialogs that several screens open, so that each question is asked in one way. Every form has a
// file, or a few that start with the same word: call for a call with a guest, pickup, save_list, safety and so on. Most
// end in a [ui.ActForm]; helper.go is a short example.
package forms
