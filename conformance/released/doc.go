// Package released tests that the data and the programs of every release still work. The folder
// testdata has what each release stored, and the file of an event broker at each level; those files
// never change. ci/released runs all tests, including those that build a release from the history of Git.
package released
