-- online: indexes
CREATE INDEX IF NOT EXISTS imported_buyers_phone ON imported_buyers ((regexp_replace(record ->> 'phone', '[^0-9]', '', 'g')));
