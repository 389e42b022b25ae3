// Package email prepares emails for someone to send from their own mailbox: as a [Draft] file, a mailto link or a page
// for Outlook on the web. It sends nothing.
package email
