package options

import (
	"errors"
	"regexp"
	"strings"
)

var packageName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// addWarmImports reads one value of --warm-import.
func (o *Options) addWarmImports(list string) error {
	for name := range strings.SplitSeq(list, ",") {
		if name = strings.TrimSpace(name); !packageName.MatchString(name) {
			return errors.New("write top-level packages as Python imports them, such as cv2,flash_attn")
		}
		o.WarmImports = append(o.WarmImports, name)
	}
	return nil
}
