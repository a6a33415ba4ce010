package saving

import (
	"testing"
	"time"
)

const s, period = time.Second, 100 * time.Millisecond

func TestFileIsALogByItsNameOrByHowItIsOpen(t *testing.T) {
	for file, want := range map[File]bool{
		{Path: "/out/train.log"}:                         true,
		{Path: "/out/train.log.1"}:                       true,
		{Path: "/out/events.out.tfevents.1712.host.7.0"}: true,
		{Path: "/out/run-a1b2.wandb"}:                    true,
		{Path: "/out/mlflow.db-wal"}:                     true,
		{Path: "/out/metrics.json"}:                      true,
		{Path: "/out/checkpoint.log"}:                    true,
		{Path: "/out/model.pt.lock"}:                     true,
		{Path: "/checkpoints/progress", Stream: true}:    true,
		{Path: "/logs/model.pt"}:                         false,
		{Path: "/out/log_model.pt.new"}:                  false,
		{Path: "/out/model.pt", Stream: true}:            false,
		{Path: "/out/model-00001-of-00002.safetensors"}:  false,
		{Path: "/out/checkpoint-500/trainer_state.json"}: false,
		{Path: "/tmp/tmpk3j1x9", Readable: true}:         false,
		{Path: "/out/catalog.bin"}:                       false,
	} {
		if file.IsLog() != want {
			t.Errorf("%+v: want %v", file, want)
		}
	}
}

// open returns a look that has the file during these spans of time, which are pairs of a start and an end.
func open(at time.Duration, file File, spans ...time.Duration) (look Look) {
	for i := 0; i < len(spans); i += 2 {
		if at >= spans[i] && at < spans[i+1] {
			look.Files = []File{file}
		}
	}
	return look
}

func growing(at time.Duration, path string, bytesPerSecond int64) File {
	return File{Path: path, Size: 5<<20 + int64(at)*bytesPerSecond/int64(s)}
}

func TestSaveIsOverWhenItsLastSignHasEnded(t *testing.T) {
	const hour = time.Hour
	rank := []int{7}
	// savesThen returns a rank that saves for 5 s, and then does this.
	savesThen := func(after Look) func(time.Duration) Look {
		return func(at time.Duration) Look {
			if at < 5*s {
				return Look{Working: rank, Saving: rank}
			}
			return after
		}
	}
	for name, c := range map[string]struct {
		look   func(at time.Duration) Look
		overAt time.Duration
	}{
		"nothing is written": {func(time.Duration) Look { return Look{Working: rank} }, 0},
		"a file is open, but was written long ago": {
			func(at time.Duration) Look { return open(at, File{Path: "data.bin", Idle: hour}, 0, hour) }, 0,
		},
		"a data set with the name of a checkpoint is mapped": {
			func(at time.Duration) Look { return open(at, File{Path: "a.pt", Readable: true, Idle: hour}, 0, hour) }, 0,
		},
		"a log of an unknown name grows slowly": {
			func(at time.Duration) Look { return open(at, growing(at, "progress", 10_000), 0, hour) }, 2 * s,
		},
		"a file of an unknown name grows fast, and then stalls": {
			func(at time.Duration) Look { return open(at, growing(min(at, s), "draft", 1e6), 0, 8*s) }, 9900 * time.Millisecond,
		},
		"a checkpoint waits for fsync": {
			func(at time.Duration) Look { return open(at, File{Path: "model.pt", Idle: hour}, 0, 8*s) }, 9900 * time.Millisecond,
		},
		"the storage does not answer": {
			func(at time.Duration) Look { return open(at, File{Path: "draft", Stuck: true}, 0, 8*s) }, 9900 * time.Millisecond,
		},
		"files follow each other with gaps": {
			func(at time.Duration) Look {
				return open(at, File{Path: at.Truncate(2*s).String() + ".pt"}, 0, s, 2*s, 3*s, 4*s, 5*s)
			}, 6900 * time.Millisecond,
		},
		"one checkpoint is written again and again": {
			func(at time.Duration) Look { return open(at%(2*s), File{Path: "model.pt"}, 0, s) }, 3 * s,
		},
		"a rank saves without a file, and works on": {savesThen(Look{Working: rank}), 6900 * time.Millisecond},
		"a rank saves, and then waits for a peer":   {savesThen(Look{Working: []int{8}}), 5 * s},
	} {
		var watch Watch
		at := -period
		for start := time.Unix(1, 0); !watch.Over && at < hour; {
			at += period
			watch.See(c.look(at), start.Add(at))
		}
		if at != c.overAt {
			t.Errorf("%s: over after %v, want %v", name, at, c.overAt)
		}
	}
}
