// Package volunteering is the "My volunteering" page. It also has a lead's "All offers" tab of Volunteers, and the page
// of one pairing.
package volunteering
