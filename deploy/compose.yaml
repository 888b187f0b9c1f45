# The site, with its data in a volume. From the project's folder:
#   podman-compose -f deploy/compose.yaml up --build -d
# SETTINGS_FILE names a file with settings. docs/deployment.md explains it, and what Docker needs.
services:
  site:
    build: { context: .., dockerfile: deploy/Containerfile }
    image: truthlab
    container_name: truthlab
    env_file: ["${SETTINGS_FILE:-/dev/null}"]
    ports: ["127.0.0.1:8000:8000"]
    volumes: ["data:/data"]
    read_only: true
    cap_drop: [all]
    # The sandbox creates namespaces, for which the kernel wants to see all of /proc.
    security_opt: [no-new-privileges, unmask=ALL]
    restart: unless-stopped
    # The image starts tini as process 1. Its health check exists only in Docker's image format.
    healthcheck:
      test: deno run --cached-only --no-prompt --allow-net=127.0.0.1:8000 tools/check_health.ts
      interval: 30s
      timeout: 5s
      start_period: 60s

volumes: { data: { name: truthlab-data } }
