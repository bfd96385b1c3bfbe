-- The merchant's own fonts for the theme.
CREATE TABLE fonts (
    file    text        PRIMARY KEY, -- the SHA-256 hash of the content, and the format
    content bytea       NOT NULL,
    used_at timestamptz NOT NULL DEFAULT now() -- when it was last uploaded, or seen in the settings
);
