package supervise

import (
	"testing"
	"time"

	"fusebox.dev/run/internal/process"
)

func TestSummaryHasTheClassThePlaceAndKnownPhrasesButNoOtherText(t *testing.T) {
	const header = "Traceback (most recent call last):\n"
	in := func(file string) string {
		return "  File \"" + file + "\", line 12, in hunter\n    login(\"hunter\")\n"
	}
	own := header + in("/home/hunter/train.py")
	for text, want := range map[string]string{
		own + "ConnectionError: cannot reach ml:hunter@db":                           "ConnectionError at train.py:12",
		own + in("/venv/site-packages/api.py") + "hunter.S3UploadError: hunter":      "S3UploadError at train.py:12",
		header + in("/lib/python3.12/runpy.py") + in("/a-packages/b.py") + "OSError": "OSError at b.py:12",
		own + "RuntimeError: CUDA error: unspecified launch failure in hunter":       "RuntimeError at train.py:12: CUDA error: unspecified launch failure",
		own + "RuntimeError: CUDA error: hunter":                                     "RuntimeError at train.py:12: CUDA error",
		own + "RuntimeError: gloo hunter TIMED OUT":                                  "RuntimeError at train.py:12: Timed out",
		own + "torch.OutOfMemoryError: CUDA out of memory. hunter":                   "OutOfMemoryError at train.py:12: CUDA out of memory",
		own + "KeyError: hunter\nConnection closed by peer":                          "KeyError at train.py:12",
		own + "KeyError: see\n" + in("hunter.py") + "HunterError: 1":                 "KeyError at train.py:12",
		own + "hunter: abc":                     "an error at train.py:12",
		own + "hf_hunter0123Error: abc":         "an error at train.py:12",
		header + in("<hunter>") + "KeyError":    "KeyError",
		header + in("a hunter.py") + "KeyError": "KeyError",
		"TOKEN: hunter":                         "",
		"HunterError: abc":                      "",
		in("hunter.py") + "failed":              "",
		"ValueError: hunter":                    "ValueError",
		"hunter: cannot allocate memory\nbye":   "Cannot allocate memory",
		"Exception in thread \"hunter\" java.io.IOException: hunter\n\tat a.B.c(B.java:7)\n\tat a.A.main(A.java:3)": "IOException at B.java:7",
		"panic: hunter\n\nmain.main()\n\t/code/hunter/main.go:9 +0x18":                                              "an error at main.go:9",
		"terminate called after throwing an instance of 'std::runtime_error'\n  what():  hunter":                    "runtime_error",
		"terminate called after throwing an instance of 'hunter'":                                                   "",
	} {
		seen := output{lastLines: (&process.Host{KeptErrorLines: 10}).Excerpt(text)}
		if got := diagnose(1, time.Now(), seen).summary; got != want {
			t.Errorf("%q, from\n%s", got, text)
		}
	}
}

func TestSummaryOfAKilledCommandHasOnlyTheSignal(t *testing.T) {
	seen := output{lastLines: (&process.Host{KeptErrorLines: 10}).Excerpt("KeyError: 3")}
	if got := diagnose(137, time.Now(), seen).summary; got != "a process was killed by signal 9" {
		t.Error(got)
	}
}
