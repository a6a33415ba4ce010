package lint

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
)

// A liveness probe that tolerates failures for so long survives a restart. The operator has the same limit.
const tolerantProbeSeconds = 600

const agentHealthPort = 7118

var (
	waitsInLoop  = regexp.MustCompile(`(?s)\b(until|while)\b.*(\b(nc|ncat|curl|wget)\s|/dev/tcp/)`)
	namesTheHead = regexp.MustCompile(`MASTER_ADDR|LWS_LEADER_ADDRESS|\b(29500|23456)\b`)
)

func (l *linter) checkPod(pod *inject.Preview) {
	switch {
	case pod.Unreadable.Exists():
		l.add(pod, Error, Unreadable, "The pod template is not checked: "+pod.Unreadable.Why+".", remedyOf(pod.Unreadable))
	case pod.NoAgent.Exists():
		l.add(pod, Error, AgentMissing, "The pods get no agent: "+pod.NoAgent.Why+"."+refusalNote(pod), remedyOf(pod.NoAgent))
	case pod.Refused.Exists() && pod.Labels[injectLabel] == "false":
		l.add(pod, Error, CommandNotWrapped, "The command is not wrapped: "+pod.Refused.Why+"."+refusalNote(pod), remedyOf(pod.Refused))
	case !pod.HasAgent:
		l.checkWithoutAgent(pod)
	case pod.NotWrapped.Exists():
		// An unknown value of the label has its own finding.
		if mode := pod.Labels[runLabel]; mode == "torchrun" || mode == "plain" {
			l.add(pod, Error, CommandNotWrapped,
				"The command is not wrapped, so Fusebox does not restart it: "+pod.NotWrapped.Why+"."+refusalNote(pod),
				remedyOf(pod.NotWrapped))
		}
	case pod.Supervised != nil:
		l.checkOptions(pod)
		l.checkContainerChoice(pod)
		l.checkLivenessProbe(pod)
		l.checkScript(pod)
		l.checkInitContainers(pod)
	}
}

func refusalNote(pod *inject.Preview) string {
	if !pod.Refused.Exists() {
		return ""
	}
	return " Each pod would run as rank 0, so kubectl apply refuses to create such a workload."
}

func (l *linter) checkWithoutAgent(pod *inject.Preview) {
	// The label may only be misspelt or misplaced.
	if l.found(MisplacedLabel, MistypedKey, MistypedValue) {
		return
	}
	if !has(pod.Labels, runLabel) || pod.Labels[injectLabel] == "false" {
		l.checkAgentForOwnGroup(pod)
		return
	}
	severity, condition := Error, ""
	if l.Namespace == nil {
		severity, condition = Warning, ", unless their namespace has that label"
	}
	l.add(pod, severity, GroupLabelMissing,
		"Without "+groupLabel+" the pods get no agent, and "+runLabel+" does nothing"+condition+"."+refusalNote(pod),
		"Label the pod template "+groupLabel+": training.")
}

func (l *linter) checkContainerChoice(pod *inject.Preview) {
	wrapped := pod.Supervised.Name
	annotate := func(name string) string {
		if pod.Injected && name != wrapped {
			return "Annotate the pod template " + inject.DefaultContainer + ": " + name +
				" in the manifest that has no agent yet, and apply or inject that again."
		}
		return "Annotate the pod template " + inject.DefaultContainer + ": " + name + "."
	}
	switch named := pod.Annotations[inject.DefaultContainer]; {
	case pod.DeviceHolder != "":
		remedy := "Move fusebox-run to the command of " + pod.DeviceHolder + "."
		if pod.ByLabel {
			remedy = annotate(pod.DeviceHolder)
		}
		l.add(pod, Error, DeviceContainerNotWrapped, fmt.Sprintf(
			"Container %s has the devices, but fusebox-run wraps %s. A crash of %[1]s restarts nothing.", pod.DeviceHolder, wrapped)+
			refusalNote(pod), remedy)
	case pod.Guessed:
		message := "Fusebox wraps " + wrapped + " only because it is the first container. A crash of another restarts nothing."
		if named != "" {
			message = fmt.Sprintf("The default container %q does not exist. %s", named, message)
		}
		l.add(pod, Warning, ContainerGuessed, message, annotate(wrapped)+" If your program runs in another container, name that one.")
	}
}

func (l *linter) checkLivenessProbe(pod *inject.Preview) {
	probe := pod.Supervised.LivenessProbe
	if probe == nil || asksAgent(probe.HTTPGet) {
		return
	}
	period := int64(cmp.Or(probe.PeriodSeconds, 10))
	if seconds := int64(cmp.Or(probe.FailureThreshold, 3)) * period; seconds < tolerantProbeSeconds {
		l.add(pod, Warning, LivenessProbe, fmt.Sprintf("The liveness probe kills container %s if a restart by fusebox-run takes "+
			"about %d s, because the kubelet does not see that restart.", pod.Supervised.Name, seconds),
			fmt.Sprintf("Give the livenessProbe of container %s a failureThreshold of %d. For a server, keep the probe as it is, "+
				"and leave out fusebox-run and its label instead.", pod.Supervised.Name, (tolerantProbeSeconds+period-1)/period))
	}
}

// The agent answers while the program restarts.
func asksAgent(request *corev1.HTTPGetAction) bool {
	return request != nil && request.Path == "/healthz" && request.Port.IntVal == agentHealthPort
}

func (l *linter) checkScript(pod *inject.Preview) {
	words := slices.Concat(pod.Supervised.Command, pod.Supervised.Args)
	if options, _ := optionsOf(pod); options.FailsWithRank || options.ProfileDecides && l.builtIn(pod) == "unattended" {
		return
	}
	if flaw := hiddenCrash(words); flaw.Exists() {
		l.add(pod, Warning, ScriptHidesCrash, fmt.Sprintf(
			"A crash in container %s can count as success, so that nothing restarts: %s.", pod.Supervised.Name, flaw.Why), remedyOf(flaw))
	}
}

// The agent starts after the other init containers, and no command starts before all agents.
func (l *linter) checkInitContainers(pod *inject.Preview) {
	peer := regexp.MustCompile(`\b` + regexp.QuoteMeta(field[string](l.object, "metadata", "name")) + `(-[a-z]+)?(-0)+\b`)
	for _, init := range pod.Spec.InitContainers {
		script := strings.Join(slices.Concat(init.Command, init.Args), " ")
		isSidecar := init.RestartPolicy != nil && *init.RestartPolicy == corev1.ContainerRestartPolicyAlways
		if !isSidecar && waitsInLoop.MatchString(script) && (namesTheHead.MatchString(script) || peer.MatchString(script)) {
			l.add(pod, Warning, InitContainerWaits, "The init container "+init.Name+" seems to wait for another pod's program. "+
				"That program waits for this pod's agent, which starts later, so neither would ever start.",
				"Remove the init container "+init.Name+". All programs start together anyway.")
		}
	}
}
