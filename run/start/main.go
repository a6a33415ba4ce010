// Command start is the entry point of the images. It starts Java without the environment variables
// that cluster policies set for applications: a second garbage collector or a -javaagent would keep
// the agent, and so its whole pod, from starting.
package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
)

const java = "/java/bin/java"

var ignored = []string{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "LD_PRELOAD", "LD_LIBRARY_PATH"}

// javaEnvironment removes the ignored variables. FUSEBOX_JAVA_OPTIONS becomes _JAVA_OPTIONS, which
// overrides the image's own options.
func javaEnvironment(environment []string) []string {
	var kept []string
	for _, variable := range environment {
		name, value, _ := strings.Cut(variable, "=")
		if name == "FUSEBOX_JAVA_OPTIONS" {
			kept = append(kept, "_JAVA_OPTIONS="+value)
		} else if !slices.Contains(ignored, name) {
			kept = append(kept, variable)
		}
	}
	return kept
}

func main() {
	arguments := append([]string{java, "@/fusebox/java.args"}, os.Args[1:]...)
	err := syscall.Exec(java, arguments, javaEnvironment(os.Environ()))
	fmt.Fprintf(os.Stderr, "start: cannot run %s: %v\n", java, err)
	os.Exit(1)
}
