// Command start is the entry point of the images. It starts Java without the environment variables
// that cluster policies set for applications: a second garbage collector or a -javaagent would keep
// the agent, and so its whole pod, from starting. In an image that has the program respawn, Java runs as its child.
package main

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

const (
	java = "/java/bin/java"
	// Only the agent's image has respawn.
	respawn = "/fusebox/bin/respawn"
)

// smallRuntime keeps the memory of respawn from growing with the node's processors, or with transparent huge pages.
var smallRuntime = []string{"GOMAXPROCS=1", "GODEBUG=disablethp=1"}

var ignored = []string{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "LD_PRELOAD", "LD_LIBRARY_PATH"}

// The operator's java.args set this heap and direct memory, for the chart's default memory limit.
const (
	defaultLimitMiB  = 384
	defaultHeapMiB   = 160
	defaultDirectMiB = 64
)

// maxLimitMiB keeps the heap small enough for compressed pointers, which the class archive needs.
const maxLimitMiB = 48 * 1024

// memoryOptions scales the operator's heap and direct memory up to a memory limit above the default.
func memoryOptions(limitMiB string) []string {
	limit, err := strconv.Atoi(limitMiB)
	if err != nil || limit <= defaultLimitMiB {
		return nil
	}
	limit = min(limit, maxLimitMiB)
	return []string{
		fmt.Sprintf("-Xmx%dm", limit*defaultHeapMiB/defaultLimitMiB),
		fmt.Sprintf("-XX:MaxDirectMemorySize=%dm", limit*defaultDirectMiB/defaultLimitMiB),
	}
}

// javaEnvironment removes the ignored variables and sets _JAVA_OPTIONS, which overrides the image's
// own options. FUSEBOX_JAVA_OPTIONS comes last in it, and so overrides the memory options.
func javaEnvironment(environment []string) []string {
	var kept, options []string
	for _, variable := range environment {
		switch name, value, _ := strings.Cut(variable, "="); {
		case name == "FUSEBOX_OPERATOR_MEMORY_MIB":
			options = append(memoryOptions(value), options...)
		case name == "FUSEBOX_JAVA_OPTIONS":
			options = append(options, value)
		case !slices.Contains(ignored, name):
			kept = append(kept, variable)
		}
	}
	if len(options) == 0 {
		return kept
	}
	return append([]string{"_JAVA_OPTIONS=" + strings.Join(options, " ")}, kept...)
}

// successor returns the command that replaces this program, and its environment.
func successor(arguments, environment []string, hasRespawn bool) (command, variables []string) {
	command, variables = append([]string{java, "@/fusebox/java.args"}, arguments...), javaEnvironment(environment)
	if hasRespawn {
		// Of two variables with one name, Go reads the first.
		return append([]string{respawn}, command...), slices.Concat(smallRuntime, variables)
	}
	return command, variables
}

func main() {
	_, err := os.Stat(respawn)
	command, variables := successor(os.Args[1:], os.Environ(), err == nil)
	err = syscall.Exec(command[0], command, variables)
	fmt.Fprintf(os.Stderr, "start: cannot run %s: %v\n", command[0], err)
	os.Exit(1)
}
