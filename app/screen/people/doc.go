// Package people has the People, Safety, Organisations and "Always-on computer" pages, whose tabs are listed in
// screen.go. It also has the pages of one host or volunteer and of one incident.
package people
