package inject

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/manifest"
)

// Templates are changed as plain values, because Kubernetes' types would drop unknown fields and add empty ones.
type object = manifest.Object

// field returns the value at the path, or the zero value if there is none of that type.
func field[T any](parent object, path ...string) T {
	value, _, _ := unstructured.NestedFieldNoCopy(parent, path...)
	typed, _ := value.(T)
	return typed
}

// child returns the mapping at the path, and creates it if needed.
func child(parent object, path ...string) object {
	for _, key := range path {
		if field[object](parent, key) == nil {
			parent[key] = object{}
		}
		parent = field[object](parent, key)
	}
	return parent
}

// named returns the item with this name, or nil.
func named(items []any, name string) object {
	for _, item := range items {
		if item, _ := item.(object); item["name"] == name {
			return item
		}
	}
	return nil
}

func add(parent object, key string, item any) {
	parent[key] = append(field[[]any](parent, key), runtime.DeepCopyJSONValue(item))
}

// addByName adds the items whose names the list lacks.
func addByName(parent object, key string, items []any) {
	for _, item := range items {
		if item, _ := item.(object); named(field[[]any](parent, key), field[string](item, "name")) == nil {
			add(parent, key, item)
		}
	}
}

func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}

func has[K comparable, V any](values map[K]V, key K) bool {
	_, found := values[key]
	return found
}
