"""The element as a widget of notebooks: `pip install anywidget`, this folder beside the notebook under the name kvraft, and

    from kvraft.widget import KvraftLab
    KvraftLab(scenario="leader-crash")
"""

import pathlib

import anywidget
import traitlets


class KvraftLab(anywidget.AnyWidget):
    """A figure. Its traits are the element's attributes; `time` follows the moment that is shown."""

    _esm = pathlib.Path(__file__).parent / "kvraft-lab.anywidget.mjs"

    scenario = traitlets.Unicode("").tag(sync=True)
    seed = traitlets.CUnicode("").tag(sync=True)
    servers = traitlets.Int(5).tag(sync=True)
    view = traitlets.Unicode("ring log").tag(sync=True)
    watch = traitlets.Unicode("").tag(sync=True)
    controls = traitlets.Unicode("full").tag(sync=True)
    autoplay = traitlets.Bool(False).tag(sync=True)
    speed = traitlets.CUnicode("").tag(sync=True)
    at = traitlets.Int(None, allow_none=True).tag(sync=True)
    until = traitlets.Int(None, allow_none=True).tag(sync=True)
    lang = traitlets.Unicode("").tag(sync=True)
    theme = traitlets.Unicode("auto").tag(sync=True)
    height = traitlets.CUnicode("").tag(sync=True)
    page = traitlets.Unicode("").tag(sync=True)
    time = traitlets.Float(0).tag(sync=True)
