# The site with PostgreSQL and two graders. From the project's folder:
#   POSTGRES_PASSWORD=... podman-compose -f deploy/compose.postgres.yaml up --build -d
# `docker compose` takes the same arguments. docs/deployment.md explains the variables.

# Docker's log would grow without a limit.
x-logging: &logging { driver: json-file, options: { max-size: 200m } }

x-truthlab: &truthlab
  image: truthlab
  env_file: ["${SETTINGS_FILE:-/dev/null}"]
  # All processes share the keys in the volume.
  volumes: ["data:/data"]
  read_only: true
  cap_drop: [all]
  security_opt:
    - no-new-privileges
    # Docker looks beside this file. podman-compose may not, but it sets this variable.
    - seccomp=${COMPOSE_PROJECT_DIR:-.}/seccomp.json
    # The default policies of AppArmor and SELinux forbid the sandbox's mounts.
    - apparmor=${APPARMOR_PROFILE:-unconfined}
    - label=type:${SELINUX_TYPE:-container_engine_t}
  mem_limit: ${MEMORY_LIMIT:-7g}
  pids_limit: ${PIDS_LIMIT:-4096}
  # Also waits for the database, which starts at the same time. After a reboot, Podman starts only
  # containers with this policy.
  restart: always
  logging: *logging

x-environment: &environment
  DATABASE_URL: postgres://truthlab@database:5432/truthlab
  # Not in the URL, where characters such as / and # would have to be escaped.
  PGPASSWORD: ${POSTGRES_PASSWORD}

services:
  database:
    # Held back: a newer major version cannot open the volume of an existing site.
    image: docker.io/library/postgres:17
    environment:
      POSTGRES_USER: truthlab
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    volumes: ["database:/var/lib/postgresql/data"]
    mem_limit: ${MEMORY_LIMIT:-7g}
    pids_limit: ${PIDS_LIMIT:-4096}
    restart: always
    logging: *logging

  site:
    <<: *truthlab
    # Only this service builds the image, since parallel builds of one tag can fail.
    build: { context: .., dockerfile: deploy/Containerfile }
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
    # The site builds the image. Never look for one of that name in a registry.
    pull_policy: never
    command: [deploy/start.sh, grader]
    # The image's check asks the site's port, and a grader has none.
    healthcheck: { test: [NONE] }

  grader-2: *grader

volumes: { data: { name: truthlab-data }, database: {} }
