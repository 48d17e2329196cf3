system: pubsub
cases:
  - id: a-part-of-a-page
    spec: [PS-01]
    why: the page has this step
    new: []
    steps:
      # BLOCK
