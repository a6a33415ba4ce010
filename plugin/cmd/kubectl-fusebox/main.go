// Command kubectl-fusebox is the plugin behind "kubectl fusebox".
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // The same logins as in kubectl.
	"k8s.io/klog/v2"

	"fusebox.dev/plugin/internal/command"
)

// tools/generate writes the version.
var version = "0.7.0"

func main() {
	// The commands report each error once, so the log of client-go would only repeat them.
	klog.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// A second signal ends the program at once.
	context.AfterFunc(ctx, stop)
	streams := genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	os.Exit(command.Run(ctx, version, os.Args[1:], streams))
}
