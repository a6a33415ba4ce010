// Package definition validates a new FailureGroup or FailureGroupProfile as the API server does. It is pure.
//
// tools/generate copies the CustomResourceDefinitions into this folder.
package definition

import (
	"embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"k8s.io/kube-openapi/pkg/validation/strfmt"
	"k8s.io/kube-openapi/pkg/validation/validate"

	"fusebox.dev/plugin/internal/manifest"
)

//go:embed *.yaml
var files embed.FS

type definition struct {
	Group    string
	Names    struct{ Kind string }
	Versions []struct {
		Name   string
		Schema struct{ OpenAPIV3Schema spec.Schema }
	}
}

var byKind = sync.OnceValue(func() map[string]definition {
	all := map[string]definition{}
	for _, entry := range must(files.ReadDir(".")) {
		var file struct{ Spec definition }
		err := yaml.Unmarshal(must(files.ReadFile(entry.Name())), &file)
		all[file.Spec.Names.Kind] = must(file.Spec, err)
	}
	return all
})

// must is for what depends only on the embedded files, which the tests read too.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Faults returns a clause for each reason why kubectl apply would not create the object. Other kinds have none.
func Faults(object manifest.Object) []string {
	known, found := byKind()[fmt.Sprint(object["kind"])]
	if !found {
		return nil
	}
	version := known.Versions[0]
	if wanted := known.Group + "/" + version.Name; object["apiVersion"] != wanted {
		return []string{"apiVersion must be " + wanted}
	}
	schema, value := &version.Schema.OpenAPIV3Schema, runtime.DeepCopyJSON(object)
	for _, key := range []string{"apiVersion", "kind", "metadata", "status"} {
		delete(value, key)
	}
	faults := walk("", schema, value, complete)
	for _, err := range validate.NewSchemaValidator(schema, nil, "", strfmt.Default).Validate(value).Errors {
		faults = append(faults, strings.TrimPrefix(strings.Replace(err.Error(), " in body", "", 1), "."))
	}
	name := nameOf(object)
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		faults = append(faults, "metadata.name must consist of small letters, digits, dashes and dots")
	}
	// The rules rely on the types of the fields.
	if len(faults) == 0 {
		value["metadata"] = manifest.Object{"name": name}
		faults = walk("", schema, value, brokenRules)
	}
	slices.Sort(faults)
	return faults
}

func nameOf(object manifest.Object) string {
	metadata, _ := object["metadata"].(manifest.Object)
	name, _ := metadata["name"].(string)
	if prefix, _ := metadata["generateName"].(string); name == "" && prefix != "" {
		return prefix + "xxxxx"
	}
	return name
}

// walk collects the faults of a value, and then those of the values in it.
func walk(path string, schema *spec.Schema, value any, visit func(string, *spec.Schema, any) []string) []string {
	faults := visit(path, schema, value)
	mapping, _ := value.(manifest.Object)
	for key, inner := range mapping {
		if property, known := schema.Properties[key]; known {
			faults = append(faults, walk(manifest.Below(path, key), &property, inner, visit)...)
		}
	}
	if list, _ := value.([]any); schema.Items != nil {
		for i, item := range list {
			faults = append(faults, walk(manifest.Item(path, i), schema.Items.Schema, item, visit)...)
		}
	}
	return faults
}

// complete drops a mapping's nulls and adds its defaults. It returns the faults that Kubernetes adds to OpenAPI.
func complete(path string, schema *spec.Schema, value any) (faults []string) {
	if list, isList := value.([]any); isList && schema.Extensions["x-kubernetes-list-type"] == "set" &&
		validate.UniqueItems(path, "", list) != nil {
		return []string{path + " has the same item twice"}
	}
	mapping, isMapping := value.(manifest.Object)
	if !isMapping {
		return nil
	}
	maps.DeleteFunc(mapping, func(_ string, inner any) bool { return inner == nil })
	for key := range mapping {
		if _, known := schema.Properties[key]; !known && len(schema.Properties) > 0 {
			faults = append(faults, manifest.Below(path, key)+" is no field; there are "+
				strings.Join(slices.Sorted(maps.Keys(schema.Properties)), ", "))
		}
	}
	for key, property := range schema.Properties {
		if mapping[key] == nil && property.Default != nil {
			mapping[key] = runtime.DeepCopyJSONValue(property.Default)
		}
	}
	return faults
}
