package agent

import (
	"testing"
	"testing/synctest"
)

func TestEachHangIsLoggedOnceAlthoughSnapshotsRepeatIt(t *testing.T) {
	const group = `{"hang":{"seconds":12.7,"because":"All 4 ranks wait."}}`
	const snapshot = `{"groups":[` + group + `]}`
	synctest.Test(t, func(t *testing.T) {
		lines := make(chan string, 9)
		hangs := hangLog{log: func(line string) { lines <- line }}
		for i, step := range []struct {
			event, data string
			lines       int
		}{
			{"snapshot", `{"groups":[{}]}`, 0},
			{"snapshot", snapshot, 1},
			{"snapshot", snapshot, 1},
			{"job-waits", group, 2},
			{"hang-detected", group, 3},
			{"snapshot", snapshot, 3},
		} {
			hangs.note(step.event, parseEvent(step.event, step.data).Groups[0].Hang)
			if synctest.Wait(); len(lines) != step.lines {
				t.Fatalf("%d lines after event %d", len(lines), i)
			}
		}
		if line := <-lines; line != "hang: No progress for 12 s. All 4 ranks wait." {
			t.Error(line)
		}
	})
}
