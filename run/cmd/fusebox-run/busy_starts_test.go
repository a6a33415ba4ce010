package main

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

var long = flag.Bool("long", false, "run the long form of the tests, which takes many minutes")

// keepBusy runs one busy loop for each processor, and at least two, until the test ends or for testenv.Timeout.
func keepBusy(t *testing.T) {
	ctx := testenv.Context(t)
	loops := max(2, runtime.GOMAXPROCS(0))
	// The test's own goroutines need a processor too.
	before := runtime.GOMAXPROCS(loops + 1)
	t.Cleanup(func() { runtime.GOMAXPROCS(before) })
	for range loops {
		go func() {
			for ctx.Err() == nil {
			}
		}()
	}
}

func TestEveryStartWithMembersBeginsBesideBusyLoops(t *testing.T) {
	starts := 2
	if *long {
		starts = 20
	}
	agentHome(t)
	for i := range starts {
		t.Run(fmt.Sprint(i+1), func(t *testing.T) {
			keepBusy(t)
			j := newHostsJob(t, 2)
			began := time.Now()

			j.start(i % 2)
			j.start(1 - i%2)

			// A starved agent may burn an epoch, so any epoch will do in which both commands have started.
			testenv.Eventually(t, "both hosts start in one epoch", func() bool {
				return j.latestEpoch(0) == j.latestEpoch(1)
			})
			t.Logf("began in epoch %s after %v", j.latestEpoch(0), time.Since(began).Round(time.Millisecond))
		})
	}
}

// latestEpoch waits for the host's first start, and returns the epoch of its latest.
func (j *hostsJob) latestEpoch(host int) string {
	starts := awaitLines(j.t, j.file("starts", host), 1)
	epoch, _, _ := strings.Cut(starts[len(starts)-1], " ")
	return epoch
}
