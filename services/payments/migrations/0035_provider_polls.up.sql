CREATE TABLE provider_polls (
    provider     text        NOT NULL,
    account      text        NOT NULL,
    name         text        NOT NULL,
    read_until   timestamptz NOT NULL,
    last_payment uuid,
    failures     integer     NOT NULL DEFAULT 0,
    polled_at    timestamptz NOT NULL DEFAULT now(),
    created_at   timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (provider, account, name)
);
COMMENT ON TABLE provider_polls IS 'The cursors of the polls for refunds and disputes';
COMMENT ON COLUMN provider_polls.account IS 'A hash of the credentials, so that other ones start from the beginning';
COMMENT ON COLUMN provider_polls.last_payment IS 'Where a pass over payments continues; null between two passes';
COMMENT ON COLUMN provider_polls.failures IS 'Failed attempts since the last success';

CREATE TABLE unshipped_orders (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    order_ids uuid[]  NOT NULL
);
COMMENT ON TABLE unshipped_orders IS 'The orders service''s last list of orders that have yet to ship';

CREATE TRIGGER refunds_revise_disputes AFTER INSERT OR UPDATE OF status ON refunds
    FOR EACH ROW WHEN (new.origin = 'provider') EXECUTE FUNCTION revise_disputes();
