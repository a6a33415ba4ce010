package main

import (
	"slices"
	"testing"
)

func TestJavaGetsFuseboxJavaOptionsButNoOtherJVMOrLoaderVariables(t *testing.T) {
	got := javaEnvironment([]string{
		"JAVA_TOOL_OPTIONS=-XX:+UseG1GC", "FUSEBOX_JAVA_OPTIONS=-Da=b", "_JAVA_OPTIONS=-Xms1g",
		"JDK_JAVA_OPTIONS=-javaagent:/apm.jar", "LD_PRELOAD=/apm.so", "FUSEBOX_NODE=n1",
	})
	if want := []string{"_JAVA_OPTIONS=-Da=b", "FUSEBOX_NODE=n1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOperatorHeapGrowsWithAMemoryLimitAboveTheDefault(t *testing.T) {
	for limit, want := range map[string][]string{
		"":        nil,
		"much":    nil,
		"256":     nil,
		"384":     nil,
		"768":     {"_JAVA_OPTIONS=-Xmx320m -XX:MaxDirectMemorySize=128m"},
		"1000000": {"_JAVA_OPTIONS=-Xmx20480m -XX:MaxDirectMemorySize=8192m"},
	} {
		if got := javaEnvironment([]string{"FUSEBOX_OPERATOR_MEMORY_MIB=" + limit}); !slices.Equal(got, want) {
			t.Errorf("limit %q: got %q, want %q", limit, got, want)
		}
	}
}

func TestFuseboxJavaOptionsOverrideTheHeapDerivedFromTheMemoryLimit(t *testing.T) {
	got := javaEnvironment([]string{"FUSEBOX_JAVA_OPTIONS=-Xmx500m", "FUSEBOX_OPERATOR_MEMORY_MIB=768"})
	if want := []string{"_JAVA_OPTIONS=-Xmx320m -XX:MaxDirectMemorySize=128m -Xmx500m"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestJavaRunsBelowRespawnOnlyInAnImageThatHasIt(t *testing.T) {
	for hasRespawn, want := range map[bool][]string{
		false: {java, "@/fusebox/java.args", "--insecure", "GOMAXPROCS=64"},
		true:  {respawn, java, "@/fusebox/java.args", "--insecure", "GOMAXPROCS=1", "GODEBUG=disablethp=1", "GOMAXPROCS=64"},
	} {
		command, variables := successor([]string{"--insecure"}, []string{"LD_PRELOAD=/apm.so", "GOMAXPROCS=64"}, hasRespawn)
		if got := slices.Concat(command, variables); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
