package lint

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/inject"
)

// These rules read only plain scripts. They are no parser of the shell, and say nothing when in doubt.
var (
	scriptOption = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// notCode matches quoted text, comments, continued lines, and redirections that look like & or |.
	notCode   = regexp.MustCompile(`(?s)\\.|"(\\.|[^"\\])*"|'[^']*'|(^|[ \t\n])#[^\n]*|[<>]&|&>`)
	continued = regexp.MustCompile(`(\|\||&&|\|)\s+`)
	launcher  = regexp.MustCompile(`(^|[\s/&(])(torchrun|deepspeed|accelerate launch|torch\.distributed\.(run|launch)|vllm serve)(\s|$)`)
	python    = regexp.MustCompile(`(^|[\s/&(])(python[\d.]*)\s`)
	// mentions matches commands that only name a program.
	mentions    = regexp.MustCompile(`\b(echo|printf|which|pip3?|pkill|pgrep|mkdir|cd)\s[^&|]*`)
	harmless    = regexp.MustCompile(`^((echo|printf|date|sleep|touch|ls|cp|mv|rm|sync|tail)\b|(true|wait|exit 0)$)`)
	closesBlock = regexp.MustCompile(`^(fi|done|esac|\}|\)|exit)?$`)
	errexit     = regexp.MustCompile(`(^|\s)(-[a-z]*e[a-z]*|errexit)(\s|$)`)
	handlesCode = regexp.MustCompile(`\$\{?\?|PIPESTATUS|<<|\btrap\s|\bwait\s+["$%-]`)
	otherBranch = regexp.MustCompile(`^(else|elif)\b|^[^(]*\)`)
	conditional = regexp.MustCompile(`^(if|elif|while|until|!)\s`)
)

// hiddenCrash says how the script of a command line such as "bash -c SCRIPT" can exit with 0 after its program has failed.
func hiddenCrash(words []string) inject.Obstacle {
	shell := slices.IndexFunc(words, func(word string) bool { return path.Base(word) == "sh" || path.Base(word) == "bash" })
	option := slices.IndexFunc(words[shell+1:], scriptOption.MatchString) + shell + 1
	if shell < 0 || option == shell || option+1 == len(words) || handlesCode.MatchString(words[option+1]) {
		return inject.Obstacle{}
	}
	s := script{statements: statementsOf(words[option+1]), isBash: path.Base(words[shell]) == "bash"}
	s.options = strings.Join(words[shell+1:option+1], " ")
	for _, program := range []*regexp.Regexp{launcher, python} {
		for i, statement := range slices.Backward(s.statements) {
			if match := program.FindStringSubmatchIndex(statement); match != nil {
				return s.flawAt(i, statement[match[4]:match[5]], statement[match[5]:], program == launcher)
			}
		}
	}
	return inject.Obstacle{}
}

type script struct {
	statements []string
	// options are those on the shell's command line.
	options string
	isBash  bool
}

func statementsOf(text string) []string {
	text = notCode.ReplaceAllStringFunc(text, func(match string) string {
		if match[0] == '\n' {
			return "\n"
		}
		return " "
	})
	var statements []string
	for _, each := range strings.FieldsFunc(continued.ReplaceAllString(text, "$1 "), func(r rune) bool { return r == '\n' || r == ';' }) {
		// Only the command's own name stays, so that "pip install deepspeed" is no launch.
		if each = strings.TrimSpace(mentions.ReplaceAllString(each, "$1 ")); !closesBlock.MatchString(each) {
			statements = append(statements, each)
		}
	}
	return statements
}

// flawAt judges the statement that starts the program; rest follows the program's name there. Python may only prepare
// for a later command, so it counts only if nothing of weight follows.
func (s script) flawAt(index int, program, rest string, isLauncher bool) inject.Obstacle {
	options, later := s.options, withoutOtherBranches(s.statements[index+1:])
	for _, earlier := range s.statements[:index] {
		if set, ok := strings.CutPrefix(earlier, "set "); ok {
			options += " " + set
		}
	}
	matters := func(statement string) bool { return !harmless.MatchString(statement) }
	if conditional.MatchString(s.statements[index]) || slices.Contains(strings.Fields(s.statements[index]), "exec") && !strings.Contains(rest, "|") ||
		!isLauncher && slices.ContainsFunc(later, matters) {
		return inject.Obstacle{}
	}
	command, fallback, hasFallback := strings.Cut(rest, "||")
	isPiped := strings.Contains(command, "|") && !strings.Contains(options, "pipefail")
	remedy := `make "set -eo pipefail" the first line of the script`
	if !s.isBash && isPiped {
		remedy = "run the script with bash, and " + remedy
	} else if !s.isBash {
		remedy = `make "set -e" the first line of the script`
	}
	switch {
	case hasFallback && !strings.Contains(fallback, "exit") && !matters(strings.TrimSpace(fallback)):
		return inject.Obstacle{Why: "its script ignores a failure of " + program + " with ||", Remedy: "remove || and what follows it"}
	case slices.Contains(strings.Fields(rest), "&"):
		return inject.Obstacle{Why: "its script starts " + program + " in the background", Remedy: "remove the &"}
	case isPiped:
		return inject.Obstacle{Why: "its script pipes " + program + " into another command, whose exit code counts", Remedy: remedy}
	case len(later) > 0 && !hasFallback && !errexit.MatchString(options):
		return inject.Obstacle{Why: "its script goes on after " + program + " has failed", Remedy: remedy}
	default:
		return inject.Obstacle{}
	}
}

// withoutOtherBranches drops what follows an else or another case, because it may not run after the program.
func withoutOtherBranches(statements []string) []string {
	if i := slices.IndexFunc(statements, otherBranch.MatchString); i >= 0 {
		return statements[:i]
	}
	return statements
}
