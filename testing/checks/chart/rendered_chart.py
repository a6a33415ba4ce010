"""The objects that helm template prints, parsed."""

import yaml


def parse(text):
    return [each for each in yaml.load_all(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)) if each]


def named(items, name):
    (item,) = (each for each in items if each["name"] == name)
    return item


class RenderedChart:
    def __init__(self, text):
        self.objects = parse(text)

    def all(self, *kinds):
        return [each for each in self.objects if each["kind"] in kinds]

    def one(self, kind, name=None):
        (found,) = (each for each in self.all(kind) if name in (None, each["metadata"]["name"]))
        return found

    @property
    def operator_pod(self):
        return self.one("Deployment")["spec"]["template"]["spec"]

    @property
    def operator(self):
        return named(self.operator_pod["containers"], "fusebox-operator")

    def snippet(self, key="sidecar.yaml"):
        """The pod template of the patch that adds the agent to a workload."""
        return parse(self.one("ConfigMap", "fusebox-sidecar")["data"][key])[0]["spec"]["template"]

    @property
    def agent(self):
        return named(self.snippet()["spec"]["initContainers"], "fusebox-agent")

    @property
    def injection(self):
        """The CEL expression that adds the agent to a new pod, or an empty string without injection."""
        policies = self.all("MutatingAdmissionPolicy")
        return "".join(each["jsonPatch"]["expression"] for policy in policies for each in policy["spec"]["mutations"])

    def operator_rules(self, resource):
        """The rules on that resource that are bound to the operator, each with its namespace, or None for all."""
        roles = {
            (role["kind"], role["metadata"].get("namespace"), role["metadata"]["name"]): role
            for role in self.all("Role", "ClusterRole")
        }
        rules = []
        for binding in self.all("RoleBinding", "ClusterRoleBinding"):
            assert [subject["name"] for subject in binding["subjects"]] == [self.operator_pod["serviceAccountName"]]
            namespace = binding["metadata"].get("namespace")
            role = roles[binding["roleRef"]["kind"], namespace, binding["roleRef"]["name"]]
            rules += [rule | {"namespace": namespace} for rule in role["rules"] if resource in rule["resources"]]
        return rules

    def verbs(self, resource):
        """The operator's verbs on that resource, by namespace. The key None stands for the whole cluster."""
        verbs = {}
        for rule in self.operator_rules(resource):
            verbs.setdefault(rule["namespace"], set()).update(rule["verbs"])
        return verbs

    def guarded_resources(self):
        """The resources whose changes a bound ValidatingAdmissionPolicy restricts."""
        bindings = [binding["spec"] for binding in self.all("ValidatingAdmissionPolicyBinding")]
        bound = [binding["policyName"] for binding in bindings if "Deny" in binding["validationActions"]]
        specs = [self.one("ValidatingAdmissionPolicy", name)["spec"] for name in bound]
        rules = [rule for spec in specs for rule in spec["matchConstraints"]["resourceRules"]]
        rules = [rule for rule in rules if "UPDATE" in rule["operations"]]
        return {resource for rule in rules for resource in rule["resources"]}
