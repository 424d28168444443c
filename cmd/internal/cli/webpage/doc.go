// Package webpage writes or serves a page, and opens it in a browser.
package webpage
