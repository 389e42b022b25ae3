// Package welcome has a volunteer's page, and a lead's list of offers and page of one pairing.
package welcome
