package command

import (
	"context"
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
	"fusebox.dev/plugin/internal/terminal"
	"fusebox.dev/run/commandline"
)

type injectCommand struct {
	*session
	files                 []string
	group, run, image     string
	release, settingsFile string
	offline               bool
}

func newInject(s *session) *cobra.Command {
	c := &injectCommand{session: s}
	cmd := &cobra.Command{
		Use:   "inject -f FILE",
		Short: "Print a manifest with the agent in each pod template",
		Long: `Prints a manifest with the agent in each pod template, and changes nothing in the cluster.
Use it before Kubernetes 1.36, and under Kueue, which counts only what a template requests.
The agent's image and settings are those of the installed chart.`,
		Example: "  kubectl fusebox inject -f job.yaml --group training --run torchrun | kubectl apply -f -",
		Args:    c.validate,
		RunE:    func(cmd *cobra.Command, _ []string) error { return c.print(cmd.Context()) },
	}
	flags := cmd.Flags()
	flags.StringArrayVarP(&c.files, "filename", "f", nil, "a `FILE` in YAML or JSON, or - for standard input; may be repeated")
	flags.StringVar(&c.group, "group", "", "ask for a group with this `PROFILE`, such as training, unattended or serving")
	flags.StringVar(&c.run, "run", "", "put fusebox-run in front of the command; `MODE` is torchrun or plain")
	flags.StringVar(&c.release, "release", "", "take the settings of the Helm release `NAMESPACE/NAME`")
	flags.StringVar(&c.settingsFile, "settings", "", "take them from a `FILE` with the chart's ConfigMap, and ask no cluster")
	flags.BoolVar(&c.offline, "offline", false, "take the chart's defaults, and ask no cluster")
	flags.StringVar(&c.image, "agent-image", "", "take the agent from this `IMAGE`")
	completeFlag(cmd, "group", oneOf(commandline.BuiltInProfiles()...))
	completeFlag(cmd, "run", oneOf("torchrun", "plain"))
	return cmd
}

func (c *injectCommand) validate(_ *cobra.Command, args []string) error {
	namespace, name, _ := strings.Cut(c.release, "/")
	switch {
	case len(c.files) == 0 || len(args) > 0:
		return usagef("inject takes each manifest as -f FILE, or -f - for standard input")
	case c.run != "" && c.run != "torchrun" && c.run != "plain":
		return usagef("--run must be torchrun or plain, but is %q", c.run)
	case c.group != "" && len(validation.IsValidLabelValue(c.group))+len(validation.IsDNS1123Subdomain(c.group)) > 0:
		return usagef("--group must name a profile, such as training or serving, but is %q", c.group)
	case strings.ContainsFunc(c.image, unicode.IsSpace):
		return usagef("--agent-image must name an image, but is %q", c.image)
	case c.release != "" && (namespace == "" || name == ""):
		return usagef("--release must be NAMESPACE/NAME, such as fusebox-system/fusebox, but is %q", c.release)
	case c.release != "" && !c.asksCluster():
		return usagef("--release reads the cluster, so it does not go with --offline or --settings")
	default:
		return nil
	}
}

// print writes nothing unless all documents succeed, because a pipe would apply half of a manifest.
func (c *injectCommand) print(ctx context.Context) error {
	var documents []*manifest.Document
	for _, file := range c.files {
		read, err := c.readManifest(ctx, file)
		if err != nil {
			return err
		}
		documents = append(documents, read...)
	}
	injector, err := c.newInjector(ctx, manifest.Objects(documents...))
	if err != nil {
		return err
	}
	var output, outcomes strings.Builder
	for _, document := range documents {
		text, err := injectDocument(injector, document, &outcomes)
		if err != nil {
			return err
		}
		if len(c.files) > 1 {
			text = manifest.Separated(text)
		}
		output.WriteString(text)
	}
	fmt.Fprint(c.ErrOut, outcomes.String())
	_, err = io.WriteString(c.Out, output.String())
	return err
}

func injectDocument(injector *inject.Injector, document *manifest.Document, outcomes io.Writer) (string, error) {
	for _, workload := range manifest.Objects(document) {
		lines, err := injector.Inject(workload)
		if err != nil {
			return "", err
		}
		for _, line := range lines {
			fmt.Fprintln(outcomes, terminal.Line(line))
		}
	}
	text, err := document.Text()
	if err != nil {
		return "", fmt.Errorf("cannot change the %v: %w", document.Object["kind"], err)
	}
	return text, nil
}
