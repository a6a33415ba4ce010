package ranks

import (
	"cmp"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// ordersPerJob is the range of RankOrder that the operator gives each Job of a JobSet.
const ordersPerJob = 1_000_000

var (
	rankInLine = regexp.MustCompile(`--(node|machine)[-_]rank|\b(NODE_)?RANK=`)
	launcher   = regexp.MustCompile(`torchrun|torch\.distributed\.|accelerate|deepspeed|WORLD_SIZE`)
	script     = regexp.MustCompile(`\.sh\b`)
	jobSetPod  = regexp.MustCompile(`^([^-]+-).+-\d+-\d+$`)
)

// differsFromManifest returns whether the manifest of a wrapped command numbers other pods than the group has, as when
// a driver runs beside the ranks, or the master is no member. Its variables are then right, and the group's are not.
func (w World) differsFromManifest(given []string, line string) bool {
	address := cmp.Or(lookUp(given, "MASTER_ADDR"), lookUp(given, "PET_MASTER_ADDR"))
	hasRank := cmp.Or(lookUp(given, "RANK"), lookUp(given, "NODE_RANK"), lookUp(given, "PET_NODE_RANK")) != ""
	if _, notIP := netip.ParseAddr(address); line == "" || !w.ByController || w.MayShrink ||
		address == "" || address == "localhost" || notIP == nil || !hasRank && !rankInLine.MatchString(line) {
		return false
	}
	host, _, _ := strings.Cut(address, ".")
	nodes, _ := strconv.Atoi(lookUp(given, "PET_NNODES"))
	processes, _ := strconv.Atoi(lookUp(given, "WORLD_SIZE"))
	fits := nodes == len(w.Hosts) || nodes == 0 && processes%len(w.Hosts) == 0
	switch slices.IndexFunc(w.names, func(name string) bool { return name == host || strings.HasPrefix(name, host+"-") }) {
	case -1:
		return w.isOfAnotherRole(host) || !fits && cmp.Or(nodes, processes) > len(w.Hosts)
	case 0:
		return !fits && w.spansJobs
	}
	return true
}

// isOfAnotherRole returns whether a host that is no member is named like a pod of the members' JobSet. Any other name
// may be a Service in front of rank 0.
func (w World) isOfAnotherRole(host string) bool {
	parts := jobSetPod.FindStringSubmatch(host)
	return parts != nil && strings.HasPrefix(w.names[0], parts[1])
}

// countsDevices returns whether the manifest's WORLD_SIZE is the number of processes in all members. That cannot hold
// for a Python program that is its pod's only process.
func (w World) countsDevices(given []string, line string) bool {
	size, _ := strconv.Atoi(lookUp(given, "WORLD_SIZE"))
	return line != "" && !w.MayShrink && lookUp(given, "PET_NNODES") == "" && size > 0 && size%len(w.Hosts) == 0 &&
		!isOneProcess(line)
}

// isOneProcess returns whether the line's program is Python without a launcher. Python that comes before a start script
// only prepares it.
func isOneProcess(line string) bool {
	at := strings.LastIndex(line, "python")
	return at >= 0 && !launcher.MatchString(line) && !script.MatchString(line[at:])
}
