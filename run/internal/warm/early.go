package warm

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"fusebox.dev/run/internal/process"
)

const (
	// earlyVariable makes a Python process fork an early successor, and exit before its program begins. It lists the
	// libraries.
	earlyVariable = "FUSEBOX_WARM_EARLY"
	// earlyTimeout is how long such a process may take.
	earlyTimeout = 10 * time.Second
	headBytes    = 1024
)

var (
	pythonName = regexp.MustCompile(`^python(3(\.\d+t?)?)?$`)
	// plainOptions take no value, and do not keep Python from loading sitecustomize.
	plainOptions = regexp.MustCompile(`^-[uBOsP]+$`)
	// shellHeader is what conda and pip write in place of a #! line that could be too long for the kernel.
	shellHeader = regexp.MustCompile(`^#!/bin/sh\n'''exec' ["']?(/[\w/.+-]+)["']? "\$0" "\$@"`)

	errNotPython = errors.New("the command is not a Python script or module, started directly and with no " +
		"options other than -u, -B, -O, -s and -P")
)

// StartEarly starts a successor for the command's first run, which imports the libraries that the program begins with.
// No line of the program runs. The environment must be that of a run, apart from the values of the ranks.
func (f *Folder) StartEarly(host *process.Host, file string, words, environment []string) error {
	python, err := interpreterOf(file, words)
	if err != nil {
		return err
	}
	environment = append(slices.Clone(environment), earlyVariable+"="+strings.Join(f.libraries, " "))
	// A Python that ignores the folder would run the program outside any epoch, so a one-liner goes first.
	if err := runBriefly(host, python, []string{python, "-c", "raise SystemExit(1)"}, environment); err != nil {
		return fmt.Errorf("%s does not load the code of --warm: %w", python, err)
	}
	return runBriefly(host, file, words, environment)
}

// interpreterOf returns the Python that would run the command's script or module, with no other program before it.
func interpreterOf(file string, words []string) (string, error) {
	start := string(head(file))
	line, _, _ := strings.Cut(start, "\n")
	if found := shellHeader.FindStringSubmatch(start); found != nil {
		file = found[1]
	} else if line, isScript := strings.CutPrefix(line, "#!"); isScript {
		switch fields := strings.Fields(line); {
		case len(fields) == 1:
			file = fields[0]
		case len(fields) == 2 && fields[0] == "/usr/bin/env":
			file, _ = process.Find(fields[1], os.Getenv("PATH"))
		default:
			return "", errNotPython
		}
	} else if !namesProgram(words[1:]) {
		return "", errNotPython
	}
	if !pythonName.MatchString(filepath.Base(file)) || !bytes.HasPrefix(head(file), []byte("\x7fELF")) {
		return "", errNotPython
	}
	return file, nil
}

// namesProgram returns whether Python's arguments name a script or a module, after plain options.
func namesProgram(arguments []string) bool {
	for _, word := range arguments {
		if !plainOptions.MatchString(word) {
			return word == "-m" || (word != "" && word[0] != '-')
		}
	}
	return false
}

func head(file string) []byte {
	opened, err := os.Open(file)
	if err != nil {
		return nil
	}
	defer opened.Close()
	start := make([]byte, headBytes)
	n, _ := opened.Read(start)
	return start[:n]
}

// runBriefly starts a process exactly as the command is started, and waits until it has exited with 0.
func runBriefly(host *process.Host, file string, words, environment []string) error {
	ended, err := host.Start(file, words, environment)
	if err != nil {
		return err
	}
	select {
	case code := <-ended:
		if code != 0 {
			return fmt.Errorf("it exited with %d", code)
		}
		return nil
	case <-time.After(earlyTimeout):
		host.Kill()
		return fmt.Errorf("its start took more than %v", earlyTimeout)
	}
}
