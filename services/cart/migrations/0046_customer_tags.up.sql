CREATE TABLE customer_tags (
    customer_id uuid   PRIMARY KEY,
    keys        text[] NOT NULL,
    tags        text[] NOT NULL
);
COMMENT ON TABLE customer_tags IS 'The tagged customers of the orders service, for apps';
COMMENT ON COLUMN customer_tags.keys IS 'The email address in lower case, and the ids of the account and of buyers without an address';
CREATE INDEX customer_tags_keys ON customer_tags USING gin (keys) WITH (fastupdate = off);

CREATE TABLE customer_tag_feed (
    singleton   boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    position    bigint  NOT NULL DEFAULT 0,
    is_complete boolean NOT NULL DEFAULT false
);
COMMENT ON TABLE customer_tag_feed IS 'How far customer_tags has followed the changes in the orders service';
COMMENT ON COLUMN customer_tag_feed.is_complete IS 'Whether it has ever reached their end. Until then, no tags are known';
INSERT INTO customer_tag_feed DEFAULT VALUES;
