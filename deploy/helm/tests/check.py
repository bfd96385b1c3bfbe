"""Checks the Helm chart and the alert rules without a cluster. `./prost test` runs it.

Needs helm and promtool on the path, and the Python package kubernetes-validate.
"""

import json
import re
import subprocess
import unittest
from pathlib import Path

import kubernetes_validate
import yaml

DEPLOY = Path(__file__).resolve().parents[2]
CHART = DEPLOY / "helm/prost"
# The oldest version that the chart supports, and a recent one.
KUBERNETES = ["1.30", "1.36"]
# Kubernetes has no schemas for these.
CUSTOM = {"ScaledObject", "PodMonitor", "PrometheusRule"}

DEFAULT = {"image": {"repository": "prost"}}
SHARED_LOGINS = DEFAULT | {"database": {"serviceLogins": False}, "rabbitmq": {"serviceLogins": False}}
POSTGRES_ONLY = SHARED_LOGINS | {"rabbitmq": {"enabled": False}, "networkPolicy": {"enabled": False}}
EVERYTHING = yaml.safe_load((DEPLOY / "helm/examples/values.yaml").read_text()) | {
    "redis": {"enabled": True},
    "keda": {"enabled": True, "prometheusUrl": "http://prometheus:9090"},
    "monitoring": {"podMonitor": True, "prometheusRule": True, "dashboard": True, "labels": {"release": "metrics"}},
    "command": ["migrate", "down", "--to", 7],
}
STORAGE = {"BACKUP_TO": "s3://shop/backups", "IMAGES_TO": "s3://shop/images", "AWS_ENDPOINT_URL": "https://s3.example.com"}
EVERYTHING["settings"] |= STORAGE


def run(*command, stdin=""):
    result = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise RuntimeError(result.stdout + result.stderr)
    return result.stdout


def helm(*arguments, values):
    return run("helm", *arguments, CHART, "--kube-version", KUBERNETES[0], "--values", "-", stdin=json.dumps(values))


def render(values):
    return [manifest for manifest in yaml.safe_load_all(helm("template", "prost", values=values)) if manifest]


def of_kind(manifests, *kinds):
    return {m["metadata"]["name"].removeprefix("prost-"): m for m in manifests if m["kind"] in kinds}


def variables(workload):
    return {variable["name"]: variable for variable in workload["spec"]["template"]["spec"]["containers"][0]["env"]}


def components(peers):
    return {p["podSelector"]["matchLabels"].get("app.kubernetes.io/component") for p in peers if "podSelector" in p} - {None}


class Chart(unittest.TestCase):
    def test_manifests_match_the_kubernetes_schemas(self):
        seen = []
        for values in [DEFAULT, SHARED_LOGINS, POSTGRES_ONLY, EVERYTHING]:
            helm("lint", "--strict", values=values)
            for manifest in render(values):
                if manifest["kind"] not in CUSTOM and manifest not in seen:
                    seen.append(manifest)
                    for version in KUBERNETES if values is EVERYTHING else KUBERNETES[:1]:
                        kubernetes_validate.validate(manifest, version, strict=True)

    def test_a_misspelt_field_fails_validation(self):
        deployment = of_kind(render(DEFAULT), "Deployment")["cart"]
        container = deployment["spec"]["template"]["spec"]["containers"][0]
        container["readynessProbe"] = container.pop("readinessProbe")
        with self.assertRaisesRegex(kubernetes_validate.ValidationError, "readynessProbe"):
            kubernetes_validate.validate(deployment, KUBERNETES[0], strict=True)

    def test_secrets_and_addresses_match_compose(self):
        compose = yaml.safe_load((DEPLOY / "compose.yaml").read_text())["services"]
        workloads = of_kind(render(DEFAULT | {"redis": {"enabled": True}, "settings": STORAGE}), "Deployment", "Job")
        self.assertEqual(len(workloads), 9)
        self.assertNotIn("backup", of_kind(render(DEFAULT), "Deployment"))

        # These are plain settings in the chart. Only `doctor` reads GATEWAY_URL, and asks for it.
        settings = {"SHOP_URL", "BACKEND_URL", "CART_VIES_URL", "GATEWAY_URL"}

        def wiring(names):
            return {name for name in names if re.search("SECRET|_(URL|HEADERS|TO|TOKEN)$", name)} - settings

        for name, workload in workloads.items():
            self.assertEqual(wiring(variables(workload)), wiring(compose[name]["environment"]), name)
            self.assertEqual(workload["spec"]["template"]["spec"]["containers"][0]["args"], compose[name]["command"])

    def test_policies_allow_exactly_the_configured_calls(self):
        manifests = render(EVERYTHING)
        policies = {name: policy["spec"] for name, policy in of_kind(manifests, "NetworkPolicy").items()}
        deployments = of_kind(manifests, "Deployment")
        calls = {(a, b) for a in deployments for b in deployments if f"{b.upper()}_URL" in variables(deployments[a])}
        ingress = {(a, b) for b in deployments for rule in policies[b].get("ingress", []) for a in components(rule["from"])}
        egress = {(a, b) for a in deployments for rule in policies[a]["egress"] for b in components(rule.get("to", []))}
        self.assertEqual(ingress, calls)
        self.assertEqual(egress, calls)

    def test_every_service_can_reach_its_external_providers(self):
        compose = yaml.safe_load((DEPLOY / "compose.yaml").read_text())["services"]
        policies = of_kind(render(EVERYTHING), "NetworkPolicy")
        for name in ["users", "products", "cart", "orders", "payments", "analytics", "gateway", "migrate", "backup"]:
            self.assertIn("outside", compose[name]["networks"], name)
            self.assertIn("0.0.0.0/0", str(policies[name]["spec"]["egress"]), name)

    def test_settings_reach_the_process_unchanged(self):
        settings = {"GRAPHQL_MAX_RESPONSE_BYTES": 16777216, "DEMO": False, "MAIL_FROM": 'Tea, "$5" <a@example.org>'}
        env = variables(of_kind(render(DEFAULT | {"settings": settings}), "Deployment")["users"])
        # Kubernetes turns $$ into $.
        self.assertEqual([env[name]["value"] for name in settings], ["16777216", "false", 'Tea, "$$5" <a@example.org>'])

    def test_bad_values_are_rejected(self):
        for values, message in [
            ({"image": {"repository": ""}}, "image.repository"),
            ({"services": {"order": {"replicas": 3}}}, "order"),
            ({"settings": {"STRIPE_SECRET_KEY": "sk_test_1"}}, "is a secret"),
            ({"settings": {"ALERT_URL": "https://chat.example.com"}}, "is a secret"),
            ({"settings": {"PORT": 80}}, "set by the chart"),
            ({"ingress": {"enabled": True, "host": "shop.example.org"}}, "TRUSTED_PROXIES"),
            ({"monitoring": {"podMonitor": True}}, "monitoringFrom"),
        ]:
            with self.assertRaisesRegex(RuntimeError, message):
                render(DEFAULT | values)


class Monitoring(unittest.TestCase):
    def test_alerts(self):
        run("promtool", "check", "rules", DEPLOY / "dashboards/alerts.yaml")
        run("promtool", "test", "rules", DEPLOY / "helm/tests/alerts.yaml")

    def test_the_chart_has_the_alerts_and_the_dashboard_and_all_queries_parse(self):
        manifests = render(EVERYTHING)
        alerts = yaml.safe_load((DEPLOY / "dashboards/alerts.yaml").read_text())
        self.assertEqual(of_kind(manifests, "PrometheusRule")["alerts"]["spec"], alerts)
        dashboard = json.loads(of_kind(manifests, "ConfigMap")["dashboard"]["data"]["prost.json"])
        queries = [target["expr"] for panel in dashboard["panels"] for target in panel.get("targets", [])]
        for metric in re.findall(r"^\| `(\w+)` \|", (DEPLOY.parent / "docs/reference/metrics.md").read_text(), re.MULTILINE):
            self.assertTrue(any(metric in query for query in queries), f"the dashboard does not show {metric}")
        queries.append(of_kind(manifests, "ScaledObject")["orders"]["spec"]["triggers"][1]["metadata"]["query"])
        rules = [{"record": f"query{index}", "expr": query} for index, query in enumerate(queries)]
        run("promtool", "check", "rules", "/dev/stdin", stdin=json.dumps({"groups": [{"name": "all", "rules": rules}]}))


if __name__ == "__main__":
    unittest.main()
