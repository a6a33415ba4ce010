"""Pods, and every form of selector with the pods that it selects. The fake and the real cluster get the same table."""

PODS = {
    "gpu": {"app": "train", "example.com/tier": "gpu"},
    "cpu": {"app": "train", "example.com/tier": "cpu"},
    "plain": {"app": "train"},
    "web": {"app": "web", "example.com/tier": "edge"},
}


def tier(operator, *values):
    return {"key": "example.com/tier", "operator": operator} | ({"values": values} if values else {})


SELECTORS = {
    "one-label": ({"matchLabels": {"app": "train"}}, {"gpu", "cpu", "plain"}),
    "two-labels": ({"matchLabels": PODS["gpu"]}, {"gpu"}),
    "in": ({"matchExpressions": [tier("In", "gpu", "edge")]}, {"gpu", "web"}),
    "not-in": ({"matchExpressions": [tier("NotIn", "gpu", "edge")]}, {"cpu", "plain"}),
    "exists": ({"matchExpressions": [tier("Exists")]}, {"gpu", "cpu", "web"}),
    "does-not-exist": ({"matchExpressions": [tier("DoesNotExist")]}, {"plain"}),
    "both": (
        {"matchLabels": {"app": "train"}, "matchExpressions": [tier("Exists"), tier("NotIn", "gpu")]},
        {"cpu"},
    ),
    "empty-labels": ({"matchLabels": {}, "matchExpressions": [tier("In", "cpu")]}, {"cpu"}),
    "empty-expressions": ({"matchLabels": {"app": "web"}, "matchExpressions": []}, {"web"}),
}
