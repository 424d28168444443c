package stress

// WithoutSavings returns options whose search also plays the runs that savings.go leaves out.
func WithoutSavings(o Options) Options {
	o.noSavings = true
	return o
}

// OnCores returns options whose search shares out its runs as on a machine with n processors.
func OnCores(o Options, n int) Options {
	o.numCores = n
	return o
}
