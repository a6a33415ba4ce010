// Stands in for Volcano's scheduler. A Job gets pods only when its queue exists and its PodGroup is past Pending.

package main

import (
	"context"
	"log"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	scheduling "volcano.sh/apis/pkg/apis/scheduling/v1beta1"
	"volcano.sh/apis/pkg/client/clientset/versioned"
)

// A PodGroup has no status subresource, so this patch goes to the object itself.
const inqueuePatch = `{"status": {"phase": "Inqueue"}}`

func createDefaultQueue(ctx context.Context, volcano versioned.Interface) error {
	queue := &scheduling.Queue{
		ObjectMeta: metav1.ObjectMeta{Name: scheduling.DefaultQueue},
		Spec:       scheduling.QueueSpec{Weight: 1},
	}
	_, err := volcano.SchedulingV1beta1().Queues().Create(ctx, queue, metav1.CreateOptions{})
	return client.IgnoreAlreadyExists(err)
}

// admitPodGroups moves each new or pending PodGroup to Inqueue, whatever its queue's capacity.
func admitPodGroups(ctx context.Context, volcano versioned.Interface, podGroups cache.SharedInformer) error {
	admit := func(object any) {
		group := object.(*scheduling.PodGroup)
		if phase := group.Status.Phase; phase != "" && phase != scheduling.PodGroupPending {
			return
		}
		_, err := volcano.SchedulingV1beta1().PodGroups(group.Namespace).
			Patch(ctx, group.Name, types.MergePatchType, []byte(inqueuePatch), metav1.PatchOptions{})
		if client.IgnoreNotFound(err) != nil {
			log.Printf("cannot admit PodGroup %s/%s, will retry: %v", group.Namespace, group.Name, err)
		}
	}
	_, err := podGroups.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    admit,
		UpdateFunc: func(_, object any) { admit(object) },
	})
	return err
}
