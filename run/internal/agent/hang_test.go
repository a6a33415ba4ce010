package agent_test

import (
	"fmt"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

func TestDiagnosisThatIsTooLargeKeepsItsErrorLinesAndLosesOutput(t *testing.T) {
	fake := agenttest.Start(t)
	copying := client(t, fake.Endpoint)
	copying.CopiesText = true
	found := agent.Diagnosis{ErrorLines: "KeyError: " + strings.Repeat("<", 1000), Output: strings.Repeat(`"`, 2000)}

	if err := copying.Diagnose(testenv.Context(t), found); err != nil {
		t.Fatal(err)
	}

	fake.AwaitCall(t, fmt.Sprintf("diagnosis %q %q", found.ErrorLines, found.Output[:1500]))
}
