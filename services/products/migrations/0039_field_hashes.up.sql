-- Filters on custom fields. An array is faster to test than jsonb, and has statistics per element, as tags do.
ALTER TABLE products ADD COLUMN field_hashes bigint[];
COMMENT ON COLUMN products.field_hashes IS 'For each entry of metadata, the first 8 bytes of the SHA-256 of its key, a NUL and its value';

CREATE FUNCTION hash_fields(metadata jsonb) RETURNS bigint[] STABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN (SELECT array_agg(('x' || left(encode(digest, 'hex'), 16))::bit(64)::bigint)
        FROM jsonb_to_recordset(metadata) AS entry (key text, value text),
            sha256(convert_to(key, 'UTF8') || decode('00', 'hex') || convert_to(value, 'UTF8')) AS digest);

-- A trigger, because older processes also write metadata. AFTER: a BEFORE UPDATE trigger would make every sale recompute the search vector.
CREATE FUNCTION store_field_hashes() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    UPDATE products SET field_hashes = hash_fields(metadata) WHERE id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER products_hash_fields AFTER INSERT OR UPDATE OF metadata ON products FOR EACH ROW
    WHEN (hash_fields(NEW.metadata) IS DISTINCT FROM NEW.field_hashes) EXECUTE FUNCTION store_field_hashes();
