-- online: indexes
CREATE INDEX IF NOT EXISTS payments_held ON payments (id) WHERE held > 0;
