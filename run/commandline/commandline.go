// Package commandline tells the kubectl plugin what fusebox-run would make of a command line. It is pure, and is no
// interface for other programs.
package commandline

import (
	"errors"
	"io"
	"slices"
	"strings"

	"fusebox.dev/run/internal/options"
)

// BuiltInProfiles returns the names of the profiles that need no FailureGroupProfile.
func BuiltInProfiles() []string {
	return slices.Clone(options.BuiltInProfiles)
}

// Reading is the effect of a command line.
type Reading struct {
	// HasOwnLimit says whether the annotation of a command that the label wraps limits its restarts.
	HasOwnLimit bool
	// FailsWithRank says whether a rank that dies behind a script fails the command.
	FailsWithRank bool
	// ProfileDecides says whether the profile may still turn FailsWithRank on.
	ProfileDecides bool
	// StatesRanks says whether a command that the label wraps finds its rank without Fusebox, given these variables.
	StatesRanks func(environment func(string) string) bool
	// Ignored has the lines that fusebox-run would log about the annotation's invalid options.
	Ignored []string
}

// The parser opens a value of --members that has a slash, and a manifest must not make the plugin read a file. So a
// rare letter stands in for each slash, which means nothing to the other options.
var (
	hideSlashes = strings.NewReplacer("/", "\u1433")
	showSlashes = strings.NewReplacer("\u1433", "/")
)

// Read parses the words after the program's name. The annotation counts only if the label has wrapped the command.
// With an error, fusebox-run would exit at once.
func Read(words []string, byLabel bool, annotation string) (Reading, error) {
	var hidden, ignored []string
	for _, word := range words {
		hidden = append(hidden, hideSlashes.Replace(word))
	}
	variables := map[string]string{options.LabelVariable: hideSlashes.Replace(annotation)}
	environment := func(name string) string { return variables[name] }
	o, err := options.Parse(hidden, environment, io.Discard)
	if err != nil {
		return Reading{}, errors.New(showSlashes.Replace(err.Error()))
	}
	if byLabel {
		o = options.ByLabel(o, hidden, environment, func(line string) { ignored = append(ignored, showSlashes.Replace(line)) })
	}
	conventions := o.Conventions
	conventions.WrappedLine = showSlashes.Replace(conventions.WrappedLine)
	return Reading{
		HasOwnLimit:    o.FailureLimit > 0,
		FailsWithRank:  o.FailWithRank == options.AnyRank,
		ProfileDecides: o.FailWithRank == options.DirectRank,
		StatesRanks:    conventions.AreStated,
		Ignored:        ignored,
	}, nil
}
