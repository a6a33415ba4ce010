package lint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// A word that differs in at most so many letters is taken for a typing error.
const maxTypos = 2

var (
	// otherKeys are valid on a pod or a namespace, or are written there by Fusebox.
	otherKeys = []string{"fusebox.dev/exclude-from-remediation", "fusebox.dev/agent-from", "fusebox.dev/not-injected", "fusebox.dev/not-wrapped"}
	// foreignPrefix matches the beginning of keys such as fusebox.io/group and fusebox-run.
	foreignPrefix = regexp.MustCompile(`^fusebox([^/]*/|(\.dev)?[._-])`)
	yesWords      = []string{"true", "yes", "on", "enabled", "enable", "1"}
	noWords       = []string{"false", "no", "off", "disabled", "disable", "none", "0"}
)

func (l *linter) checkKeys(at place) {
	known := slices.Concat(podLabels, podAnnotations, otherKeys)
	for _, key := range at.keys() {
		meant := nearest(foreignPrefix.ReplaceAllString(strings.ToLower(key), "fusebox.dev/"), known)
		if key == "fusebox.dev/profile" {
			meant = groupLabel
		}
		message := fmt.Sprintf("Fusebox ignores %s in %s, because it has no such key.", key, at.path)
		switch {
		case slices.Contains(known, key) || has(at.entries, meant):
		case meant != "" && strings.Contains(key, "/"):
			l.add(at.pod, Error, MistypedKey, message, "Rename it to "+meant+".")
		case meant != "":
			// A key without a prefix can be the user's own.
			l.add(at.pod, Warning, MistypedKey, message, "Rename it to "+meant+".")
		case strings.HasPrefix(key, "fusebox.dev/") && at.areLabels:
			l.add(at.pod, Warning, MistypedKey, message, "Remove it. The labels are "+strings.Join(podLabels, ", ")+".")
		}
	}
}

// checkValues leaves a value that is not a string to the finding Unreadable.
func (l *linter) checkValues(at place) {
	for _, key := range at.keys() {
		value, isText := at.entries[key].(string)
		lower := strings.ToLower(value)
		report := func(choices, meant string) {
			l.add(at.pod, Error, MistypedValue, fmt.Sprintf("The label %s must be %s, but is %q.", key, choices, value),
				"Set "+key+" to "+meant+".")
		}
		switch {
		case !isText && at.pod == nil && slices.Contains(podLabels, key):
			l.add(nil, Error, MistypedValue, fmt.Sprintf("The label %s is %v, which is not a string.", key, at.entries[key]),
				"Put the value in quotes.")
		case !isText:
		case key == groupLabel:
			l.checkProfileName(at, value)
		case key == runLabel && value != "torchrun" && value != "plain":
			meant := nearest(lower, []string{"torchrun", "plain"})
			if meant == "" {
				meant = "torchrun, or to plain for a program that needs no RANK and MASTER_ADDR"
			}
			report("torchrun or plain", meant)
		case (key == injectLabel || key == inPlaceLabel) && value != "true" && value != "false":
			report(`"true" or "false"`, fmt.Sprintf(`"%t"`, !slices.Contains(noWords, lower)))
		}
	}
}

// checkProfileName only warns of a valid name, because the cluster may have a FailureGroupProfile of that name.
func (l *linter) checkProfileName(at place, name string) {
	if slices.Contains(builtInProfiles, name) || l.ownProfile(name) != nil {
		return
	}
	lower := strings.ToLower(name)
	meant := nearest(lower, builtInProfiles)
	for _, profile := range builtInProfiles {
		if lower == strings.TrimSuffix(profile, "ing") || lower == strings.TrimSuffix(profile, "ing")+"e" {
			meant = profile
		}
	}
	remedy := "Set " + groupLabel + " to training, unattended, serving or the name of a FailureGroupProfile."
	if meant != "" {
		remedy = "Set " + groupLabel + " to " + meant + "."
	} else if slices.Contains(noWords, lower) {
		remedy = "Remove the label. To keep a pod out, label it " + injectLabel + `: "false".`
	}
	switch {
	case len(validation.IsDNS1123Subdomain(name)) > 0:
		l.add(at.pod, Error, MistypedValue,
			fmt.Sprintf("No profile can have the name %q, so no group is created.", name), remedy)
	case meant != "" || slices.Contains(yesWords, name) || slices.Contains(noWords, name):
		l.add(at.pod, Warning, MistypedValue, fmt.Sprintf(
			"The profile %q is not built in. Without a FailureGroupProfile of that name, no group is created.", name), remedy)
	}
}

// nearest returns the candidate of which the word is most likely a misspelling, or is empty.
func nearest(word string, candidates []string) string {
	best, fewest := "", maxTypos+1
	for _, candidate := range candidates {
		if edits := distance(word, candidate); edits < fewest {
			best, fewest = candidate, edits
		}
	}
	return best
}

// distance is Levenshtein's: the fewest bytes to insert, remove or replace.
func distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			if a[i] != b[j] {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], min(diagonal, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
