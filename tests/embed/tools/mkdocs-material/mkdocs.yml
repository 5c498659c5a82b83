site_name: "Week 3: Raft"
# Instant navigation needs it.
site_url: http://127.0.0.1/some/samples/mkdocs-material/
theme:
  name: material
  font: false
  features:
    - navigation.instant
extra_javascript:
  - path: kvraft/kvraft-lab.js
    type: module
exclude_docs: |
  kvraft/*.md
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: kvraft
          class: kvraft
          format: !!python/name:pymdownx.superfences.fence_code_format
