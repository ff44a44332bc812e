"""The order of a table or database recovery, which core/workflow/restore/table/extract_workflow.cpp builds."""

from typing import Dict

from howdah.order import Order


class ExtractOrder(Order):
    mode: str
    database: str
    schema: str
    table: str  # "" = the whole database
    new_schema: str
    new_name: str
    file: str = ""  # of a dump
    replica_space: Dict[str, int]  # free bytes, by member


EXTRACT = ExtractOrder()
