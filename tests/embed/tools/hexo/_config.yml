skip_render: kvraft/**
highlight:
  exclude_languages: [kvraft]
