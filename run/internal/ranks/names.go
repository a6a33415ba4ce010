package ranks

import (
	"fmt"
	"strings"
)

const maxNames = 3

// FewNames lists the first names, and counts the rest.
func FewNames(names []string) string {
	if len(names) <= maxNames {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNames], ", "), len(names)-maxNames)
}
