package ranks

import (
	"fmt"
	"strings"
)

const maxNames = 3

// AbbreviateNames lists the first names, and counts the rest.
func AbbreviateNames(names []string) string {
	if len(names) <= maxNames {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNames], ", "), len(names)-maxNames)
}
