package process

import (
	"testing"
	"time"
)

func TestTracebackReturnsTheEarliestOfTheLast10SecondsWithItsLastLines(t *testing.T) {
	var output tail
	start := time.Unix(1000, 0)
	write := func(milliseconds time.Duration, text string) {
		output.add([]byte(text), start.Add(milliseconds*time.Millisecond))
	}
	write(0, "Traceback (most recent call last):\nhandled long ago\n")
	write(20_000, "[rank2]: Traceback (most recent call last):\n")
	write(20_010, "  line 7\nValueError\n")
	write(23_000, "Traceback (most recent call last):\nChildFailedError\n")

	if at, lines := output.traceback(2, start.Add(24*time.Second)); at.Sub(start) != 20*time.Second ||
		lines != "  line 7\nValueError" {
		t.Errorf("%v, %q", at.Sub(start), lines)
	}
	if at, _ := output.traceback(2, start.Add(time.Minute)); !at.IsZero() {
		t.Error(at)
	}
}
