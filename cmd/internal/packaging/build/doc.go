// Package build knows the number of the release, and the commit from which the program was built.
package build
