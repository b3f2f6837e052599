#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Derives the facts of the built-in kinds from the Go types of Kubernetes 1.32. Descriptions are left out.

usage: derive.py MODULES ADDITIONS_JSON OUT_DIR
MODULES holds api, apimachinery, apiextensions-apiserver and metrics of k8s.io at v0.32.0, as staging/src/k8s.io of the release does.
ADDITIONS_JSON has what the types do not say: constant defaults, the schemas of types with a JSON form of their own, and
fields that Kubernetes has removed and that old manifests may still contain (x-removed).

builtin-types.json has an OpenAPI schema for each type, with two lists that say how Go writes it as JSON: x-omitted-if-empty and
x-always-written. builtin-protobuf.json has, for each type, NUMBER: [json name, type, shape], where shape is one, pointer, list, map or
inline (a message whose fields stand in its parent in JSON). A pointer is on the wire only if it was set; the others are always there.
"""
import functools
import json
import pathlib
import re
import sys
from dataclasses import dataclass

KINDS = {
    "api.core.v1": "Namespace Node Pod Service Secret ConfigMap Event ServiceAccount ResourceQuota LimitRange Binding Endpoints"
                   " PersistentVolume PersistentVolumeClaim ReplicationController PodTemplate",
    "api.apps.v1": "Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision",
    "api.batch.v1": "Job CronJob",
    "api.autoscaling.v1": "Scale HorizontalPodAutoscaler",
    "api.events.v1": "Event",
    "api.autoscaling.v2": "HorizontalPodAutoscaler",
    "api.policy.v1": "Eviction PodDisruptionBudget",
    "api.networking.v1": "NetworkPolicy Ingress IngressClass",
    "api.scheduling.v1": "PriorityClass",
    "api.node.v1": "RuntimeClass",
    "api.admissionregistration.v1": "MutatingWebhookConfiguration ValidatingWebhookConfiguration",
    "api.coordination.v1": "Lease",
    "api.discovery.v1": "EndpointSlice",
    "api.rbac.v1": "Role ClusterRole RoleBinding ClusterRoleBinding",
    "api.authentication.v1": "TokenReview TokenRequest SelfSubjectReview",
    "api.authorization.v1": "SelfSubjectAccessReview SelfSubjectRulesReview SubjectAccessReview LocalSubjectAccessReview",
    "api.certificates.v1": "CertificateSigningRequest",
    "api.storage.v1": "StorageClass",
    "apiextensions-apiserver.pkg.apis.apiextensions.v1": "CustomResourceDefinition",
    "metrics.pkg.apis.metrics.v1beta1": "NodeMetrics PodMetrics",
}
META = "apimachinery.pkg.apis.meta.v1."
COMPANIONS = [META + name for name in "Status DeleteOptions ListMeta ObjectMeta WatchEvent".split()]
QUANTITY = "apimachinery.pkg.api.resource.Quantity"
TIMESTAMP = {"1": ["seconds", "int64", "one"], "2": ["nanos", "int32", "one"]}
# Messages that the tags of their Go types do not describe.
MESSAGES = {
    QUANTITY: {"1": ["string", "string", "one"]}, META + "Time": TIMESTAMP, META + "MicroTime": TIMESTAMP,
    META + "Duration": {"1": ["duration", "int64", "one"]},
    "api.authentication.v1.ExtraValue": {"1": ["items", "string", "list"]},
    "api.authorization.v1.ExtraValue": {"1": ["items", "string", "list"]},
    "api.certificates.v1.ExtraValue": {"1": ["items", "string", "list"]},
}
SCALARS = {
    "string": {"type": "string"}, "bool": {"type": "boolean"}, "[]byte": {"type": "string", "format": "byte"},
    "int32": {"type": "integer", "format": "int32"}, "int64": {"type": "integer", "format": "int64"},
    "float64": {"type": "number", "format": "double"},
}
DECLARATION = re.compile(r"((?:^//.*\n)*)^type (\w+) (?:struct ?\{\}|struct \{\n((?s:.*?))^\}|(?:= )?(\S+))", re.M)
FIELD = re.compile(r"((?:^\s*//.*\n)*)^\t(?:(\w+)\s+)?([^\s/]+)\s+`(.*)`", re.M)
IMPORT = re.compile(r'^(?:import)?\s+(?:(\w+) )?"k8s\.io/([^"]+)"', re.M)


@dataclass
class Declared:
    """A Go type: a struct with its body, or another name for a type."""
    package: str
    imports: dict
    comment: str
    body: str
    alias: str


@functools.cache
def package_of(package):
    found = {}
    for path in pathlib.Path(sys.argv[1], *package.split(".")).glob("*.go"):
        if not path.name.endswith((".pb.go", "_test.go")):
            text = path.read_text()
            imports = {alias or target.rsplit("/", 1)[-1]: target.replace("/", ".") for alias, target in IMPORT.findall(text)}
            for comment, name, body, alias in DECLARATION.findall(text):
                found[name] = Declared(package, imports, comment, body, alias)
            found.update({"group": name for name in re.findall(r'^const GroupName = "(.*)"', text, re.M)})
    return found


def declared(name):
    package, short = name.rsplit(".", 1)
    return package_of(package)[short]


def resolve(go_type, where):
    """(shape, element): a scalar or the full name of a message, with other names for types followed."""
    go_type = go_type.removeprefix("*")
    if go_type in SCALARS:
        return "one", go_type
    if match := re.fullmatch(r"(\[\]|map\[[\w.]+\])(.+)", go_type):
        inner = qualified(match[2], where) if match[2] == "ExtraValue" else resolve(match[2], where)[1]
        return "list" if match[1] == "[]" else "map", inner
    name = qualified(go_type, where)
    target = declared(name)
    return resolve(target.alias, target) if target.alias else ("one", name)


def qualified(go_type, where):
    prefix, _, short = go_type.rpartition(".")
    return (where.imports[prefix] if prefix else where.package) + "." + short


class Field:
    def __init__(self, comment, go_name, go_type, tags, where):
        self.tags = dict(re.findall(r'(\w+):"([^"]*)"', tags))
        self.markers = re.findall(r"// ?\+(\w+)(?:=(\S+))?", comment)
        self.name, *options = self.tags.get("json", go_name[:1].lower() + go_name[1:]).split(",")
        self.omits_empty = "omitempty" in options
        self.pointer = go_type.startswith("*")
        self.shape, self.element = resolve(go_type, where)

    def marked(self, name):
        return [value for key, value in self.markers if key == name]

    def required(self):
        return bool(self.marked("required")) or not (self.omits_empty or self.marked("optional"))

    def schema(self):
        one = dict(SCALARS.get(self.element, {"$ref": self.element}))
        if self.element.endswith(".ExtraValue"):
            one = {"type": "array", "items": SCALARS["string"]}
        facts = {
            "list-type": "".join(self.marked("listType")), "list-map-keys": self.marked("listMapKey"),
            "map-type": "".join(self.marked("mapType") + self.marked("structType")),
            "patch-strategy": self.tags.get("patchStrategy"), "patch-merge-key": self.tags.get("patchMergeKey"),
        }
        shaped = {"one": one, "list": {"type": "array", "items": one}, "map": {"type": "object", "additionalProperties": one}}
        return shaped[self.shape] | {"x-kubernetes-" + key: value for key, value in facts.items() if value}

    def on_the_wire(self):
        element = "bytes" if self.element == "[]byte" else self.element
        pointer = self.pointer and self.shape == "one"
        return ["raw" if self.name == "-" else self.name, element, "inline" if not self.name else "pointer" if pointer else self.shape]


def fields(name):
    where = declared(name)
    return [Field(*each, where) for each in FIELD.findall(where.body) if re.search(r'protobuf:"\w|json:"[^-]', each[3])]


def json_fields(name):
    return [inner for each in fields(name) for inner in ([each] if each.name else json_fields(each.element))]


def schema_of(name, additions):
    if "type" in additions.get(name, {}) or "x-kubernetes-preserve-unknown-fields" in additions.get(name, {}):
        return additions[name]
    own = json_fields(name)
    plain = [each for each in own if not each.pointer]
    structs = [each.name for each in plain if each.shape == "one" and each.element not in SCALARS and json_form_is_fields(each, additions)]
    schema = {
        "type": "object",
        "properties": {each.name: each.schema() for each in own},
        "required": [each.name for each in own if each.required()],
        "x-kubernetes-map-type": "atomic" if "+structType=atomic" in declared(name).comment else None,
        "x-omitted-if-empty": [each.name for each in plain if each.omits_empty and each.name not in structs],
        "x-always-written": structs + [each.name for each in plain if not each.omits_empty and each.shape == "one" and each.element in SCALARS],
    }
    return merged({key: value for key, value in schema.items() if value or key == "properties"}, additions.get(name, {}))


def json_form_is_fields(field, additions):
    return "type" not in additions.get(field.element, {})


def message_of(name):
    if name in MESSAGES:
        return MESSAGES[name]
    return {each.tags["protobuf"].split(",")[1]: each.on_the_wire() for each in fields(name) if "protobuf" in each.tags}


def merged(base, extra):
    return base | {key: merged(base[key], value) if isinstance(base.get(key), dict) else value for key, value in extra.items()}


def closure(roots, derive, references):
    found, todo = {}, list(roots)
    while todo:
        name = todo.pop()
        if name not in found:
            found[name] = derive(name)
            todo.extend(references(found[name]))
    return found


def write(path, table):
    lines = (json.dumps(name) + ":" + json.dumps(table[name], separators=(",", ":"), sort_keys=True) for name in sorted(table))
    path.write_text("{\n" + ",\n".join(lines) + "\n}\n")


def main():
    additions = json.loads(pathlib.Path(sys.argv[2]).read_text())
    kinds = [f"{package}.{kind}" for package, names in KINDS.items() for kind in names.split()]
    types = closure(kinds + COMPANIONS, lambda name: schema_of(name, additions),
                    lambda schema: re.findall(r'"\$ref": "([^"]+)"', json.dumps(schema)))
    for name in kinds:
        package, kind = name.rsplit(".", 1)
        facts = {"group": package_of(package)["group"], "version": package.rsplit(".", 1)[1], "kind": kind}
        types[name]["x-kubernetes-group-version-kind"] = [facts]
    messages = closure(kinds + [META + "DeleteOptions"], message_of, lambda message: [f[1] for f in message.values() if "." in f[1]])
    write(pathlib.Path(sys.argv[3], "builtin-types.json"), types)
    write(pathlib.Path(sys.argv[3], "builtin-protobuf.json"), messages)


main()
