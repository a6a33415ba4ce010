package process

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestKillForMemoryIsNamedWithTheLimitInBothVersionsOfCgroups(t *testing.T) {
	for want, c := range map[string][4]string{
		"limit is 64Mi":   {"4:memory:/pods/a\n0::/\n", "memory/memory.oom_control", "memory/memory.limit_in_bytes", "67108864\n"},
		"limit is 2Gi":    {"0::/job\n", "job/memory.events", "job/memory.max", "2147483648\n"},
		"no memory limit": {"0::/\n", "memory.events", "memory.max", "max\n"},
	} {
		root := t.TempDir()
		os.CopyFS(root, fstest.MapFS{
			"proc/self/cgroup":      {Data: []byte(c[0])},
			"sys/fs/cgroup/" + c[1]: {Data: []byte("oom_kill_disable 0\noom_kill 2\n")},
			"sys/fs/cgroup/" + c[2]: {Data: []byte(c[3])},
		})
		if now := ReadMemory(root); !strings.HasSuffix(now.KilledSince(Memory{kills: 1}), want) || now.KilledSince(now) != "" {
			t.Errorf("%s: %+v", want, now)
		}
	}
}
