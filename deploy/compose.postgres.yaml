# The site with PostgreSQL and two graders. From the project's folder:
#   POSTGRES_PASSWORD=... podman-compose -f deploy/compose.postgres.yaml up --build -d
# SETTINGS_FILE names a file with settings. docs/deployment.md explains it, and what Docker needs.
x-truthlab: &truthlab
  build: { context: .., dockerfile: deploy/Containerfile }
  image: truthlab
  env_file: ["${SETTINGS_FILE:-/dev/null}"]
  # All processes share the keys in the volume.
  volumes: ["data:/data"]
  read_only: true
  cap_drop: [all]
  # The sandbox creates namespaces, for which the kernel wants to see all of /proc.
  security_opt: [no-new-privileges, unmask=ALL]
  # Also waits for the database, which starts at the same time.
  restart: unless-stopped

x-environment: &environment
  DATABASE_URL: postgres://truthlab@database:5432/truthlab
  # Not in the URL, where characters such as / and # would have to be escaped.
  PGPASSWORD: ${POSTGRES_PASSWORD}

services:
  database:
    image: docker.io/library/postgres:17
    environment:
      POSTGRES_USER: truthlab
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    volumes: ["database:/var/lib/postgresql/data"]
    restart: unless-stopped

  site:
    <<: *truthlab
    container_name: truthlab
    environment: { <<: *environment, GRADERS: "0" }
    ports: ["127.0.0.1:8000:8000"]
    healthcheck:
      test: deno run --cached-only --no-prompt --allow-net=127.0.0.1:8000 tools/check_health.ts
      interval: 30s
      timeout: 5s
      start_period: 60s

  grader-1: &grader
    <<: *truthlab
    environment: *environment
    command: [deploy/start.sh, grader]
    # The image's check asks the site's port, and a grader has none.
    healthcheck: { test: [NONE] }

  grader-2: *grader

volumes: { data: { name: truthlab-data }, database: {} }
