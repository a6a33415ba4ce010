package manifest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Walk visits a mapping and the mappings below it, by the order of their keys. A path reads like spec.tasks[0].template.
// If visit returns false, the mappings below that one are left out.
func Walk(root Object, visit func(path string, value Object) bool) { walk("", root, visit) }

func walk(path string, value any, visit func(string, Object) bool) {
	switch value := value.(type) {
	case Object:
		if visit(path, value) {
			for _, key := range slices.Sorted(maps.Keys(value)) {
				walk(Below(path, key), value[key], visit)
			}
		}
	case []any:
		for i, item := range value {
			walk(Item(path, i), item, visit)
		}
	}
}

// Below returns the path of a key in the mapping at the path. The root has the empty path.
func Below(path, key string) string { return strings.TrimPrefix(path+"."+key, ".") }

// Item returns the path of an item in the list at the path.
func Item(path string, index int) string { return fmt.Sprintf("%s[%d]", path, index) }
