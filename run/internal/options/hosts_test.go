package options

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestMembersAcceptsCommonHostListsAndNamesTheCauseOfEachRefusal(t *testing.T) {
	var tooMany strings.Builder
	for i := range 1001 {
		fmt.Fprintln(&tooMany, fmt.Sprint("node", i))
	}
	tooLarge := strings.Repeat("\n", maxHostfileBytes+1)
	const hostfile = "# rack 1/2\na slots=8\n\nb\tslots=8 max_slots=16 # spare, slow\n"
	for name, c := range map[string]struct {
		// file is the content of ./hosts.
		value, file, hosts, refusal string
	}{
		"commas separate hosts":                  {value: "b,a,10.0.0.1", hosts: "b a 10.0.0.1"},
		"a space after a comma is ignored":       {value: "a, b", hosts: "a b"},
		"a trailing comma is ignored":            {value: "a,b,", hosts: "a b"},
		"spaces separate hosts":                  {value: " a  b ", hosts: "a b"},
		"line breaks separate hosts":             {value: "a\nb\n", hosts: "a b"},
		"CRLF and a byte-order mark are ignored": {value: "\uFEFFa,\r\nb\r\n", hosts: "a b"},
		"IPv6 works with and without brackets":   {value: "[fd00::1],fd00::2", hosts: "fd00::1 fd00::2"},
		"the text of a hostfile gives its hosts": {value: hostfile, hosts: "a b"},
		"the path of a hostfile gives its hosts": {value: "./hosts", file: "\uFEFF" + hostfile, hosts: "a b"},
		"a name without a slash is never a file": {value: "hosts", file: hostfile, hosts: "hosts"},

		"an empty value is refused":              {value: "", refusal: "--members: the list has no host"},
		"a hostfile without hosts is refused":    {value: "./hosts", file: "# a\n", refusal: "has no host"},
		"a missing hostfile is refused":          {value: "./other", refusal: "./other: no such file"},
		"a folder as hostfile is refused":        {value: "./", refusal: "is a directory"},
		"a hostfile over 1 MiB is refused":       {value: "./hosts", file: tooLarge, refusal: "1 MiB"},
		"a gap between commas is refused":        {value: "a,,b", refusal: "a comma has no host before it"},
		"a repeated host is refused":             {value: "a\nb\na", refusal: "a is listed twice"},
		"more than 1000 hosts are refused":       {value: tooMany.String(), refusal: "more than 1000 hosts"},
		"a Slurm range is refused with scontrol": {value: "node[1-4]", refusal: "scontrol show hostnames"},
		"a Slurm range with commas is refused":   {value: "a,gpu[1,3-4]", refusal: "gpu[1,3-4] is a Slurm range"},
		"a name with a port is refused":          {value: "a:7946", refusal: "a:7946 ends with a port"},
		"an IPv6 address with a port is refused": {value: "[fd00::1]:80", refusal: "[fd00::1]:80 ends with a port"},
		"a URL is refused":                       {value: "http://a", refusal: `"http://a" is neither a host name`},
		"a semicolon as separator is refused":    {value: "a;b", refusal: `"a;b" is neither a host name`},
		"slots without a host are refused":       {value: "a\nslots=8", refusal: `"slots=8" is neither a host name`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if err := os.WriteFile("hosts", []byte(c.file), 0o644); err != nil {
				t.Fatal(err)
			}

			o, err := parse("--members", c.value, "true")

			if c.refusal == "" {
				if err != nil || strings.Join(o.Members.Hosts, " ") != c.hosts {
					t.Errorf("got %q, %v, want %s", o.Members.Hosts, err, c.hosts)
				}
			} else if err == nil || !strings.Contains(err.Error(), c.refusal) || strings.Contains(err.Error(), "\n") {
				t.Errorf("got %v, want one line with %q", err, c.refusal)
			}
		})
	}
}

func TestSelfMatchesAnIPv6MemberWithOrWithoutBrackets(t *testing.T) {
	for _, self := range []string{"[fd00::2]", "fd00::2"} {
		o, err := parse("--members", "[fd00::1],[fd00::2]", "--self", self, "true")
		if err != nil || o.Members.Self != "fd00::2" {
			t.Errorf("%s: got %q, %v", self, o.Members.Self, err)
		}
	}
}
