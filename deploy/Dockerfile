# syntax=docker/dockerfile:1
# One image for every service: `prost serve SERVICE`. Build it from the repository's root:
#   docker build -f deploy/Dockerfile -t prost .

# Builds the web assets and the manual, which are embedded in the binary below.
FROM node:26-bookworm-slim AS web
WORKDIR /src/web
COPY web ./
COPY docs ../docs
RUN --mount=type=cache,target=/root/.npm \
    for part in */package.json; do \
        (cd "$(dirname "$part")" && npm ci --omit=dev --no-audit --no-fund && npm run build) || exit 1; \
    done

FROM rust:1.100-slim-bookworm AS build
WORKDIR /src
# Files that rarely change come first; compiled artifacts stay in the build caches.
COPY Cargo.toml Cargo.lock clippy.toml ./
COPY crates crates
COPY services services
COPY modules modules
COPY gateway gateway
COPY cli cli
COPY tests tests
COPY proof proof
COPY fuzz/checks fuzz/checks
COPY --from=web /src/docs/asyncapi.json docs/
COPY --from=web /src/docs/openapi docs/openapi
COPY --from=web /src/web/dist web/dist
# The commit that `prost --version` names.
ARG PROST_COMMIT
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/src/target \
    cargo build --release --locked --package cli --bin prost \
    && install -D --strip target/release/prost /image/usr/local/bin/prost \
    && install -d -m 0755 -o 65532 -g 65532 /image/definitions /image/var/backups/prost

# Contains glibc, libgcc, CA certificates and an unprivileged user; no shell or package manager.
FROM gcr.io/distroless/cc-debian12:nonroot
COPY --from=build /image /
USER 65532:65532
ENV HOST=0.0.0.0 LOG_FORMAT=json
# prost runs as PID 1 and handles SIGTERM itself: it drains, then exits.
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/local/bin/prost"]
CMD ["help"]
