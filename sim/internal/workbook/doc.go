// Package workbook reads .xlsx files. In a browser it only gives an error, because the library
// excelize would make the page too large.
package workbook
