package errorrow

import (
	"cmp"
	_ "embed"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
)

const maxPhrases = 3

// phrases are the only words of a message that leave the pod. A summary copies them from here, and never from the row.
var phrases = []string{
	// CUDA and its libraries.
	"CUDA error", "Cuda failure", "unhandled cuda error", "device-side assert triggered", "unspecified launch failure",
	"uncorrectable ECC error encountered", "uncorrectable NVLink error", "an illegal memory access was encountered",
	"an illegal instruction was encountered", "misaligned address", "the launch timed out", "invalid device ordinal",
	"no CUDA-capable device is detected", "No CUDA GPUs are available", "busy or unavailable", "system not yet initialized",
	"no kernel image is available", "CUDA driver version is insufficient", "CUBLAS_STATUS_EXECUTION_FAILED",
	"CUDNN_STATUS_EXECUTION_FAILED",
	// NCCL, its watchdogs, and DeepEP.
	"NCCL error", "ncclRemoteError", "ncclSystemError", "ncclInternalError", "ncclUnhandledCudaError", "ncclInvalidUsage",
	"ncclInvalidArgument", "remote process exited", "collective operation timeout", "NCCL communicator was aborted",
	"Got completion from peer", "retrieving ncclUniqueId", "due to timeout", "DeepEP error",
	// Sockets, gloo, and PyTorch's store.
	"Connection closed by peer", "Connection closed by remote peer", "Connection reset by peer", "Broken pipe",
	"Connection refused", "Socket closed", "Socket Timeout", "Timed out", "connectFullMesh", "caused pair closure",
	"failed to pass monitoredBarrier", "Connection was likely closed", "failed to recv, got 0 bytes", "failed to connect",
	"wait timeout", "Timeout waiting for key",
	// JAX and Horovod.
	"another task died", "distributed service detected fatal errors", "Horovod has been shut down",
	// The process itself.
	"DataLoader worker", "No space left on device", "Input/output error", "Fatal Python error", "Segmentation fault",
	"Bus error",
}

// memoryPhrases count on any line of an excerpt, as they do for the operator's decisions.
var memoryPhrases = append([]string{
	"CUDA out of memory", "out of memory", "RESOURCE_EXHAUSTED", "STATUS_ALLOC_FAILED", "Cannot allocate memory",
	"can't allocate memory",
}, ncclLacksMemory...)

// ncclLacksMemoryFile has one phrase of plain words on each line. tools/generate copies it for the agent and the operator.
//
//go:embed nccl_lacks_memory.txt
var ncclLacksMemoryFile string

// After a failed allocation, one of ncclLacksMemory takes the place of CUDA's "out of memory" as NCCL's last error.
var ncclLacksMemory = strings.Split(strings.TrimSpace(ncclLacksMemoryFile), "\n")

func lazily(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

var (
	// thrown finds the class in the first row of a crash in Java or C++.
	thrown = lazily(`Exception in thread "[^"]*" ([\w.$]+)|` + UncaughtHeader + ` an instance of '([\w:]+)'`)
	// className leaves out all that another process may have printed between the frames, such as "token: abc".
	className = lazily(`^_?([A-Z][A-Za-z]{0,40}\d?[A-Za-z]{0,20})?` +
		`(Error|Exception|Interrupt|Exit|ExceptionGroup|Warning|Timeout|Iteration|Expired|NotFound)$|` +
		`^(bad_alloc|(runtime|logic|system|length)_error|out_of_range|invalid_argument)$`)
	// builtInClass is the only kind of class that counts without a traceback, where any text may begin a row.
	builtInClass = lazily(`^(?:\[\w+\]: ?)*((?:Assertion|Attribute|Connection|FileNotFound|Import|Index|Key|Memory|` +
		`ModuleNotFound|Name|OS|Permission|Runtime|Syntax|Timeout|Type|Value|ZeroDivision)Error)(?::|$)`)
	// frame matches one of Python, Java or Go.
	frame = lazily(`  File "([^"]+\.py)", line (\d{1,6})\b|\tat [^(]+\((\w+\.java):(\d{1,6})\)|\t(/\S+\.go):(\d{1,6})\b`)
	// fileName lacks the folders, which may be named after a user or a key.
	fileName    = lazily(`^[\w.-]{1,48}$`)
	libraryFile = lazily(`-packages/|/lib/python3|/src/runtime/`)
)

// Class returns the name of an exception without its module, or nothing if the name does not look like a class's.
func Class(name string) string {
	return className().FindString(name[strings.LastIndexAny(name, ".:$")+1:])
}

// ThrownClass returns the class in the first row of a crash, or nothing.
func ThrownClass(row string) string {
	if match := thrown().FindStringSubmatch(row); match != nil {
		return Class(match[1] + match[2])
	}
	return ""
}

// Place returns the file and line of a row that is a frame, or nothing, and whether the file is a library's.
func Place(row string) (place string, inLibrary bool) {
	match := frame().FindStringSubmatch(row)
	if match == nil {
		return "", false
	}
	file, line := match[1]+match[3]+match[5], match[2]+match[4]+match[6]
	if !fileName().MatchString(path.Base(file)) {
		return "", false
	}
	return path.Base(file) + ":" + line, libraryFile().MatchString(file)
}

// Summary returns all of the error that may leave the pod, as in "RuntimeError at train.py:61: CUDA out of memory".
// Each part may be missing.
func (e Excerpt) Summary() string {
	origin := e.Class
	if match := builtInClass().FindStringSubmatch(e.Decisive); origin == "" && match != nil {
		origin = match[1]
	}
	if e.Place != "" {
		origin = cmp.Or(origin, "an error") + " at " + e.Place
	}
	parts := phrasesIn(e.Decisive, slices.Concat(phrases, memoryPhrases))
	if memory := phrasesIn(e.Lines, memoryPhrases); len(memory) > 0 && len(phrasesIn(strings.Join(parts, "\n"), memoryPhrases)) == 0 {
		parts = append(parts, memory[0])
	}
	if origin != "" {
		parts = slices.Insert(parts, 0, origin)
	}
	return strings.Join(parts, ": ")
}

// phrasesIn returns the first known phrases in their order in the text, without those that are part of a longer one.
func phrasesIn(text string, known []string) []string {
	index := func(whole, part string) int { return strings.Index(strings.ToLower(whole), strings.ToLower(part)) }
	all := slices.DeleteFunc(slices.Clone(known), func(phrase string) bool { return index(text, phrase) < 0 })
	found := slices.DeleteFunc(slices.Clone(all), func(phrase string) bool {
		return slices.ContainsFunc(all, func(longer string) bool { return longer != phrase && index(longer, phrase) >= 0 })
	})
	slices.SortFunc(found, func(a, b string) int { return cmp.Compare(index(text, a), index(text, b)) })
	return found[:min(len(found), maxPhrases)]
}
