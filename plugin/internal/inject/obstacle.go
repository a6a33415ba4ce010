package inject

// Obstacle says why a rule does not apply, in clauses without a capital or a period. The zero value is no obstacle.
type Obstacle struct {
	Why string
	// Remedy is empty if nothing helps.
	Remedy string
}

// Exists says whether there is an obstacle.
func (o Obstacle) Exists() bool { return o != Obstacle{} }

// String returns the text that admission writes into an annotation.
func (o Obstacle) String() string {
	if o.Remedy == "" {
		return o.Why
	}
	return o.Why + "; " + o.Remedy
}
