"""Checks `howdahctl schema` with a standard validator. HOWDAHCTL names the program."""

import json
import os
import pathlib
import re
import subprocess

import jsonschema
import pytest
import yaml

ROOT = pathlib.Path(__file__).parents[3]
REQUIRED = {"howdah": 1, "id": "3e5f0f5a-0a4c-4bb0-9a53-5b1c3a4d6e70", "cluster": "prod", "hosts": []}


def manual_examples():
    """Most are one section of a project. The example of Prometheus's own file is left out."""
    for page in [ROOT / "README.md", *sorted((ROOT / "resources/help").rglob("*.md"))]:
        for _, text in re.findall(r"(?ms)^( *)```yaml\n(.*?)^\1```", page.read_text()):
            if "scrape_config_files" not in text:
                yield pytest.param(text, id=page.name)


@pytest.fixture(scope="module", name="validator")
def schema_validator():
    schema = json.loads(subprocess.check_output([os.environ["HOWDAHCTL"], "schema"]))
    jsonschema.Draft7Validator.check_schema(schema)
    return jsonschema.Draft7Validator(schema)


@pytest.mark.parametrize("text", manual_examples())
def test_it_accepts_the_examples_of_the_manual(validator, text):
    part = yaml.load(text, PlainTimes)
    validator.validate({**REQUIRED, **(part if isinstance(part, dict) else {"hosts": part})})


class PlainTimes(yaml.SafeLoader):
    """JSON has no type for a time."""


PlainTimes.add_constructor("tag:yaml.org,2002:timestamp", yaml.SafeLoader.construct_yaml_str)


def test_it_accepts_a_new_project(validator, tmp_path):
    subprocess.run([os.environ["HOWDAHCTL"], "new", tmp_path / "prod.howdah"], check=True)
    validator.validate(yaml.safe_load((tmp_path / "prod.howdah").read_text()))


@pytest.mark.parametrize("change, keyword", [
    ({"postgress": {}}, "additionalProperties"),
    ({"backup": {"second": {"retain_day": 7}}}, "additionalProperties"),
    ({"hosts": [{"name": "pg1", "adress": "192.0.2.11"}]}, "additionalProperties"),
    ({"hosts": [{"roles": ["postgre"]}]}, "enum"),
    ({"pooler": {"mode": "statement"}}, "enum"),
    ({"postgres": {"port": "high"}}, "type"),
    ({"howdah": 3}, "maximum")])
def test_it_rejects_a_mistake(validator, change, keyword):
    assert [error.validator for error in validator.iter_errors({**REQUIRED, **change})] == [keyword]
