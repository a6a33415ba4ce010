package options

import (
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	// maxHosts is the size of the largest roster that an agent takes.
	maxHosts         = 1000
	maxHostfileBytes = 1 << 20
	byteOrderMark    = "\uFEFF"
)

// Members are the options for a job outside Kubernetes.
type Members struct {
	// Hosts are names or addresses, by rank.
	Hosts []string
	// Self may be empty if only one host is this machine.
	Self string
	// Port is that of the agents. The first host also listens on the next one.
	Port int
	// Agent is the agent's program, or its folder.
	Agent string
}

// readHosts returns the hosts that the value of --members names, by rank. A single line with a slash is the path of a
// hostfile, since no host's name contains a slash. Any other value is the list itself.
func readHosts(value string) ([]string, error) {
	source, text := "--members", value
	if strings.Contains(value, "/") && !strings.Contains(value, "\n") && !strings.Contains(value, "://") {
		var err error
		if text, err = readHostfile(value); err != nil {
			return nil, fmt.Errorf("--members has a slash, so it names a hostfile, which cannot be read: %w", err)
		}
		source = "--members " + value
	}
	hosts, err := parseHosts(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	return hosts, nil
}

func readHostfile(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, maxHostfileBytes+1))
	if len(text) > maxHostfileBytes {
		return "", fmt.Errorf("%s is larger than 1 MiB", path)
	}
	return string(text), err
}

// parseHosts splits the text at commas and white space. It skips comments, and settings after a host such as slots=8.
func parseHosts(text string) (hosts []string, err error) {
	for line := range strings.Lines(strings.TrimPrefix(text, byteOrderMark)) {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if found := regexp.MustCompile(`[\w.-]+\[\d[\d,-]*\]`).FindString(line); found != "" {
			return nil, fmt.Errorf(`%s is a Slurm range: write --members "$(scontrol show hostnames)"`, found)
		}
		for entry := range strings.SplitSeq(strings.TrimSuffix(line, ","), ",") {
			if hosts, err = appendEntry(hosts, strings.Fields(entry)); err != nil {
				return nil, err
			}
		}
	}
	if len(hosts) == 0 {
		return nil, errors.New("the list has no host")
	}
	return hosts, nil
}

// appendEntry adds the hosts among the words between two commas.
func appendEntry(hosts, words []string) ([]string, error) {
	if len(words) == 0 {
		// An unset variable, as in $A,$B,$C, must not silently shrink the job.
		return nil, errors.New("a comma has no host before it: add the host, or remove the comma")
	}
	for i, word := range words {
		if isSetting := i > 0 && strings.Index(word, "=") > 0; isSetting {
			continue
		}
		host := withoutBrackets(word)
		if err := checkHost(host); err != nil {
			return nil, err
		}
		if slices.Contains(hosts, host) {
			return nil, fmt.Errorf("%s is listed twice: list each host once", host)
		}
		if hosts = append(hosts, host); len(hosts) > maxHosts {
			return nil, fmt.Errorf("the list has more than %d hosts, which is the largest group", maxHosts)
		}
	}
	return hosts, nil
}

// withoutBrackets turns an address such as [fd00::1] into fd00::1, and returns any other word unchanged.
func withoutBrackets(word string) string {
	if strings.HasPrefix(word, "[") && strings.HasSuffix(word, "]") {
		if inner := word[1 : len(word)-1]; isAddress(inner) {
			return inner
		}
	}
	return word
}

func checkHost(host string) error {
	if isAddress(host) || isName(host) {
		return nil
	}
	if colon := strings.LastIndexByte(host, ':'); colon > 0 {
		before, after := withoutBrackets(host[:colon]), host[colon+1:]
		if (isAddress(before) || isName(before)) && after != "" && strings.Trim(after, "0123456789") == "" {
			return fmt.Errorf("%s ends with a port: list hosts without ports, and use --members-port", host)
		}
	}
	return fmt.Errorf("%.80q is neither a host name nor an IP address", host)
}

func isAddress(word string) bool {
	_, err := netip.ParseAddr(word)
	return err == nil
}

// isName accepts more than DNS does, because /etc/hosts may define other names.
func isName(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_.", r)
	})
}
