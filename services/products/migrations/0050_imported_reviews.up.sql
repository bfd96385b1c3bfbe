CREATE TABLE imported_reviews (
    key        bigint PRIMARY KEY,
    review_id  uuid   NOT NULL UNIQUE,
    user_id    uuid,
    status     text   NOT NULL,
    reply_hash bytea,
    created_by uuid   NOT NULL,
    changed_by uuid   NOT NULL
);
COMMENT ON TABLE imported_reviews IS 'Each review''s status and reply as last imported. The row outlives an erasure, so that no import undoes it';
COMMENT ON COLUMN imported_reviews.user_id IS 'The author, who may have several imported reviews of one product';
COMMENT ON COLUMN imported_reviews.created_by IS 'An import, as is changed_by, so that a repeated batch has the same outcomes';
CREATE INDEX imported_reviews_by_user ON imported_reviews (user_id);

CREATE TABLE fetched_records (
    kind  text COLLATE "C",
    label text COLLATE "C",
    site  text NOT NULL,
    PRIMARY KEY (kind, label)
);
COMMENT ON TABLE fetched_records IS 'The site that each coupon and review came from, whose later fetches can withdraw it';
