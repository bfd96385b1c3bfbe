-- Recent uses of the storefront's forms, for their rate limits and for confirming a sign-up.
CREATE TABLE form_submissions (
    id          uuid        PRIMARY KEY, -- UUIDv7
    form        text        NOT NULL,
    email       text        NOT NULL,
    network     uuid,
    received_at timestamptz NOT NULL DEFAULT now(),
    confirmed   boolean     NOT NULL DEFAULT false
);
CREATE INDEX form_submissions_email ON form_submissions (lower(email));

COMMENT ON COLUMN customers.created_by_staff IS 'or by a newsletter sign-up: the record stays without users';
