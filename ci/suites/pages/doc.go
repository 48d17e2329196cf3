// Package pages tests the documentation. It runs the programs and commands that the
// pages show, reproduces the error messages that they quote, and checks links.
// The folder blocks says what cannot be known from a page itself.
package pages
