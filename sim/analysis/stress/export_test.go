package stress

// WithoutSavings returns options whose search also plays the runs that savings.go leaves out.
func WithoutSavings(o Options) Options {
	o.noSavings = true
	return o
}
