"""FIRST PROJECT EDIT: prints PROJECT with one edit of a series. FIRST is the project with which the series began."""

import json
import sys

from fields import ITEMS


def child(node, key):
    return next((item for item in node if item["name"] == key), None) if isinstance(node, list) else node.get(key)


def value_at(node, keys):
    for key in keys:
        node = None if node is None else child(node, key)
    return node


def put(node, key, value):
    """None removes the key."""
    former = child(node, key)
    if isinstance(node, list):
        node[:] = [item for item in node if item is not former] + ([] if value is None else [value])
    elif value is None:
        node.pop(key, None)
    else:
        node[key] = value


def apply(project, first, edit):
    for path, value in edit.items():
        keys, node = path.split("/"), project
        value = value_at(first, keys) if value is None else value
        if value is None and value_at(project, keys) is None:
            continue
        for count, key in enumerate(keys[:-1], 1):
            if child(node, key) is None:
                put(
                    node,
                    key,
                    {"name": key} if isinstance(node, list) else [] if "/".join(keys[:count]) in ITEMS else {},
                )
            node = child(node, key)
        put(node, keys[-1], value)
    return project


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as first_file, open(sys.argv[2], encoding="utf-8") as project_file:
        print(json.dumps(apply(json.load(project_file), json.load(first_file), json.loads(sys.argv[3]))))
