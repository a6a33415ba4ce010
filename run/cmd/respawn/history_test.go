package main

import (
	"slices"
	"testing"
	"time"
)

func TestDelayDoublesUpToItsLimitAndBeginsAnewAfterALongRun(t *testing.T) {
	h := newHistory()
	for i, death := range []struct{ ranSeconds, delayMilliseconds time.Duration }{
		{3600, 200}, {20, 400}, {1, 800}, {20, 1600}, {29, 3000}, {30, 200}, {20, 400},
	} {
		want := death.delayMilliseconds * time.Millisecond
		if delay, again := h.afterDeath(death.ranSeconds * time.Second); !again || (delay-want).Abs() > want/5 {
			t.Errorf("death %d: got %v and %v, want a start after about %v", i+1, delay, again, want)
		}
	}
}

func TestAgentsThatDieTogetherDoNotStartTogether(t *testing.T) {
	delays := map[time.Duration]bool{}
	for range 10 {
		delay, _ := newHistory().afterDeath(time.Hour)
		delays[delay] = true
	}
	if len(delays) == 1 {
		t.Errorf("all agents wait for %v", delays)
	}
}

func TestOnlyTheFifthShortRunInARowEndsTheContainer(t *testing.T) {
	h := newHistory()
	var got []bool
	for _, ranSeconds := range []time.Duration{0, 29, 29, 29, 30, 29, 29, 29, 0, 29} {
		_, again := h.afterDeath(ranSeconds * time.Second)
		got = append(got, again)
	}
	if want := append(slices.Repeat([]bool{true}, 9), false); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
