package definition

import (
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"k8s.io/kube-openapi/pkg/validation/spec"
)

var environment = sync.OnceValue(func() *cel.Env { return must(cel.NewEnv(cel.Variable("self", cel.DynType))) })

// brokenRules evaluates a value's x-kubernetes-validations. Those that name oldSelf apply only to an update.
func brokenRules(path string, schema *spec.Schema, value any) (faults []string) {
	var rules []struct{ Rule, Message string }
	err := schema.Extensions.GetObject("x-kubernetes-validations", &rules)
	for _, each := range must(rules, err) {
		if !strings.Contains(each.Rule, "oldSelf") && !holds(each.Rule, value) {
			faults = append(faults, strings.TrimPrefix(path+": "+each.Message, ": "))
		}
	}
	return faults
}

func holds(rule string, self any) bool {
	tree, issues := environment().Compile(rule)
	result, _, err := must(environment().Program(must(tree, issues.Err()))).Eval(map[string]any{"self": self})
	return err == nil && result.Value() == true
}
