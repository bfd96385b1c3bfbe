-- The read model of the payments service's apps (ADR 77).
CREATE TABLE apps (
    id                         uuid        PRIMARY KEY,
    name                       text        NOT NULL,
    url                        text        NOT NULL,
    capabilities               text[]      NOT NULL,
    enabled                    boolean     NOT NULL,
    deleted                    boolean     NOT NULL,
    test_mode                  boolean     NOT NULL,
    allow_on_failure           boolean     NOT NULL,
    version                    integer     NOT NULL,
    created_at                 timestamptz NOT NULL,
    secret                     text,
    previous_secret            text,
    previous_secret_expires_at timestamptz,
    CONSTRAINT apps_tombstone CHECK (deleted = (secret IS NULL) AND NOT (deleted AND enabled))
);
COMMENT ON TABLE apps IS 'Cached by every process; a change must replace the revision in destination_revisions';

CREATE TABLE app_calls (
    id          uuid        PRIMARY KEY DEFAULT gen_random_uuid(),
    app_id      uuid        NOT NULL,
    app_version integer     NOT NULL,
    type        text        NOT NULL,
    at          timestamptz NOT NULL,
    duration_ms integer     NOT NULL,
    error       text
);
CREATE INDEX app_calls_newest ON app_calls (app_id, type, at DESC);
COMMENT ON TABLE app_calls IS 'The last 25 calls of each app and type, without their bodies';
