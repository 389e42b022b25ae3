// Package progressreport is the Progress page, under Reports. It compares trusts, and holds their self-assessments,
// action plans, workforce figures and board paper.
package progressreport
