# The site, with its data in a volume. From the project's folder:
#   podman-compose -f deploy/compose.yaml up --build -d
# `docker compose` takes the same arguments. docs/deployment.md explains the variables.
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
    security_opt:
      - no-new-privileges
      # Docker looks beside this file. podman-compose may not, but it sets this variable.
      - seccomp=${COMPOSE_PROJECT_DIR:-.}/seccomp.json
      # The default policies of AppArmor and SELinux forbid the sandbox's mounts.
      - apparmor=${APPARMOR_PROFILE:-unconfined}
      - label=type:${SELINUX_TYPE:-container_engine_t}
    mem_limit: ${MEMORY_LIMIT:-7g}
    pids_limit: ${PIDS_LIMIT:-4096}
    # After a reboot, Podman starts only containers with this policy.
    restart: always
    # Docker's log would grow without a limit.
    logging: { driver: json-file, options: { max-size: 200m } }
    # The image starts tini as process 1. Its health check exists only in Docker's image format.
    healthcheck:
      test: deno run --cached-only --no-prompt --allow-net=127.0.0.1:8000 tools/check_health.ts
      interval: 30s
      timeout: 5s
      start_period: 60s

volumes: { data: { name: truthlab-data } }
