package main

import (
	"slices"
	"testing"
)

func TestOnlyFuseboxOptionsReachJava(t *testing.T) {
	got := javaEnvironment([]string{
		"JAVA_TOOL_OPTIONS=-XX:+UseG1GC", "FUSEBOX_JAVA_OPTIONS=-Da=b", "_JAVA_OPTIONS=-Xms1g",
		"JDK_JAVA_OPTIONS=-javaagent:/apm.jar", "LD_PRELOAD=/apm.so", "FUSEBOX_NODE=n1",
	})
	if want := []string{"_JAVA_OPTIONS=-Da=b", "FUSEBOX_NODE=n1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
