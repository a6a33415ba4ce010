package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

const maxManifestBytes = 64 << 20

// readManifest reads a file, or standard input for the name -.
func (s *session) readManifest(ctx context.Context, file string) ([]*manifest.Document, error) {
	var documents []*manifest.Document
	done := make(chan error, 1)
	// A read from a terminal cannot be cancelled, so Ctrl-C ends only the wait for it.
	go func() {
		data, err := s.readFile(file)
		if err == nil {
			documents, err = manifest.Parse(data)
		}
		if err == nil {
			err = checkObjects(manifest.Objects(documents...))
		}
		done <- err
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-done:
		if err == nil {
			return documents, nil
		}
		if withPath, ok := errors.AsType[*fs.PathError](err); ok {
			err = withPath.Err
		}
		return nil, fmt.Errorf("cannot read %s: %w", displayName(file), err)
	}
}

// checkObjects refuses a mistyped kind, because the commands would pass over that object and still succeed.
func checkObjects(objects []manifest.Object) error {
	if len(objects) == 0 {
		return errors.New("it holds no object")
	}
	for _, object := range objects {
		if mistake := inject.MistypedKind(object); mistake.Exists() {
			return fmt.Errorf("%s: %s", inject.Name(object), mistake)
		}
	}
	return nil
}

func displayName(file string) string {
	if file == "-" {
		return "standard input"
	}
	return file
}

func (s *session) readFile(name string) ([]byte, error) {
	source := s.In
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		source = file
	}
	data, err := io.ReadAll(io.LimitReader(source, maxManifestBytes+1))
	if len(data) > maxManifestBytes {
		return nil, errors.New("it is larger than 64 MiB; split it")
	}
	return data, err
}
