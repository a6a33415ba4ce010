package inject

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"fusebox.dev/plugin/internal/manifest"
)

const maxShownRunes = 60

// convert fills a typed value.
func convert(from, to any) error {
	data, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(data, to)
	}
	return err
}

// locate finds the value that does not fit its field, because the errors of quantities name neither.
// The function read fails for a value at the path, if the document holds nothing else.
func locate(path string, value any, read func(any) error) Obstacle {
	switch value := value.(type) {
	case object:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			alone := func(inner any) error { return read(object{key: inner}) }
			if alone(value[key]) != nil && read(object{}) == nil {
				return locate(manifest.Below(path, key), value[key], alone)
			}
		}
	case []any:
		for i, item := range value {
			alone := func(inner any) error { return read([]any{inner}) }
			if alone(item) != nil && read([]any{}) == nil {
				return locate(manifest.Item(path, i), item, alone)
			}
		}
	}
	return unreadable(path, value, expected(read(value)))
}

func expected(err error) string {
	if errors.Is(err, resource.ErrFormatWrong) || errors.Is(err, resource.ErrSuffix) || errors.Is(err, resource.ErrNumeric) {
		return "a quantity, such as 16Gi or 500m"
	}
	wrong, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return "a value that Kubernetes accepts there"
	}
	switch wrong.Type.Kind() {
	case reflect.String:
		return "a string, in quotes"
	case reflect.Bool:
		return "true or false, without quotes"
	case reflect.Slice:
		return "a list"
	case reflect.Map, reflect.Struct:
		return "a mapping"
	default:
		return wholeNumber
	}
}

const wholeNumber = "a whole number, without quotes"

func unreadable(path string, value any, expected string) Obstacle {
	data, _ := json.Marshal(value)
	shown := string(data)
	if runes := []rune(shown); len(runes) > maxShownRunes {
		shown = string(runes[:maxShownRunes]) + "..."
	}
	why := fmt.Sprintf("%s has the value %s, which cannot be read", path, shown)
	if text, _ := value.(string); strings.HasPrefix(text, "$") {
		return Obstacle{why, "fill in the variable first, for example with envsubst"}
	}
	return Obstacle{why, "write " + expected}
}
