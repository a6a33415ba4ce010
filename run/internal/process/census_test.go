package process

import (
	"os"
	"os/exec"
	"slices"
	"testing"
)

func TestCensusFindsALaterChildAndRemembersStrangers(t *testing.T) {
	census, child := Census{Host: &Host{}}, exec.Command("sleep", "1000")
	census.Processes()
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	defer child.Wait()
	defer child.Process.Kill()
	for range 2 {
		if got := census.Processes(); !slices.Contains(got, child.Process.Pid) || census.strangers[1] == (os.Getpid() == 1) {
			t.Error(got, census.strangers)
		}
	}
}
