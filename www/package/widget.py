"""The element as a widget of notebooks: `pip install anywidget`, this folder beside the notebook under the name kvraft, and

    from kvraft.widget import KvraftLab
    KvraftLab(scenario="leader-crash")
"""

import json
import os
import pathlib

import anywidget
import traitlets


def _scenario_for_browser(value: str, _widget: object) -> str:
    """The text of the file with that path, which the browser cannot fetch; any other value as it is."""
    if not os.path.isfile(value):
        return value
    data = pathlib.Path(value).read_bytes()
    return data.decode(json.detect_encoding(data))


def _servers_for_browser(value: int, widget: "KvraftLab") -> "int | None":
    """Only a number that was given states the size of the cluster for `logs`."""
    return value if widget.has_servers else None


class KvraftLab(anywidget.AnyWidget):
    """A figure. Its traits are the element's attributes; `time` follows the moment that is shown."""

    _esm = pathlib.Path(__file__).parent / "kvraft-lab.anywidget.mjs"

    scenario = traitlets.CUnicode("").tag(sync=True, to_json=_scenario_for_browser)
    story = traitlets.Unicode("").tag(sync=True)
    logs = traitlets.Unicode("").tag(sync=True)
    history = traitlets.Unicode("").tag(sync=True)
    lesson = traitlets.Unicode("").tag(sync=True)
    challenge = traitlets.CUnicode("").tag(sync=True, to_json=_scenario_for_browser)
    beside = traitlets.Unicode("").tag(sync=True)
    bugs = traitlets.Unicode("").tag(sync=True)
    preset = traitlets.Unicode("").tag(sync=True)
    clients = traitlets.Int(None, allow_none=True).tag(sync=True)
    step = traitlets.Int(None, allow_none=True).tag(sync=True)
    plain = traitlets.Union([traitlets.Bool(), traitlets.Enum(["transparent"])], default_value=False).tag(sync=True)
    ask = traitlets.Unicode("").tag(sync=True)
    seed = traitlets.CUnicode("").tag(sync=True)
    revision = traitlets.CUnicode("").tag(sync=True)
    servers = traitlets.Int(5).tag(sync=True, to_json=_servers_for_browser)
    view = traitlets.Unicode("").tag(sync=True)
    follow = traitlets.Unicode("").tag(sync=True)
    watch = traitlets.Unicode("").tag(sync=True)
    controls = traitlets.Unicode("").tag(sync=True)
    autoplay = traitlets.Bool(False).tag(sync=True)
    speed = traitlets.CUnicode("").tag(sync=True)
    at = traitlets.Int(None, allow_none=True).tag(sync=True)
    until = traitlets.Int(None, allow_none=True).tag(sync=True)
    lang = traitlets.Unicode("").tag(sync=True)
    theme = traitlets.Unicode("auto").tag(sync=True)
    height = traitlets.CUnicode("").tag(sync=True)
    page = traitlets.Unicode("").tag(sync=True)
    time = traitlets.Float(0).tag(sync=True)
    has_servers = False

    @traitlets.validate("servers")
    def _note_servers(self, proposal: dict) -> int:
        self.has_servers = True
        return proposal["value"]
