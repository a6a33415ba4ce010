// Runs Volcano's Job controller, without a listening port and without Volcano's other controllers.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"time"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"volcano.sh/apis/pkg/client/clientset/versioned"
	"volcano.sh/apis/pkg/client/informers/externalversions"
	"volcano.sh/volcano/pkg/controllers/framework"
	_ "volcano.sh/volcano/pkg/controllers/job" // Registers the only controller.
)

const (
	workers = 2
	// Volcano's default. The controller terminates a Job after this many failed retries of one request.
	maxRequeues = 15
	// A resync retries failed admissions. The Job controller ignores objects that have not changed.
	resyncPeriod = 5 * time.Second
)

func main() {
	flag.Parse()
	ctrl.SetLogger(zap.New())
	ctx := ctrl.SetupSignalHandler()
	config := ctrl.GetConfigOrDie()
	if err := start(ctx, kubernetes.NewForConfigOrDie(config), versioned.NewForConfigOrDie(config)); err != nil {
		log.Fatal(err)
	}
	<-ctx.Done()
}

// start returns when the caches are filled. The controller runs until the context ends.
func start(ctx context.Context, kube kubernetes.Interface, volcano versioned.Interface) error {
	options := &framework.ControllerOption{
		KubeClient:              kube,
		VolcanoClient:           volcano,
		SharedInformerFactory:   informers.NewSharedInformerFactory(kube, 0),
		VCSharedInformerFactory: externalversions.NewSharedInformerFactory(volcano, resyncPeriod),
		WorkerNum:               workers,
		MaxRequeueNum:           maxRequeues,
	}
	var controller framework.Controller
	framework.ForeachController(func(registered framework.Controller) { controller = registered })
	podGroups := options.VCSharedInformerFactory.Scheduling().V1beta1().PodGroups().Informer()
	if err := errors.Join(
		createDefaultQueue(ctx, volcano),
		admitPodGroups(ctx, volcano, podGroups),
		controller.Initialize(options),
	); err != nil {
		return err
	}
	controller.Run(ctx.Done())
	return nil
}
