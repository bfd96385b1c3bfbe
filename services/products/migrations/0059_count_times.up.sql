ALTER TABLE order_holds ADD COLUMN report_times jsonb, ADD COLUMN dated_version bigint;
COMMENT ON COLUMN order_holds.report_times IS 'When each reported version of the order was applied';
COMMENT ON COLUMN order_holds.dated_version IS 'Moves up to this version of the order have been compared with the counts';

-- Both times are taken under the variants' locks, so they order reports and counts exactly.
CREATE FUNCTION record_report_time() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    NEW.report_times := coalesce(OLD.report_times, '{}') || jsonb_build_object(NEW.units_version, clock_timestamp());
    NEW.dated_version := coalesce(OLD.dated_version, OLD.units_version, 0);
    RETURN NEW;
END $$;
CREATE TRIGGER reports_record_time BEFORE UPDATE OF units_version ON order_holds FOR EACH ROW
    WHEN (NEW.units_version > coalesce(OLD.units_version, 0)) EXECUTE FUNCTION record_report_time();

CREATE TABLE stock_counts (
    product_id  uuid        NOT NULL,
    location_id uuid        NOT NULL,
    counted_at  timestamptz NOT NULL,
    PRIMARY KEY (product_id, location_id)
);
COMMENT ON TABLE stock_counts IS 'The latest count of each variant at each location';

CREATE FUNCTION record_count_time() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO stock_counts VALUES (NEW.product_id, NEW.location_id, clock_timestamp())
        ON CONFLICT (product_id, location_id) DO UPDATE SET counted_at = excluded.counted_at;
    -- A count without a difference stays out of the history.
    RETURN CASE WHEN NEW.change <> 0 THEN NEW END;
END $$;
CREATE TRIGGER counts_record_time BEFORE INSERT ON stock_movements FOR EACH ROW
    WHEN (NEW.kind = 'counted' AND NEW.order_id IS NULL) EXECUTE FUNCTION record_count_time();
