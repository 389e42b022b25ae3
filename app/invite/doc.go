// Package invite writes the files that invitations are sent in.
//
// [WriteFile] puts a transfer file after the text of an invitation, so that there is one thing to send. The whole file stays
// text: the invitation, a marker line, and the transfer file in lines of base 64.
// [MailMerge] invites many members at once, and writes their codes to one file for a mail merge.
package invite
