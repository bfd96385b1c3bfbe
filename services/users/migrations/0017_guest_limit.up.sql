CREATE TABLE new_guests (
    user_id    uuid        PRIMARY KEY,
    network    uuid        NOT NULL,
    expires_at timestamptz NOT NULL
);
CREATE INDEX new_guests_of_network ON new_guests (network, expires_at);
COMMENT ON TABLE new_guests IS 'Guests who have not ordered. Each row counts against its network''s limit until it expires';
