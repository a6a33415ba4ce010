package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

const (
	usualRelease   = "fusebox-system/fusebox"
	settingsSuffix = "-sidecar"
)

func (c *injectCommand) asksCluster() bool { return !c.offline && c.settingsFile == "" }

func (c *injectCommand) newInjector(ctx context.Context, objects []manifest.Object) (*inject.Injector, error) {
	settings, err := c.readSettings(ctx)
	if err != nil {
		return nil, err
	}
	if (c.group != "" || c.run != "") && !settings.GroupsByLabel() {
		return nil, errors.New("--group and --run need groups by label, which the chart has switched off; set its value groupsByLabel.enabled")
	}
	if c.image != "" {
		settings.SetImage(c.image)
	}
	return &inject.Injector{
		Settings:      settings,
		Group:         c.group,
		Run:           c.run,
		Namespace:     *c.flags.Namespace,
		FindNamespace: c.namespaceFinder(ctx, objects),
	}, nil
}

func (c *injectCommand) readSettings(ctx context.Context) (*inject.Settings, error) {
	if c.asksCluster() {
		configMap, err := c.installedSettings(ctx)
		if err != nil {
			return nil, fmt.Errorf("cannot read the chart's settings: %w, or use --settings FILE or --offline", err)
		}
		return inject.ReadSettings(configMap.Object)
	}
	if c.settingsFile == "" {
		return inject.Defaults()
	}
	documents, err := c.readManifest(ctx, c.settingsFile)
	if err != nil {
		return nil, err
	}
	objects := manifest.Objects(documents...)
	if i := slices.IndexFunc(objects, inject.HoldsSettings); i >= 0 {
		return inject.ReadSettings(objects[i])
	}
	return nil, fmt.Errorf("%s lacks the chart's ConfigMap RELEASE-sidecar; write the file with helm template", c.settingsFile)
}

func (c *injectCommand) installedSettings(ctx context.Context) (*unstructured.Unstructured, error) {
	client, _, err := c.connect(nil)
	if err != nil {
		return nil, err
	}
	release := c.release
	if release == "" {
		if release, err = findRelease(ctx, client); err != nil {
			return nil, err
		}
	}
	namespace, name, _ := strings.Cut(release+settingsSuffix, "/")
	configMap, err := client.Get(ctx, cluster.ConfigMaps, namespace, name)
	switch {
	case apierrors.IsForbidden(err):
		return nil, fmt.Errorf("your account may not get ConfigMap %s/%s; ask for that right", namespace, name)
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("there is no ConfigMap %s/%s; install Fusebox, name its --release", namespace, name)
	default:
		return configMap, err
	}
}

// findRelease returns the cluster's only release, or the usual one if the account sees none.
//
// A tenant can copy the chart's ConfigMap into its namespace, but cannot create the chart's ClusterRole. So a ConfigMap
// counts only with that role, unless the account may not list ClusterRoles.
func findRelease(ctx context.Context, client *cluster.Client) (string, error) {
	configMaps, err := client.List(ctx, cluster.ConfigMaps, "", cluster.ChartSelector)
	if err != nil && !apierrors.IsForbidden(err) {
		return "", err
	}
	roles, err := client.List(ctx, cluster.ClusterRoles, "", cluster.ChartSelector)
	if err != nil && !apierrors.IsForbidden(err) {
		return "", err
	}
	seesRoles := err == nil
	var releases []string
	for _, each := range configMaps {
		name, ok := strings.CutSuffix(each.GetName(), settingsSuffix)
		if ok && inject.HoldsSettings(each.Object) && (!seesRoles || hasRole(roles, each.GetNamespace(), name)) {
			releases = append(releases, each.GetNamespace()+"/"+name)
		}
	}
	if len(releases) > 1 {
		return "", fmt.Errorf("the cluster has the releases %s; choose one with --release", strings.Join(releases, ", "))
	}
	return append(releases, usualRelease)[0], nil
}

// hasRole looks for the ClusterRole that every release has. Its name is that of fusebox.clusterwide in the chart.
func hasRole(roles []unstructured.Unstructured, namespace, release string) bool {
	return slices.ContainsFunc(roles, func(role unstructured.Unstructured) bool {
		return role.GetLabels()["app.kubernetes.io/instance"] == release &&
			role.GetName() == release+"-operator-"+namespace+"-view"
	})
}

// namespaceFinder looks for a Namespace in the manifest, and then in the cluster. Its labels count as at admission.
func (c *injectCommand) namespaceFinder(ctx context.Context, objects []manifest.Object) func(string) (manifest.Object, error) {
	known := map[string]manifest.Object{}
	for _, object := range objects {
		if each := (unstructured.Unstructured{Object: object}); each.GetKind() == "Namespace" {
			known[each.GetName()] = object
		}
	}
	return func(name string) (manifest.Object, error) {
		if namespace, found := known[name]; found || !c.asksCluster() {
			return namespace, nil
		}
		client, scope, err := c.connect(nil)
		if err != nil {
			return nil, err
		}
		known[name] = nil
		switch namespace, err := client.Get(ctx, cluster.Namespaces, "", cmp.Or(name, scope.Namespace)); {
		case err == nil:
			known[name] = namespace.Object
		case apierrors.IsForbidden(err):
			c.note("your account may not get namespace %s, so its labels do not count", cmp.Or(name, scope.Namespace))
		case !apierrors.IsNotFound(err):
			return nil, err
		}
		return known[name], nil
	}
}
