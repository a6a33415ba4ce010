package live

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/cluster"
)

func TestAgentsAreAskedForTheOperatorOnlyWhileDeploymentsAreForbidden(t *testing.T) {
	forbidden := apierrors.NewForbidden(cluster.Deployments.GroupResource(), "", errors.New("no right"))
	for refusal, asks := range map[error]bool{forbidden: true, errors.New("connection refused"): false} {
		synctest.Test(t, func(t *testing.T) {
			var lack atomic.Bool
			list := func(context.Context, metav1.ListOptions) (runtime.Object, error) { return nil, refusal }
			operator := newOperator(collection{list: list}, func(context.Context) bool { return lack.Load() })
			go operator.Run(t.Context())
			for _, agentsLack := range []bool{false, true, false} {
				lack.Store(agentsLack)
				time.Sleep(2 * agentsInterval)
				if got := operator.IsMissing(); got != (asks && agentsLack) {
					t.Errorf("after %q, with agents that lack the operator: %v, got %v", refusal, agentsLack, got)
				}
			}
		})
	}
}
