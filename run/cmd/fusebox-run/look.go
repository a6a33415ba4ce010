package main

import (
	"os"
	"slices"
	"time"

	"fusebox.dev/run/internal/bounded"
	"fusebox.dev/run/internal/saving"
)

// LookForSave returns within a second, also if the storage is stuck or a rank does not answer.
func (c *command) LookForSave() (look saving.Look) {
	if c.probes != nil {
		look.Working, look.Saving = c.probes.AskForSaves()
	}
	savers := slices.Clone(look.Saving)
	var links []string
	for _, open := range c.WrittenFiles() {
		if file := (saving.File{Path: open.Path, Stream: open.Stream, Readable: open.Readable, Stuck: true}); !file.IsLog() {
			look.Files, links, savers = append(look.Files, file), append(links, open.Link), append(savers, open.PID)
		}
	}
	if len(savers) == 0 {
		return look
	}
	launchers := bounded.Ask(c.disk, nil, c.Launchers)
	// A program such as tune may do the training itself.
	look.Launchers = slices.DeleteFunc(launchers, func(pid int) bool { return slices.Contains(savers, pid) })
	look.DiesOfSIGTERM = !c.HandlesSIGTERM(look.Launchers)
	files := look.Files
	look.Files = bounded.Ask(c.storage, files, func() []saving.File { return withSizes(files, links) })
	return look
}

// withSizes leaves out the files that are no regular ones, or have been closed.
func withSizes(files []saving.File, links []string) (found []saving.File) {
	for i, file := range files {
		if info, err := os.Stat(links[i]); err == nil && info.Mode().IsRegular() {
			file.Size, file.Idle, file.Stuck = info.Size(), time.Since(info.ModTime()), false
			found = append(found, file)
		}
	}
	return found
}
