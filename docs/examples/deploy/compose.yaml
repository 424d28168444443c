# Three nodes under Docker Compose. See docs/engineers/install.md.
services:
  north: &node
    build: .
    command: node --config /capital/config.json
    volumes: ["./containers/north:/capital"]
    restart: unless-stopped
  south: {<<: *node, volumes: ["./containers/south:/capital"]}
  harbour: {<<: *node, volumes: ["./containers/harbour:/capital"]}
