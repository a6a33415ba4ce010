package options

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fusebox.dev/run/internal/ranks"
)

// LabelVariable holds the annotation fusebox.dev/run-options. It is set, if only to nothing, exactly where the label
// fusebox.dev/run has wrapped the command.
const LabelVariable = "FUSEBOX_RUN_OPTIONS"

// ProfileVariable holds the pod's label fusebox.dev/group.
const ProfileVariable = "FUSEBOX_RUN_PROFILE"

// longestTimeout is the longest detection timeout of any built-in profile. The operator's BuiltInProfileTest checks it.
const longestTimeout = 60 * time.Second

// BuiltInProfiles has the names of the operator's BuiltInProfile, which that test checks too.
var BuiltInProfiles = []string{"training", "unattended", "serving"}

var (
	word   = regexp.MustCompile(`(?:"[^"]*"|'[^']*'|\S)+`)
	quoted = regexp.MustCompile(`"([^"]*)"|'([^']*)'`)
)

// ByLabel returns the options of a wrapped command: those of the label, which are in words and parsed in label, and
// then those of the annotation. An invalid one is logged and left out, so that a typing error ends no job.
func ByLabel(label Options, words []string, environment func(string) string, log func(string)) Options {
	given := slices.Clone(words[:len(words)-len(label.Command)])
	// A server also waits for a peer that downloads its model.
	given = slices.Insert(slices.DeleteFunc(given, func(one string) bool { return one == "--" }), 0, "--wait=24h")
	// The label writes this option for a job, and leaves it out for a server.
	server := !slices.Contains(given, "--wait-for-all")
	if server {
		given = append(given, "--wait-for-all=false")
	}
	parse := func(more ...[]string) (Options, error) {
		o, err := Parse(slices.Concat(given, slices.Concat(more...), []string{"--"}, label.Command), environment, io.Discard)
		if err == nil && (o.Version || o.Members.Hosts != nil || !slices.Equal(o.Command, label.Command)) {
			err = errors.New("it is no option for a command in a pod (see --help)")
		}
		return o, err
	}
	valid := splitOptions(environment(LabelVariable))
	var ignored []string
	if _, err := parse(valid...); err != nil {
		all := valid
		valid = nil
		for _, option := range all {
			if _, err := parse(slices.Concat(valid...), option); err != nil {
				log(fmt.Sprintf("ignoring %q in the annotation fusebox.dev/run-options: %v", strings.Join(option, " "), err))
				ignored = append(ignored, fmt.Sprintf("%.60q: %v", strings.Join(option, " "), err))
			} else {
				valid = append(valid, option)
			}
		}
	}
	o, _ := parse(valid...)
	o.ByLabel, o.Server, o.Ignored = true, server, ignored
	o.FailWithRank = cmp.Or(o.FailWithRank, DirectRank)
	o.Conventions.WrappedLine = strings.Join(o.Command, " ")
	o.OwnWait = hasOption(valid, "wait") || o.SaveWithin > 0
	o.setLimit(hasOption(valid, "restarts"), environment, log)
	need := o.Conventions.Need(environment)
	o.NeedsRank = new(need == ranks.NeedsRank)
	if slices.Contains(BuiltInProfiles, environment(ProfileVariable)) && need == ranks.NeedsNothing {
		// The label's grace is the pod's grace period, for which a predecessor may save whatever the annotation says.
		o.FenceBound = max(label.Grace, o.LongestGrace()) + longestTimeout
	}
	return o
}

// setLimit finds the limit that the user has set, and takes over the restarts that a controller has given torchrun.
func (o *Options) setLimit(hasRestarts bool, environment func(string) string, log func(string)) {
	theirs, _ := strconv.Atoi(environment("PET_MAX_RESTARTS"))
	if o.Conventions.Torch && theirs > 0 && !keepsItsRestarts(o.Conventions.WrappedLine, environment) {
		if !hasRestarts {
			o.Restarts = max(o.Restarts, theirs)
		}
		hasRestarts, o.Conventions.OwnsRestarts = true, true
		log(fmt.Sprintf("replacing PET_MAX_RESTARTS=%d by 0: the command starts again with its group instead, "+
			"up to %d times", theirs, o.Restarts))
	}
	o.DefaultRestarts = !hasRestarts
	if hasRestarts {
		o.FailureLimit = min(o.Restarts, math.MaxInt32-1) + 1
	}
	if o.GiveUpAfter > 0 {
		// The option itself ends a job with steps one failure earlier, and with its own exit code.
		o.FailureLimit = max(o.FailureLimit, o.GiveUpAfter+1)
	}
}

// keepsItsRestarts returns whether torchrun goes on restarting its own workers. An option on its command line wins
// over the variable. A torchrun that gives up closes its rendezvous, and etcd would keep it closed for the next start.
func keepsItsRestarts(line string, environment func(string) string) bool {
	return regexp.MustCompile(`--max[-_]restarts|--rdzv[-_]backend[= ]["']?etcd`).MatchString(line) ||
		strings.HasPrefix(environment("PET_RDZV_BACKEND"), "etcd")
}

func hasOption(options [][]string, prefix string) bool {
	return slices.ContainsFunc(options, func(option []string) bool {
		return strings.HasPrefix(strings.TrimLeft(option[0], "-"), prefix)
	})
}

// splitOptions returns each option with its value. Quotes keep a value with spaces together.
func splitOptions(text string) (options [][]string) {
	for _, found := range word.FindAllString(text, -1) {
		if strings.HasPrefix(found, "-") || options == nil {
			options = append(options, nil)
		}
		options[len(options)-1] = append(options[len(options)-1], quoted.ReplaceAllString(found, "$1$2"))
	}
	return options
}
