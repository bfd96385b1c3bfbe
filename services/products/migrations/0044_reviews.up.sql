CREATE TABLE reviews (
    id               uuid        NOT NULL PRIMARY KEY,
    group_id         uuid        NOT NULL,
    order_id         uuid,
    user_id          uuid,
    by_guest         boolean     NOT NULL,
    test             boolean     NOT NULL,
    rating           integer     NOT NULL CHECK (rating BETWEEN 1 AND 5),
    text             text        NOT NULL,
    author_name      text,
    status           text        NOT NULL DEFAULT 'pending' CHECK (status IN ('pending', 'published', 'rejected')),
    rejection_reason text,
    reply            text,
    created_at       timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT reviews_once UNIQUE (user_id, group_id, test),
    CONSTRAINT reviews_rejected_with_reason CHECK ((status = 'rejected') = (rejection_reason IS NOT NULL))
);
COMMENT ON TABLE reviews IS 'Reviews of product groups. One without an order is imported';
CREATE INDEX reviews_by_group ON reviews (group_id, id) INCLUDE (status, test, rating);
CREATE INDEX reviews_by_status ON reviews (status, id);
CREATE INDEX reviews_by_order ON reviews (order_id);

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'redirect.create', 'redirect.delete',
        'price_list.create', 'price_list.update', 'price_list.delete',
        'customer_group.create', 'customer_group.update', 'customer_group.delete', 'customer_group.assign',
        'review.publish', 'review.reject', 'review.reply', 'review.erase')) NOT VALID;
