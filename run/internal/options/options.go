// Package options reads the command line.
package options

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"fusebox.dev/run/internal/ranks"
)

// DefaultErrorLines is how many lines are read and logged in the pod if none may leave it.
const DefaultErrorLines = 10

// RankScope says which ranks fail the command at once.
type RankScope int

const (
	// UnsetRank and NoRank leave every failure to the command's exit.
	UnsetRank RankScope = iota
	NoRank
	// DirectRank is the label's choice. It leaves out the ranks behind a script, which may handle a failed run itself.
	// The operator's advice can widen it to AnyRank.
	DirectRank
	AnyRank
)

// Options is the validated command line.
type Options struct {
	// Group may be empty where the pod is in one group only.
	Group          string
	Endpoint       string
	Wait           time.Duration
	AgentWait      time.Duration
	WaitForAll     bool
	Grace          time.Duration
	SaveWithin     time.Duration
	SigtermAll     bool
	Restarts       int
	GiveUpAfter    int
	ContinueOnJoin bool
	AgentOptional  bool
	Warm           bool
	WarmImports    []string
	WatchRanks     bool
	FailWithRank   RankScope
	OnHang         string
	ErrorLines     int
	// PreStop is whether to tell the agent that the pod terminates, and to run no command.
	PreStop bool
	Version bool
	// Members.Hosts is nil without --members.
	Members     Members
	Conventions ranks.Conventions
	Command     []string
	// CommandFollowsMembers is whether the command directly follows the hosts, and so may be a host of an unquoted
	// list.
	CommandFollowsMembers bool
	// ByLabel is whether the label fusebox.dev/run has written the command line. The next six fields need it.
	ByLabel bool
	// Server is whether the pod's containers never finish.
	Server bool
	// FailureLimit is the number of failures at which the user's own options end the command; 0 for none.
	FailureLimit int
	// DefaultRestarts is whether Restarts is only the label's default, and no limit that the user has set.
	DefaultRestarts bool
	// OwnWait is whether the user's own options say how long a member that is done waits for the others.
	OwnWait bool
	// Ignored has each option of the annotation that was left out, with the reason.
	Ignored []string
	// FenceBound is the longest fence time that the pod's group can have. It is 0 if the profile is not built in, or the
	// command needs its rank from Fusebox. With 0, the command does not start without an operator.
	FenceBound time.Duration
	// NeedsRank is whether only Fusebox can give the command its rank. It is nil unless the label wraps the command.
	NeedsRank *bool
}

const (
	maxGiveUpAfter     = 1000
	maxSaveWithin      = 24 * time.Hour
	defaultMembersPort = 7946
)

const usage = `usage: fusebox-run [OPTION]... [--] COMMAND [ARGUMENT]...
       fusebox-run --prestop

Starts the command when its group is intact, ends it when the group's fuse burns, and starts it again with the others
in the next epoch.

  --group NAME       the group, if this pod is in several (also: FUSEBOX_GROUP)
  --torchrun         set RANK, WORLD_SIZE, MASTER_ADDR, MASTER_PORT too, and what torchrun itself reads
  --lightning        set NODE_RANK, MASTER_ADDR, MASTER_PORT too, for Lightning with several devices in a pod
  --master-port N    the MASTER_PORT (29500); a group by label keeps the controller's by default
  --openmpi          set OMPI_COMM_WORLD_RANK, _SIZE and so on too
  --restarts N       how often in a row to start the command again after it has failed itself (5)
  --give-up-after N  exit with 123 after N failures in a row with one exit code at one reported step (never)
  --grace TIME       longest time from a burn to SIGKILL, unless the pod terminates or --save-within applies; SIGTERM
                     may wait for a save (5s)
  --save-within TIME on a drain, eviction or scale change, all get SIGTERM; those that stay get this time to save,
                     and restart whatever their exit code (off)
  --sigterm-all      after a burn, send SIGTERM to every process of the command, also to the workers of a program
  --wait TIME        how long to wait for the group to be intact, in each epoch; some waits, as for a command that
                     is still ending, do not count (10m)
  --wait-for-all=false
                     when the command is done, exit without waiting up to --wait for the others, and for their restarts
  --warm             keep a second Python process with the same libraries imported, which takes over after a burn
  --warm-import LIST further packages for --warm to import ahead, besides well-known libraries such as torch
  --on-join WHAT     when a member joins late: burn starts all again with it (default), continue leaves them running
  --watch-ranks      load a probe into each PyTorch process, so that a hang names the rank, whatever the transport
  --fail-with-rank   fail the command once a rank of PyTorch or JAX dies or raises, unless torchrun will restart it
  --on-hang COMMAND  run this shell command for up to 10s when a hang names this pod; $FUSEBOX_PID is the process
                     that seems to hang
  --error-lines N    copy N lines of standard error (1 KiB at most) and the output of --on-hang into the group's
                     status and the other pods' logs; with 0, they stay in this pod's log (0)
  --agent-wait TIME  how long to wait for the agent's first answer (5s)
  --agent-optional   if no agent answers at the start, run the command alone
  --members HOSTS    outside Kubernetes: the job's hosts by rank, as a list (a,b,c) or a hostfile's path (./hosts);
                     starts the agent that FUSEBOX_AGENT names, or fusebox-agent from the PATH
  --self HOST        which of --members this host is, if several are addresses of this machine
  --members-port N   port for the agents of --members; the first host also listens on N + 1 (7946)
  --version          print the version and exit
  --prestop          tell the agent that this pod terminates, and exit; for the preStop hook of the agent's container

The command gets FUSEBOX_EPOCH, FUSEBOX_RANK, FUSEBOX_WORLD_SIZE, FUSEBOX_MEMBERS (addresses by rank) and
FUSEBOX_LEADER_ADDRESS. The agent is at FUSEBOX_ENDPOINT, or http://127.0.0.1:7117. Exit codes are the command's;
125 is a failure of fusebox-run.
`

// Parse reads the arguments after the program's name. It returns flag.ErrHelp after it has written the usage to out.
func Parse(words []string, environment func(string) string, out io.Writer) (Options, error) {
	o := Options{Endpoint: environment("FUSEBOX_ENDPOINT")}
	if o.Endpoint == "" {
		o.Endpoint = "http://127.0.0.1:7117"
	}
	flags := flag.NewFlagSet("fusebox-run", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.Group, "group", environment("FUSEBOX_GROUP"), "")
	flags.BoolVar(&o.Conventions.Torch, "torchrun", false, "")
	flags.BoolVar(&o.Conventions.Lightning, "lightning", false, "")
	flags.IntVar(&o.Conventions.MasterPort, "master-port", 29500, "")
	flags.BoolVar(&o.Conventions.OpenMPI, "openmpi", false, "")
	flags.IntVar(&o.Restarts, "restarts", 5, "")
	flags.IntVar(&o.GiveUpAfter, "give-up-after", 0, "")
	durationVar(flags, &o.Grace, "grace", 5*time.Second)
	durationVar(flags, &o.SaveWithin, "save-within", 0)
	flags.BoolVar(&o.SigtermAll, "sigterm-all", false, "")
	durationVar(flags, &o.Wait, "wait", 10*time.Minute)
	durationVar(flags, &o.AgentWait, "agent-wait", 5*time.Second)
	flags.BoolVar(&o.WaitForAll, "wait-for-all", true, "")
	var members *string
	flags.Func("members", "", func(value string) error {
		members = &value
		return nil
	})
	flags.StringVar(&o.Members.Self, "self", "", "")
	flags.IntVar(&o.Members.Port, "members-port", defaultMembersPort, "")
	flags.BoolVar(&o.Version, "version", false, "")
	onJoin := flags.String("on-join", "burn", "")
	flags.BoolVar(&o.AgentOptional, "agent-optional", false, "")
	flags.BoolVar(&o.Warm, "warm", false, "")
	flags.Func("warm-import", "", o.addWarmImports)
	flags.BoolVar(&o.WatchRanks, "watch-ranks", false, "")
	flags.BoolFunc("fail-with-rank", "", func(value string) error {
		wanted, err := strconv.ParseBool(value)
		o.FailWithRank = map[bool]RankScope{true: AnyRank, false: NoRank}[wanted]
		return err
	})
	flags.StringVar(&o.OnHang, "on-hang", "", "")
	flags.IntVar(&o.ErrorLines, "error-lines", 0, "")
	flags.BoolVar(&o.PreStop, "prestop", false, "")
	if err := flags.Parse(words); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			io.WriteString(out, usage)
			return o, err
		}
		return o, fmt.Errorf("%v (see --help)", err)
	}
	o.Command = flags.Args()
	flags.Visit(func(given *flag.Flag) {
		o.Conventions.MasterPortChosen = o.Conventions.MasterPortChosen || given.Name == "master-port"
	})
	o.ContinueOnJoin = *onJoin == "continue"
	// A rank that has saved may exit with 0 before its agent knows of the planned end.
	o.WaitForAll = o.WaitForAll || o.SaveWithin > 0
	o.Members.Agent = cmp.Or(environment("FUSEBOX_AGENT"), "fusebox-agent")
	switch {
	case o.Version:
		return o, nil
	case o.PreStop && len(o.Command) > 0:
		return o, fmt.Errorf("--prestop takes no command, but got %q", o.Command[0])
	case len(o.Command) == 0 && !o.PreStop:
		return o, errors.New("a command is missing (see --help)")
	case *onJoin != "burn" && *onJoin != "continue":
		return o, fmt.Errorf("--on-join must be burn or continue, not %q", *onJoin)
	case o.Conventions.Lightning && o.Conventions.Torch:
		return o, errors.New("--torchrun sets LOCAL_RANK, which keeps Lightning from starting its processes: " +
			"use --lightning alone, or --torchrun alone if the command is torchrun")
	case o.Conventions.MasterPort < 1 || o.Conventions.MasterPort > 65535:
		return o, fmt.Errorf("--master-port must be from 1 to 65535, not %d", o.Conventions.MasterPort)
	case o.WarmImports != nil && !o.Warm:
		return o, errors.New("--warm-import needs --warm")
	case o.Restarts < 0:
		return o, fmt.Errorf("--restarts must be at least 0, not %d", o.Restarts)
	case o.GiveUpAfter < 0 || o.GiveUpAfter > maxGiveUpAfter:
		return o, fmt.Errorf("--give-up-after must be from 0 to %d, not %d", maxGiveUpAfter, o.GiveUpAfter)
	case o.ErrorLines < 0:
		return o, fmt.Errorf("--error-lines must be at least 0, not %d", o.ErrorLines)
	case o.Grace < 0:
		return o, fmt.Errorf("--grace must be at least 0, not %v", o.Grace)
	case o.SaveWithin < 0 || o.SaveWithin > maxSaveWithin:
		return o, fmt.Errorf("--save-within must be from 0 to 24h, not %v", o.SaveWithin)
	case o.Wait <= 0:
		return o, fmt.Errorf("--wait must be more than 0, not %v", o.Wait)
	case o.AgentWait < 0:
		return o, fmt.Errorf("--agent-wait must be at least 0, not %v", o.AgentWait)
	}
	if members != nil {
		var err error
		if o.Members.Hosts, err = readHosts(*members); err != nil {
			return o, err
		}
		o.Members.Self = withoutBrackets(o.Members.Self)
		lastOption := words[len(words)-len(o.Command)-1]
		o.CommandFollowsMembers = strings.HasSuffix(lastOption, *members)
	}
	return o, checkMembers(o)
}

// LongestGrace is the longest time that the command may have between SIGTERM and SIGKILL.
func (o Options) LongestGrace() time.Duration { return max(o.Grace, o.SaveWithin) }

func checkMembers(o Options) error {
	m := o.Members
	switch {
	case m.Hosts == nil && (m.Self != "" || m.Port != defaultMembersPort):
		return errors.New("--self and --members-port need --members")
	case m.Hosts == nil:
		return nil
	case m.Self != "" && !slices.Contains(m.Hosts, m.Self):
		return fmt.Errorf("--self must be one of --members, not %q", m.Self)
	case m.Port < 1 || m.Port > 65534:
		return fmt.Errorf("--members-port must be from 1 to 65534, not %d", m.Port)
	case o.GiveUpAfter > 0:
		return errors.New("--give-up-after needs the operator, so it does not work with --members: use --restarts")
	case o.PreStop || o.AgentOptional:
		return errors.New("--members starts an agent of its own: leave out --prestop and --agent-optional")
	}
	return nil
}

// durationVar is flags.DurationVar with an error that shows how to write a time.
func durationVar(flags *flag.FlagSet, into *time.Duration, name string, otherwise time.Duration) {
	*into = otherwise
	flags.Func(name, "", func(text string) (err error) {
		if *into, err = time.ParseDuration(text); err != nil {
			return errors.New("write a time with its unit, such as 500ms, 10s or 5m")
		}
		return nil
	})
}
