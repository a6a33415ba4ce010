package command

import (
	"errors"
	"io"

	"github.com/spf13/cobra"

	"fusebox.dev/plugin/internal/terminal"
)

// outputFormat is the value of -o.
type outputFormat string

func addOutputFlag(cmd *cobra.Command) *outputFormat {
	format := outputFormat("text")
	cmd.Flags().VarP(&format, "output", "o", "text or json")
	completeFlag(cmd, "output", oneOf("text", "json"))
	return &format
}

func (f *outputFormat) String() string { return string(*f) }
func (f *outputFormat) Type() string   { return "FORMAT" }
func (f *outputFormat) isJSON() bool   { return *f == "json" }

func (f *outputFormat) Set(value string) error {
	if value != "text" && value != "json" {
		return errors.New("write text or json")
	}
	*f = outputFormat(value)
	return nil
}

// print writes a command's result. All results pass here, so none reaches the terminal with control characters.
func (f *outputFormat) print(out io.Writer, result interface{ Text() string }) error {
	if f.isJSON() {
		return terminal.WriteJSON(out, result, "  ")
	}
	_, err := io.WriteString(out, terminal.Text(result.Text()))
	return err
}
