package command

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/lint"
	"fusebox.dev/plugin/internal/manifest"
	"fusebox.dev/plugin/internal/terminal"
)

const maxReportColumns = 100

// checkFiles reads no kubeconfig and asks no cluster, so that it gives the same answer in every pipeline.
func checkFiles(ctx context.Context, s *session, format *outputFormat, names []string) error {
	var sources []lint.Source
	for _, name := range names {
		files, err := manifestsIn(name)
		if err != nil {
			return err
		}
		for _, file := range files {
			documents, err := s.readManifest(ctx, file)
			if err != nil {
				return err
			}
			for _, object := range manifest.Objects(documents...) {
				sources = append(sources, lint.Source{File: file, Object: object})
			}
		}
	}
	settings, err := inject.Defaults()
	if err != nil {
		return err
	}
	report := fileReport{lint.Files(sources, settings, *s.flags.Namespace), maxReportColumns}
	if width, _ := terminal.Size(s.Out); width >= maxReportColumns/2 {
		report.width = min(width, maxReportColumns)
	}
	if err := format.print(s.Out, report); err != nil || report.Errors == 0 {
		return err
	}
	return exitCode(1)
}

// manifestsIn returns the manifests directly in a folder, as kubectl does, or else the name itself.
func manifestsIn(name string) ([]string, error) {
	if info, err := os.Stat(name); name == "-" || err != nil || !info.IsDir() {
		return []string{name}, nil
	}
	entries, err := os.ReadDir(name)
	var files []string
	for _, entry := range entries {
		if !entry.IsDir() && slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(entry.Name()))) {
			files = append(files, filepath.Join(name, entry.Name()))
		}
	}
	if err == nil && len(files) == 0 {
		err = fmt.Errorf("the folder %s has no file that ends with .yaml, .yml or .json", name)
	}
	return files, err
}

type fileReport struct {
	lint.Report
	width int
}

func (r fileReport) Text() string {
	var text strings.Builder
	write := func(indent int, line string) {
		text.WriteString(terminal.Hanging(strings.Repeat(" ", indent), line, r.width))
	}
	for _, object := range r.Objects {
		write(0, object.Kind+" "+object.Name+" in "+displayName(object.File))
		if object.Kind == "TrainJob" {
			write(2, "Its pod template is in its runtime, so check that.")
		}
		for _, template := range object.Templates {
			write(2, withRole(template.Role, describeTemplate(template, len(object.Findings) > 0)))
			if template.WaitsForOperator != "" {
				write(4, lint.OutageNote("this command", template.WaitsForOperator))
			}
		}
		for _, finding := range object.Findings {
			write(2, withRole(finding.Role, fmt.Sprintf("%s %s", finding.Severity, finding.Reason)))
			write(4, finding.Message)
			write(4, "Remedy: "+finding.Remedy)
		}
		for _, what := range object.NotChecked {
			write(2, "Not checked: "+what+".")
		}
		text.WriteString("\n")
	}
	write(0, fmt.Sprintf("Found %s and %s in %s.",
		counted(r.Errors, "error"), counted(r.Warnings, "warning"), counted(len(r.Objects)+r.OtherObjects, "object")))
	if len(r.Objects) == 0 {
		write(0, "No object has a pod template, so there is nothing to protect.")
		return text.String()
	}
	write(0, "Not checked: scripts in an image, whether hangs can be seen, disruption budgets, volumes and quotas.")
	write(0, "Only a cluster can tell whether pods are injected, a profile exists, or unattended is granted.")
	write(0, "For that, apply the workload and run: kubectl fusebox check KIND/NAME")
	return text.String()
}

func describeTemplate(template lint.Template, hasFindings bool) string {
	asks := "Asks for an agent without a profile"
	if template.Profile != "" {
		asks = "Asks for the profile " + template.Profile
	}
	switch {
	case template.OptedOut:
		return "Unprotected: its label fusebox.dev/inject keeps the agent out."
	case !template.Agent && hasFindings:
		return "Unprotected: the pods get no agent."
	case !template.Agent:
		return "Unprotected, unless it or its namespace gets the label fusebox.dev/group."
	case template.Wrapped == "":
		return asks + ", and wraps no command."
	default:
		return asks + ", and wraps container " + template.Wrapped + "."
	}
}

func withRole(role, text string) string {
	if role == "" {
		return text
	}
	return "(" + role + ") " + text
}

func counted(number int, noun string) string {
	if number != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", number, noun)
}
