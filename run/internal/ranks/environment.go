package ranks

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Conventions selects the variables that a command gets in addition to FUSEBOX_*.
type Conventions struct {
	// Torch is for torch.distributed's env:// and for torchrun.
	Torch bool
	// Lightning is for PyTorch Lightning, which starts a process for each device of the pod by itself.
	Lightning bool
	// MasterPort is the port on which rank 0 listens, with Torch or Lightning.
	MasterPort int
	// MasterPortChosen is whether the user has chosen MasterPort, which then replaces the controller's too.
	MasterPortChosen bool
	// OpenMPI is for programs that read what Open MPI's mpirun sets.
	OpenMPI bool
	// WrappedLine is the command line if a label has wrapped it, and otherwise empty.
	WrappedLine string
	// OwnsRestarts is whether torchrun must leave its restarts to the group.
	OwnsRestarts bool
}

// Environment returns the given environment with this world's variables, which replace any of the same name.
func (w World) Environment(given []string, conventions Conventions) []string {
	rank, size, leader := strconv.Itoa(w.Rank), strconv.Itoa(len(w.Hosts)), w.Hosts[0]
	set := []string{
		"FUSEBOX_GROUP=" + w.Group,
		"FUSEBOX_EPOCH=" + strconv.FormatInt(w.Epoch, 10),
		"FUSEBOX_RANK=" + rank,
		"FUSEBOX_WORLD_SIZE=" + size,
		"FUSEBOX_MEMBERS=" + strings.Join(w.Hosts, ","),
		"FUSEBOX_LEADER_ADDRESS=" + leader,
	}
	port := w.port(given, conventions, "MASTER_PORT", "PET_MASTER_PORT")
	var unset []string
	if conventions.Lightning {
		set = append(set, "NODE_RANK="+rank, "MASTER_ADDR="+leader, "MASTER_PORT="+port)
		// With LOCAL_RANK, Lightning starts no processes. Those that it starts would all inherit one RANK.
		unset = []string{"LOCAL_RANK", "RANK"}
	}
	if conventions.OwnsRestarts {
		set = append(set, "PET_MAX_RESTARTS=0")
	}
	if conventions.Torch && !w.differsFromManifest(given, conventions.WrappedLine) {
		set = append(set,
			"RANK="+rank, "WORLD_SIZE="+w.torchSize(given, conventions.WrappedLine), "MASTER_ADDR="+leader, "MASTER_PORT="+port,
			"LOCAL_RANK=0", "LOCAL_WORLD_SIZE=1",
			// PyTorch Lightning reads the pod's rank from these, and computes RANK itself. torchrun sets GROUP_RANK to
			// the same number.
			"NODE_RANK="+rank, "GROUP_RANK="+rank,
			// If the command is torchrun, it reads its options from these, and sets the variables above for each
			// process that it starts.
			"PET_NNODES="+size, "PET_NODE_RANK="+rank, "PET_MASTER_ADDR="+leader,
			"PET_MASTER_PORT="+w.port(given, conventions, "PET_MASTER_PORT", "MASTER_PORT"))
	}
	if conventions.OpenMPI {
		set = append(set,
			"OMPI_COMM_WORLD_RANK="+rank, "OMPI_COMM_WORLD_SIZE="+size,
			"OMPI_COMM_WORLD_LOCAL_RANK=0", "OMPI_COMM_WORLD_LOCAL_SIZE=1", "OMPI_COMM_WORLD_NODE_RANK=0")
	}
	return slices.Concat(slices.DeleteFunc(slices.Clone(given), func(inherited string) bool {
		name, _, _ := strings.Cut(inherited, "=")
		return slices.Contains(unset, name) ||
			slices.ContainsFunc(set, func(own string) bool { return strings.HasPrefix(own, name+"=") })
	}), set)
}

// port returns the master's port. With the controller's ranks, that is the first of these variables that holds one. A
// Service named master makes Kubernetes set MASTER_PORT to a URL.
func (w World) port(given []string, conventions Conventions, names ...string) string {
	if w.ByController && !conventions.MasterPortChosen {
		for _, name := range names {
			if port, err := strconv.ParseUint(lookUp(given, name), 10, 16); err == nil && port > 0 {
				return strconv.FormatUint(port, 10)
			}
		}
	}
	return strconv.Itoa(conventions.MasterPort)
}

// torchSize returns WORLD_SIZE. A PyTorchJob counts processes in it and pods in PET_NNODES, so its value holds while
// the group has that many pods.
func (w World) torchSize(given []string, line string) string {
	size := strconv.Itoa(len(w.Hosts))
	if w.ByController && (lookUp(given, "PET_NNODES") == size || w.countsDevices(given, line)) {
		return cmp.Or(lookUp(given, "WORLD_SIZE"), size)
	}
	return size
}
