-- online: indexes
CREATE INDEX IF NOT EXISTS refunds_at_provider ON refunds (created_at) WHERE origin = 'provider';
