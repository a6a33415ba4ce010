package saving

import (
	"path/filepath"
	"regexp"
	"time"
)

var (
	// logSuffix also matches the files of TensorBoard and of trackers, and those that are only held open as a lock.
	logSuffix = regexp.MustCompile(`(?i)tfevents|\.(log|txt|out|err|csv|tsv|jsonl|ndjson|wandb|db|sqlite3?|lock|pid)([.-]\d+|-wal|-shm|-journal)*$`)
	logWord   = regexp.MustCompile(`(?i)(^|[^a-z])(logs?|metrics|stdout|stderr)([^a-z]|$)`)
	// checkpointName also matches a draft, such as model.pt.new.
	checkpointName = regexp.MustCompile(`(?i)checkpoint|ckpt|\.(pt|pth|safetensors|distcp|npz)\b`)
)

// File is one that a process of the command has open for writing.
type File struct {
	Path string
	// Stream is whether it is open for appending, or is a process's standard output or error.
	Stream bool
	// Readable is whether it is open for reading too, as a mapped data set or a database is.
	Readable bool

	Size int64
	// Idle is the time since the last write.
	Idle time.Duration
	// Stuck is set instead of Size and Idle if the storage did not answer, as NFS does while it flushes the file.
	Stuck bool
}

// IsLog returns whether the file holds logs or metrics, which are written all the time. It needs no Size.
func (f File) IsLog() bool {
	name := filepath.Base(f.Path)
	return logSuffix.MatchString(name) || !checkpointName.MatchString(name) && (f.Stream || logWord.MatchString(name))
}

// isCheckpoint returns whether the file is being saved for as long as it is open, also during a long fsync.
func (f File) isCheckpoint() bool {
	return !f.Readable && checkpointName.MatchString(filepath.Base(f.Path))
}
