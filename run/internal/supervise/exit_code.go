package supervise

import (
	"errors"

	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/rendezvous"
)

const (
	// ExitOwn is for failures of this program, as with env and timeout; all other codes are the command's.
	ExitOwn = 125
	// ExitGivenUp ends a job that has failed the same way GiveUpAfter times.
	ExitGivenUp = 123
)

// ExitCode returns the code that a shell would use for the error, or ExitOwn.
func ExitCode(err error) int {
	var received signalError
	var start process.StartError
	var handOver rendezvous.HandOverError
	switch {
	case errors.As(err, &received):
		return 128 + int(received.signal)
	case errors.As(err, &start):
		return start.Code
	case errors.As(err, &handOver):
		return handOver.Code
	}
	return ExitOwn
}
