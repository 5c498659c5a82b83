project:
  type: website
  resources: [kvraft]
  render: ["*.md", "*.qmd", "!kvraft/"]
