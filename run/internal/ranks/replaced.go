package ranks

import (
	"fmt"
	"slices"
	"strings"
)

// replaceable lists the variables that a job's controller may have set. Addresses are not among them: a controller
// gives a host's name, which always differs from the IP address that replaces it.
var replaceable = []struct {
	names  []string
	advice string
	// controllerAdvice takes the place of advice with the controller's ranks.
	controllerAdvice string
}{
	{[]string{"RANK", "NODE_RANK", "GROUP_RANK", "PET_NODE_RANK", "OMPI_COMM_WORLD_RANK"},
		"ranks follow the order of the members' names, and rank 0 is the master",
		"ranks follow the indexes that the job's controller gave the members, and rank 0 is the master"},
	{[]string{"WORLD_SIZE", "PET_NNODES", "OMPI_COMM_WORLD_SIZE"},
		"the size is the number of members in this epoch",
		"the size is the number of members in this epoch"},
	{[]string{"MASTER_PORT", "PET_MASTER_PORT"},
		"to keep a port, give it with --master-port",
		"a port is kept if it is a number, and --master-port is not given"},
}

// Replacements returns one log line each for the ranks, sizes and ports to which Environment gives another value.
func (w World) Replacements(given []string, conventions Conventions) []string {
	final := w.Environment(given, conventions)
	var lines []string
	for _, kind := range replaceable {
		var changes []string
		for _, name := range kind.names {
			before, successor := lookUp(given, name), name
			if name == "RANK" && conventions.Lightning {
				successor = "NODE_RANK"
			}
			if after := lookUp(final, successor); before != "" && before != after {
				changes = append(changes, fmt.Sprintf("%s=%s by %s=%s", name, before, successor, after))
			}
		}
		advice := kind.advice
		if w.ByController {
			advice = kind.controllerAdvice
		}
		if len(changes) > 0 {
			lines = append(lines, fmt.Sprintf("replacing %s: %s", strings.Join(changes, ", "), advice))
		}
	}
	return lines
}

// lookUp returns a variable's value on one line, or "" if it is not set.
func lookUp(environment []string, name string) string {
	for _, variable := range slices.Backward(environment) {
		if value, found := strings.CutPrefix(variable, name+"="); found {
			return strings.Join(strings.Fields(value), " ")
		}
	}
	return ""
}
