// Package matching is the Volunteers page, on which leads and coordinators find volunteers and ask them: "Waiting for
// help", "Find a volunteer", "Match a cohort" and "Colleagues".
package matching
