-- The gateway's counts (ADR 58). They do not come from events, so rebuilding the reports leaves them alone.
CREATE TABLE visits (
    day    date   NOT NULL,
    source jsonb  NOT NULL,
    visits bigint NOT NULL,
    PRIMARY KEY (day, source)
) WITH (fillfactor = 70);

CREATE TABLE visit_orders (
    order_id uuid  PRIMARY KEY,
    day      date  NOT NULL,
    source   jsonb NOT NULL
);
CREATE INDEX visit_orders_day ON visit_orders (day);

CREATE TABLE missing_paths (
    path              text        PRIMARY KEY,
    requests          bigint      NOT NULL,
    last_requested_at timestamptz NOT NULL DEFAULT now()
);
