// Package query says what the programs can ask of a store. Start with [Store] and [Queries], which package sqlite
// implements. Most of the rows that they return are in the package of their subject.
package query
